import { plural } from '../../plural.ts';
import type { Accesses, Write } from './accesses.ts';
import { matchEvents, matchMarks } from './match-events.ts';
import { OrderCheck } from './orders.ts';
import {
  findFall,
  findOldRepeats,
  findRepeat,
  findSkippedPositions,
  findTwoPositions,
} from './positions.ts';
import type { Problem } from './problem.ts';
import type { WatchLevel, WatchRecord } from './records.ts';
import { type DeliveredStream, type Delivery, listStreams } from './streams.ts';
import { WriteIndex } from './write-index.ts';
import { explainProblem, type WrongEvent } from './wrong-event.ts';

/** What the watches of a history have shown. @internal */
export interface WatchResult {
  /** The weakest promise of any watch. */
  readonly level: WatchLevel;
  /** How many became ready, and how many of those began after a position. */
  readonly watches: number;
  readonly resumed: number;
  readonly events: number;
  /** The events that fit several writes. Only their positions show whether they are in order. */
  readonly ambiguous: number;
  readonly wrong: WrongEvent | null;
}

/**
 * Checks the events of watches against the writes of a linearizable history that began with an
 * empty store. It takes O(n log n) for n writes and events, and one more pass over the keys for
 * each distinct prefix. Each rule relies on those before it, so only the first wrong event is
 * reported.
 */
export function checkWatches(
  accesses: Accesses,
  records: readonly WatchRecord[],
  nameNode: (node: number) => string = (node) => `n${node}`,
): WatchResult {
  const streams = listStreams(records);
  const problem = findProblem(accesses, streams);
  const events = streams.flatMap((stream) => stream.events);
  return {
    level: streams.every(({ level }) => level === 'every') ? 'every' : 'latest',
    watches: new Set(streams.map(({ request }) => request)).size,
    resumed: streams.filter(({ after }) => after !== undefined).length,
    events: events.length,
    ambiguous: problem ? 0 : events.filter(({ write }) => write === undefined).length,
    wrong: problem && explainProblem(problem, nameNode),
  };
}

function findProblem(accesses: Accesses, streams: readonly DeliveredStream[]): Problem | null {
  const index = new WriteIndex(accesses);
  const inStream =
    pickEarliest(streams.map((stream) => matchEvents(stream, index))) ??
    pickEarliest(streams.flatMap((stream) => [findRepeat(stream), findFall(stream)])) ??
    pickEarliest(findOldRepeats(streams));
  if (inStream !== null) return inStream;
  matchMarks(streams);
  const firstEvents = findFirstEvents(streams);
  return (
    pickEarliest(findTwoPositions(firstEvents, streams)) ??
    pickEarliest(findSkippedPositions(accesses.writes, streams)) ??
    pickEarliest(new OrderCheck(accesses, streams, index, firstEvents).findProblems())
  );
}

function pickEarliest(problems: Iterable<Problem | null>): Problem | null {
  let first: Problem | null = null;
  for (const problem of problems)
    if (problem && (first === null || problem.wrong.time < first.wrong.time)) first = problem;
  return first;
}

function findFirstEvents(streams: readonly DeliveredStream[]): ReadonlyMap<Write, Delivery> {
  const first = new Map<Write, Delivery>();
  for (const event of streams.flatMap(({ events }) => events)) {
    const { write, time } = event;
    if (write && time < (first.get(write)?.time ?? Infinity)) first.set(write, event);
  }
  return first;
}

/** What was checked, as a phrase. */
export function describeWatches({
  level,
  watches,
  resumed,
  events,
  ambiguous,
}: WatchResult): string {
  const promise = level === 'every' ? 'every change' : 'the latest value';
  const unsure =
    ambiguous === 0
      ? ''
      : `; ${plural(ambiguous, 'event fits', 'events fit')} several writes, so only positions can show their order`;
  return `${plural(events, 'event')} of ${plural(watches, 'watch', 'watches')} (${resumed} resumed), checked for ${promise}${unsure}`;
}
