import { plural } from '../../../../checker/plural.ts';
import type { HeardReply, LineOfKind } from '../../events.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { type CauseAnalysis, type CauseGuess, chooseGuess, type Records } from './records.ts';

/** More replies would hide those that matter. */
const MAX_SHOWN = 4;

/** For `election safety`: what a leader counted instead of a majority of its term. */
export function diagnoseElection(
  { events }: BrokenInvariant,
  records: Records,
): CauseAnalysis | null {
  const listVotes = ({ node, term, time }: LineOfKind<'role'>) =>
    records
      .list('vote', null, time)
      .filter((vote) => vote.voteTerm === term && vote.votedFor === node && vote.node !== node);
  const countVotes = (line: LineOfKind<'role'>) =>
    1 + new Set(listVotes(line).map(({ node }) => node)).size;
  const leaders = events
    .filter((line) => line.ev === 'role')
    .filter((event) => event.role === 'leader');
  const leader = leaders.findLast((line) => countVotes(line) < records.majority);
  // Logs may have no votes at all, and the members of the bundled store change.
  if (leader === undefined || (leader.source !== 'messages' && leader.source !== 'state lines'))
    return null;
  const { node, term, time, heard } = leader;
  const campaign = records.findRole('candidate', node, term, time);
  if (campaign === undefined) return diagnoseWithoutCampaign(leader, records);
  const replies = (heard ?? []).filter(({ isYes, inTerm }) => isYes || inTerm === term);
  const messages = replies.slice(-MAX_SHOWN).map((reply) => {
    const when = reply.inTerm === term ? 'during this campaign' : 'before this campaign';
    return `RequestVote reply from ${records.name(reply.from)}, for term ${reply.term}: voteGranted ${reply.isYes}. It arrived ${when}`;
  });
  return {
    clues: [
      ...records.tell(
        ...leaders.filter((other) => other !== leader),
        campaign,
        ...listVotes(leader),
      ),
      ...records.tellWrong(leader, messages),
    ],
    guess:
      heard && records.isClear(campaign.time, time)
        ? guessMiscount(leader, heard, records)
        : undefined,
  };
}

/** For a node that acted as the leader of a term in which it had not asked for votes. */
export function diagnoseWithoutCampaign(
  leader: LineOfKind<'role'>,
  records: Records,
): CauseAnalysis {
  const { node, term, time, incarnation } = leader;
  const before = records
    .list('role', node, time)
    .findLast((line) => line.term < term && line.role !== 'follower');
  const restarts = before ? records.listRestarts(before, leader) : [];
  const isSameProcess = before?.incarnation === incarnation;
  const reason = `${records.name(node)} was not seen to stand for election in term ${term}`;
  const other = records.list('role', null, time).find((line) => line.term === term);
  return {
    clues: [
      ...records.tell(before, ...restarts, other?.node === node ? undefined : other),
      ...records.tellWrong(leader),
    ],
    guess: chooseGuess([
      'keeps its role in a higher term',
      isSameProcess &&
        records.isClear(before.time, time) &&
        records.tell(other?.node === node ? undefined : other),
      before?.role === 'leader'
        ? `${reason}, but it had led term ${before.term}. So it probably adopts a higher term from a message, but stays the leader instead of becoming a follower.`
        : `${reason}, but it had in term ${before?.term}. So it probably adopts a higher term from a message, but stays a candidate and keeps counting votes.`,
    ]),
  };
}

/** Which replies, counted as votes, would have made a majority. */
function guessMiscount(
  leader: LineOfKind<'role'>,
  heard: readonly HeardReply[],
  records: Records,
): CauseGuess | undefined {
  const { node, term } = leader;
  const { majority, nodes } = records;
  const valid = heard.filter((reply) => reply.isYes && reply.term === term);
  const count = (more: readonly HeardReply[]) =>
    1 + new Set([...valid, ...more].map(({ from }) => from)).size;
  // With exactly half of the votes, a wrong size of the majority explains it as well as any of
  // these.
  if (2 * count([]) === nodes.length) return undefined;
  const old = heard.filter((reply) => reply.isYes && reply.term < term);
  const late = old.filter(({ inTerm }) => inTerm === term);
  const cite = (replies: readonly HeardReply[]) =>
    replies.slice(-majority).flatMap(({ from, sent, isYes, term: ofTerm }) => {
      const what = `${isYes ? 'its vote' : 'a refusal of its vote'} for term ${ofTerm}`;
      return records.tellMessage({ from, to: node, sent }, what, leader);
    });
  const citeIfEnough = (more: readonly HeardReply[]) => count(more) >= majority && cite(more);
  const has = `${records.name(node)} had ${plural(count([]), 'vote')} of term ${term}, with its own, and needs ${majority}.`;
  return chooseGuess(
    [
      'counts late votes',
      citeIfEnough(late),
      `${has} A vote for term ${late.at(-1)?.term} arrived during the campaign. So it probably counts a reply without comparing its term with the current one.`,
    ],
    [
      'counts a vote twice',
      1 + valid.length >= majority && cite(valid),
      `${has} One vote arrived twice. So it probably counts replies instead of voters.`,
    ],
    [
      'counts refusals as votes',
      citeIfEnough(heard.filter(({ isYes, inTerm }) => !isYes && inTerm === term)),
      `${has} With the refusals, it would have enough. So it probably counts a reply without looking at voteGranted.`,
    ],
    [
      'keeps old votes',
      citeIfEnough(old.filter(({ inTerm }) => inTerm < term)),
      `${has} With the votes of its earlier campaigns, it would have enough. So it probably does not reset its votes when it starts an election.`,
    ],
  );
}
