import type { Json } from '../../../../checker/history/event.ts';
import { isList, sameJson } from '../../../../checker/history/json.ts';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { type EventPair, pairEvents } from '../../../../workloads/pair-events.ts';
import { expectedBy, writtenBy } from '../../findings/advice.ts';

/** An answer that shows the value of a key: of a read, or of a cas that succeeded. */
export interface Sighting {
  readonly call: HistoryEvent;
  readonly answer: HistoryEvent;
  readonly value: Json;
}

/** An operation that may have changed a key. */
export interface Write extends EventPair {
  readonly value: Json;
  /** The answers that show its value. */
  readonly sightings: readonly Sighting[];
  /** The position in the history from which it had certainly taken effect, or Infinity. */
  readonly doneAt: number;
}

/** An answer that lacks writes which had certainly taken effect before its call. */
export interface Miss {
  readonly sighting: Sighting;
  readonly missed: readonly Write[];
  /** The write whose value it shows instead, if there is one. */
  readonly source: Write | undefined;
}

/** What is wrong with the answers for one key. */
export interface KeyProblems {
  readonly misses: readonly Miss[];
  /** The writes that failed for certain, and whose values were seen. */
  readonly failed: readonly Write[];
  readonly hasUnwrittenValue: boolean;
  readonly hasDuplicateElement: boolean;
}

const ADDS = ['append', 'add'];

/**
 * Compares each answer for a register or a list with the writes before it. Unlike the checker, this
 * goes on after the first contradiction, but it does not find all of them.
 *
 * @param events of one key
 */
export function findKeyProblems(
  events: readonly HistoryEvent[],
  reads: readonly string[],
): KeyProblems {
  const pairs = pairEvents(events);
  const isListKey = pairs.some(({ call }) => ADDS.includes(call.f));
  const listShown = (value: Json) => (isListKey && isList(value) ? value : [value]);
  const sightings = pairs.flatMap(({ call, answer }): Sighting[] => {
    if (answer?.type !== 'ok') return [];
    if (reads.includes(call.f)) return [{ call, answer, value: answer.value ?? null }];
    return call.f === 'cas' ? [{ call, answer, value: expectedBy(call) }] : [];
  });
  const shows = (whole: Json, part: Json) => listShown(whole).some((one) => sameJson(one, part));
  const writes = pairs
    .filter(({ call }) => !reads.includes(call.f))
    .map(({ call, answer }): Write => {
      const [value = null] = ADDS.includes(call.f) ? [call.value] : listShown(writtenBy(call));
      // Null does not say which operation has left it.
      const seen = value === null ? [] : sightings.filter((one) => shows(one.value, value));
      const proofs = [...(answer?.type === 'ok' ? [answer] : []), ...seen.map((one) => one.answer)];
      const doneAt = Math.min(...proofs.map(({ index }) => index));
      return { call, answer, value, sightings: seen, doneAt };
    });
  const possible = writes.filter((one) => one.answer?.type !== 'fail' || one.sightings.length > 0);
  const findMiss = isListKey ? findMissInList : findMissInRegister;
  const isWritten = (value: Json) =>
    value === null || writes.some((one) => sameJson(one.value, value));
  return {
    misses: sightings
      .map((one) => findMiss(one, possible))
      .filter(({ missed }) => missed.length > 0),
    failed: possible.filter(({ answer }) => answer?.type === 'fail'),
    hasUnwrittenValue: sightings.some(({ value }) => !listShown(value).every(isWritten)),
    hasDuplicateElement: sightings.some(({ value }) => {
      const shown = listShown(value).map((one) => JSON.stringify(one));
      return new Set(shown).size < shown.length;
    }),
  };
}

function findMissInRegister(sighting: Sighting, writes: readonly Write[]): Miss {
  const { call, answer, value } = sighting;
  const sources = writes.filter(
    (one) => sameJson(one.value, value) && one.call.index < answer.index,
  );
  const writtenAt = Math.max(-1, ...sources.map(({ doneAt }) => doneAt));
  const missed = writes.filter((one) => writtenAt < one.call.index && one.doneAt < call.index);
  return { sighting, missed, source: sources.at(-1) };
}

function findMissInList(sighting: Sighting, writes: readonly Write[]): Miss {
  const { call, answer } = sighting;
  const resets = writes.filter(
    (one) => !ADDS.includes(one.call.f) && one.call.index < answer.index,
  );
  const resetAt = Math.max(-1, ...resets.map(({ doneAt }) => doneAt));
  const missed = writes.filter(
    (one) =>
      resetAt < one.call.index && one.doneAt < call.index && !one.sightings.includes(sighting),
  );
  return { sighting, missed, source: undefined };
}
