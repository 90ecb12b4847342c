import type { Configuration, NodeId } from '../messages.ts';
import type { Rules } from '../rules.ts';

/** A set of voters of which a majority must agree. */
interface Group {
  readonly voters: readonly NodeId[];
  readonly others: readonly NodeId[];
  readonly majority: number;
  readonly countsItself: boolean;
}

/**
 * Counts majorities in one configuration, as seen by one server. Agreement takes a majority of
 * every group of voters (§5.2, §5.3). A joint configuration has two groups (§6). Elections,
 * commits, reads, leases and the quorum check all use this class.
 */
export class Quorum {
  readonly #rules: Rules;
  readonly #groups: readonly Group[];
  /** All voters except this server, each once. */
  readonly others: readonly NodeId[];

  constructor(configuration: Configuration, self: NodeId, rules: Rules) {
    this.#rules = rules;
    this.#groups = rules.voterGroups(configuration).map((voters) => ({
      voters,
      others: voters.filter((id) => id !== self),
      majority: rules.majority(voters.length),
      countsItself: rules.countsItself(voters.includes(self)),
    }));
    this.others = [...new Set(this.#groups.flatMap(({ others }) => others))];
  }

  /** Whether these votes win an election (§5.2). */
  elects(granted: ReadonlySet<NodeId>): boolean {
    return this.#groups.every(
      ({ voters, majority }) => this.#rules.voteCount(granted, voters) >= majority,
    );
  }

  /**
   * Whether `agrees` is true for a majority of every group. This server always counts itself, if it
   * is a voter.
   */
  isReached(
    agrees: (id: NodeId) => boolean,
    suffices: (count: number, majority: number) => boolean = isMajority,
  ): boolean {
    return this.#groups.every(({ others, majority, countsItself }) => {
      const count = others.filter(agrees).length + (countsItself ? 1 : 0);
      return suffices(count, majority);
    });
  }

  /**
   * The highest index that a majority of every group has reached. `own` is the index of this
   * server.
   */
  highestReached(own: number, indexOf: (id: NodeId) => number): number {
    let least = Number.POSITIVE_INFINITY;
    for (const { others, majority, countsItself } of this.#groups) {
      const values = others.map(indexOf);
      if (countsItself) values.push(own);
      least = Math.min(least, this.#rules.quorumIndex(values, majority));
    }
    return least;
  }
}

function isMajority(count: number, majority: number): boolean {
  return count >= majority;
}
