import { findLogEnd, type Line, type LogEnd, type TraceLine } from '../../events.ts';
import { nameEntry } from '../../facts/vote-facts.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { diagnoseWithoutCampaign } from './elections.ts';
import { findLateRequest, guessCut } from './logs.ts';
import { guessLoss } from './losses.ts';
import { type Diagnosis, listFitting, type Records, withReason } from './records.ts';

/** If so many logs were whole after a restart, the disk is hardly to blame. */
const MIN_SHOWN_LOGS = 4;

/** For `one vote per term`. */
export function diagnoseSecondVote(
  { events }: BrokenInvariant,
  records: Records,
): Diagnosis | null {
  // Messages show a node's own vote only when it leads, but it gave that vote as a candidate.
  const findMoment = (line: TraceLine) =>
    (line.source === 'messages' &&
      isOwnVote(line) &&
      records.findRole('candidate', line.node, line.term, line.time)) ||
    line;
  const [first, second] = events.map(findMoment).sort((a, b) => a.time - b.time);
  if (first === undefined || second === undefined) return null;
  const own = [first, second].find((line) => line.source === 'messages' && isOwnVote(line));
  const leader = own && records.findRole('leader', own.node, own.term, own.time);
  if (leader) return diagnoseWithoutCampaign(leader, records);
  const name = records.name(first.node);
  const restarts = records.listRestarts(first, second);
  const obeyed = records
    .list('acknowledge', first.node, second.time)
    .find(({ time, term }) => time >= first.time && term === second.term);
  const clues = [...records.tell(first, ...restarts, obeyed), ...records.tellWrong(second)];
  const withoutRestart = records
    .listFindings('one vote per term')
    .filter(({ events: [one, other] }) => one?.incarnation === other?.incarnation);
  if (restarts.length > 0 && withoutRestart.length === 0) {
    return { clues, guesses: guessLoss(records, 'one vote per term', first, restarts) };
  }
  const reason =
    restarts.length === 0
      ? `${name} did not restart between the two votes.`
      : 'Later in this run, a node voted twice without a restart.';
  const isAlwaysOwn = withoutRestart.every((finding) => finding.events.some(isOwnVote));
  const guesses = listFitting(
    [
      second.ev === 'role',
      `It stood for election in a term in which it had voted. So it probably does not increment its term when it becomes a candidate.`,
    ],
    [
      obeyed !== undefined,
      `In between, it heard from the leader of the same term. So it probably clears votedFor when it becomes a follower. Only a higher term may clear it.`,
    ],
    [
      isAlwaysOwn,
      `In every such case, one of the votes was a candidate’s own. So a candidate probably does not set votedFor to itself, or clears it when a request of the same term arrives.`,
    ],
    [
      true,
      `It probably grants a vote without checking that votedFor is empty or names this candidate.`,
    ],
  );
  return { clues, guesses: withReason(reason, guesses) };
}

function isOwnVote(line: TraceLine): boolean {
  return line.ev === 'vote' && line.votedFor === line.node;
}

/** For `election restriction`. */
export function diagnoseBadVote(finding: BrokenInvariant, records: Records): Diagnosis | null {
  const bad = readBadVote(finding);
  if (bad === null) return null;
  const { lines, guesses } = examineVoter(records, bad);
  const candidate = finding.events.at(-2);
  return {
    clues: [...records.tell(bad.shown, ...lines, candidate), ...records.tellWrong(bad.vote)],
    guesses,
  };
}

function readBadVote({ events, entry }: BrokenInvariant): BadVote | null {
  const [vote, candidate, shown] = events.toReversed();
  if (vote?.ev !== 'vote' || candidate?.ev !== 'role' || entry === undefined) return null;
  const { index = candidate.lastIndex, entryTerm = candidate.lastTerm } = { ...vote.cause };
  const offered = findLogEnd({ lastIndex: index, lastTerm: entryTerm });
  return offered && { shown, vote, own: entry, offered };
}

