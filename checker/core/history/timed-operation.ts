import { findingIn } from '../models/failures.ts';
import { KNOWN_OPERATIONS } from '../models/known-operations.ts';
import type { Json, RecordedEvent } from './event.ts';
import { isNanoseconds } from './event-shape.ts';
import { HistoryError } from './history-error.ts';
import type { Outcome } from './operation.ts';
import type { Paired } from './paired.ts';
import { Pairing } from './pairing.ts';

/**
 * An operation with the times of its call and its return. Use it in tests that record whole
 * operations instead of events. The operations that `toOperations` returns have this shape too.
 *
 * All times must come from one clock, in nanoseconds. Operation a happened before operation b if
 * `a.returnAt < b.callAt`; at equal times they are concurrent.
 */
export interface TimedOperation {
  /** What was done: `read`, `write`, `cas`, … */
  readonly f: string;
  /** The object that the operation acts on. Leave it out if there is only one object. */
  readonly key?: string | null | undefined;
  /** The argument: the value of a write, `[from, to]` of a cas. */
  readonly input?: Json | undefined;
  /** The answer: what a read saw. */
  readonly output?: Json | undefined;
  /** When the operation was called, in nanoseconds. */
  readonly callAt: number;
  /** When the operation returned. Leave it out if the outcome is unknown, as after a timeout. */
  readonly returnAt?: number | undefined;
  /**
   * How the operation ended. Default:
   *
   * - `info` if it has no `returnAt`.
   * - `ok` if it returned without an error.
   * - Inferred from `error` if it returned with one.
   */
  readonly outcome?: Outcome | undefined;
  /**
   * The error that the operation returned, such as `not-found`. A write with an error that the
   * checker does not recognize counts as `info`, unless you set `outcome`.
   */
  readonly error?: string | undefined;
  /** The client, which runs one operation at a time. Default: a new client for each operation. */
  readonly process?: number | string | undefined;
}

/** A call or a return. */
interface Moment {
  readonly at: number;
  /** The operation's index in the array passed to `pairTimedOperations`. */
  readonly position: number;
  readonly event: RecordedEvent;
  readonly isCall: boolean;
  readonly returnAt: number;
  /**
   * Whether the operation was called at the time of this event. It is true for every call, and for
   * the return of an operation that took no time.
   */
  readonly isNew: boolean;
}

/** Describes what is wrong with the operation's error or times. Returns null if they are valid. */
function findOperationProblem(operation: TimedOperation): string | null {
  const { callAt, returnAt, outcome } = operation;
  const error: unknown = operation.error ?? '';
  if (typeof error !== 'string') {
    const fix = error instanceof Error ? '; pass its message' : '';
    return `expected error to be a string, got ${error}${fix}`;
  }
  if (!isNanoseconds(callAt)) {
    // `process.hrtime.bigint()` is a common source of BigInt times.
    const fix = typeof callAt === 'bigint' ? 'n, a BigInt; pass Number(callAt)' : '';
    return `expected callAt to be a number of nanoseconds, from 0, got ${callAt}${fix}`;
  }
  if (returnAt === undefined || returnAt === Number.POSITIVE_INFINITY) {
    return (outcome ?? 'info') === 'info'
      ? null
      : `expected returnAt to be set, because it is ${outcome}`;
  }
  if (returnAt >= callAt) return null;
  return `expected returnAt to be callAt, ${callAt}, or later, got ${returnAt}`;
}

/** Derives the outcome of a returned operation from its error. */
export function inferOutcome(f: string, error: string | undefined): Outcome {
  if (error === undefined || error === '') return 'ok';
  const finding = findingIn(error);
  if (finding === 'other value') return f === 'cas' ? 'mismatch' : 'fail';
  if (finding === 'maybe') return 'info';
  // An HTTP status may come from a proxy, so it does not prove what the server did.
  const isCertain = finding !== null && !/^\d+$/.test(error);
  return isCertain || KNOWN_OPERATIONS.get(f)?.isReadOnly ? 'fail' : 'info';
}

type Fields = { -readonly [K in keyof RecordedEvent]: RecordedEvent[K] };

/** Converts an operation to its invocation and its completion. */
export function toEvents(
  operation: TimedOperation,
  position: number,
): [RecordedEvent, RecordedEvent] {
  const { f, key, input, output, callAt, returnAt, process = position } = operation;
  // Programs often record null for "no error".
  const error = operation.error ?? undefined;
  const hasReturned = returnAt !== undefined && returnAt !== Number.POSITIVE_INFINITY;
  const outcome = operation.outcome ?? (hasReturned ? inferOutcome(f, error) : 'info');
  // Setting `recorder` makes the checker treat a return and a call at the same time as concurrent.
  const call: Fields = { process, f, recorder: 0, type: 'invoke', time: callAt };
  const type = outcome === 'mismatch' ? 'fail' : outcome;
  const end: Fields = { process, f, recorder: 0, type, time: hasReturned ? returnAt : callAt };
  if (input !== undefined) call.value = input;
  if (output !== undefined) end.value = output;
  if (outcome === 'mismatch') end.error = 'mismatch';
  else if (error !== undefined) end.error = error;
  if (key !== undefined && key !== null) {
    call.key = key;
    end.key = key;
  }
  return [call, end];
}

/**
 * Builds a history from timed operations, which may be unsorted. Each operation's id is its index
 * in `operations`.
 *
 * @throws HistoryError if an operation does not have the right shape, or contradicts another
 */
export function pairTimedOperations(operations: readonly TimedOperation[]): Paired {
  const pairing = new Pairing(operations.length);
  const ids: number[] = [];
  for (const [index, { position, event }] of sortMoments(operations.flatMap(toMoments)).entries()) {
    try {
      pairing.add({ ...event, index });
    } catch (error) {
      throw error instanceof HistoryError
        ? new HistoryError(position + 1, null, error.problem)
        : error;
    }
    if (event.type === 'invoke') ids.push(position);
  }
  const { table, clock, givenUpAt: timeouts } = pairing.paired;
  const givenUpAt = new Map<number, number>();
  for (const [row, id] of ids.entries()) {
    const at = timeouts?.get(table.ids[row] as number);
    if (at !== undefined) givenUpAt.set(id, at);
  }
  return { table: table.withIds(ids), clock, givenUpAt };
}

function toMoments(operation: TimedOperation, position: number): Moment[] {
  const problem = findOperationProblem(operation);
  if (problem !== null) throw new HistoryError(position + 1, null, problem);
  const { callAt } = operation;
  const [call, end] = toEvents(operation, position);
  const returnAt = end.time ?? callAt;
  return [
    { at: callAt, position, event: call, isCall: true, returnAt, isNew: true },
    { at: returnAt, position, event: end, isCall: false, returnAt, isNew: returnAt === callAt },
  ];
}

/**
 * Sorts calls and returns by time. At equal times, the returns of running operations come before
 * new calls. Otherwise a process that returns at 20 and calls again at 20 would have two open
 * operations.
 */
function sortMoments(moments: Moment[]): Moment[] {
  return moments.sort(
    (a, b) =>
      a.at - b.at ||
      Number(a.isNew) - Number(b.isNew) ||
      a.returnAt - b.returnAt ||
      a.position - b.position ||
      Number(b.isCall) - Number(a.isCall),
  );
}
