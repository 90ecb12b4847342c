import { plural } from '../../../../checker/plural.ts';
import type { NodeId } from '../../../base/network.ts';
import type { AnswerFacts, WrongRead } from '../../../contract/trace-check.ts';
import type { Line, TraceLine } from '../../events.ts';
import { diagnoseReadIndex } from './read-index.ts';
import { type Diagnosis, listFitting, type Records } from './records.ts';
import { guessWrongState, type StateEvents } from './wrong-state.ts';

const THROUGH_LOG =
  'The read itself may have gone through the log: new entries were acknowledged between the call and the answer.';

const NO_FACTS: AnswerFacts = {
  isCalm: false,
  isKeyLost: false,
  isDeliveredAgain: false,
  isOnlyBehind: false,
};

/** For a read that missed a write although no rule was broken: what its node knew meanwhile. */
export function diagnoseRead(read: WrongRead, records: Records): Diagnosis | null {
  const { node, answeredNs } = read;
  const startNs = records.list('start', node, answeredNs).at(-1)?.time ?? 0;
  const roles = records.list('role', node, answeredNs).filter(({ time }) => time >= startNs);
  const leaders = records.list('role', null, answeredNs).filter(({ role }) => role === 'leader');
  const [latest] = leaders.toSorted((a, b) => b.term - a.term);
  // Ordinary logs show too little.
  if (latest === undefined || latest.source === 'logs') return null;
  const confirmed = diagnoseReadIndex(read, records);
  if (confirmed !== null) return confirmed;
  // A leader may learn of its successor while the answer is on its way.
  const own = roles.findLast(({ time }) => time <= read.calledNs);
  const led = [own, roles.at(-1)].find((line) => line?.role === 'leader');
  const { clues, guesses } = led
    ? diagnoseLeader(read, led, latest, records)
    : diagnoseFollower(read, latest, records);
  // A former leader may also have got the read back as an entry of its successor.
  const replicated = records
    .list('acknowledge', led ? null : node, answeredNs)
    .filter(({ time, isHeartbeat }) => time >= read.calledNs && !isHeartbeat)
    .find((line) => line.term === (led ?? latest).term || (led && line.node === node));
  const { facts = NO_FACTS } = read;
  const { lines, events } = findStateEvents(read, led ?? latest, records);
  const { likely, possible } = guessWrongState(facts, events);
  // A state that is only behind is not wrong.
  if (facts.isOnlyBehind && guesses.length > 0) return { clues, guesses };
  const causes = likely.length > 0 && !facts.isDeliveredAgain ? records.tell(...lines) : [];
  if (replicated === undefined) {
    // A follower that heard from its leader meanwhile may have waited for a read index.
    const isExcused = !led && hasHeardLeader(read, records);
    // Without a fault, only the lack of another cause points at the state machine.
    const others = facts.isCalm && !isExcused && guesses.length > 0 ? [] : likely;
    const all = isExcused ? [...others, ...guesses] : [...guesses, ...others];
    return { clues: [...clues, ...causes], guesses: all };
  }
  const [first = '', ...others] = [...likely, ...possible];
  return {
    clues: [...clues, ...causes, ...records.tell(replicated)],
    guesses: [
      likely.length > 0 ? first : `${first} ${THROUGH_LOG}`,
      ...(led ? [...guesses, ...others] : [...others, ...guesses]),
    ],
  };
}

/** What last changed the state behind an answer: on its node, or else on a leader that it may ask. */
function findStateEvents(
  { node, answeredNs, facts }: WrongRead,
  leader: Line<'role'>,
  records: Records,
): { readonly events: StateEvents; readonly lines: readonly (TraceLine | undefined)[] } {
  const isRecent = ({ time }: TraceLine) => answeredNs - time < (facts?.missedAgeNs ?? 0);
  const choose = <L extends TraceLine>(findLast: (node: NodeId) => L | undefined) => {
    const found = [node, leader.node].flatMap((one) => findLast(one) ?? []);
    return found.find(isRecent) ?? found[0];
  };
  const restart = choose((one) =>
    records.list('start', one, answeredNs).findLast(({ incarnation }) => incarnation > 1),
  );
  const sent = records.list('snapshotSent', null, answeredNs);
  const snapshot = choose((one) => sent.findLast(({ to }) => to === one));
  const [, ...takeovers] = records
    .list('role', null, answeredNs)
    .filter(({ role }) => role === 'leader');
  const describe = (line: TraceLine | undefined, of = line?.node ?? node) =>
    line && { name: records.name(of), ageNs: answeredNs - line.time };
  return {
    lines: [restart, snapshot].filter((line) => line !== undefined && isRecent(line)),
    events: {
      restart: describe(restart),
      snapshot: describe(snapshot, snapshot?.to),
      takeover: describe(takeovers.at(-1)),
    },
  };
}

