import type { CheckVerdict } from '../../../result.ts';
import type { Play } from './plays.ts';

type Entry = readonly [offset: number, message: number];
type ByKey<T> = Readonly<Record<string, T | undefined>>;
type RawStep = readonly [f: string, second?: unknown, third?: unknown];

/** What happened to one key, step by step. */
interface Steps {
  readonly sends: { play: Play; message: number; offset: number | null }[];
  readonly polls: {
    play: Play;
    isExplicit: boolean;
    from: number | undefined;
    entries: readonly Entry[];
  }[];
}

const MAX_OFFSET = 40;

/** Tries every log of each key, and looks for one of which all answers are excerpts. */
export function judgeKafka(plays: readonly Play[]): CheckVerdict {
  if (!hasCommitOrder(plays.filter(({ type }) => type !== 'fail'))) return 'violation';
  let isSeen = false;
  let isUnseen = false;
  for (const key of ['a', 'b']) {
    const steps = listSteps(plays, key);
    const fits = (log: readonly Entry[]) =>
      areSendsInOrder(log, steps) &&
      arePollsRight(log, steps, plays) &&
      areCommitsRight(log, key, plays);
    if (!someLog(steps, [], fits)) return 'violation';
    const polled = steps.polls.flatMap(({ entries }) => entries.map(([, message]) => message));
    const unseen = steps.sends.filter(
      (send) => send.play.type === 'ok' && !polled.includes(send.message),
    );
    const consumed = steps.polls.flatMap(({ isExplicit, entries }) => (isExplicit ? [] : entries));
    if (unseen.some(({ offset }) => offset !== null && consumed.some(([later]) => later > offset)))
      return 'violation';
    isSeen ||= polled.length > 0;
    isUnseen ||= unseen.length > 0;
  }
  return isSeen && !isUnseen ? 'valid' : 'inconclusive';
}

function listSteps(plays: readonly Play[], key: string): Steps {
  const steps: Steps = { sends: [], polls: [] };
  for (const play of plays.filter(({ f }) => ['send', 'poll', 'txn'].includes(f))) {
    for (const [at, [f, second, third]] of (play.input as unknown as RawStep[]).entries()) {
      const answer = play.type === 'ok' ? (play.output as unknown as RawStep[])[at] : undefined;
      if (f === 'poll') {
        const entries = (answer?.[1] as ByKey<Entry[]> | undefined)?.[key] ?? [];
        const from = (second as ByKey<number> | undefined)?.[key];
        steps.polls.push({ play, isExplicit: second !== undefined, from, entries });
      } else if (second === key) {
        const offset = (answer?.[2] as Entry | undefined)?.[0] ?? null;
        steps.sends.push({ play, message: third as number, offset });
      }
    }
  }
  return steps;
}

/** A message without a known offset may be anywhere, or nowhere that a client has looked. */
function someLog(
  steps: Steps,
  log: readonly Entry[],
  fits: (log: readonly Entry[]) => boolean,
  at = 0,
): boolean {
  const send = steps.sends[at];
  if (send === undefined) return fits(log.toSorted(([a], [b]) => a - b));
  if (send.offset === null && someLog(steps, log, fits, at + 1)) return true;
  if (send.play.type === 'fail') return false;
  const shown = steps.polls.flatMap(({ entries }) => entries.map(([offset]) => offset));
  const offsets = send.offset === null ? new Set([...shown, MAX_OFFSET]) : [send.offset];
  return [...offsets]
    .filter((offset) => log.every(([used]) => used !== offset))
    .some((offset) => someLog(steps, [...log, [offset, send.message]], fits, at + 1));
}

function areSendsInOrder(log: readonly Entry[], { sends }: Steps): boolean {
  return sends.every(({ play: { process } }) => {
    const offsets = sends
      .filter(({ play }) => play.process === process)
      .flatMap(({ message }) => log.find(([, other]) => other === message)?.[0] ?? []);
    return offsets.every((offset, at) => offset > (offsets[at - 1] ?? -1));
  });
}

/** Whether the operations can commit in an order in which each follows all that it polled from. */
function hasCommitOrder(plays: readonly Play[]): boolean {
  const all = ['a', 'b'].map((key) => listSteps(plays, key));
  const readsFrom = (reader: Play, writer: Play) =>
    all.some(({ sends, polls }) =>
      polls
        .flatMap(({ play, entries }) => (play === reader ? entries : []))
        .some(([, message]) =>
          sends.some((send) => send.play === writer && send.message === message),
        ),
    );
  const first = plays.find((play) =>
    plays.every((other) => other.end > play.start && !readsFrom(play, other)),
  );
  return first ? hasCommitOrder(plays.filter((play) => play !== first)) : plays.length === 0;
}

function arePollsRight(log: readonly Entry[], { sends, polls }: Steps, plays: readonly Play[]) {
  return polls.every(({ play, isExplicit, from, entries }, at) => {
    const [first] = entries;
    if (first === undefined) return true;
    const isCommitted = ([, message]: Entry) =>
      sends.some(
        (send) => send.message === message && send.play.start < play.end && send.play !== play,
      );
    const earlier = polls
      .slice(0, at)
      .findLast(
        (poll) => poll.play.process === play.process && !poll.isExplicit && poll.entries.length > 0,
      );
    const continues = !isExplicit && earlier !== undefined && isSteady(earlier.play, play, plays);
    const start = continues ? (earlier.entries.at(-1) as Entry)[0] + 1 : (from ?? first[0]);
    const excerpt = log.filter(([offset]) => offset >= start).slice(0, entries.length);
    return entries.every(isCommitted) && JSON.stringify(excerpt) === JSON.stringify(entries);
  });
}

/** Whether nothing can have moved a consumer between two of its polls. */
function isSteady(first: Play, second: Play, plays: readonly Play[]): boolean {
  const own = plays.filter(
    ({ process, start }) => process === first.process && start <= second.start,
  );
  const wasSubscribed =
    own.findLast(
      ({ f, type, start }) =>
        ['subscribe', 'assign'].includes(f) && type === 'ok' && start < first.start,
    )?.f === 'subscribe';
  const moves = ({ f, type }: Play) => (type === 'ok' ? f === 'subscribe' : f === 'poll');
  const isMoved = own.some((play) => play.start > first.start && moves(play));
  return first === second || !(wasSubscribed || isMoved);
}

function areCommitsRight(log: readonly Entry[], key: string, plays: readonly Play[]): boolean {
  const commits = plays.filter(({ f, type }) => f === 'commit_offsets' && type !== 'fail');
  const isCommitted = (offset: number, end: number) =>
    commits.some(
      ({ input, start }) => start < end && ((input as ByKey<number>)[key] ?? -1) >= offset,
    );
  return plays
    .filter(({ f, type }) => f === 'list_committed_offsets' && type === 'ok')
    .every(({ output, end }) =>
      log.every(
        ([offset]) => offset >= ((output as ByKey<number>)[key] ?? 0) || isCommitted(offset, end),
      ),
    );
}
