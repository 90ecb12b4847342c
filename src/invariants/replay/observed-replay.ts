import { aside, asProof, phrase } from '../../../checker/core/models/phrase.ts';
import type { NodeId } from '../../base/network.ts';
import type { RuleName } from '../../contract/rule-cases.ts';
import { nameLostTrack } from '../certainty.ts';
import {
  findLogEnd,
  type LineOfKind,
  type LogEnd,
  nameUnclear,
  type TraceLine,
  type VoterConfiguration,
} from '../events.ts';
import type { ClusterFacts } from '../facts/cluster-facts.ts';
import { countCopies } from '../facts/configuration-facts.ts';
import { type EntryTerms, type Leader, UNKNOWN_LOG } from '../facts/entry-terms.ts';
import { nameEntry } from '../facts/vote-facts.ts';
import type { InvariantFindings } from '../finding.ts';
import { HIDDEN_RULES, MESSAGE_RULES } from '../rules.ts';
import { NodeTerms } from './node-terms.ts';

/** The rules that need the term of a committed entry, besides that of its majority. */
const OF_TERMS_OF_ENTRIES: readonly RuleName[] = [
  'leader commits own term',
  'leader completeness',
  'committed entries never change',
];

/** What the replays of all nodes share. */
export interface Observations {
  readonly findings: InvariantFindings;
  readonly facts: ClusterFacts;
  readonly lineage: EntryTerms;
  readonly configuration: VoterConfiguration;
  /** The terms whose leader may have acted unseen, each with the event from which that is so. */
  readonly gaps: ReadonlyMap<number, TraceLine>;
  /** Whether the times of different nodes give the order of their events. */
  readonly hasTrueTime: boolean;
}

/** The log that a node must keep, and the event in which it said that it has this log. */
interface HeldLog {
  readonly end: LogEnd;
  readonly line: LineOfKind<'log' | 'acknowledge'>;
}

/** What the events show in one case, and the unclear evidence that may hide more. */
interface Shown<T> {
  readonly value: T;
  readonly blindBy?: string | undefined;
}

/**
 * Replays the events of one node whose source shows only where its log ends. Like `NodeReplay`, it
 * checks what concerns this node alone, and passes the rest on to `ClusterFacts`.
 */
