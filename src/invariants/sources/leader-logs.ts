import type { NodeId } from '../../base/network.ts';
import type { LogEnd } from '../events.ts';
import { ANY_INDEX, type LogPart } from './possible-log.ts';

/** The node that leads a term, and the log that it started with. */
interface Leader {
  readonly id: NodeId;
  /** The end of its log before its own entries; null if that is unknown. */
  readonly base: LogEnd | null;
}

/**
 * The leaders by term, and what follows from them about any log. A leader's log is the one that it
 * was elected with, followed by its own entries.
 */
export class LeaderLogs extends Map<number, Leader> {
  /** The term of an entry in the log of the leader of `term`; undefined if that is unknown. */
  findEntryTerm(term: number, index: number): number | undefined {
    const base = this.get(term)?.base;
    if (!base || base.term >= term) return undefined;
    return index > base.index ? term : this.findEntryTerm(base.term, index);
  }

  /**
   * Some candidates name the last leader that they followed, and not the term of their last entry.
   */
  namesEntry({ index, term }: LogEnd): boolean {
    const leader = this.get(term);
    if (leader === undefined) return term <= 0 && index > 0;
    return leader.base !== null && index > leader.base.index;
  }

  /** The last entry of each term in a log, latest first, as far as that is known. */
  listLog(end: LogEnd): readonly LogEnd[] {
    const parts = [];
    for (let part: LogEnd | null = end; part !== null; ) {
      parts.push(part);
      const base: LogEnd | null = this.get(part.term)?.base ?? null;
      part = base && base.term < part.term ? base : null;
    }
    return parts;
  }

  /** All that the leader of a term may have. The oldest known part may have entries of any term. */
  listParts(term: number): readonly LogPart[] {
    const parts = this.listLog({ term, index: ANY_INDEX });
    return [...parts, { term: null, index: parts.at(-1)?.index ?? 0 }];
  }

  /** Whether a log that has `later` certainly lacks `entry`. */
  excludes(later: LogEnd, entry: LogEnd): boolean {
    const [own, other] = [entry, later].map((end) =>
      this.listLog(end).findLast(({ index }) => index >= entry.index),
    );
    // The oldest known part of a log may have entries of any earlier term.
    const isKnown = (part?: LogEnd) => part && this.get(part.term)?.base;
    return Boolean(isKnown(own) && isKnown(other)) && own?.term !== other?.term;
  }
}
