import type { NodeId } from '../../base/network.ts';
import {
  type LineOfKind,
  nameUnclear,
  type TraceLine,
  type VoterConfiguration,
} from '../events.ts';
import type { InvariantFindings } from '../finding.ts';

type Vote = TraceLine & { readonly ev: 'vote' };
type UnclearVote = LineOfKind<'unclear'>;
type Install = TraceLine & { readonly ev: 'install' };

/** One half of a configuration in which only `count` voters agreed, so there was no majority. */
interface HalfWithoutMajority {
  readonly voters: readonly NodeId[];
  readonly count: number;
}

/** Whether there was a majority, and whether it rests on an unclear message. */
interface MajorityCount {
  readonly half: HalfWithoutMajority | null;
  readonly blindBy?: string;
}

/** The configuration of a cluster in which all nodes vote. */
export function allVoting(nodes: readonly NodeId[]): VoterConfiguration {
  return { voters: nodes.toSorted((a, b) => a - b), outgoing: [], learners: [] };
}

export function isSameConfiguration(
  configuration: VoterConfiguration,
  other: VoterConfiguration,
): boolean {
  return (['voters', 'outgoing', 'learners'] as const).every(
    (group) => differences(configuration[group], other[group]) === 0,
  );
}

/**
 * Checks that a majority of the voters agreed. A joint configuration has two halves, and each needs
 * its own majority (§6). Learners do not count.
 *
 * @returns the first half without a majority; null if there is none
 */
function findHalfWithoutMajority(
  { voters, outgoing }: VoterConfiguration,
  hasAgreed: (node: NodeId) => boolean,
): HalfWithoutMajority | null {
  for (const half of [voters, outgoing]) {
    if (half.length === 0) continue;
    const count = half.filter(hasAgreed).length;
    if (2 * count <= half.length) return { voters: half, count };
  }
  return null;
}

/**
 * Like `findHalfWithoutMajority`, if some voters have only sent an unclear message. That counts as
 * a yes.
 */
function countMajority(
  configuration: VoterConfiguration,
  hasAgreed: (node: NodeId) => boolean,
  findExcuse: (node: NodeId) => LineOfKind<'unclear'> | undefined,
): MajorityCount {
  const certain = findHalfWithoutMajority(configuration, hasAgreed);
  if (certain === null) return { half: null };
  const mayHaveAgreed = (node: NodeId) => hasAgreed(node) || findExcuse(node) !== undefined;
  const half = findHalfWithoutMajority(configuration, mayHaveAgreed);
  if (half !== null) return { half };
  const [excuse] = certain.voters.flatMap((node) =>
    hasAgreed(node) ? [] : (findExcuse(node) ?? []),
  );
  return { half, blindBy: nameUnclear(excuse) };
}

/** `countMajority` for an entry, by the first event in which each voter may have had it. */
export function countCopies(
  configuration: VoterConfiguration,
  findCopy: (node: NodeId) => TraceLine | undefined,
): MajorityCount {
  const findExcuse = (node: NodeId) => {
    const copy = findCopy(node);
    return copy?.ev === 'unclear' ? copy : undefined;
  };
  const hasCopy = (node: NodeId) => (findCopy(node)?.ev ?? 'unclear') !== 'unclear';
  return countMajority(configuration, hasCopy, findExcuse);
}

/**
 * Whether a majority of one configuration always shares a server with a majority of the next one.
 * That is certain if both need a majority of the same voters, or of voters that differ by one
 * server (thesis 4.1).
 */
export function haveCommonVoters(
  configuration: VoterConfiguration,
  next: VoterConfiguration,
): boolean {
  const halves = ({ voters, outgoing }: VoterConfiguration) =>
    [voters, outgoing].filter((half) => half.length > 0);
  return halves(configuration).some((old) =>
    halves(next).some((half) => differences(old, half) <= 1),
  );
}

function differences(nodes: readonly NodeId[], other: readonly NodeId[]): number {
  const missing = (from: readonly NodeId[], list: readonly NodeId[]) =>
    list.filter((node) => !from.includes(node)).length;
  return missing(nodes, other) + missing(other, nodes);
}

/**
 * Checks that the right voters elected each leader, and that snapshots have the log's
 * configuration.
 */
