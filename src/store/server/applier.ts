import { type KvResult, type KvRules, KvStore, type SessionCommand } from '../kv/index.ts';
import type { Entry } from '../raft/index.ts';

/**
 * A command that was applied for the first time, not a retry: index, session and sequence number.
 */
export type FirstApplication = readonly [index: number, session: number, seq: number];

/** Applies committed entries to the store, in order. */
export class Applier {
  #store: KvStore;
  #appliedIndex = 0;
  #appliedTerm = 0;
  #firstApplications: FirstApplication[] = [];

  constructor(rules?: KvRules) {
    this.#store = new KvStore(rules);
  }

  get store(): KvStore {
    return this.#store;
  }

  get appliedIndex(): number {
    return this.#appliedIndex;
  }

  /** Term of the entry at the applied index. */
  get appliedTerm(): number {
    return this.#appliedTerm;
  }

  /** Applies the next entry. @returns its result; null for an entry without a command */
  apply({ index, term, command }: Entry): KvResult | null {
    if (index !== this.#appliedIndex + 1) {
      throw new Error(`cannot apply entry ${index} after entry ${this.#appliedIndex}`);
    }
    this.#appliedIndex = index;
    this.#appliedTerm = term;
    if (command === '') return null;
    const request = JSON.parse(command) as SessionCommand;
    return this.#store.apply(index, request, () => {
      const { session = 0, seq = 0 } = request;
      this.#firstApplications.push([index, session, seq]);
    });
  }

  /** Continues from the state of a snapshot, which must be newer than the current state. */
  restore(index: number, term: number, store: KvStore): void {
    if (index <= this.#appliedIndex) {
      throw new Error(
        `cannot restore the state of entry ${index} after applying entry ${this.#appliedIndex}`,
      );
    }
    this.#store = store;
    this.#appliedIndex = index;
    this.#appliedTerm = term;
  }

  /** Session commands applied for the first time since the last call. */
  takeFirstApplications(): readonly FirstApplication[] {
    const applications = this.#firstApplications;
    this.#firstApplications = [];
    return applications;
  }
}

/** Limits of one slice, in entries and in characters of their commands. */
export const SLICE_ENTRIES = 1_024;
const SLICE_LENGTH = 256 * 1024;

/**
 * Committed entries that wait to be applied. A few are applied at once. A long backlog, such as a
 * whole log after a restart, is applied in slices with pauses between them. So the server answers
 * messages, sends heartbeats and takes part in elections meanwhile.
 */
export class ApplyQueue {
  readonly #sliceEntries: number;
  readonly #apply: (entries: readonly Entry[]) => void;
  readonly #yieldThen: (then: () => void) => void;
  /** Of the first batch, the entries before `#appliedCount` are already applied. */
  #batches: (readonly Entry[])[] = [];
  #appliedCount = 0;
  #isWaiting = false;

  /**
   * @param yieldThen calls back after all events that are already due were handled, never
   *   immediately
   */
  constructor(
    sliceEntries: number,
    apply: (entries: readonly Entry[]) => void,
    yieldThen: (then: () => void) => void,
  ) {
    this.#sliceEntries = sliceEntries;
    this.#apply = apply;
    this.#yieldThen = yieldThen;
  }

  /** Adds entries that directly follow those added before. */
  add(entries: readonly Entry[]): void {
    this.#batches.push(entries);
    if (!this.#isWaiting) this.#applySlice();
  }

  /** Drops all waiting entries, because a snapshot covers them. */
  clear(): void {
    this.#batches = [];
    this.#appliedCount = 0;
  }

  #applySlice(): void {
    const slice = this.#takeSlice();
    this.#isWaiting = this.#batches.length > 0;
    if (slice.length > 0) this.#apply(slice);
    if (!this.#isWaiting) return;
    this.#yieldThen(() => this.#applySlice());
  }

  #takeSlice(): readonly Entry[] {
    const [batch = []] = this.#batches;
    const from = this.#appliedCount;
    const limit = Math.min(batch.length, from + this.#sliceEntries);
    let to = from;
    for (let length = 0; to < limit && (to === from || length < SLICE_LENGTH); to++) {
      length += batch[to]?.command.length ?? 0;
    }
    this.#appliedCount = to;
    if (to < batch.length) return batch.slice(from, to);
    this.#batches.shift();
    this.#appliedCount = 0;
    return from === 0 ? batch : batch.slice(from);
  }
}
