import { findingIn } from '../models/failures.ts';
import type { Json, RecordedEvent } from './event.ts';
import { HistoryError } from './history-error.ts';
import type { Outcome } from './operation.ts';
import type { Paired } from './paired.ts';
import { Pairing } from './pairing.ts';

/**
 * An operation with the times of its call and its return: for tests that record operations, not
 * events. What `toOperations` returns has this shape too.
 *
 * All times must come from one clock, in nanoseconds. Operation a happened before operation b if
 * `a.returnAt < b.callAt`; at equal times they are concurrent.
 */
export interface TimedOperation {
  /** What was done: `read`, `write`, `cas`, … */
  readonly f: string;
  /** The object it is about. Leave it out if there is only one. */
  readonly key?: string | null | undefined;
  /** The argument: the value of a write, `[from, to]` of a cas. */
  readonly input?: Json | undefined;
  /** The answer: what a read saw. */
  readonly output?: Json | undefined;
  readonly callAt: number;
  /** Leave it out if nobody knows whether the operation happened, for example after a timeout. */
  readonly returnAt?: number | undefined;
  /** Default: `info` without a `returnAt`, what the `error` says if there is one, else `ok`. */
  readonly outcome?: Outcome | undefined;
  /**
   * Why it failed: `empty`, `not-found` and the like say something about the object. After others
   * it is in doubt.
   */
  readonly error?: string | undefined;
  /** The client, which does one operation at a time. Default: each operation has its own. */
  readonly process?: number | string | undefined;
}

/** A call or a return. */
interface Moment {
  readonly at: number;
  /** The operation's position in the list. */
  readonly place: number;
  readonly event: RecordedEvent;
  readonly isCall: boolean;
  readonly returnAt: number;
  /** Whether the operation was called at this very time. */
  readonly isNew: boolean;
}

/** What is wrong with the error or the times of an operation; null if nothing is. */
export function operationProblem(operation: TimedOperation): string | null {
  const { callAt, returnAt, outcome } = operation;
  const error: unknown = operation.error ?? '';
  if (typeof error !== 'string') {
    const fix = error instanceof Error ? '; pass its message' : '';
    return `expected error to be a string, got ${error}${fix}`;
  }
  if (!isTime(callAt)) {
    // `process.hrtime.bigint()` returns one.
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

/** Operations that change nothing, so one without an answer does not matter. */
const READS: readonly string[] = ['read', 'get', 'contains'];

/** The outcome of an operation that has returned, if only its error says what happened. */
export function outcomeAfter(f: string, error: string | undefined): Outcome {
  if (error === undefined || error === '') return 'ok';
  const finding = findingIn(error);
  if (finding === 'other value') return f === 'cas' ? 'mismatch' : 'fail';
  if (finding === 'maybe') return 'info';
  // A status of HTTP may come from a proxy, whatever the server did.
  const isCertain = finding !== null && !/^\d+$/.test(error);
  return isCertain || READS.includes(f) ? 'fail' : 'info';
}

type Fields = { -readonly [K in keyof RecordedEvent]: RecordedEvent[K] };

/** The two events of an operation. */
export function eventsOf(operation: TimedOperation, place: number): [RecordedEvent, RecordedEvent] {
  const { f, key, input, output, callAt, returnAt, process = place } = operation;
  // Programs write null if there was no error.
  const error = operation.error ?? undefined;
  const hasReturned = returnAt !== undefined && returnAt !== Number.POSITIVE_INFINITY;
  const outcome = operation.outcome ?? (hasReturned ? outcomeAfter(f, error) : 'info');
  // With a recorder, equal times are concurrent.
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

function isTime(time: unknown): time is number {
  return typeof time === 'number' && time >= 0 && time < Number.POSITIVE_INFINITY;
}

/**
 * Makes a history of operations in any order. The id of each is its position in the list, from 0.
 *
 * @throws HistoryError if an operation does not have the right shape, or contradicts another
 */
export function pairedOperations(operations: readonly TimedOperation[]): Paired {
  const pairing = new Pairing(operations.length);
  const ids: number[] = [];
  for (const [index, { place, event }] of inOrder(operations.flatMap(momentsOf)).entries()) {
    try {
      pairing.add({ ...event, index });
    } catch (error) {
      throw error instanceof HistoryError
        ? new HistoryError(place + 1, null, error.problem)
        : error;
    }
    if (event.type === 'invoke') ids.push(place);
  }
  const { table, clock } = pairing.paired;
  return { table: table.withIds(ids), clock };
}

function momentsOf(operation: TimedOperation, place: number): Moment[] {
  const problem = operationProblem(operation);
  if (problem !== null) throw new HistoryError(place + 1, null, problem);
  const { callAt } = operation;
  const [call, end] = eventsOf(operation, place);
  const returnAt = end.time ?? callAt;
  return [
    { at: callAt, place, event: call, isCall: true, returnAt, isNew: true },
    { at: returnAt, place, event: end, isCall: false, returnAt, isNew: returnAt === callAt },
  ];
}

/**
 * By time. At equal times returns come before the calls of other operations: a process may go on in
 * the moment in which it got its answer.
 */
function inOrder(moments: Moment[]): Moment[] {
  return moments.sort(
    (a, b) =>
      a.at - b.at ||
      Number(a.isNew) - Number(b.isNew) ||
      a.returnAt - b.returnAt ||
      a.place - b.place ||
      Number(b.isCall) - Number(a.isCall),
  );
}
