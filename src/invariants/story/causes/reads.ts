import { plural } from '../../../../checker/plural.ts';
import type { TracedWrongRead } from '../../../contract/trace-check.ts';
import type { LineOfKind } from '../../events.ts';
import { diagnoseReadIndex } from './read-index.ts';
import { type CauseAnalysis, chooseGuess, type Records } from './records.ts';

/** For a read that missed a write although no rule was broken: what its node knew meanwhile. */
export function diagnoseRead(read: TracedWrongRead, records: Records): CauseAnalysis | null {
  const { node, calledNs, answeredNs } = read;
  const startNs = records.list('start', node, answeredNs).at(-1)?.time ?? 0;
  const roles = records.list('role', node, answeredNs).filter(({ time }) => time >= startNs);
  const leaders = records.list('role', null, answeredNs).filter(({ role }) => role === 'leader');
  const [latest] = leaders.toSorted((a, b) => b.term - a.term);
  // Ordinary logs show too little.
  if (latest === undefined || latest.source === 'logs') return null;
  const confirmed = diagnoseReadIndex(read, records);
  if (confirmed !== null) return confirmed;
  // A leader may learn of its successor while the answer is on its way.
  const own = roles.findLast(({ time }) => time <= calledNs);
  const led = [own, roles.at(-1)].find((line) => line?.role === 'leader');
  const { clues, guess } = led
    ? diagnoseLeader(read, led, latest, records)
    : diagnoseFollower(read, latest, records);
  // A former leader may also have got the read back as an entry of its successor.
  const mayBeInLog = records
    .list('acknowledge', led ? null : node, answeredNs)
    .filter(({ time, isHeartbeat }) => time >= calledNs && !isHeartbeat)
    .some((line) => line.term === (led ?? latest).term || (led && line.node === node));
  const isDecided = !mayBeInLog && records.isClear(calledNs, answeredNs);
  return { clues, guess: isDecided ? guess : undefined };
}

function diagnoseFollower(
  { node, calledNs, answeredNs }: TracedWrongRead,
  leader: LineOfKind<'role'>,
  records: Records,
): CauseAnalysis {
  const last = records.list('acknowledge', node, answeredNs).at(-1);
  const restart = records
    .list('start', node, answeredNs)
    .findLast(({ time }) => time > leader.time);
  const guess = chooseGuess([
    'reads without the leader',
    last !== undefined && last.time < calledNs && records.tell(last),
    `${records.name(node)} did not lead when it answered, and accepted no AppendEntries between the call and the answer. So it probably answers reads from its own state, or passes them to a leader that does.`,
  ]);
  return { clues: records.tell(leader, restart, last), guess };
}

function diagnoseLeader(
  { node, calledNs, answeredNs }: TracedWrongRead,
  led: LineOfKind<'role'>,
  latest: LineOfKind<'role'>,
  records: Records,
): CauseAnalysis {
  const name = records.name(node);
  const { term, lastIndex = 0 } = led;
  const answers = records.list('acknowledge', null, answeredNs).filter((ack) => ack.term === term);
  const lastAnswers = [...new Map(answers.map((line) => [line.node, line])).values()];
  const commit = records.list('commit', node, answeredNs).findLast((line) => line.term === term);
  const restart = records.list('start', node, answeredNs).findLast((line) => line.incarnation > 1);
  const isDeposed = latest.term > term;
  const confirmed = lastAnswers.filter(({ time }) => time >= calledNs).length;
  const count =
    led.source === 'messages'
      ? `, and ${plural(confirmed, 'follower')} had answered it since the call`
      : '';
  const guess = chooseGuess(
    [
      'replaced leader reads',
      isDeposed && records.tell(latest),
      `${records.name(latest.node)} already led term ${latest.term} when ${name}, last seen as the leader of term ${term}, answered${count}. So a leader probably answers reads without confirming that it is still the leader.`,
    ],
    [
      'new leader reads too early',
      (commit?.index ?? 0) <= lastIndex && records.tell(led),
      `${name} was not yet seen to commit an entry of its own term ${term}. So a new leader probably answers reads before it knows what is committed. It must first commit and apply an entry of its own.`,
    ],
  );
  return {
    clues: records.tell(restart, led, latest, ...(isDeposed ? lastAnswers : [commit])),
    guess,
  };
}
