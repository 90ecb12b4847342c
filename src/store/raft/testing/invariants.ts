import type { Configuration, Entry, NodeId, RaftMessage } from '../messages.ts';

/** A violated invariant. */
export class InvariantBroken extends Error {
  override readonly name = 'InvariantBroken';
  readonly invariant: Invariant;

  constructor(invariant: Invariant, detail: string) {
    super(`${invariant}: ${detail}`);
    this.invariant = invariant;
  }
}

export type Invariant =
  | 'election safety'
  | 'one vote per term'
  | 'log matching'
  | 'terms never decrease'
  | 'leader completeness'
  | 'committed on a majority'
  | 'state machine safety'
  | 'linearizable reads'
  | 'disjoint leases'
  | 'snapshot label equals state';

/** An entry that some server has reported as committed. */
interface Committed {
  readonly entry: Entry;
  /** The term of the first server that reported this entry as committed. */
  readonly inTerm: number;
}

/**
 * Checks Raft's invariants (Figure 3, and some of the thesis) during a run. All nodes report to it,
 * and it throws at the first violation.
 */
export class Invariants {
  readonly #leaders = new Map<number, NodeId>();
  readonly #votes = new Map<string, NodeId>();
  readonly #terms = new Map<NodeId, number>();
  /** The content of each entry and the term of the entry before it, by `placeOf()`. */
  readonly #entries = new Map<string, string>();
  readonly #committed: Committed[] = [];
  /** The state after each number of applied entries. */
  readonly #states: string[] = [''];

  /** The highest index that any server has committed. */
  get committedUpTo(): number {
    return this.#committed.length;
  }

  /** The number of committed configuration entries. */
  get committedChanges(): number {
    return this.#committed.filter(({ entry }) => entry.configuration !== undefined).length;
  }

  onTerm(node: NodeId, term: number): void {
    const known = this.#terms.get(node) ?? 0;
    check(
      term >= known,
      'terms never decrease',
      () => `node ${node} went from ${known} to ${term}`,
    );
    this.#terms.set(node, term);
  }

  /**
   * At most one leader is elected per term. It has the votes of a majority (of both groups if its
   * configuration is joint), and all entries that were committed in earlier terms.
   */
  onLeader(node: NodeId, term: number, log: readonly Entry[], configuration: Configuration): void {
    const other = this.#leaders.get(term) ?? node;
    check(other === node, 'election safety', () => `${other} and ${node} both lead term ${term}`);
    this.#leaders.set(term, node);
    const votedFor = (voter: NodeId) => this.#votes.get(`${voter} ${term}`);
    for (const group of voterSets(configuration)) {
      const votes = group.filter((voter) => voter === node || votedFor(voter) === node).length;
      const detail = () => `${node} leads term ${term} with ${votes} votes from ${group}`;
      check(votes > group.length / 2, 'election safety', detail);
    }
    for (const { entry, inTerm } of this.#committed) {
      if (inTerm >= term) continue;
      const own = log[entry.index - 1];
      const detail = () =>
        `${node} leads term ${term} without the committed entry ${placeOf(entry)}`;
      check(isSame(own, entry), 'leader completeness', detail);
    }
  }

  /** A server votes at most once per term, even across restarts. Votes count when they are sent. */
  onSent(from: NodeId, to: NodeId, message: RaftMessage): void {
    if (message.type === 'voteRequest') this.#vote(from, message.term, from);
    if (message.type === 'voteReply' && message.granted) this.#vote(from, message.term, to);
  }