export class ObservedReplay {
  readonly #shared: Observations;
  #terms: NodeTerms;
  #held: HeldLog | null = null;
  /** An event that may promise more than that: an unclear message, or entries of an unknown log. */
  #mayHold: LineOfKind<'unclear' | 'acknowledge'> | null = null;
  readonly #votedTerms = new Set<number>();
  readonly #campaigns = new Map<number, LineOfKind<'role'>>();
  readonly #commits: { readonly line: LineOfKind<'commit'>; readonly since: TraceLine }[] = [];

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
      case 'unread':
        this.#countBlind(
          line.mayBe.flatMap((role) => HIDDEN_RULES[role]),
          line,
          nameUnclear(line),
        );
        break;
      case 'gap':
        if (this.#shared.lineage.findLeader(line.term)) break;
        this.#countBlind(HIDDEN_RULES.election, line, nameUnclear(line));
        break;
      case 'lostTrack':
        this.#countBlind(MESSAGE_RULES, line, nameLostTrack(line));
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
    const { facts, findings, lineage, configuration } = this.#shared;
    for (const [i, { line, since }] of this.#commits.entries()) {
      const { index, term } = line;
      const entryTerm = lineage.termAt(term, index);
      if (entryTerm === undefined) {
        findings.count('committed on a majority', line, UNKNOWN_LOG);
        const isFirst = this.#commits[i - 1]?.since !== since;
        if (isFirst) this.#countBlind(OF_TERMS_OF_ENTRIES, line, UNKNOWN_LOG);
        continue;
      }
      // A leader may repeat what an earlier leader committed.
      const leaders = entryTerm === term ? [lineage.findLeader(term)] : lineage.leaders;
      const rights = leaders
        .flatMap((leader) => (leader ? this.#couldCommit(leader, entryTerm, line) : []))
        .filter(({ value }) => value);
      const right = rights.find(({ blindBy }) => blindBy === undefined) ?? rights[0];
      const rule = entryTerm === term ? 'committed on a majority' : 'leader commits own term';
      if (right) findings.count(rule, line, right.blindBy);
      else facts.addLeaderCommit({ line, index, entryTerm, syncTerm: term, configuration, since });
    }
  }

  #countBlind(rules: readonly RuleName[], line: TraceLine, blindBy: string): void {
    for (const rule of new Set(rules)) this.#shared.findings.count(rule, line, blindBy);
  }

  #start(line: LineOfKind<'start'>): void {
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

  #vote(line: LineOfKind<'vote'>): void {
    const { facts, findings, gaps } = this.#shared;
    facts.configurations.addVote(line);
    if (line.votedFor !== line.node) {
      // Many Rafts record the leader of a term as their vote. That elects nobody.
      if (this.#isLeading(line.votedFor, line.voteTerm, line)) return;
      const gap = gaps.get(line.voteTerm);
      if (gap?.ev === 'gap' && gap.time < line.time) {
        this.#countBlind(HIDDEN_RULES.vote, line, nameUnclear(gap));
        return;
      }
    }
    this.#terms.vote(line);
    // A vote may be repeated when the log has grown.
    const isRepeated = this.#votedTerms.has(line.voteTerm);
    this.#votedTerms.add(line.voteTerm);
    if (line.isCarried || isRepeated || line.votedFor === line.node) return;
    const { value: kept, blindBy } = this.#findKept(line.voteTerm - 1, line);
    if (kept !== null) facts.votes.addVote(line, kept, this.#held?.line, blindBy);
    else if (blindBy !== undefined) findings.count('election restriction', line, blindBy);
  }

  /** It counts for a majority, but binds the node to nothing. */
  #mayAccept(line: LineOfKind<'unclear'>): void {
    const { facts } = this.#shared;
    facts.disks.addSync(line.term, line.index, line);
    facts.configurations.addUnclearVote(line);
    if (line.index > 0 && !line.bindsNothing && isLater(line, this.#mayHold)) this.#mayHold = line;
  }

  #role(line: LineOfKind<'role'>): void {
    const { facts, findings, lineage, configuration } = this.#shared;
    this.#terms.role(line);
    if (line.role === 'candidate') {
      // After a crash, a node may stand again in the same term, with another log.
      const { lastIndex, ...withoutLog } = line;
      facts.votes.addCandidate(this.#campaigns.has(line.term) ? withoutLog : line);
      this.#campaigns.set(line.term, line);
      this.#checkAcknowledgedEntriesStay(line, line.term - 1);
      if (line.lacks ?? line.excuse) {
        this.#checkPossible('election restriction', 'stood for election with', line);
      }
    } else if (line.role === 'follower') {
      if (line.source === 'messages') this.#checkAcknowledgedEntriesStay(line, line.term);
    } else {
      // A crash may undo an election that a single node had only logged.
      if (line.source === 'logs' && this.#isLeading(line.node, line.term, line)) return;
      const base = findLogEnd(line);
      facts.addElection((entry) => (base === null ? undefined : lineage.has(base, entry)), line);
      // Without its votes, an election can only show a second leader.
      if (this.#lacksEvents(line.term)) findings.count('election safety', line);
      else facts.configurations.addElection(configuration, line);
      facts.disks.addSync(line.term, Number.POSITIVE_INFINITY, line);
    }
  }

  /**
   * Messages always show a vote or an acknowledgement, if only as unclear. Other sources may not.
   */
  #lacksEvents(term: number): boolean {
    return (this.#shared.gaps.get(term)?.ev ?? 'gap') !== 'gap';
  }

  #log(line: LineOfKind<'log'>): void {
    const { facts, lineage } = this.#shared;
    const end = { index: line.lastIndex, term: line.lastTerm };
    this.#checkAcknowledgedEntriesStay(line, line.term);
    this.#held = { end, line };
    const base = lineage.findLeader(line.term)?.base;
    const shared = end.term === line.term ? end : base && lineage.findShared(end, base);
    if (shared) facts.disks.addSync(line.term, shared.index, line);
  }

  #acknowledge(line: LineOfKind<'acknowledge'>): void {
    const { facts, findings, lineage } = this.#shared;
    const { index, term } = line;
    facts.disks.addSync(term, index, line);
    // The source has compared its term with the node's promises.
    findings.count('terms never decrease', line);
    if (line.isHeartbeat) return;
    this.#checkPossible('log matching', 'accepted entries that follow', line);
    // Threads may send their answers in any order.
    if (!isLater(line, this.#held?.line)) return;
    const entryTerm = lineage.termAt(term, index);
    if (entryTerm !== undefined) this.#held = { end: { index, term: entryTerm }, line };
    else if (isLater(line, this.#mayHold)) this.#mayHold = line;
  }

  /**
   * A candidate names an entry that it has, and a follower accepts entries only after one (Figure
   * 2). The latter keeps the Log Matching property, so it is reported under that name. The property
   * itself needs every entry of every log: see `ClusterFacts.addEntry`.
   */
  #checkPossible(rule: RuleName, deed: string, line: LineOfKind<'acknowledge' | 'role'>): void {
    const { findings } = this.#shared;
    findings.count(rule, line, line.excuse);
    if (line.lacks === undefined) return;
    const campaign =
      'campaignTerm' in line ? this.#campaigns.get(line.campaignTerm ?? 0) : undefined;
    const claimed = campaign && findLogEnd(campaign);
    const why = claimed
      ? `it had stood for election in term ${campaign.term} with ${nameEntry(claimed)}, and nothing had replaced that`
      : 'it cannot have that entry';
    const doubt = claimed ? asProof(', although ', why) : `, although ${why}`;
    const message = phrase`${findings.name(line.node)} ${deed} ${nameEntry(line.lacks)}${doubt}`;
    findings.add(rule, message, campaign ?? this.#held?.line ?? null, line);
  }

  #reportWrongTerm(line: LineOfKind<'wrongTerm'>): void {
    const { findings, lineage } = this.#shared;
    const { node, to, field, index, namedTerm, entryTerm } = line;
    const what = field === 'prevLogTerm' ? 'entries that follow' : 'a snapshot that ends with';
    const named = nameEntry({ index, term: namedTerm });
    const truth = asProof(', although ', `that entry of its log must be of term ${entryTerm}`);
    const message = phrase`${findings.name(node)} sent ${findings.name(to)} ${what} ${named}${truth}`;
    const elections = [entryTerm, line.term].map((term) => lineage.findLeader(term)?.line ?? null);
    findings.count('log matching', line);
    findings.add('log matching', message, ...elections, line);
  }

  #commit(line: LineOfKind<'commit'>): void {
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
    // A commit covers all earlier entries, so it must agree with the last one of another leader.
    const earlier = facts.lastCommit;
    if (isLeading && earlier && earlier.line.term !== line.term && earlier.index < index) {
      const own = lineage.termAt(line.term, earlier.index);
      if (own !== undefined) facts.addCommit(earlier.index, { term: own, hash: '' }, line);
    }
    if (term !== undefined) facts.addCommit(index, { term, hash: '' }, line);
    if (isLeading) this.#commits.push({ line, since });
  }

  /**
   * A node's promise to its leader: with or without a restart, its log loses an entry only if a
   * later leader does not have it (§5.3). The promise of a disk, `durable entries survive`, is
   * another rule, which needs events for syncs and truncations.
   */
  #checkAcknowledgedEntriesStay(line: LineOfKind<'log' | 'role'>, lastLeaderTerm: number): void {
    const { lineage, findings } = this.#shared;
    const held = this.#held;
    const shown = findLogEnd(line);
    if (shown === null) return;
    const { value: kept, blindBy } = this.#findKept(lastLeaderTerm, line);
    const isHeld = held !== null && lineage.has(shown, held.end);
    const isKept = kept === null || isHeld || lineage.has(shown, kept);
    const isBroken = held !== null && kept !== null && isHeld === false && isKept === false;
    const cause = blindBy ?? (isKept === true ? undefined : UNKNOWN_LOG);
    if (kept !== null || cause !== undefined) {
      findings.count('acknowledged entries stay', line, isBroken ? undefined : cause);
    }
    if (!isBroken) return;
    const had = held.line.ev === 'log' ? 'had saved' : 'had acknowledged';
    const now = shown.index > 0 ? `ends with ${nameEntry(shown)}` : 'is empty';
    // A headline has no room for both. If the log is long enough, only the terms contradict each
    // other.
    const [ofTerm, restart] =
      shown.index < kept.index
        ? [aside(` of term ${kept.term}`), ' after a restart']
        : [` of term ${kept.term}`, aside(' after a restart')];
    const when = held.line.incarnation === line.incarnation ? ' later' : restart;
    const message = phrase`${findings.name(line.node)} ${had} entry ${kept.index}${ofTerm}, but${when} its log ${now}`;
    findings.add('acknowledged entries stay', message, held.line, line);
    this.#held = null;
    this.#mayHold = null;
  }

  /**
   * The log that the node must still have during an event; null if there is none, or if it is
   * unknown.
   *
   * @param lastLeaderTerm the last term whose leader the node may have followed before the event
   */
  #findKept(lastLeaderTerm: number, { time }: TraceLine): Shown<LogEnd | null> {
    const held = this.#held;
    const more = this.#mayHold && isLater(this.#mayHold, held?.line) ? this.#mayHold : null;
    const blindBy = more ? (more.ev === 'unclear' ? nameUnclear(more) : UNKNOWN_LOG) : undefined;
    // A thread may send a vote after another thread has answered a later leader.
    if (held === null || (held.line.ev === 'acknowledge' && held.line.term > lastLeaderTerm))
      return { value: null, blindBy };
    const { lineage, gaps } = this.#shared;
    const couldReach = (term: number, fromTime: number) =>
      term <= lastLeaderTerm || fromTime < time;
    // A leader without events may have replaced anything.
    for (const [term, gap] of gaps) {
      if (term > held.end.term && !lineage.findLeader(term) && couldReach(term, gap.time))
        return { value: null, blindBy: gap.ev === 'gap' ? nameUnclear(gap) : UNKNOWN_LOG };
    }
    const value = lineage.findKept(held.end, ({ line }) =>
      couldReach(line.term, Math.min(line.time, gaps.get(line.term)?.time ?? line.time)),
    );
    return { value, blindBy: value === null && !lineage.isComplete ? UNKNOWN_LOG : blindBy };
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
    commit: LineOfKind<'commit'>,
  ): Shown<boolean> {
    const { facts, configuration, hasTrueTime } = this.#shared;
    if (term < entryTerm || term > commit.term) return { value: false };
    if (this.#lacksEvents(term) || base === null) return { value: true, blindBy: UNKNOWN_LOG };
    if (entryTerm === commit.term) return { value: false };
    const findCopy = (index: number) => (node: NodeId) => {
      const sync = facts.disks.findSync(node, term, index);
      return sync !== null && (!hasTrueTime || sync.time <= commit.time) ? sync : undefined;
    };
    const ownEntry = Math.max(commit.index, base.index + 1);
    const { half, blindBy } = countCopies(configuration, findCopy(ownEntry));
    if (half === null) return { value: true, blindBy };
    const copies = configuration.voters.map(findCopy(commit.index));
    const unclear = copies.find((copy) => copy?.ev === 'unclear');
    return { value: !copies.includes(undefined), blindBy: unclear && nameUnclear(unclear) };
  }
}

/** Whether an answer to a leader is in a later term than another event, or covers more entries. */
function isLater(
  { term, index }: LineOfKind<'acknowledge' | 'unclear'>,
  other: LineOfKind<'acknowledge' | 'unclear' | 'log'> | null | undefined,
): boolean {
  if (!other) return true;
  return term === other.term ? 'index' in other && index > other.index : term > other.term;
}
