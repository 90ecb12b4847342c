import type { Json } from '../../history/event.ts';
import { jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { type Model, REFUSED } from '../model.ts';
import { operation } from '../state-operations.ts';
import { explainLock } from './explain.ts';
import { interpretLock, LOCK_OPERATIONS, objectionToLock } from './interpret.ts';

/**
 * A lock per key, initially free, with an owner: only the process that acquired it can release it,
 * and it must do so before it acquires the lock again. Record an acquire or release that was
 * refused as `fail`. With the error `locked` or `not-held` it says who held the lock.
 *
 *     {"index":0,"process":1,"type":"invoke","f":"acquire","key":"x"}
 *     {"index":1,"process":1,"type":"ok","f":"acquire","key":"x"}
 *     {"index":2,"process":1,"type":"invoke","f":"release","key":"x"}
 *     {"index":3,"process":1,"type":"ok","f":"release","key":"x"}
 */
export const lock: Model<Json> = {
  name: 'lock',
  describe: 'a lock per key with acquire and release by the process that holds it, initially free',
  perKey: true,
  init: () => null,
  step: stepLock,
  keyOf: jsonKey,
  isPure: ({ outcome }) => outcome === 'mismatch',
  interpret: interpretLock,
  operationNames: LOCK_OPERATIONS,
  objection: objectionToLock,
  relevant: withoutLastCrashes,
  explain: explainLock,
  firstWrong: firstWrongOnLock,
  states: {
    reach: (holder) => (holder === null ? [] : [operationBy(holder, 'acquire')]),
    confirm: (holder) => [holder === null ? operation('acquire') : operationBy(holder, 'release')],
  },
};

/** The state is the process that holds the lock, or null. */
function stepLock(holder: Json, { f, process, outcome }: Operation): Json | typeof REFUSED {
  if (outcome === 'mismatch') {
    const isRight = f === 'acquire' ? holder !== null : holder !== process;
    return isRight ? holder : REFUSED;
  }
  if (f === 'acquire') return holder === null ? process : REFUSED;
  return holder === process ? null : REFUSED;
}

/** @param holder a process, as it is in a state */
export function operationBy(holder: Json, f: string): Operation {
  return { ...operation(f), process: holder as Operation['process'] };
}

/**
 * Leaves out crashed acquires that their process cannot have released. Such an acquire only keeps
 * others from acquiring the lock, so an order is also valid without it. Unless a refused operation
 * found the lock held.
 */
export function withoutLastCrashes(operations: readonly Operation[]): readonly Operation[] {
  const some = (outcome: Operation['outcome']) => operations.some((one) => one.outcome === outcome);
  if (!some('info') || some('mismatch')) return operations;
  const lastRelease = new Map<Operation['process'], number>();
  for (const { f, process, returnAt } of operations) {
    if (f !== 'release') continue;
    const last = lastRelease.get(process) ?? Number.NEGATIVE_INFINITY;
    lastRelease.set(process, Math.max(last, returnAt));
  }
  return operations.filter(({ f, outcome, process, callAt }) => {
    if (f !== 'acquire' || outcome !== 'info') return true;
    return (lastRelease.get(process) ?? Number.NEGATIVE_INFINITY) >= callAt;
  });
}

/**
 * A second implementation of the lock, to verify orders: acquires and releases alternate, and each
 * release is by the process of the acquire before it. Refused operations find the opposite.
 *
 * @returns the first operation of the order that is impossible there, or null
 */
export function firstWrongOnLock(order: Iterable<Operation>): Operation | null {
  let holder: Operation['process'] | null = null;
  for (const operation of order) {
    const { f, process, outcome } = operation;
    if (outcome === 'mismatch') {
      if (f === 'acquire' ? holder === null : holder === process) return operation;
      continue;
    }
    if (holder === null ? f !== 'acquire' : f !== 'release' || process !== holder) return operation;
    holder = holder === null ? process : null;
  }
  return null;
}
