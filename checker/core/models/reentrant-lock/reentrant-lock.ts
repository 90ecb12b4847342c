import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { explainHolding } from '../lock/explain.ts';
import { createOperationBy, LOCK_PARTS, listPossibleHolders } from '../lock/lock.ts';
import { type Model, REFUSED } from '../model.ts';
import { explainWith } from '../phrase.ts';

/**
 * A lock per key that its holder can acquire again. It becomes free when every acquire has been
 * released. In all other ways this model is like `lock`.
 */
export const reentrantLock: Model<Json> = {
  ...LOCK_PARTS,
  name: 'reentrant-lock',
  describe: 'a lock per key that the process which holds it can acquire again, initially free',
  step: stepReentrantLock,
  startsFor: (operations) =>
    listPossibleHolders(operations).flatMap((holder): Json[] => {
      const releases = operations.filter(({ f, process }) => f === 'release' && process === holder);
      const counts = Array.from({ length: releases.length + 1 }, (_, index) => index + 1);
      return holder === null ? [null] : counts.map((count) => [holder, count]);
    }),
  firstWrong: verifyReentrantLockOrder,
  states: {
    reach: (state) => repeat(state, 'acquire'),
    confirm: (state) => [
      ...repeat(state, 'release'),
      createOperationBy(isList(state) ? `not ${state[0]}` : 0, 'acquire'),
    ],
  },
  explain: explainWith((violation) => explainHolding(violation, 1, true)),
};

/** The state is `[holder, number of acquires]`, or null if the lock is free. */
function stepReentrantLock(state: Json, { f, process, outcome }: Operation): Json | typeof REFUSED {
  const [holder, count] = isList(state) ? state : [null, 0];
  const isHolder = holder === process;
  if (outcome === 'mismatch') {
    const isRight = f === 'acquire' ? holder !== null && !isHolder : !isHolder;
    return isRight ? state : REFUSED;
  }
  if (f === 'acquire') {
    return holder === null || isHolder ? [process, Number(count) + 1] : REFUSED;
  }
  if (!isHolder) return REFUSED;
  return count === 1 ? null : [process, Number(count) - 1];
}

function repeat(state: Json, f: string): Operation[] {
  const [holder = null, count] = isList(state) ? state : [null, 0];
  return Array.from({ length: Number(count) }, () => createOperationBy(holder, f));
}

/**
 * A second implementation of the reentrant lock, to verify orders. It keeps a stack of the acquires
 * that have not been released.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
function verifyReentrantLockOrder(order: Iterable<Operation>): Operation | null {
  const held: Operation[] = [];
  for (const operation of order) {
    const { f, outcome, process } = operation;
    const last = held.at(-1);
    const isMine = last?.process === process;
    const mayAcquire = last === undefined || isMine;
    if ((f === 'acquire' ? mayAcquire : isMine) === (outcome === 'mismatch')) return operation;
    if (outcome === 'mismatch') continue;
    if (f === 'acquire') held.push(operation);
    else held.pop();
  }
  return null;
}
