import type { RecordedEvent } from './event.ts';
import type { OperationList } from './operation.ts';
import type { Paired } from './paired.ts';
import { Pairing } from './pairing.ts';
import { pairTimedOperations, type TimedOperation } from './timed-operation.ts';

/**
 * Pairs invocations with completions. Events of the nemesis are ignored. An invocation without a
 * completion becomes `info`.
 *
 * @throws HistoryError at the first event that contradicts the format or an earlier event.
 */
export function toOperations(history: History): OperationList {
  const { table, clock } = paired(history);
  const lines = Array.from({ length: table.length }, (_, position) => table.lineOf(position));
  return { operations: table.list, lines, clock };
}

/**
 * The input of a check: events, whole operations with their times, or an already paired history.
 */
export type History = Iterable<RecordedEvent> | readonly TimedOperation[] | Paired;

/**
 * Like `toOperations`, but keeps the operations in a compact table. A history that is already
 * paired is returned as it is.
 *
 * @throws HistoryError at the first event that contradicts the format or an earlier event
 * @throws TypeError if the argument is not a history
 */
export function paired(history: History): Paired {
  const problem = describeNonHistory(history);
  if (problem !== null) throw new TypeError(`expected a history, got ${problem}`);
  if ('table' in history) return history;
  if (areOperations(history)) return pairTimedOperations(history);
  // Estimate the number of operations as half the number of events.
  const pairing = new Pairing(Array.isArray(history) ? history.length >> 1 : 0);
  for (const event of history) pairing.add(event);
  return pairing.paired;
}

/**
 * Describes an argument that is not a history, and what to pass instead. Returns null if the
 * argument is a history.
 */
function describeNonHistory(value: unknown): string | null {
  if (typeof value === 'string')
    return "a string; for a file, pass (await readOperations(file)).history, with readOperations from 'splitbrain/checker/formats'";
  if (typeof value !== 'object' || value === null)
    return `${value === null ? 'null' : typeof value}; pass an array of events`;
  if ('table' in value || Symbol.iterator in value) return null;
  if ('then' in value) return 'a promise; await it first';
  const property = ['history', 'events'].find((name) => name in value);
  return `an object; pass ${property === undefined ? 'an array of events' : `its .${property}`}`;
}

function areOperations(
  history: Iterable<RecordedEvent> | readonly TimedOperation[],
): history is readonly TimedOperation[] {
  const first: unknown = Array.isArray(history) ? history[0] : null;
  return typeof first === 'object' && first !== null && 'callAt' in first;
}
