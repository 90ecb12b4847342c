import { findLogEnd, type LineOfKind, type LogEnd } from '../events.ts';

/** Why a rule is blind if the elections do not show the term of an entry. */
export const UNKNOWN_LOG = 'a leader whose log is unknown';

/** The leader of one term, and the log that it started with. */
export interface Leader {
  readonly line: LineOfKind<'role'>;
  /** The end of its log before the first entry of its own term; null if that is unknown. */
  readonly base: LogEnd | null;
}

/**
 * Derives the term of every entry from the ends of logs. A log that ends in term T is a prefix of
 * the log of T's leader (§5.3). That leader's log is the one that it was elected with, followed by
 * entries of term T. So the elections alone describe every log.
 */
export class EntryTerms {
  /** By increasing term. */
  readonly leaders: readonly Leader[];
  /** Whether the elections show the term of every entry. */
  readonly isComplete: boolean;
  readonly #byTerm = new Map<number, Leader>();

  /** @param elections in which nodes became leader, earliest first */
  constructor(elections: readonly LineOfKind<'role'>[]) {
    for (const line of elections) {
      const end = findLogEnd(line);
      const base = end !== null && end.term < line.term ? end : null;
      if (!this.#byTerm.has(line.term)) this.#byTerm.set(line.term, { line, base });
    }
    this.leaders = [...this.#byTerm.values()].sort((a, b) => a.line.term - b.line.term);
    this.isComplete = this.leaders.every(
      ({ base }, i) => base !== null && (i === 0 || base.term <= 0 || this.#byTerm.has(base.term)),
    );
  }

  findLeader(term: number): Leader | undefined {
    return this.#byTerm.get(term);
  }

  /** The term of an entry in the log of the leader of `term`; undefined if that is unknown. */
  termAt(term: number, index: number): number | undefined {
    for (
      let leader = this.#byTerm.get(term);
      leader?.base;
      leader = this.#byTerm.get(leader.base.term)
    ) {
      if (index > leader.base.index) return leader.line.term;
    }
    return undefined;
  }

  /** Whether the log with this end has the entry; undefined if that is unknown. */
  has(end: LogEnd, entry: LogEnd): boolean | undefined {
    if (entry.index > end.index) return false;
    // Some programs name the last leader that they followed, and not the term of their last entry.
    const isLast = entry.index === end.index && !this.#byTerm.has(end.term);
    const term = isLast ? end.term : this.termAt(end.term, entry.index);
    return term === undefined ? undefined : term === entry.term;
  }

  /** The last entry that two logs share; null if there is none, or if that is unknown. */
  findShared(end: LogEnd, other: LogEnd): LogEnd | null {
    let older = end;
    let newer = other;
    while (older.term !== newer.term) {
      if (older.term > newer.term) [older, newer] = [newer, older];
      const base = this.#byTerm.get(newer.term)?.base;
      if (!base) return null;
      newer = base;
    }
    const shared = { term: older.term, index: Math.min(older.index, newer.index) };
    return this.termAt(shared.term, shared.index) === shared.term ? shared : null;
  }

  /**
   * The part of a log that no leader had a reason to replace; null if nothing is left.
   *
   * @param couldReach whether a leader may have sent entries to the log's node
   */
  findKept(end: LogEnd, couldReach: (leader: Leader) => boolean): LogEnd | null {
    let kept: LogEnd | null = this.termAt(end.term, end.index) === end.term ? end : null;
    const later = this.leaders.findLastIndex(({ line }) => line.term <= end.term) + 1;
    for (const leader of this.leaders.slice(later).filter(couldReach)) {
      kept = kept && leader.base && this.findShared(kept, leader.base);
    }
    return kept;
  }
}
