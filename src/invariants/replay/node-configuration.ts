import type { TraceLine, VoterConfiguration } from '../events.ts';
import { haveCommonVoters, isSameConfiguration } from '../facts/configuration-facts.ts';
import type { InvariantFindings } from '../finding.ts';
import type { LogPosition } from './log-position.ts';
import type { TracedLog } from './traced-log.ts';

/** Follows the configuration of one node, and checks each change that it makes as a leader. */
export class NodeConfiguration {
  readonly #findings: InvariantFindings;
  readonly #log: TracedLog;
  /** The one that applies if no log entry has one. */
  #first: VoterConfiguration;
  #current: VoterConfiguration;

  /** @param first applies until the trace reports another one */
  constructor(findings: InvariantFindings, log: TracedLog, first: VoterConfiguration) {
    this.#findings = findings;
    this.#log = log;
    this.#first = first;
    this.#current = first;
  }

  /** The configuration in force. */
  get current(): VoterConfiguration {
    return this.#current;
  }

  /** @param logLine the last event that changed the log */
  start(line: TraceLine & { readonly ev: 'start' }, logLine: TraceLine | null): void {
    const inLog = this.#log.configuration;
    const { configuration = this.#first } = line;
    if (inLog === undefined) this.#first = configuration;
    this.#current = inLog ?? configuration;
    this.checkUse(line.configuration, logLine, line);
  }

  /**
   * A node uses the last configuration in its log, or else that of its snapshot, or its initial
   * one.
   */
  checkUse(used: VoterConfiguration | undefined, logLine: TraceLine | null, line: TraceLine): void {
    if (used === undefined) return;
    this.#findings.count('configuration follows the log', line);
    if (isSameConfiguration(used, this.#current)) return;
    const message = `${this.#findings.name(line.node)} uses the configuration ${JSON.stringify(used)}, but its log has ${JSON.stringify(this.#current)}`;
    this.#findings.add('configuration follows the log', message, logLine, line);
  }

  /** The node appends an entry with this configuration, so it is in force. */
  append(next: VoterConfiguration): void {
    this.#current = next;
  }

  /** Entries were removed from the log. */
  truncate(): void {
    this.#current = this.#log.configuration ?? this.#first;
  }

  /** A snapshot replaced the log. */
  install(configuration: VoterConfiguration): void {
    this.#first = configuration;
    this.#current = configuration;
  }

  /**
   * A leader changes the members step by step. It commits each step before the next one, and no two
   * majorities can decide without a common server (§6).
   */
  checkChange(
    next: VoterConfiguration,
    index: number,
    committed: LogPosition,
    line: TraceLine,
  ): void {
    const before = this.#log.configurationIndex;
    this.#findings.count('one change at a time', line);
    this.#findings.count('overlapping majorities', line);
    if (before > committed.index) {
      const message = `${this.#findings.name(line.node)} changed the members in entry ${index}, before it had committed the change in entry ${before}`;
      this.#findings.add('one change at a time', message, committed.line, line);
    }
    if (haveCommonVoters(this.#current, next)) return;
    const [from, to] = [this.#current, next].map(({ voters }) => voters.join(', '));
    const message = `${this.#findings.name(line.node)} changed the voters from ${from} to ${to} in one step, so both groups could decide alone`;
    this.#findings.add('overlapping majorities', message, line);
  }
}
