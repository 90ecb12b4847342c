import type { TraceLine } from '../events.ts';
import type { InvariantFindings } from '../finding.ts';

type Start = TraceLine & { readonly ev: 'start' };
type Vote = TraceLine & { readonly ev: 'vote' };
type RoleChange = TraceLine & { readonly ev: 'role' };

/** Checks one node's terms, votes and leaderships through its restarts. */
export class NodeTerms {
  readonly #findings: InvariantFindings;
  readonly #votes = new Map<number, Vote>();
  #last: TraceLine | null = null;
  /** The term that is certainly on the disk, and the event that reported it. */
  #durableTerm = 0;
  #durableTermLine: TraceLine | null = null;
  /** The last time that the node became leader. */
  #lastElection: RoleChange | null = null;
  #isLeader = false;
  #lastStart: Start | null = null;

  constructor(findings: InvariantFindings) {
    this.#findings = findings;
  }

  /** The event in which the node became leader; null if it does not lead now. */
  get leadingSince(): TraceLine | null {
    return this.#isLeader ? this.#lastElection : null;
  }

  /**
   * A process's term never decreases. After a crash the node continues from the term on its disk,
   * which may be lower: a term that was only in memory was never sent to anybody.
   */
  checkTerm(line: TraceLine): void {
    const known = line.ev === 'start' ? this.#durableTermLine : this.#last;
    const from = line.ev === 'start' ? this.#durableTerm : (this.#last?.term ?? 0);
    this.#last = line;
    if (known === null) return;
    if (line.ev === 'start' || line.term !== from)
      this.#findings.count('terms never decrease', line);
    if (line.term >= from) return;
    const message = `the term of ${this.#findings.name(line.node)} went from ${from} back to ${line.term}`;
    this.#findings.add('terms never decrease', message, known, line);
  }

  /** A restarted node remembers every vote that it sent, and does not lead. */
  start(line: Start): void {
    this.#isLeader = false;
    this.#checkIncarnation(line);
    const given = this.#votes.get(line.term);
    if (given === undefined || line.votedFor === undefined) return;
    this.#findings.count('one vote per term', line);
    if (given.votedFor === line.votedFor) return;
    const message = `${this.#findings.name(line.node)} restarted in term ${line.term} without its vote for ${this.#findings.name(given.votedFor)}`;
    this.#findings.add('one vote per term', message, given, line);
  }

  /**
   * Each process of a node has a higher number than all before it, so that old messages can be told
   * from new ones.
   */
  #checkIncarnation(line: Start): void {
    const before = this.#lastStart;
    this.#lastStart = line;
    if (before !== null) this.#findings.count('new incarnation after a restart', line);
    if (before === null || line.incarnation > before.incarnation) return;
    const message = `${this.#findings.name(line.node)} restarted as incarnation ${line.incarnation} after incarnation ${before.incarnation}`;
    this.#findings.add('new incarnation after a restart', message, before, line);
  }

  vote(line: Vote): void {
    const known = this.#votes.get(line.voteTerm);
    this.#votes.set(line.voteTerm, known ?? line);
    this.#findings.count('one vote per term', line);
    if (known === undefined || known.votedFor === line.votedFor) return;
    const message = `${this.#findings.name(line.node)} voted for both ${this.#findings.name(known.votedFor)} and ${this.#findings.name(line.votedFor)} in term ${line.voteTerm}`;
    this.#findings.add('one vote per term', message, known, line);
  }

  /** A leader may step down, but becomes a candidate again only in a later term (Figure 4). */
  role(line: RoleChange): void {
    const { node, role, term } = line;
    // A node may call itself a candidate while it asks for pre-votes.
    const isCertain = line.source === undefined || line.source === 'messages';
    if (role === 'candidate' && isCertain && this.#lastElection?.term === term) {
      const message = `${this.#findings.name(node)} became a candidate in term ${term} after leading it`;
      this.#findings.add('election safety', message, this.#lastElection, line);
    }
    this.#isLeader = role === 'leader';
    if (role === 'leader') this.#lastElection = line;
  }

  /** The disk never has a later term than the node itself. */
  durable(term: number, line: TraceLine): void {
    if (term > line.term) {
      const message = `${this.#findings.name(line.node)} reported term ${term} as synced but is still in term ${line.term}`;
      this.#findings.add('disk not ahead of memory', message, line);
    }
    if (term <= this.#durableTerm) return;
    this.#durableTerm = term;
    this.#durableTermLine = line;
  }
}
