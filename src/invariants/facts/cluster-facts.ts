import { asProof, phrase } from '../../../checker/core/models/phrase.ts';
import type { NodeId } from '../../base/network.ts';
import type { TraceContext } from '../../contract/trace-check.ts';
import type { LogEnd, TraceLine, VoterConfiguration } from '../events.ts';
import type { InvariantFindings } from '../finding.ts';
import type { TracedEntry } from '../replay/traced-log.ts';
import { ConfigurationFacts, countCopies } from './configuration-facts.ts';
import { DiskFacts } from './disk-facts.ts';
import { UNKNOWN_LOG } from './entry-terms.ts';
import { LeaseFacts } from './lease-facts.ts';
import { SnapshotFacts } from './snapshot-facts.ts';
import { VoteFacts } from './vote-facts.ts';

/** Terms stay below this, so that (index, term) fits into one number. */
const MAX_TERMS = 2 ** 20;

/** Whether a new leader's log has this entry; undefined if the events do not show that. */
type Has = (entry: LogEnd) => boolean | undefined;

/** The event in which a node won a term, and what its log may have held then. */
interface Election {
  readonly line: TraceLine;
  readonly has: Has;
}

/** An entry that a leader has committed, with all that is needed to count its copies. */
interface LeaderCommit {
  readonly line: TraceLine;
  readonly index: number;
  readonly entryTerm: number;
  /** The leader's configuration when it committed. */
  readonly configuration: VoterConfiguration;
  /** The term under which `disks` lists the copies that count. */
  readonly syncTerm: number;
  /** The event in which the node became leader. */
  readonly since: TraceLine;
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
  readonly #findings: InvariantFindings;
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

  constructor(findings: InvariantFindings) {
    this.#findings = findings;
    this.leases = new LeaseFacts(findings);
    this.votes = new VoteFacts(findings);
    this.configurations = new ConfigurationFacts(findings);
    this.snapshots = new SnapshotFacts(findings);
  }