  #vote(voter: NodeId, term: number, candidate: NodeId): void {
    const key = `${voter} ${term}`;
    const other = this.#votes.get(key) ?? candidate;
    const detail = () => `${voter} voted for ${other} and for ${candidate} in term ${term}`;
    check(other === candidate, 'one vote per term', detail);
    this.#votes.set(key, candidate);
  }

  /**
   * If two entries have the same index and term, they and all entries before them are identical.
   */
  onAppended(log: readonly Entry[], count: number): void {
    for (const entry of log.slice(-count)) {
      const before = log[entry.index - 2]?.term ?? 0;
      const detail = () => `entry ${placeOf(entry)} follows an entry of term ${before}`;
      check(
        log[entry.index - 1] === entry,
        'log matching',
        () => `entry ${placeOf(entry)} is at another index`,
      );
      check(before <= entry.term, 'terms never decrease', detail);
      const key = placeOf(entry);
      const { command, configuration } = entry;
      const content = `${before} ${command} ${JSON.stringify(configuration)}`;
      const known = this.#entries.get(key) ?? content;
      check(
        known === content,
        'log matching',
        () => `entry ${key} is both "${known}" and "${content}"`,
      );
      this.#entries.set(key, content);
    }
  }

  /** All servers have the same state after the same number of entries. */
  onState(node: NodeId, index: number, state: string): void {
    const known = this.#states[index] ?? state;
    const detail = () => `${node} has another state than the others after entry ${index}`;
    check(known === state, 'state machine safety', detail);
    this.#states[index] = state;
  }

  /**
   * A snapshot contains the state that its index and term promise. Returns the entries that it
   * covers.
   */
  onInstalled(node: NodeId, index: number, term: number, state: string): readonly Entry[] {
    const detail = () => `${node} installs a wrong state for the snapshot of ${index}/t${term}`;
    const isRight =
      this.#states[index] === state && this.#committed[index - 1]?.entry.term === term;
    check(isRight, 'snapshot label equals state', detail);
    return this.#committed.slice(0, index).map(({ entry }) => entry);
  }

  /** All servers apply the same committed entries. */
  onApplied(node: NodeId, term: number, entries: readonly Entry[]): void {
    for (const entry of entries) {
      const known = this.#committed[entry.index - 1];
      if (known === undefined) this.#committed.push({ entry, inTerm: term });
      const detail = () =>
        `${node} applies ${placeOf(entry)}, another server term ${known?.entry.term}`;
      check(isSame(known?.entry ?? entry, entry), 'state machine safety', detail);
    }
  }

  /** An entry that a leader commits is on the disks of a majority (of both groups if joint). */
  onLeaderCommitted(
    entry: Entry,
    disks: readonly (readonly Entry[])[],
    configuration: Configuration,
  ): void {
    const holds = (id: NodeId) => isSame(disks[id - 1]?.[entry.index - 1], entry);
    for (const group of voterSets(configuration)) {
      const holders = group.filter(holds).length;
      const detail = () => `entry ${placeOf(entry)} is on ${holders} disks of ${group}`;
      check(holders > group.length / 2, 'committed on a majority', detail);
    }
  }

  /** While a leader uses its lease, there is no later leader (thesis 6.4.1). */
  onLease(node: NodeId, term: number): void {
    for (const [later, leader] of this.#leaders) {
      const detail = () =>
        `${node} uses a lease of term ${term}, but ${leader} leads term ${later}`;
      check(later <= term, 'disjoint leases', detail);
    }
  }

  /** A read returns at least everything that was committed when it was requested. */
  onRead(askedAt: number, index: number): void {
    const detail = () => `a read at index ${index} was requested when ${askedAt} was committed`;
    check(index >= askedAt, 'linearizable reads', detail);
  }
}

/** The latest configuration in a log. Looks at every entry, independently of the core. */
export function configurationIn(log: readonly Entry[], first: Configuration): Configuration {
  return log.findLast((entry) => entry.configuration !== undefined)?.configuration ?? first;
}

/** The groups that must each have a majority (§6). */
function voterSets({ voters, outgoing }: Configuration): (readonly NodeId[])[] {
  return [voters, outgoing].filter((half) => half.length > 0);
}

/** Index and term, as in the transcripts: `3/t2`. */
function placeOf({ index, term }: Entry): string {
  return `${index}/t${term}`;
}

function isSame(first: Entry | undefined, other: Entry): boolean {
  return (
    first?.term === other.term &&
    first.command === other.command &&
    (first.configuration === other.configuration ||
      JSON.stringify(first.configuration) === JSON.stringify(other.configuration))
  );
}

/** `detail` is a function, because building millions of unused messages slows the simulation. */
function check(holds: boolean, invariant: Invariant, detail: () => string): void {
  if (!holds) throw new InvariantBroken(invariant, detail());
}
