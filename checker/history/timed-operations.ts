import type { RecordedEvent } from './event.ts';
import { HistoryError } from './history-error.ts';
import type { Paired } from './paired.ts';
import { Pairing } from './pairing.ts';
import { eventsOf, operationProblem, type TimedOperation } from './timed-operation.ts';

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
 * By time. At equal times returns come before the calls of other operations: a process may go on in the
 * moment in which it got its answer.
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