export class ConfigurationFacts {
  readonly #findings: InvariantFindings;
  /** By term, then by voter. */
  readonly #votes = new Map<number, Map<NodeId, Vote>>();
  /** The first unclear message that may be a vote, by term and voter. */
  readonly #unclearVotes = new Map<string, UnclearVote>();
  readonly #elections: { readonly configuration: VoterConfiguration; readonly line: TraceLine }[] =
    [];
  /** Committed configurations by the index of their entry. */
  readonly #committed = new Map<
    number,
    { readonly configuration: VoterConfiguration; readonly line: TraceLine }
  >();
  readonly #installs: Install[] = [];

  constructor(findings: InvariantFindings) {
    this.#findings = findings;
  }

  addVote(line: Vote): void {
    const ofTerm = this.#votes.get(line.voteTerm) ?? new Map<NodeId, Vote>();
    this.#votes.set(line.voteTerm, ofTerm);
    if (!ofTerm.has(line.node)) ofTerm.set(line.node, line);
  }

  /** It counts for the leader of its term. */
  addUnclearVote(line: UnclearVote): void {
    const key = `${line.term} ${line.node}`;
    if (!this.#unclearVotes.has(key)) this.#unclearVotes.set(key, line);
  }

  /** @param configuration the one in the new leader's log */
  addElection(configuration: VoterConfiguration, line: TraceLine): void {
    this.#elections.push({ configuration, line });
  }

  /** @param configuration undefined if the entry does not change it */
  addCommit(index: number, configuration: VoterConfiguration | undefined, line: TraceLine): void {
    if (configuration !== undefined) this.#committed.set(index, { configuration, line });
  }

  /** A node received a snapshot from its leader. */
  addInstall(line: Install): void {
    this.#installs.push(line);
  }

  /** Does the checks that need the traces of all nodes. */
  finish(hasTrueTime: boolean): void {
    this.#checkInstalls();
    this.#checkElections(hasTrueTime);
  }

  /** A snapshot has the configuration of the last committed entry that it covers. */
  #checkInstalls(): void {
    for (const line of this.#installs) {
      let last = 0;
      for (const index of this.#committed.keys()) {
        if (index <= line.index) last = Math.max(last, index);
      }
      const known = this.#committed.get(last);
      if (known === undefined) continue;
      if (isSameConfiguration(known.configuration, line.configuration)) continue;
      const message = `${this.#findings.name(line.node)} received a snapshot of entry ${line.index} whose configuration differs from that of entry ${last}`;
      this.#findings.add('configuration follows the log', message, known.line, line);
    }
  }

  /** A leader was elected by a majority of the configuration in its log (§5.2, §6). */
  #checkElections(hasTrueTime: boolean): void {
    for (const { configuration, line } of this.#elections) {
      const votes = this.#votes.get(line.term);
      const isInTime = (vote: TraceLine | undefined) =>
        vote !== undefined && (!hasTrueTime || vote.time <= line.time);
      // A candidate without other voters sends no vote, so its trace has none.
      const hasVoted = (voter: NodeId) =>
        voter === line.node ||
        (votes?.get(voter)?.votedFor === line.node && isInTime(votes.get(voter)));
      const findExcuse = (voter: NodeId) => {
        const unclear = this.#unclearVotes.get(`${line.term} ${voter}`);
        const isFree = (votes?.get(voter)?.time ?? Infinity) >= (unclear?.time ?? 0);
        return isFree && isInTime(unclear) ? unclear : undefined;
      };
      const { half, blindBy } = countMajority(configuration, hasVoted, findExcuse);
      this.#findings.count('election safety', line, blindBy);
      if (half === null) continue;
      const share = `${half.count} of ${half.voters.length} votes`;
      const where =
        line.source === undefined ? `traces (voters: ${half.voters.join(', ')})` : line.source;
      const did = line.source === 'messages' ? 'acted as the leader of' : 'was elected in';
      const message = `${this.#findings.name(line.node)} ${did} term ${line.term} with only ${share} in the ${where}`;
      const given = half.voters.map((voter) => votes?.get(voter) ?? null);
      this.#findings.add('election safety', message, ...given, line);
    }
  }
}
