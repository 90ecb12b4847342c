import type { NodeId } from '../../base/network.ts';
import {
  findLogEnd,
  type Line,
  type LogEnd,
  type TraceLine,
  type VoterConfiguration,
} from '../events.ts';
import type { ClusterFacts } from '../facts/cluster-facts.ts';
import { findHalfWithoutMajority } from '../facts/configuration-facts.ts';
import type { Leader, Lineage } from '../facts/lineage.ts';
import { nameEntry } from '../facts/vote-facts.ts';
import type { Findings, InvariantName } from '../finding.ts';
import { NodeTerms } from './node-terms.ts';

/** What the replays of all nodes share. */
export interface Observations {
  readonly findings: Findings;
  readonly facts: ClusterFacts;
  readonly lineage: Lineage;
  readonly configuration: VoterConfiguration;
  /** The terms of which some events may be missing, each with the time from which that is so. */
  readonly gaps: ReadonlyMap<number, number>;
  /** Whether the times of different nodes give the order of their events. */
  readonly hasTrueTime: boolean;
}

/** The log that a node must keep, and the event in which it said that it has this log. */
interface HeldLog {
  readonly end: LogEnd;
  readonly line: Line<'log' | 'acknowledge'>;
}

/**
 * Replays the events of one node whose source shows only where its log ends. Like `NodeReplay`, it
 * checks what concerns this node alone, and passes the rest on to `ClusterFacts`.
 */
export class ObservedReplay {
  readonly #shared: Observations;
  #terms: NodeTerms;
  #held: HeldLog | null = null;
  readonly #votedTerms = new Set<number>();
  readonly #campaigns = new Map<number, Line<'role'>>();
  readonly #commits: { readonly line: Line<'commit'>; readonly since: TraceLine }[] = [];

  constructor(shared: Observations) {
    this.#shared = shared;
    this.#terms = new NodeTerms(shared.findings);
  }

  next(line: TraceLine): void {
    switch (line.ev) {
      case 'start':
        this.#start(line);
        break;
      case 'term':
        this.#enterTerm(line);
        break;
      case 'vote':
        this.#vote(line);
        break;
      case 'role':
        this.#role(line);
        break;
      case 'log':
        this.#log(line);
        break;
      case 'acknowledge':
        this.#acknowledge(line);
        break;
      case 'wrongTerm':
        this.#reportWrongTerm(line);
        break;
      case 'unclear':
        this.#mayAccept(line);
        break;
      case 'commit':
        this.#commit(line);
        break;
      case 'apply':
        this.#shared.facts.addState(line.index, line.stateHash, line);
        break;
    }
  }

  /** Judges the commits that the node announced as a leader. It needs the events of all nodes. */
  finish(): void {
    const { facts, lineage, configuration } = this.#shared;
    for (const { line, since } of this.#commits) {
      const { index, term } = line;
      const entryTerm = lineage.termAt(term, index);
      if (entryTerm === undefined) continue;
      // A leader may repeat what an earlier leader committed.
      const leaders = entryTerm === term ? [lineage.findLeader(term)] : lineage.leaders;
      const isRepeated = leaders.some(
        (leader) => leader && this.#couldCommit(leader, entryTerm, line),
      );
      if (!isRepeated)
        facts.addLeaderCommit({ line, index, entryTerm, syncTerm: term, configuration, since });
    }
  }

