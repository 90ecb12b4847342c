import type { Json } from '../../../../checker/core/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../../../checker/core/history/json.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import type { EventPair } from '../../../../workloads/pair-events.ts';

/** An answer that shows the value of a key: of a read, or of a cas that succeeded. */
interface Sighting {
  readonly call: HistoryEvent;
  readonly answer: HistoryEvent;
  /** The value of a register, or the elements of a list, each with its number of occurrences. */
  readonly shown: ReadonlyMap<JsonKey, number>;
  /** Whether its node has given no later answer that shows the value. */
  readonly isLast: boolean;
}

/** An operation that may have changed a key. */
interface Write extends EventPair {
  /** For a list, the new element. */
  readonly value: Json;
  /** The answers that show its value. None unless the value is unique. */
  readonly sightings: readonly Sighting[];
  /** Whether another write has the same value, so that nobody knows who has seen this one. */
  readonly isShared: boolean;
  /** The history index by which the write had certainly taken effect, or Infinity. */
  readonly doneAt: number;
}

/** An answer that lacks writes which had certainly taken effect before its call. */
export interface Miss {
  readonly sighting: Sighting;
  readonly missed: readonly Write[];
  /** The write whose value a register shows instead, if there is one. */
  readonly source: Write | undefined;
}

/** What is wrong with the answers for one key. */
export interface KeyProblems {
  readonly misses: readonly Miss[];
  /** The writes that failed for certain, and whose values were seen. */
  readonly failed: readonly Write[];
  /** The first answer that shows a value which nobody wrote. */
  readonly unwritten: Sighting | undefined;
  readonly hasDuplicateElement: boolean;
  /** The answers that have an element twice, although only one operation has added it. */
  readonly duplicates: readonly { readonly sighting: Sighting; readonly write: Write }[];
}

const ADDS = ['append', 'add'];

/**
 * Compares each answer for a register or a list with the writes before it. Unlike the checker, this
 * goes on after the first contradiction, but it does not find all of them.
 *
 * @param pairs the operations on one key
 */
export function findKeyProblems(
  pairs: readonly EventPair[],
  reads: readonly string[],
): KeyProblems {
  const isListKey = pairs.some(({ call }) => ADDS.includes(call.f));
  const listParts = (value: Json) => (isListKey && isList(value) ? value : [value]);
  // Some stores append to a string instead of a list.
  const pieces = pairs.flatMap(({ call: { f, value } }) =>
    isListKey && !reads.includes(f) && typeof value === 'string' ? value : [],
  );
  const listShown = (value: Json) =>
    typeof value === 'string' && pieces.length > 0 && !pieces.includes(value)
      ? [...new Set(pieces.filter((piece) => value.includes(piece)))]
      : listParts(value);
  const showsValue = ({ f }: HistoryEvent) => reads.includes(f) || f === 'cas';
  const lastAnswers = new Map(
    pairs.flatMap(({ answer }) =>
      answer?.type === 'ok' && showsValue(answer) ? [[answer.node, answer]] : [],
    ),
  );
  const sightings = pairs.flatMap(({ call, answer }): Sighting[] => {
    if (answer?.type !== 'ok' || !showsValue(call)) return [];
    const value = call.f === 'cas' ? expectedBy(call) : (answer.value ?? null);
    return [
      {
        call,
        answer,
        shown: countValues(listShown(value)),
        isLast: lastAnswers.get(answer.node) === answer,
      },
    ];
  });
  const changes = pairs
    .filter(({ call }) => !reads.includes(call.f))
    .map(({ call, answer }) => {
      const written = writtenBy(call);
      const [value = null] = ADDS.includes(call.f) ? [written] : listParts(written);
      return { call, answer, value };
    });
  // A key begins as null.
  const counts = countValues([null, ...changes.map(({ value }) => value)]);
  const writes = changes
    .map(({ call, answer, value }): Write => {
      const key = jsonKey(value);
      const seen = counts.get(key) === 1 ? sightings.filter(({ shown }) => shown.has(key)) : [];
      const proofs = [
        ...(answer?.type === 'ok' ? [answer] : []),
        ...seen.map((sighting) => sighting.answer),
      ];
      const doneAt = Math.min(...proofs.map(({ index }) => index));
      const isShared = value !== null && counts.get(key) !== 1;
      return { call, answer, value, sightings: seen, isShared, doneAt };
    })
    .filter((write) => write.answer?.type !== 'fail' || write.sightings.length > 0);
  const findMiss = isListKey ? findMissInList : findMissInRegister;
  const parts = sightings.flatMap(({ shown }) => [...shown]);
  return {
    misses: sightings
      .map((sighting) => findMiss(sighting, writes))
      .filter(({ missed }) => missed.length > 0),
    failed: writes.filter(({ answer }) => answer?.type === 'fail'),
    unwritten: sightings.find(({ shown }) => [...shown.keys()].some((key) => !counts.has(key))),
    hasDuplicateElement: parts.some(([key, count]) => count > (counts.get(key) ?? Infinity)),
    duplicates: writes.flatMap((write) =>
      write.sightings
        .filter(({ shown }) => (shown.get(jsonKey(write.value)) ?? 0) > 1)
        .map((sighting) => ({ sighting, write })),
    ),
  };
}

/** The answers to later calls that show one of the missed writes, earliest first. */
export function listLaterSightings({
  sighting,
  missed,
}: Miss): readonly { readonly write: Write; readonly answer: HistoryEvent }[] {
  return missed
    .flatMap((write) => write.sightings.map(({ call, answer }) => ({ write, call, answer })))
    .filter(({ call }) => call.index > sighting.answer.index)
    .sort((a, b) => a.answer.index - b.answer.index);
}

export function isMismatch({ f, type, error }: HistoryEvent): boolean {
  return f === 'cas' && type === 'fail' && error === 'mismatch';
}

/** The value that a cas compares with. */
export function expectedBy({ value = null }: HistoryEvent): Json {
  return isList(value) ? (value[0] ?? null) : null;
}

/** The value that an operation writes, appends or adds. */
export function writtenBy({ f, value = null }: HistoryEvent): Json {
  if (f === 'delete') return null;
  return f === 'cas' && isList(value) ? (value[1] ?? null) : value;
}

function countValues(values: readonly Json[]): ReadonlyMap<JsonKey, number> {
  const counts = new Map<JsonKey, number>();
  for (const key of values.map(jsonKey)) counts.set(key, (counts.get(key) ?? 0) + 1);
  return counts;
}

function findMissInRegister(sighting: Sighting, writes: readonly Write[]): Miss {
  const { call, answer, shown } = sighting;
  const sources = writes.filter(
    (write) => write.call.index < answer.index && shown.has(jsonKey(write.value)),
  );
  const missed = listDoneBetween(sources, call, writes);
  return { sighting, missed, source: sources.at(-1) };
}

function findMissInList(sighting: Sighting, writes: readonly Write[]): Miss {
  const { call, answer, shown } = sighting;
  const resets = writes.filter(
    (write) => write.call.index < answer.index && !ADDS.includes(write.call.f),
  );
  const missed = listDoneBetween(resets, call, writes).filter(
    ({ value }) => !shown.has(jsonKey(value)),
  );
  return { sighting, missed, source: undefined };
}

/** The writes that certainly took effect after all of `earlier`, and before `call`. */
function listDoneBetween(
  earlier: readonly Write[],
  call: HistoryEvent,
  writes: readonly Write[],
): readonly Write[] {
  const afterAt = Math.max(-1, ...earlier.map(({ doneAt }) => doneAt));
  return writes.filter((write) => afterAt < write.call.index && write.doneAt < call.index);
}
