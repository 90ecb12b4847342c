import { findLogEnd, type LineOfKind, type LogEnd, type TraceLine } from '../../events.ts';
import { nameEntry } from '../../facts/vote-facts.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { diagnoseWithoutCampaign } from './elections.ts';
import { listLateRequests } from './logs.ts';
import { guessLoss } from './losses.ts';
import { type CauseAnalysis, chooseGuess, type Records } from './records.ts';

/** For `one vote per term`. */
export function diagnoseSecondVote(
  { events }: BrokenInvariant,
  records: Records,
): CauseAnalysis | null {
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
    .filter(({ events: [first, other] }) => first?.incarnation === other?.incarnation);
  if (restarts.length > 0 && withoutRestart.length === 0) {
    return { clues, guess: guessLoss(records, 'one vote per term', first, restarts) };
  }
  const reason =
    restarts.length === 0
      ? `${name} did not restart between the two votes.`
      : 'Later in this run, a node voted twice without a restart.';
  // Then a candidate may as well fail to record its own vote.
  const isAlwaysOwn = withoutRestart.every((finding) => finding.events.some(isOwnVote));
  const guess = chooseGuess(
    [
      'stands in an old term',
      second.ev === 'role' && records.tellRequest(first),
      `${reason} It started an election in a term in which it had already voted. So it probably does not increment its term when it becomes a candidate.`,
    ],
    [
      'clears its vote',
      records.tellRequest(obeyed),
      `${reason} In between, it heard from the leader of the same term. So it probably clears votedFor when it becomes a follower. Only a higher term may clear it.`,
    ],
    [
      'does not check its vote',
      !isAlwaysOwn && records.tellRequest(second),
      `${reason} So it probably grants a vote without checking that votedFor is empty or names this candidate.`,
    ],
  );
  return { clues, guess };
}

function isOwnVote(line: TraceLine): boolean {
  return line.ev === 'vote' && line.votedFor === line.node;
}

/** For `election restriction`. */
export function diagnoseBadVote(finding: BrokenInvariant, records: Records): CauseAnalysis | null {
  const bad = readBadVote(finding);
  if (bad === null) return null;
  const { lines, guess } = examineVoter(records, bad);
  const candidate = finding.events.at(-2);
  return {
    clues: [...records.tell(bad.shown, ...lines, candidate), ...records.tellWrong(bad.vote)],
    guess,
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
): CauseAnalysis | null {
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
    guess: voter.guess,
  };
}

/** A vote for a candidate whose log was behind the voter's. */
interface BadVote {
  /** The event that showed the voter's log. */
  readonly shown: TraceLine | undefined;
  readonly vote: LineOfKind<'vote'>;
  readonly own: LogEnd;
  readonly offered: LogEnd;
}

/** The voter has lost entries, or it compares logs in the wrong way. */
function examineVoter(records: Records, { shown, vote, own, offered }: BadVote) {
  const restarts = shown ? records.listRestarts(shown, vote) : [];
  const late = shown ? listLateRequests(records, shown, vote) : [];
  const hasLost = records.listFindings('acknowledged entries stay').length > 0;
  if (hasLost || isOwnVote(vote)) {
    const guess = shown && guessLoss(records, 'acknowledged entries stay', shown, restarts);
    return { lines: [...restarts, late.at(-1)], guess };
  }
  const guess = chooseGuess([
    'compares logs wrongly',
    // After a restart, it may as well have lost its entries.
    restarts.length === 0 && records.tellRequest(vote),
    guessComparison(own, offered, records),
  ]);
  return { lines: restarts, guess };
}

function guessComparison(own: LogEnd, offered: LogEnd, records: Records): string {
  const ends = `(${nameEntry(offered)}, against ${nameEntry(own)})`;
  const all = records
    .listFindings('election restriction')
    .flatMap((finding) => readBadVote(finding) ?? []);
  const hasEqualTerms = new Set(all.map((vote) => vote.own.term === vote.offered.term));
  if (hasEqualTerms.size > 1) {
    return `The candidate’s log is behind ${ends}. In this run, votes went to logs with a lower last term, and also to shorter logs with the same term. So the voter probably does not compare the logs at all, or does not use its own last entry.`;
  }
  if (offered.term === own.term) {
    return `The candidate’s log has the same last term, but is shorter ${ends}. So the voter probably does not compare lastLogIndex with its own last index when the terms are equal.`;
  }
  return offered.index >= own.index
    ? `The candidate’s log is at least as long, but its last term is lower ${ends}. So the voter probably compares lastLogIndex even when the last terms differ. Log length matters only when the last terms are equal.`
    : `The candidate’s log is shorter, and its last term is lower too ${ends}. So the voter probably does not compare the logs at all, or ignores the terms of their last entries.`;
}