/** For `leader completeness`: some node of the new majority had the entry. */
export function diagnoseLostCommit(
  { events, entry }: BrokenInvariant,
  records: Records,
): Diagnosis | null {
  const [commit, election] = events;
  const offered = election?.ev === 'role' && findLogEnd(election);
  if (commit === undefined || election === undefined || entry === undefined || !offered)
    return null;
  const findProof = (node: number) =>
    node === commit.node
      ? commit
      : records
          .list('acknowledge', node, election.time)
          .find(({ term, index }) => term === commit.term && index >= entry.index);
  const vote = records
    .list('vote', null, election.time)
    .filter(({ voteTerm, votedFor }) => voteTerm === election.term && votedFor === election.node)
    .find(({ node }) => findProof(node) !== undefined);
  if (vote === undefined) return null;
  const shown = findProof(vote.node);
  const voter = examineVoter(records, { shown, vote, own: entry, offered });
  return {
    clues: [...records.tell(commit, shown, ...voter.lines, vote), ...records.tellWrong(election)],
    guesses: voter.guesses,
  };
}

/** A vote for a candidate whose log was behind the voter's. */
interface BadVote {
  /** The event that showed the voter's log. */
  readonly shown: TraceLine | undefined;
  readonly vote: Line<'vote'>;
  readonly own: LogEnd;
  readonly offered: LogEnd;
}

/** The voter has lost entries, or it compares logs in the wrong way. */
function examineVoter(records: Records, { shown, vote, own, offered }: BadVote) {
  const restarts = shown ? records.listRestarts(shown, vote) : [];
  const late = shown && findLateRequest(records, shown, vote, offered.index);
  const losses = [
    ...(shown ? guessLoss(records, 'acknowledged entries stay', shown, restarts) : []),
    ...(late ? [guessCut(records, late)] : []),
  ];
  const comparison = isOwnVote(vote) ? [] : [guessComparison(own, offered, records)];
  const hasLost = records.listFindings('acknowledged entries stay').length > 0;
  const lines = [...restarts, late];
  if (hasLost) return { lines, guesses: [...losses, ...comparison] };
  const shownLogs = countLogsAfterRestarts(records);
  if (restarts.length === 0 || comparison.length === 0 || shownLogs < MIN_SHOWN_LOGS)
    return { lines, guesses: [...comparison, ...losses] };
  const kept = `The restart is probably not the cause: in this run, candidates showed their logs after ${shownLogs} restarts, and none had lost an entry.`;
  return { lines, guesses: comparison.map((guess) => `${guess} ${kept}`) };
}

/** After how many restarts a node stood for election, which shows where its log ends. */
function countLogsAfterRestarts(records: Records): number {
  const campaigns = records
    .list('role', null, Number.POSITIVE_INFINITY)
    .filter((line) => line.role === 'candidate' && line.incarnation > 1 && findLogEnd(line));
  return new Set(campaigns.map(({ node, incarnation }) => `${node} ${incarnation}`)).size;
}

function guessComparison(own: LogEnd, offered: LogEnd, records: Records): string {
  const ends = `(${nameEntry(offered)}, against ${nameEntry(own)})`;
  const all = records.listFindings('election restriction').flatMap((one) => readBadVote(one) ?? []);
  const hasEqualTerms = new Set(all.map((one) => one.own.term === one.offered.term));
  if (hasEqualTerms.size > 1) {
    return `The candidate’s log is behind ${ends}. In this run, votes went to logs with a lower last term, and also to shorter logs with the same term. So the voter probably does not compare the logs at all, or not with its own last entry.`;
  }
  if (offered.term === own.term) {
    return `The candidate’s log has the same last term, but is shorter ${ends}. So the voter probably does not compare lastLogIndex with its own last index when the terms are equal.`;
  }
  return offered.index >= own.index
    ? `The candidate’s log is at least as long, but its last term is lower ${ends}. So the voter probably lets lastLogIndex decide although the last terms differ. The length counts only if they are equal.`
    : `The candidate’s log is shorter, and its last term is lower too ${ends}. So the voter probably does not compare the logs at all, or not the terms of their last entries.`;
}
