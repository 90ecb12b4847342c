import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { validateLockOperation } from '../lock/interpret.ts';
import { LOCK_PARTS, listPossibleHolders, verifyLockOrder } from '../lock/lock.ts';
import { LOCK_OPERATIONS } from '../lock/operations.ts';
import { type Model, REFUSED } from '../model.ts';
import type { DeclaredOperations } from '../operation-table.ts';
import { explainWith } from '../phrase.ts';
import { explainFencedLock } from './explain.ts';
import { readToken } from './token.ts';

/** Those of `lock`, but every kind of acquire answers with its token. */
const OPERATIONS: DeclaredOperations = new Map(
  [...LOCK_OPERATIONS].map(([f, spec]) => [
    f,
    (spec.aliasOf ?? f) === 'release' ? spec : { ...spec, answer: 'value' },
  ]),
);

/**
 * A lock per key whose acquires return a fencing token: a number larger than all earlier tokens. A
 * store can use it to reject a client that wrongly believes it still holds the lock. The token is
 * the answer itself, or its `fence` or `token` property. In all other ways this model is like
 * `lock`.
 *
 *     {"index":0,"process":1,"type":"invoke","f":"acquire","key":"x"}
 *     {"index":1,"process":1,"type":"ok","f":"acquire","key":"x","value":7}
 */
export const fencedLock: Model<Json> = {
  ...LOCK_PARTS,
  name: 'fenced-lock',
  describe: 'a lock per key whose acquires return a growing fencing token, initially free',
  init: () => [null, null],
  operations: OPERATIONS,
  step: stepFencedLock,
  startsFor: (operations) => listPossibleHolders(operations).map((holder) => [holder, null]),
  objection: validateFencedLockOperation,
  firstWrong: verifyFencedLockOrder,
  explain: explainWith(explainFencedLock),
};

/** The state is `[holder, last known token]`. Either can be null. */
function stepFencedLock(state: Json, operation: Operation): Json | typeof REFUSED {
  const { f, process, outcome } = operation;
  const [holder = null, last = null] = isList(state) ? state : [];
  const isPossible = f === 'acquire' ? holder === null : holder === process;
  if (outcome === 'mismatch') return isPossible ? REFUSED : state;
  if (!isPossible) return REFUSED;
  if (f === 'release') return [null, last];
  const token = readToken(operation);
  if (token === null) return [process, last];
  return last === null || token > Number(last) ? [process, token] : REFUSED;
}

function validateFencedLockOperation(operation: Operation): string | null {
  const objection = validateLockOperation(operation);
  const { f, outcome, output = null } = operation;
  if (objection !== null || f !== 'acquire' || outcome !== 'ok') return objection;
  if (readToken(operation) !== null) return null;
  return `expected the ok of acquire to carry its fencing token as a number, or as {"fence":7}, got ${JSON.stringify(output)}`;
}

/**
 * A second implementation, to verify orders: checks that tokens increase, then checks the lock.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
function verifyFencedLockOrder(order: Iterable<Operation>): Operation | null {
  let last = Number.NEGATIVE_INFINITY;
  for (const operation of order) {
    const token = readToken(operation) ?? Number.POSITIVE_INFINITY;
    if (token <= last) return operation;
    if (token !== Number.POSITIVE_INFINITY) last = token;
  }
  return verifyLockOrder(order);
}
