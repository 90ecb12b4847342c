import { plural } from '../../../../checker/plural.ts';
import type { HeardReply, Line } from '../../events.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { type Diagnosis, listFitting, type Records } from './records.ts';

/** A wrong test for a majority breaks the rule at once, and many times in each term. */
const MISCOUNT = { withinCommits: 2, timesPerLeader: 3 };

/** For `leader commits own term`. */
export function diagnoseOldCommit(
  { events, entry }: BrokenInvariant,
  records: Records,
): Diagnosis | null {
  const [election, commit] = events;
  if (election === undefined || commit?.ev !== 'commit' || entry === undefined) return null;
  const name = records.name(commit.node);
  const guess =
    commit.heard?.every(({ inTerm }) => inTerm < commit.term) === true
      ? `${name} sent this commit index before any reply of its term had reached it, and no earlier leader could commit that far. So as a follower it probably commits too much: the limit is the lower of leaderCommit and the last entry of the request.`
      : `Entry ${entry.index} is of term ${entry.term}, and ${name} leads term ${commit.term}. So it probably commits whatever a majority has, without checking that the term of that entry is its current term.`;
  return {
    clues: [...records.tell(election), ...records.tellWrong(commit, tellReplies(commit, records))],
    guesses: [guess],
  };
}

/** For `committed on a majority`: what a leader counted instead of copies. */
export function diagnoseEarlyCommit(
  { events }: BrokenInvariant,
  records: Records,
): Diagnosis | null {
  const commit = events.at(-1);
  if (commit?.ev !== 'commit' || commit.heard === undefined) return null;
  const election = records.findRole('leader', commit.node, commit.term, commit.time);
  return {
    clues: [
      ...records.tell(election, ...events.slice(0, -1)),
      ...records.tellWrong(commit, tellReplies(commit, records)),
    ],
    guesses: guessMiscount(commit, commit.heard, records),
  };
}

function tellReplies({ heard = [], term, index }: Line<'commit'>, records: Records): string[] {
  return heard
    .filter(
      (reply) =>
        reply.lastIndex === undefined ||
        reply.lastIndex >= index ||
        (reply.isYes && reply.inTerm === term),
    )
    .map(({ from, term: ofTerm, isYes, lastIndex, matchIndex }) => {
      const match = matchIndex === undefined ? '' : `, matchIndex ${matchIndex}`;
      return `Last ${isYes ? 'acknowledgement' : 'refusal'} from ${records.name(from)}: success ${isYes}${match}, for a request of term ${ofTerm} up to entry ${lastIndex}`;
    });
}

function guessMiscount(
  commit: Line<'commit'>,
  heard: readonly HeardReply[],
  records: Records,
): readonly string[] {
  const { node, term, index, time } = commit;
  const { nodes, majority } = records;
  const name = records.name(node);
  const valid = heard.filter((reply) => reply.isYes && reply.term === term);
  const reaches = ({ lastIndex = 0 }: HeardReply) => lastIndex >= index;
  const isEnough = (more: readonly HeardReply[]) =>
    1 + new Set([...valid.filter(reaches), ...more].map(({ from }) => from)).size >= majority;
  const old = heard.filter((reply) => reply.isYes && reply.term < term && reaches(reply));
  const indexes = nodes.map((one) =>
    one === node ? index : (valid.find(({ from }) => from === one)?.lastIndex ?? 0),
  );
  const asText = indexes.map(String).sort().reverse();
  const commits = records.list('commit', null, time);
  // Some programs put the next index into this field.
  const isLastIndex = commits.some((line) =>
    line.heard?.some((reply) => reply.isYes && reply.matchIndex === reply.lastIndex),
  );
  const boasts = valid.filter((reply) => !reaches(reply) && (reply.matchIndex ?? 0) >= index);
  const isOneShort = valid.filter(reaches).length + 2 >= majority;
  const count = records
    .listFindings('committed on a majority')
    .reduce((sum, { more = 0 }) => sum + 1 + more, 0);
  const leaders = records
    .list('role', null, Number.POSITIVE_INFINITY)
    .filter(({ role }) => role === 'leader');
  const isConstant =
    commits.length <= MISCOUNT.withinCommits && count > MISCOUNT.timesPerLeader * leaders.length;
  const miscount = `its test for a majority of ${nodes.length} is probably off by one: it takes the wrong one of the sorted matchIndex values, or counts itself twice.`;
  const copies = 1 + new Set(valid.filter(reaches).map(({ from }) => from)).size;
  const isHalf = 2 * copies === nodes.length;
  return listFitting(
    [
      isHalf,
      `Exactly half of the ${nodes.length} nodes had entry ${index}, and a majority is ${majority}. So ${name} probably takes half for a majority: it needs more than n / 2 copies, and the lower one of the two middle matchIndex values.`,
    ],
    [
      isLastIndex && isEnough(boasts),
      `A follower answered with matchIndex ${boasts[0]?.matchIndex} to a request that ends at entry ${boasts[0]?.lastIndex}. So followers probably report the end of their own log. Only prevLogIndex plus the number of entries is known to match.`,
    ],
    [
      isEnough(old.filter(({ inTerm }) => inTerm === term)),
      `An acknowledgement of an earlier term arrived while ${name} led term ${term}. So it probably handles a reply without comparing its term with the current one.`,
    ],
    [
      isEnough(old.filter(({ inTerm }) => inTerm < term)),
      `With the acknowledgements from an earlier term that it led, ${name} would have a majority. So it probably does not reset matchIndex to 0 when it is elected.`,
    ],
    [
      asText[majority - 1] === String(index),
      `Sorted as text, the nodes’ indexes are ${asText.join(', ')}, with ${index} in the middle. So ${name} probably sorts them as strings instead of numbers.`,
    ],
    [
      !isHalf && isConstant && (isOneShort || valid.length === 0),
      `It went wrong at once, and ${count} times in this run. So ${miscount}`,
    ],
    [
      valid.length === 0 && !isConstant,
      `${name} had no acknowledgement of term ${term} at all. This run has ${plural(count, 'such commit')} under ${plural(leaders.length, 'leader')}, and all other commits waited for a majority. So a new leader probably starts matchIndex at the end of its own log, like nextIndex, instead of at 0.`,
    ],
    [
      isEnough(valid),
      `The acknowledgements that ${name} had were for requests that end before entry ${index}. So it probably sets matchIndex to what it has sent by now (nextIndex − 1, or the end of its log), instead of the end of the request that was answered.`,
    ],
    [
      isEnough(heard.filter((reply) => reply.term === term && reaches(reply))),
      `With the refusals, ${name} would have a majority. So it probably updates matchIndex without looking at success.`,
    ],
    [
      !isHalf && isOneShort && !isConstant && valid.length > 0,
      `${name} lacked just one copy. So ${miscount}`,
    ],
  );
}
