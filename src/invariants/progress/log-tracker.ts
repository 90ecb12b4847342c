import type { NodeId } from '../../base/network.ts';
import { findLogEnd, type LineOfKind, type LogEnd, type TraceLine } from '../events.ts';
import {
  addEntry,
  areSameTerms,
  cutAfter,
  cutBefore,
  findEntryTerm,
  type KnownLog,
  knowOnlyEnd,
  type TermStarts,
} from './known-log.ts';

/** The leaders of earlier terms are forgotten. */
const MAX_LEADER_TERMS = 10_000;

/**
 * Follows the logs of nodes through the events of one source and one Raft group. The bundled store
 * traces every entry. Other sources show only where logs end, and the terms of their entries follow
 * from the elections, as in `EntryTerms`.
 */
export class LogTracker {
  readonly #onChange: (node: NodeId, log: KnownLog) => void;
  readonly #logs = new Map<NodeId, KnownLog>();
  /** The terms of each leader's entries, by its term. A broken Raft has several leaders in one. */
  readonly #leaders = new Map<number, Map<NodeId, TermStarts>>();
  /** The term of the leader whose log each node is known to have a part of. */
  readonly #followedTerms = new Map<NodeId, number>();
  /** For a node that accepted entries after one that it lacks: the first of these entries. */
  readonly #firstShared = new Map<NodeId, number>();

  /** @param onChange may be called several times for one moment; the last call counts */
  constructor(onChange: (node: NodeId, log: KnownLog) => void) {
    this.#onChange = onChange;
  }

  add(line: TraceLine): void {
    if (line.source === undefined) this.#addTraced(line);
    else this.#addObserved(line);
  }

