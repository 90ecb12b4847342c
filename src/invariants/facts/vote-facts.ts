import { asProof, phrase } from '../../../checker/core/models/phrase.ts';
import { findLogEnd, type LogEnd, type TraceLine } from '../events.ts';
import type { InvariantFindings } from '../finding.ts';

type Vote = TraceLine & { readonly ev: 'vote' };
type RoleChange = TraceLine & { readonly ev: 'role' };

/**
 * Checks that servers vote only for candidates whose log is at least as up to date as their own
 * (§5.4.1).
 */
export class VoteFacts {
  readonly #findings: InvariantFindings;
  /** By term and node. */
  readonly #candidates = new Map<string, RoleChange>();
  readonly #votes: {
    readonly line: Vote;
    readonly end: LogEnd;
    readonly shown: TraceLine | null;
    readonly blindBy: string | undefined;
  }[] = [];

  constructor(findings: InvariantFindings) {
    this.#findings = findings;
  }

  addCandidate(line: RoleChange): void {
    this.#candidates.set(`${line.term} ${line.node}`, line);
  }

  /**
   * @param end of the voter's log when it voted, or an earlier end
   * @param shown the event that showed this log, if a single one did
   * @param blindBy the unclear evidence by which the log may have been longer
   */
  addVote(line: Vote, end: LogEnd, shown: TraceLine | null = null, blindBy?: string): void {
    if (line.votedFor !== line.node) this.#votes.push({ line, end, shown, blindBy });
  }

  /** Does the checks that need the traces of all nodes. */
  finish(): void {
    for (const { line, end, shown, blindBy } of this.#votes) {
      const candidate = this.#candidates.get(`${line.voteTerm} ${line.votedFor}`);
      if (candidate === undefined) continue;
      // The requests of one campaign may differ, so the one that got this vote counts.
      const { index: lastIndex = candidate.lastIndex, entryTerm: lastTerm = candidate.lastTerm } =
        line.source === 'messages' ? { ...line.cause } : {};
      const offered = findLogEnd({ lastIndex, lastTerm });
      if (!offered) continue;
      const isBroken = isBehind(offered, end);
      this.#findings.count('election restriction', line, isBroken ? undefined : blindBy);
      if (!isBroken) continue;
      const { node } = candidate;
      const own = line.source === undefined ? 'its own with' : 'its own had';
      const ends = `that log ended with ${nameEntry(offered)}, and ${own} ${nameEntry(end)}`;
      const message = phrase`${this.#findings.name(line.node)} voted for ${this.#findings.name(node)} in term ${line.voteTerm}, whose log was behind its own${asProof(': ', ends)}`;
      const facts = { invariant: 'election restriction', message, entry: end } as const;
      this.#findings.addAbout(facts, shown, candidate, line);
    }
  }
}

/**
 * Remembers where the log of a node ended when the node entered each term. A trace reports votes
 * only when they are sent, and by then the log may be longer.
 */
export class LogEnds {
  #ends: { readonly inTerm: number; readonly end: LogEnd }[] = [];

  /** @param end of the log before the first event of this term */
  enter(inTerm: number, end: LogEnd): void {
    if (inTerm > (this.#ends.at(-1)?.inTerm ?? 0)) this.#ends.push({ inTerm, end });
  }

  /** The log lost entries, so a vote in the current term may refer to what is left. */
  shorten(end: LogEnd): void {
    const last = this.#ends.at(-1);
    if (last !== undefined && isBehind(end, last.end)) {
      this.#ends[this.#ends.length - 1] = { inTerm: last.inTerm, end };
    }
  }

  /** A crash can undo a term that was not on disk. */
  restart(inTerm: number, end: LogEnd): void {
    this.#ends = this.#ends.filter((each) => each.inTerm <= inTerm);
    this.shorten(end);
  }

  /** The end of the log when the node voted in this term, or an earlier end. */
  at(voteTerm: number): LogEnd {
    return this.#ends.find(({ inTerm }) => inTerm >= voteTerm)?.end ?? { term: 0, index: 0 };
  }
}

/** Whether a log is less up to date than another one: the last terms decide, then length. */
function isBehind(end: LogEnd, other: LogEnd): boolean {
  return end.term === other.term ? end.index < other.index : end.term < other.term;
}

export function nameEntry({ index, term }: LogEnd): string {
  return `entry ${index} of term ${term}`;
}
