import type { Json } from '../../history/event.ts';
import { jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { type Model, REFUSED } from '../model.ts';
import { explainWith } from '../phrase.ts';
import { operation } from '../state-operations.ts';
import { explainLock } from './explain.ts';
import { interpretLock, validateLockOperation } from './interpret.ts';
import { LOCK_OPERATIONS } from './operations.ts';

/** What all locks and the semaphore have in common. */
export const LOCK_PARTS: Omit<Model<Json>, 'name' | 'describe' | 'step'> = {
  perKey: true,
  init: () => null,
  keyOf: jsonKey,
  isPure: ({ outcome }) => outcome === 'mismatch',
  interpret: interpretLock,
  operations: LOCK_OPERATIONS,
  objection: validateLockOperation,
  relevant: dropUnreleasedInfoAcquires,
};

/**
 * A lock per key, initially free. Only the process that acquired the lock can release it, and it
 * must do so before acquiring it again. Record a refused acquire or release as `fail`. If the error
 * is `locked` or `not-held`, the checker also verifies that the refusal was justified. It does the
 * same for a `try-acquire` that answers `false`.
 *
 *     {"index":0,"process":1,"type":"invoke","f":"acquire","key":"x"}
 *     {"index":1,"process":1,"type":"ok","f":"acquire","key":"x"}
 *     {"index":2,"process":1,"type":"invoke","f":"release","key":"x"}
 *     {"index":3,"process":1,"type":"ok","f":"release","key":"x"}
 */
export const lock: Model<Json> = {
  ...LOCK_PARTS,
  name: 'lock',
  describe: 'a lock per key with acquire and release by the process that holds it, initially free',
  step: stepLock,
  startsFor: listPossibleHolders,
  explain: explainWith(explainLock),
  firstWrong: verifyLockOrder,
  states: {
    reach: (holder) => (holder === null ? [] : [createOperationBy(holder, 'acquire')]),
    confirm: (holder) => [
      holder === null ? operation('acquire') : createOperationBy(holder, 'release'),
    ],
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

/** Nobody, each process of these operations, and `true` for any other process. */
export function listPossibleHolders(operations: readonly Operation[]): Json[] {
  return [null, ...new Set(operations.map(({ process }) => process)), true];
}

/** Creates a successful operation `f` by the process `holder`. */
export function createOperationBy(holder: Json, f: string): Operation {
  return { ...operation(f), process: holder as Operation['process'] };
}

/**
 * Drops an info acquire if its process never releases the lock afterwards. Such an acquire could
 * only block others, so no valid order needs it.
 *
 * Nothing is dropped if any operation failed with `locked` or `not-held`: an info acquire may be
 * the reason why the lock was taken.
 */
function dropUnreleasedInfoAcquires(operations: readonly Operation[]): readonly Operation[] {
  const some = (outcome: Operation['outcome']) =>
    operations.some((candidate) => candidate.outcome === outcome);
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
 * A second implementation of the lock, to verify orders. Acquires and releases must alternate, and
 * each release must come from the holder. A refused operation is valid only if it could not have
 * succeeded.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
export function verifyLockOrder(order: Iterable<Operation>): Operation | null {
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