  #addTraced(line: TraceLine): void {
    const { node } = line;
    const log = this.#logs.get(node);
    const terms = log?.terms ?? [];
    // By Log Matching, a log that has this entry also has the same entries before it.
    const endWith = (index: number, term: number) =>
      index <= (log?.lastIndex ?? 0) && findEntryTerm(terms, index) === term
        ? cutAfter(terms, index)
        : knowOnlyEnd(index, term);
    if (line.ev === 'start') {
      const { lastIndex = 0, lastTerm = 0 } = line;
      this.#set(node, { lastIndex, commitIndex: 0, terms: endWith(lastIndex, lastTerm) });
    } else if (line.ev === 'append') {
      let all = terms;
      for (const [index, term] of line.entries) all = addEntry(all, index, term);
      const [lastIndex] = line.entries.at(-1) ?? [];
      if (lastIndex !== undefined) this.#set(node, { lastIndex, terms: all });
    } else if (line.ev === 'truncate') {
      this.#set(node, { lastIndex: line.from - 1, terms: cutAfter(terms, line.from - 1) });
    } else if (line.ev === 'install') {
      const { index, lastTerm, keepsSuffix } = line;
      const replaced = { lastIndex: index, terms: endWith(index, lastTerm) };
      this.#set(node, { commitIndex: index, ...(!keepsSuffix && replaced) });
    } else if (line.ev === 'commit') {
      this.#set(node, { commitIndex: line.index });
    } else if (line.ev === 'restore') {
      this.#set(node, { commitIndex: Math.max(line.index, log?.commitIndex ?? 0) });
    }
  }

  #addObserved(line: TraceLine): void {
    const { node, term } = line;
    if (line.ev === 'start') {
      this.#followedTerms.delete(node);
      this.#set(node, { commitIndex: null });
    }
    if (line.ev === 'start' || line.ev === 'role' || line.ev === 'log') {
      const end = findLogEnd(line);
      if (line.ev === 'role' && line.role === 'leader') this.#elect(line, end);
      // A leader's state line may show more than the log that it was elected with.
      const isOld = line.ev === 'role' && line.source !== 'messages';
      if (end === null || isOld) return;
      if (line.ev === 'role' && line.role !== 'leader') this.#followedTerms.delete(node);
      this.#set(node, { lastIndex: end.index, terms: this.#findTerms(node, end) });
    } else if (line.ev === 'acknowledge') {
      this.#acknowledge(line);
    } else if (line.ev === 'commit') {
      if (line.source === 'messages') this.#extendLeader(node, term, line.index);
      this.#set(node, { commitIndex: line.index });
    }
  }

  #elect({ node, term }: LineOfKind<'role'>, base: LogEnd | null): void {
    const leaders = this.#leaders.get(term) ?? new Map<NodeId, TermStarts>();
    const isKnown = base !== null && base.term < term;
    const terms = isKnown ? addEntry(this.#findTerms(node, base), base.index + 1, term) : [];
    this.#leaders.set(term, leaders.set(node, leaders.get(node) ?? terms));
    this.#leaders.delete(term - MAX_LEADER_TERMS);
    this.#followedTerms.set(node, term);
  }

  /** The terms of a log with this end. It is a prefix of the log of that term's leader (§5.3). */
  #findTerms(node: NodeId, { index, term }: LogEnd): TermStarts {
    const leaders = this.#leaders.get(term);
    const [only] = leaders?.size === 1 ? leaders.values() : [];
    const terms = leaders?.get(node) ?? only ?? [];
    const entryTerm = findEntryTerm(terms, index);
    if (entryTerm === undefined) return knowOnlyEnd(index, term);
    // Some programs name the last leader that they followed, and not the term of their last entry.
    return entryTerm === term ? this.#copy(node, terms, index) : [];
  }

  #acknowledge({ node, term, index, isHeartbeat, lacks, cause }: LineOfKind<'acknowledge'>): void {
    const leaders = this.#leaders.get(term);
    if (cause === undefined || leaders === undefined) return;
    const { from, index: prevIndex = 0 } = cause;
    // If its election does not show a leader's log, its requests show a part of it.
    if (leaders.get(from)?.length === 0 && cause.entryTerm === term) {
      leaders.set(from, knowOnlyEnd(prevIndex, term));
    }
    this.#extendLeader(from, term, cause.lastIndex ?? index);
    const followedTerm = this.#followedTerms.get(node) ?? -1;
    // Threads may send their answers in any order.
    if (isHeartbeat || term < followedTerm) return;
    if (lacks) this.#firstShared.set(node, prevIndex + 1);
    else if (prevIndex < (this.#firstShared.get(node) ?? 0)) this.#firstShared.delete(node);
    this.#followedTerms.set(node, term);
    const terms = this.#copy(node, leaders.get(from) ?? [], index);
    const log = this.#logs.get(node);
    if (log !== undefined && index <= log.lastIndex) {
      const [had, has] = [log.terms, terms].map((all) => findEntryTerm(all, index));
      // Entries that the node already has leave the rest of its log alone (§5.3).
      if (had === undefined || has === undefined ? term === followedTerm : had === has) return;
    }
    this.#set(node, { lastIndex: index, terms });
  }

  /** A leader has the entries that it has sent or committed, until it follows another one. */
  #extendLeader(node: NodeId, term: number, lastIndex: number): void {
    const terms = this.#leaders.get(term)?.get(node);
    if (terms === undefined || this.#followedTerms.get(node) !== term) return;
    if (lastIndex <= (this.#logs.get(node)?.lastIndex ?? -1)) return;
    this.#set(node, { lastIndex, terms: cutAfter(terms, lastIndex) });
  }

  /** The part of a leader's terms that a node has. */
  #copy(node: NodeId, terms: TermStarts, lastIndex: number): TermStarts {
    const first = this.#firstShared.get(node);
    return cutAfter(first === undefined ? terms : cutBefore(terms, first), lastIndex);
  }

  /** A commit index alone says nothing as long as the end of the log is unknown. */
  #set(node: NodeId, change: Partial<KnownLog>): void {
    const known = this.#logs.get(node);
    const {
      lastIndex = known?.lastIndex,
      commitIndex = known?.commitIndex ?? null,
      terms = known?.terms ?? [],
    } = change;
    if (lastIndex === undefined) return;
    const isSame = lastIndex === known?.lastIndex && commitIndex === known.commitIndex;
    if (isSame && areSameTerms(terms, known.terms)) return;
    const log = { lastIndex, commitIndex, terms };
    this.#logs.set(node, log);
    this.#onChange(node, log);
  }
}
