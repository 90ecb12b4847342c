import type { TraceContext } from '../../contract/trace-check.ts';
import type { Configuration, NodeId } from '../../raft/index.ts';
import type { Findings, TraceLine } from '../finding.ts';
import { COVERED_TERM, type TracedEntry } from '../replay/traced-log.ts';
import { ConfigurationFacts, findHalfWithoutMajority } from './configuration-facts.ts';
import { LeaseFacts } from './lease-facts.ts';
import { SnapshotFacts } from './snapshot-facts.ts';
import { VoteFacts } from './vote-facts.ts';

/** Terms stay below this, so that (index, term) fits into one number. */
const MAX_TERMS = 2 ** 20;

interface Election {
  readonly line: TraceLine;
  /** The terms of the entries in the new leader's log. */
  readonly terms: Uint32Array;
}

interface LeaderCommit {
  readonly line: TraceLine;
  readonly index: number;
  readonly entryTerm: number;
  /** The leader's configuration when it committed. */
  readonly configuration: Configuration;
}

/**
 * Checks that the traces of different nodes agree. Traces are fed in one node after the other, so
 * nothing depends on comparing the clocks of different machines. `finish` does the checks that need
 * all of them.
 */
export class ClusterFacts {
  readonly configurations: ConfigurationFacts;
  readonly snapshots: SnapshotFacts;
  readonly disks: DiskFacts = new DiskFacts();
  readonly leases: LeaseFacts;
  readonly votes: VoteFacts;
  readonly #findings: Findings;
  readonly #entries = new Map<
    number,
    { readonly entry: TracedEntry; readonly prevTerm: number; readonly line: TraceLine }
  >();
  readonly #committed: ({ readonly entry: TracedEntry; readonly line: TraceLine } | undefined)[] =
    [];
  readonly #applied = new Map<number, { readonly stateHash: string; readonly line: TraceLine }>();
  /** By term. */
  readonly #elections = new Map<number, Election>();
  readonly #leaderCommits: LeaderCommit[] = [];

  constructor(findings: Findings) {
    this.#findings = findings;
    this.leases = new LeaseFacts(findings);
    this.votes = new VoteFacts(findings);
    this.configurations = new ConfigurationFacts(findings);
    this.snapshots = new SnapshotFacts(findings);
  }

  /** Log matching: an index and a term identify one command and one preceding entry. */
  addEntry(index: number, entry: TracedEntry, prevTerm: number, line: TraceLine): void {
    const key = index * MAX_TERMS + entry.term;
    const known = this.#entries.get(key);
    if (known === undefined) {
      this.#entries.set(key, { entry, prevTerm, line });
    } else if (known.entry.hash !== entry.hash || known.prevTerm !== prevTerm) {
      const nodes = `nodes ${known.line.node} and ${line.node}`;
      const where = `at index ${index} of term ${entry.term}`;
      const message =
        known.entry.hash === entry.hash
          ? `${nodes} have the same entry ${where} but different entries before it`
          : `${nodes} have different entries ${where}`;
      this.#findings.add('log matching', message, known.line, line);
    }
  }

  addElection(terms: Uint32Array, configuration: Configuration, line: TraceLine): void {
    this.configurations.addElection(configuration, line);
    const known = this.#elections.get(line.term);
    if (known === undefined) {
      this.#elections.set(line.term, { line, terms });
    } else {
      const message = `nodes ${known.line.node} and ${line.node} were both elected in term ${line.term}`;
      this.#findings.add('election safety', message, known.line, line);
    }
  }

  addCommit(index: number, entry: TracedEntry, line: TraceLine): void {
    const known = this.#committed[index];
    if (known === undefined) {
      this.#committed[index] = { entry, line };
      this.configurations.addCommit(index, entry.configuration, line);
    } else if (known.entry.term !== entry.term || known.entry.hash !== entry.hash) {
      const message = `nodes ${known.line.node} and ${line.node} committed different entries at index ${index}`;
      this.#findings.add('committed entries never change', message, known.line, line);
    }
  }

  addLeaderCommit(
    index: number,
    entryTerm: number,
    configuration: Configuration,
    line: TraceLine,
  ): void {
    this.#leaderCommits.push({ index, entryTerm, configuration, line });
  }

  addState(index: number, stateHash: string, line: TraceLine): void {
    const known = this.#applied.get(index);
    if (known === undefined) {
      this.#applied.set(index, { stateHash, line });
    } else if (known.stateHash !== stateHash) {
      const message = `nodes ${known.line.node} and ${line.node} have different states after applying ${index} entries`;
      this.#findings.add('state machine safety', message, known.line, line);
    }
  }