function hasHeardLeader({ node, calledNs, answeredNs }: WrongRead, records: Records): boolean {
  return records.list('acknowledge', node, answeredNs).some(({ time }) => time >= calledNs);
}

function diagnoseFollower(
  { node, index = Number.POSITIVE_INFINITY, calledNs, answeredNs, facts }: WrongRead,
  leader: Line<'role'>,
  records: Records,
): Diagnosis {
  const name = records.name(node);
  const last = records.list('acknowledge', node, answeredNs).at(-1);
  const reason = `${name} did not lead when it answered`;
  const restart = records
    .list('start', node, answeredNs)
    .findLast(({ time }) => time > leader.time);
  const wrongState =
    facts?.isCalm || facts?.isOnlyBehind
      ? ''
      : ', or its state may differ from the leader’s, for example because it commits beyond the last entry of a request';
  const isUntouched = last !== undefined && last.time < calledNs;
  // What the node learned while its answer was on the way explains nothing.
  const commit = records
    .list('commit', node, answeredNs)
    .findLast((line) => line.index <= index || line.time < calledNs);
  return {
    clues: records.tell(leader, restart, last ?? commit),
    guesses: listFitting(
      [
        isUntouched,
        `${reason}, and accepted no AppendEntries between the call and the answer. So it probably answers reads from its own state, or passes them to a leader that does. A read must go through the log, or wait for a read index from a leader that a majority has confirmed.`,
      ],
      [
        !isUntouched,
        `${reason}. So it may answer reads before it has applied everything that the leader had committed${wrongState}.`,
      ],
    ),
  };
}

function diagnoseLeader(
  { node, calledNs, answeredNs }: WrongRead,
  led: Line<'role'>,
  latest: Line<'role'>,
  records: Records,
): Diagnosis {
  const name = records.name(node);
  const { term, lastIndex = 0 } = led;
  const isDuring = ({ time }: { readonly time: number }) => time >= calledNs;
  const answers = records.list('acknowledge', null, answeredNs).filter((one) => one.term === term);
  const lastAnswers = [...new Map(answers.map((line) => [line.node, line])).values()];
  const commit = records.list('commit', node, answeredNs).findLast((line) => line.term === term);
  const restart = records.list('start', node, answeredNs).findLast((line) => line.incarnation > 1);
  const isDeposed = latest.term > term;
  const deposed = `${records.name(latest.node)} already led term ${latest.term} when ${name}, last seen as the leader of term ${term}, answered`;
  const confirmed = lastAnswers.filter(isDuring).length;
  const count =
    led.source === 'messages'
      ? `, and ${plural(confirmed, 'follower')} had answered it since the call`
      : '';
  return {
    clues: records.tell(restart, led, latest, ...(isDeposed ? lastAnswers : [commit])),
    guesses: listFitting(
      [
        !isDeposed && led.source === 'messages' && confirmed === 0,
        `No follower answered ${name} between the call and the answer, so the read did not go through the log, and no majority confirmed it. A leader probably answers reads straight from its own state. That is outdated while it has not yet applied the entries of earlier terms, and after it was replaced.`,
      ],
      [
        isDeposed,
        `${deposed}${count}. So a leader probably answers reads without a majority confirming, after the read arrived, that it still leads.`,
      ],
      [
        !isDeposed && (commit?.index ?? 0) <= lastIndex,
        `${name} was not yet seen to commit an entry of its own term ${term}. So a new leader probably answers reads before it knows what is committed. It must first commit and apply an entry of its own.`,
      ],
    ),
  };
}