  #start(line: Line<'start'>): void {
    // Ordinary logs report a vote or a term before it is on disk, so a crash may undo it.
    if (line.source === 'logs') this.#terms = new NodeTerms(this.#shared.findings);
    if (line.source === 'state lines') this.#enterTerm(line);
    const { votedFor, ...withoutVote } = line;
    this.#terms.start(this.#isLeading(votedFor, line.term, line) ? withoutVote : line);
  }

  #enterTerm(line: TraceLine): void {
    this.#terms.checkTerm(line);
    this.#terms.durable(line.term, line);
  }

  #vote(line: Line<'vote'>): void {
    const { facts, gaps } = this.#shared;
    facts.configurations.addVote(line);
    // Many Rafts record the leader of a term as their vote. That elects nobody.
    const mayLead =
      (gaps.get(line.voteTerm) ?? line.time) < line.time && line.source === 'messages';
    const isElected = mayLead || this.#isLeading(line.votedFor, line.voteTerm, line);
    if (line.votedFor !== line.node && isElected) return;
    this.#terms.vote(line);
    // A vote may be repeated when the log has grown.
    const isRepeated = this.#votedTerms.has(line.voteTerm);
    this.#votedTerms.add(line.voteTerm);
    if (line.isCarried || isRepeated) return;
    const kept = this.#findKept(line.voteTerm - 1, line);
    if (kept !== null) facts.votes.addVote(line, kept, this.#held?.line);
  }

  /** It counts for a majority, but binds the node to nothing. */
  #mayAccept(line: Line<'unclear'>): void {
    const { facts, lineage } = this.#shared;
    const { term } = line;
    const votedFor = lineage.findLeader(term)?.line.node;
    facts.disks.addSync(term, line.index, line);
    if (votedFor === undefined) return;
    facts.configurations.addVote({ ...line, ev: 'vote', voteTerm: term, votedFor });
  }

  #role(line: Line<'role'>): void {
    const { facts, lineage, configuration, gaps } = this.#shared;
    this.#terms.role(line);
    if (line.role === 'candidate') {
      // After a crash, a node may stand again in the same term, with another log.
      const { lastIndex, ...withoutLog } = line;
      facts.votes.addCandidate(this.#campaigns.has(line.term) ? withoutLog : line);
      this.#campaigns.set(line.term, line);
      this.#checkAcknowledgedEntriesStay(line, line.term - 1);
      this.#checkPossible('election restriction', 'stood for election with', line);
    } else if (line.role === 'leader') {
      // A crash may undo an election that a single node had only logged.
      if (line.source === 'logs' && this.#isLeading(line.node, line.term, line)) return;
      const base = findLogEnd(line);
      facts.addElection((entry) => base === null || lineage.mayHave(base, entry), line);
      if (!gaps.has(line.term)) facts.configurations.addElection(configuration, line);
      facts.disks.addSync(line.term, Number.POSITIVE_INFINITY, line);
    }
  }

  #log(line: Line<'log'>): void {
    const { facts, lineage } = this.#shared;
    const end = { index: line.lastIndex, term: line.lastTerm };
    this.#checkAcknowledgedEntriesStay(line, line.term);
    this.#held = { end, line };
    const base = lineage.findLeader(line.term)?.base;
    const shared = end.term === line.term ? end : base && lineage.findShared(end, base);
    if (shared) facts.disks.addSync(line.term, shared.index, line);
  }

  #acknowledge(line: Line<'acknowledge'>): void {
    const { facts, lineage } = this.#shared;
    const { index, term } = line;
    facts.disks.addSync(term, index, line);
    this.#checkPossible('log matching', 'accepted entries that follow', line);
    const entryTerm = lineage.termAt(term, index);
    if (line.isHeartbeat || entryTerm === undefined) return;
    // Threads may send their answers in any order.
    const held = this.#held;
    if (
      held === null ||
      (term === held.line.term ? index > held.end.index : term > held.line.term)
    ) {
      this.#held = { end: { index, term: entryTerm }, line };
    }
  }

  /**
   * A candidate names an entry that it has, and a follower accepts entries only after one (Figure 2).
   * The latter keeps the Log Matching property, so it is reported under that name. The property
   * itself needs every entry of every log: see `ClusterFacts.addEntry`.
   */
  #checkPossible(rule: InvariantName, deed: string, line: Line<'acknowledge' | 'role'>): void {
    if (line.lacks === undefined) return;
    const { findings } = this.#shared;
    const campaign =
      'campaignTerm' in line ? this.#campaigns.get(line.campaignTerm ?? 0) : undefined;
    const claimed = campaign && findLogEnd(campaign);
    const why = claimed
      ? `it had stood for election in term ${campaign.term} with ${nameEntry(claimed)}, and nothing had replaced that`
      : 'it cannot have that entry';
    const message = `${findings.name(line.node)} ${deed} ${nameEntry(line.lacks)}, although ${why}`;
    findings.add(rule, message, campaign ?? this.#held?.line ?? null, line);
  }

  #reportWrongTerm(line: Line<'wrongTerm'>): void {
    const { findings, lineage } = this.#shared;
    const { node, to, field, index, namedTerm, entryTerm } = line;
    const what = field === 'prevLogTerm' ? 'entries that follow' : 'a snapshot that ends with';
    const named = nameEntry({ index, term: namedTerm });
    const message = `${findings.name(node)} sent ${findings.name(to)} ${what} ${named}, although that entry of its log must be of term ${entryTerm}`;
    const elections = [entryTerm, line.term].map((term) => lineage.findLeader(term)?.line ?? null);
    findings.add('log matching', message, ...elections, line);
  }

  #commit(line: Line<'commit'>): void {
    const { facts, lineage } = this.#shared;
    const { index } = line;
    // A thread may send a leader's request after the node has stepped down.
    const since =
      line.source === 'messages' ? lineage.findLeader(line.term)?.line : this.#terms.leadingSince;
    const end = this.#held?.end;
    const isLeading = since?.term === line.term;
    const logTerm = isLeading ? line.term : end && index <= end.index ? end.term : undefined;
    const term =
      line.entryTerm ?? (logTerm === undefined ? undefined : lineage.termAt(logTerm, index));
    if (term !== undefined) facts.addCommit(index, { term, hash: '' }, line);
    if (isLeading) this.#commits.push({ line, since });
  }

  /**
   * A node's promise to its leader: with or without a restart, its log loses an entry only if a later
   * leader does not have it (§5.3). The promise of a disk, `durable entries survive`, is another
   * rule, which needs events for syncs and truncations.
   */
  #checkAcknowledgedEntriesStay(line: Line<'log' | 'role'>, lastLeaderTerm: number): void {
    const { lineage, findings } = this.#shared;
    const held = this.#held;
    const shown = findLogEnd(line);
    if (held === null || shown === null || lineage.mayHave(shown, held.end)) return;
    const kept = this.#findKept(lastLeaderTerm, line);
    if (kept === null || lineage.mayHave(shown, kept)) return;
    const had = held.line.ev === 'log' ? 'had saved' : 'had acknowledged';
    const when = held.line.incarnation === line.incarnation ? 'later' : 'after a restart';
    const now = shown.index > 0 ? `ends with ${nameEntry(shown)}` : 'is empty';
    const message = `${findings.name(line.node)} ${had} ${nameEntry(kept)}, but ${when} its log ${now}`;
    findings.add('acknowledged entries stay', message, held.line, line);
    this.#held = null;
  }

  /**
   * The log that the node must still have during an event; null if that is unknown.
   *
   * @param lastLeaderTerm the last term whose leader the node may have followed before the event
   */
  #findKept(lastLeaderTerm: number, { time }: TraceLine): LogEnd | null {
    const held = this.#held;
    // A thread may send a vote after another thread has answered a later leader.
    if (held === null || (held.line.ev === 'acknowledge' && held.line.term > lastLeaderTerm))
      return null;
    const { lineage, gaps } = this.#shared;
    const couldReach = (term: number, fromTime: number) =>
      term <= lastLeaderTerm || fromTime < time;
    // A leader without events may have replaced anything.
    for (const [term, fromTime] of gaps) {
      if (term > held.end.term && !lineage.findLeader(term) && couldReach(term, fromTime))
        return null;
    }
    return lineage.findKept(held.end, ({ line }) =>
      couldReach(line.term, Math.min(line.time, gaps.get(line.term) ?? line.time)),
    );
  }

  /** Whether the node was elected in this term before an event. */
  #isLeading(node: NodeId | null | undefined, term: number, { time }: TraceLine): boolean {
    const election = this.#shared.lineage.findLeader(term)?.line;
    return election !== undefined && election.node === node && election.time < time;
  }

  /**
   * Whether an earlier or the same leader had the right to commit an entry of `entryTerm`: if a
   * majority had an entry of that leader's term from there on (§5.4.2), or all nodes had the entry.
   * For an entry of the committing leader's own term, this is left to `ClusterFacts`.
   */
  #couldCommit(
    { line: { term }, base }: Leader,
    entryTerm: number,
    commit: Line<'commit'>,
  ): boolean {
    const { facts, configuration, gaps, hasTrueTime } = this.#shared;
    if (term < entryTerm || term > commit.term) return false;
    if (gaps.has(term) || base === null) return true;
    if (entryTerm === commit.term) return false;
    const has = (index: number) => (node: NodeId) => {
      const sync = facts.disks.findSync(node, term, index);
      return sync !== null && (!hasTrueTime || sync.time <= commit.time);
    };
    const ownEntry = Math.max(commit.index, base.index + 1);
    return (
      findHalfWithoutMajority(configuration, has(ownEntry)) === null ||
      configuration.voters.every(has(commit.index))
    );
  }
}
