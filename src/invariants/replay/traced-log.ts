import type { LogEnd, VoterConfiguration } from '../events.ts';

/** What a trace says about a log entry. */
export interface TracedEntry {
  readonly term: number;
  /** Of its command. */
  readonly hash: string;
  /** Only if the entry changes the configuration. */
  readonly configuration?: VoterConfiguration;
}

/** Stands for the term of an entry that a snapshot covers. */
const COVERED_TERM = 0xffff_ffff;

/** A log at one moment. */
interface LogState {
  /** Null for entries that were received as part of a snapshot. */
  readonly entries: (TracedEntry | null)[];
  readonly snapshot: { readonly index: number; readonly lastTerm: number };
}

/** One node's log, rebuilt from its trace through truncations, snapshots and restarts. */
export class TracedLog {
  #log: LogState = { entries: [], snapshot: { index: 0, lastTerm: 0 } };
  /**
   * The log before each truncation and snapshot since the last start. A crash brings one of them
   * back if the change had not reached the disk.
   */
  #earlierLogs: LogState[] = [];
  /** The last index whose entry is certainly on disk. */
  durableIndex = 0;

  get lastIndex(): number {
    return this.#log.entries.length;
  }

  /**
   * The term at `index`, 0 for index 0; undefined after the end and if a snapshot covers the entry.
   */
  termAt(index: number): number | undefined {
    return termAt(this.#log, index);
  }

  entryAt(index: number): TracedEntry | undefined {
    return this.#log.entries[index - 1] ?? undefined;
  }

  /** The term and index of the last entry, as far as they are known. */
  get end(): LogEnd {
    return { term: this.termAt(this.lastIndex) ?? 0, index: this.lastIndex };
  }

  /** The configuration of the last entry that has one; undefined if none has. */
  get configuration(): VoterConfiguration | undefined {
    return this.entryAt(this.configurationIndex)?.configuration;
  }

  /** The last entry that has a configuration; 0 if none has. */
  get configurationIndex(): number {
    return 1 + this.#log.entries.findLastIndex((entry) => entry?.configuration !== undefined);
  }

  append(entry: TracedEntry): void {
    this.#log.entries.push(entry);
  }

  truncateFrom(from: number): void {
    const { entries, snapshot } = this.#log;
    this.#earlierLogs.push(this.#log);
    this.#log = { entries: entries.slice(0, from - 1), snapshot };
    this.durableIndex = Math.min(this.durableIndex, from - 1);
  }

  /**
   * A snapshot from the leader arrived.
   *
   * @param keepsSuffix whether the log matches the snapshot, so that its entries stay; otherwise
   *   the snapshot replaces the log
   */
  install(index: number, lastTerm: number, keepsSuffix: boolean): void {
    const { entries } = this.#log;
    const snapshot = { index, lastTerm };
    this.#earlierLogs.push({ ...this.#log, entries: entries.slice() });
    if (keepsSuffix) {
      this.#log = { entries, snapshot };
    } else {
      this.#log = { entries: Array.from({ length: index }, () => null), snapshot };
      this.durableIndex = Math.min(this.durableIndex, index);
    }
  }

  /**
   * The node restarted with a log that ends like this: a prefix of its last log, or of an earlier
   * one if a truncation or a snapshot never reached the disk.
   *
   * @returns false if the node never had such a log
   */
  restart(lastIndex: number, lastTerm: number): boolean {
    const found = [this.#log, ...this.#earlierLogs].find(
      (log) => termAt(log, lastIndex) === lastTerm,
    );
    this.#earlierLogs = [];
    const { entries, snapshot } = found ?? { entries: [], snapshot: { index: 0, lastTerm: 0 } };
    this.#log = { entries: entries.slice(0, lastIndex), snapshot };
    this.durableIndex = lastIndex;
    return found !== undefined;
  }

  /** Returns a test of whether the log, as it is now, has an entry or a snapshot that covers it. */
  freeze(): (entry: LogEnd) => boolean {
    const { entries, snapshot } = this.#log;
    const terms = Uint32Array.from(entries, (entry) => entry?.term ?? COVERED_TERM);
    if (snapshot.index > 0 && snapshot.index <= terms.length) {
      terms[snapshot.index - 1] = snapshot.lastTerm;
    }
    return ({ index, term }) => terms[index - 1] === term || terms[index - 1] === COVERED_TERM;
  }
}

function termAt({ entries, snapshot }: LogState, index: number): number | undefined {
  if (index === 0) return 0;
  if (index === snapshot.index && index <= entries.length) return snapshot.lastTerm;
  return entries[index - 1]?.term;
}