  /** Does the checks that need the traces of all nodes. */
  finish({ hasTrueTime, isComplete }: TraceContext): void {
    for (const { line, terms } of this.#elections.values()) this.#checkCompleteness(line, terms);
    const elections = [...this.#elections.values()].map(({ line }) => line);
    this.leases.finish(elections, hasTrueTime);
    this.votes.finish();
    this.snapshots.finish(
      (index) => this.#applied.get(index),
      (index) => this.#committed[index],
    );
    // In a trace that was cut off, a missing event proves nothing.
    if (!isComplete) return;
    this.configurations.finish(hasTrueTime);
    for (const commit of this.#leaderCommits) this.#checkMajority(commit, hasTrueTime);
  }

  /** Every leader's log has all entries that leaders of earlier terms committed (§5.4). */
  #checkCompleteness(line: TraceLine, terms: Uint32Array): void {
    const has = ({ index, entryTerm }: LeaderCommit) =>
      terms[index - 1] === entryTerm || terms[index - 1] === COVERED_TERM;
    const missing = this.#leaderCommits.find(
      (commit) => commit.line.term < line.term && !has(commit),
    );
    if (missing === undefined) return;
    const what = `entry ${missing.index}, which node ${missing.line.node} had committed in term ${missing.line.term}`;
    const message = `node ${line.node} became leader of term ${line.term} without ${what}`;
    this.#findings.add('leader completeness', message, missing.line, line);
  }

  /**
   * An entry that a leader commits is on the disks of a majority (§5.3). A joint configuration
   * needs a majority in both halves (§6).
   */
  #checkMajority(
    { line, index, entryTerm, configuration }: LeaderCommit,
    hasTrueTime: boolean,
  ): void {
    const hasEntry = (node: NodeId) => {
      const synced = this.disks.findSync(node, entryTerm, index);
      return synced !== null && (!hasTrueTime || synced.time <= line.time);
    };
    const half = findHalfWithoutMajority(configuration, hasEntry);
    if (half === null) return;
    const voters = `${half.count} of ${half.voters.length} voters`;
    const message = `node ${line.node} committed entry ${index} when only ${voters} had reported it as synced`;
    const missing = half.voters.filter((node) => !hasEntry(node));
    const evidence = missing.map((node) => this.disks.whyMissing(node, entryTerm, index));
    this.#findings.add('committed on a majority', message, ...evidence, line);
  }
}

/**
 * The events in which one node reported that it had synced entries of one term, by increasing
 * index.
 */
type SyncSteps = { readonly index: number; readonly line: TraceLine }[];

/** Records when log entries reached the disk of each node. */
class DiskFacts {
  /** By node, then by term. */
  readonly #synced = new Map<NodeId, Map<number, SyncSteps>>();
  /** The last event of each node about its disk. */
  readonly #lastReport = new Map<NodeId, TraceLine>();

  /** A node reported how much of its log is on its disk. */
  addReport(line: TraceLine): void {
    this.#lastReport.set(line.node, line);
  }

  /** From this event on, a node's disk has the entry of `term` at `index`. */
  addSync(term: number, index: number, line: TraceLine): void {
    const byTerm = this.#synced.get(line.node) ?? new Map<number, SyncSteps>();
    this.#synced.set(line.node, byTerm);
    const steps = byTerm.get(term) ?? [];
    byTerm.set(term, steps);
    if (index > (steps.at(-1)?.index ?? 0)) steps.push({ index, line });
  }

  /**
   * The first event after which a node had the entry of `term` at `index` on its disk; null if
   * there is none.
   */
  findSync(node: NodeId, term: number, index: number): TraceLine | null {
    return firstReaching(this.#synced.get(node)?.get(term) ?? [], index)?.line ?? null;
  }

  /**
   * The event that best explains why a node's disk did not have an entry in time: the later sync of
   * this entry, or else the last sync of an entry of the same term, or else the node's last report
   * about its disk.
   */
  whyMissing(node: NodeId, term: number, index: number): TraceLine | null {
    const lastOfTerm = this.#synced.get(node)?.get(term)?.at(-1)?.line;
    return this.findSync(node, term, index) ?? lastOfTerm ?? this.#lastReport.get(node) ?? null;
  }
}

/** The first step that reaches `index`, by binary search. */
function firstReaching(steps: SyncSteps, index: number): SyncSteps[number] | null {
  let low = 0;
  let high = steps.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((steps[middle]?.index ?? 0) >= index) high = middle;
    else low = middle + 1;
  }
  return steps[low] ?? null;
}
