import { assert } from '../assert.ts';
import type { Configuration, Entry } from '../messages.ts';
import type { Rules } from '../rules.ts';

/** A configuration and the index of its entry. The cluster's first configuration has index 0. */
export interface LoggedConfiguration {
  readonly index: number;
  readonly configuration: Configuration;
}

/**
 * All configurations in the log, in order. Appending an entry adds its configuration, and
 * truncating the log removes it again (§6).
 *
 * Invariant: never empty, and indices increase.
 */
export class ConfigurationHistory {
  #configurations: LoggedConfiguration[];

  /** @param base the configuration before the first entry in the log */
  constructor(base: LoggedConfiguration) {
    this.#configurations = [base];
  }

  /** The last configuration in the log, committed or not. */
  get latest(): LoggedConfiguration {
    return this.#configurations.at(-1) as LoggedConfiguration;
  }

  /** §6: the configuration that this server must use: the last one in its log. */
  inForce(commitIndex: number, rules: Rules): Configuration {
    return rules.configurationInForce(this.latest.configuration, this.at(commitIndex));
  }

  /** The configuration after the entry at `index`. */
  at(index: number): Configuration {
    let logged = this.#configurations[0] as LoggedConfiguration;
    for (const each of this.#configurations) if (each.index <= index) logged = each;
    return logged.configuration;
  }

  /** The configuration after the entry at `index`, and all later ones. */
  since(index: number): readonly Configuration[] {
    const later = this.#configurations.filter((logged) => logged.index > index);
    return [this.at(index), ...later.map(({ configuration }) => configuration)];
  }

  append(logged: LoggedConfiguration): void {
    this.#configurations.push(logged);
  }

  /** Adds the configurations in newly appended entries. Returns whether there were any. */
  appendFrom(entries: readonly Entry[]): boolean {
    const before = this.latest;
    for (const { index, configuration } of entries) {
      if (configuration !== undefined) this.append({ index, configuration });
    }
    return this.latest !== before;
  }

  /** Removes the configurations of all entries from `from` on. */
  truncateFrom(from: number): void {
    const kept = this.#configurations.filter(({ index }) => index < from);
    assert(kept.length > 0, 'truncation of compacted entries', () => ({ from }));
    this.#configurations = kept;
  }

  /** §7: the log is compacted up to `index`. Keeps the configuration that was in force there. */
  compactTo(index: number): void {
    const behind = this.#configurations.filter((logged) => logged.index > index);
    const held = this.#configurations[this.#configurations.length - behind.length - 1];
    if (held !== undefined) this.#configurations = [held, ...behind];
  }

  /** §7: a snapshot from the leader replaces the log. */
  resetTo(logged: LoggedConfiguration): void {
    this.#configurations = [logged];
  }
}