  /** The highest index that was committed so far, and the first event that did it. */
  get lastCommit(): { readonly index: number; readonly line: TraceLine } | null {
    const line = this.#committed.at(-1)?.line;
    return line ? { index: this.#committed.length - 1, line } : null;
  }

  /**
   * The Log Matching property (Figure 3): in all logs, an index and a term identify one command and
   * one preceding entry.
   */
  addEntry(index: number, entry: TracedEntry, prevTerm: number, line: TraceLine): void {
    const key = index * MAX_TERMS + entry.term;
    const known = this.#entries.get(key);
    if (known !== undefined) this.#findings.count('log matching', line);
    if (known === undefined) {
      this.#entries.set(key, { entry, prevTerm, line });
    } else if (known.entry.hash !== entry.hash || known.prevTerm !== prevTerm) {
      const nodes = this.#findings.name(known.line.node, line.node);
      const where = `at index ${index} of term ${entry.term}`;
      const message =
        known.entry.hash === entry.hash
          ? `${nodes} have the same entry ${where} but different entries before it`
          : `${nodes} have different entries ${where}`;
      this.#findings.add('log matching', message, known.line, line);
    }
  }

  addElection(has: Has, line: TraceLine): void {
    const known = this.#elections.get(line.term);
    if (known === undefined) {
      this.#elections.set(line.term, { line, has });
    } else {
      const did =
        line.source === 'messages' ? 'both acted as the leader of' : 'were both elected in';
      const message = `${this.#findings.name(known.line.node, line.node)} ${did} term ${line.term}`;
      this.#findings.add('election safety', message, known.line, line);
    }
  }

  addCommit(index: number, entry: TracedEntry, line: TraceLine): void {
    const known = this.#committed[index];
    if (known !== undefined) this.#findings.count('committed entries never change', line);
    if (known === undefined) {
      this.#committed[index] = { entry, line };
      this.configurations.addCommit(index, entry.configuration, line);
    } else if (known.entry.term !== entry.term || known.entry.hash !== entry.hash) {
      const terms =
        known.entry.term === entry.term ? '' : `, of terms ${known.entry.term} and ${entry.term}`;
      const message = `${this.#findings.name(known.line.node, line.node)} committed different entries at index ${index}${terms}`;
      this.#findings.add('committed entries never change', message, known.line, line);
    }
  }

  /**
   * A leader committed an entry because it counted its copies. It may do that only with entries of
   * its own term. Figure 8 shows how others can be lost although a majority has them.
   */
  addLeaderCommit(commit: LeaderCommit): void {
    const { line, index, entryTerm, since } = commit;
    this.#leaderCommits.push(commit);
    if (entryTerm === line.term) return;
    const message = `${this.#findings.name(line.node)} committed entry ${index} of term ${entryTerm} while it led term ${line.term}, before any entry of its own term`;
    const entry = { index, term: entryTerm };
    this.#findings.addAbout({ invariant: 'leader commits own term', message, entry }, since, line);
  }

  addState(index: number, stateHash: string, line: TraceLine): void {
    const known = this.#applied.get(index);
    if (known !== undefined) this.#findings.count('state machine safety', line);
    if (known === undefined) {
      this.#applied.set(index, { stateHash, line });
    } else if (known.stateHash !== stateHash) {
      const message = `${this.#findings.name(known.line.node, line.node)} have different states after applying ${index} entries`;
      this.#findings.add('state machine safety', message, known.line, line);
    }
  }

  /** Does the checks that need the traces of all nodes. */
  finish({ hasTrueTime, isComplete }: TraceContext): void {
    // An observed log is known only by its end, so the last commit of a term stands for all of
    // them.
    const commits = this.#leaderCommits.filter(
      ({ line }, i, all) => line.source === undefined || all[i + 1]?.line.term !== line.term,
    );
    for (const election of this.#elections.values()) this.#checkCompleteness(election, commits);
    const elections = [...this.#elections.values()].map(({ line }) => line);
    this.#countOwnTerms();
    this.leases.finish(elections, hasTrueTime);
    this.votes.finish();
    this.snapshots.finish(
      (index) => this.#applied.get(index),
      (index) => this.#committed[index],
    );
    // In a trace that was cut off, a missing event proves nothing.
    if (!isComplete) {
      for (const line of elections) this.#findings.count('election safety', line);
      return;
    }
    this.configurations.finish(hasTrueTime);
    for (const commit of this.#leaderCommits) this.#checkMajority(commit, hasTrueTime);
  }

  /**
   * The first leader has no entries of earlier terms, and after its first commit, no other has any
   * left.
   */
  #countOwnTerms(): void {
    const firstTerm = Math.min(...this.#elections.keys());
    for (const [i, { line, entryTerm, since }] of this.#leaderCommits.entries()) {
      const isFirst = this.#leaderCommits[i - 1]?.since !== since && line.term > firstTerm;
      if (isFirst || entryTerm !== line.term) this.#findings.count('leader commits own term', line);
    }
  }

  /** Every leader's log has all entries that leaders of earlier terms committed (§5.4). */
  #checkCompleteness({ line, has }: Election, commits: readonly LeaderCommit[]): void {
    const earlier = commits.filter((commit) => commit.line.term < line.term);
    const answers = earlier.map(({ index, entryTerm: term }) => has({ index, term }));
    const missing = earlier[answers.indexOf(false)];
    // The log of the last leader that committed has all earlier commits, or its own case says
    // otherwise.
    const lastTerm = earlier.reduce((max, commit) => Math.max(max, commit.line.term), 0);
    const isUnknown = earlier.some(
      ({ line }, i) => line.term === lastTerm && answers[i] === undefined,
    );
    const blindBy = !missing && isUnknown ? UNKNOWN_LOG : undefined;
    if (earlier.length > 0) this.#findings.count('leader completeness', line, blindBy);
    if (missing === undefined) return;
    const what = `entry ${missing.index}, which ${this.#findings.name(missing.line.node)} had committed in term ${missing.line.term}`;
    const message = `${this.#findings.name(line.node)} became leader of term ${line.term} without ${what}`;
    const entry = { index: missing.index, term: missing.entryTerm };
    this.#findings.addAbout(
      { invariant: 'leader completeness', message, entry },
      missing.line,
      line,
    );
  }

  /**
   * An entry that a leader commits is on the disks of a majority (§5.3). A joint configuration
   * needs a majority in both halves (§6).
   */
  #checkMajority(
    { line, index, syncTerm, configuration }: LeaderCommit,
    hasTrueTime: boolean,
  ): void {
    const findCopy = (node: NodeId) => {
      const synced = this.disks.findSync(node, syncTerm, index);
      return synced !== null && (!hasTrueTime || synced.time <= line.time) ? synced : undefined;
    };
    const { half, blindBy } = countCopies(configuration, findCopy);
    this.#findings.count('committed on a majority', line, blindBy);
    if (half === null) return;
    const voters = `${half.count} of ${half.voters.length} voters`;
    const claim = `${this.#findings.name(line.node)} committed entry ${index}`;
    const missing = half.voters.filter((node) => !findCopy(node));
    if (line.source !== undefined) {
      const lasts = missing.map((node) => this.disks.findLastSync(node, syncTerm, line.time));
      const has = line.source === 'messages' ? 'acknowledged' : 'saved';
      const others = missing.map((node, i) => {
        const what = lasts[i] === undefined ? 'nothing' : `entries up to ${lasts[i].index}`;
        return `${this.#findings.name(node)} had ${has} ${what}`;
      });
      const message = phrase`${claim} in term ${line.term} when only ${voters} had it${asProof(': ', `in that term, ${others.join(', and ')}`)}`;
      const evidence = lasts.map((last) => last?.line ?? null);
      this.#findings.add('committed on a majority', message, ...evidence, line);
      return;
    }
    const message = `${claim} when only ${voters} had reported it as synced`;
    const evidence = missing.map((node) => this.disks.whyMissing(node, syncTerm, index));
    this.#findings.add('committed on a majority', message, ...evidence, line);
  }
}
