import type { Operation } from '../../core/history/operation.ts';
import type { Counterexample } from '../../result.ts';
import { getExplanation } from '../../verdict/counterexample/counterexample.ts';
import type { Spec } from '../histories/spec.ts';
import { tryOrders } from './try-orders.ts';

/**
 * Checks that the culprits (a counterexample's operations) prove a violation. They must have no
 * linearization, even if any other operations of the history are added.
 *
 * @param operations the whole history of one object
 * @throws Error if the culprits prove nothing
 */
export function expectEvidence(
  operations: readonly Operation[],
  culprits: readonly number[],
  spec: Spec,
): void {
  const ids = new Set(culprits);
  const found = operations.filter(({ id, outcome }) => ids.has(id) && outcome !== 'fail');
  if (found.length !== culprits.length) {
    throw new Error(`the culprits ${culprits} are not in the history, or not unique`);
  }
  if (tryOrders(found, spec)) throw new Error(`the culprits ${culprits} are linearizable`);
  if (tryOrders(operations, spec, ({ id }) => ids.has(id))) {
    throw new Error(`the culprits ${culprits} are explained by other operations of the history`);
  }
}

/**
 * Checks that the violating operation is a culprit, that the explanation names it, and that the
 * explanation names only culprits, apart from operations that were called after the wrong answer.
 *
 * @throws Error if they tell of different operations
 */
export function expectOneBlame(
  counterexample: Counterexample,
  operations: readonly Operation[],
): void {
  const { culprits, violatingOperation: wrong, minimal } = counterexample;
  const { text, namedOperations: named = [] } = getExplanation(counterexample);
  if (!culprits.includes(wrong)) throw new Error(`${wrong} is none of the culprits ${culprits}`);
  if (!named.includes(wrong)) throw new Error(`the explanation does not name ${wrong}: ${text}`);
  // A sentence cannot list more, so it may tell of another proof, or of how far the search got.
  if (!minimal || culprits.length > 8) return;
  const wrongAt = operations.find(({ id }) => id === wrong)?.returnAt ?? 0;
  const other = operations.find(
    ({ id, callAt }) => named.includes(id) && callAt <= wrongAt && !culprits.includes(id),
  );
  if (other) throw new Error(`${other.id} is none of the culprits ${culprits}: ${text}`);
}

/**
 * Checks that the history first becomes non-linearizable when `violatingOperation` returns.
 *
 * @param operations the operations on one object, without failed ones
 * @throws Error if brute force finds a different operation
 */
export function expectViolatingOperation(
  violatingOperation: number | null,
  operations: readonly Operation[],
  spec: Spec,
): void {
  const returned = operations
    .filter(({ returnAt }) => Number.isFinite(returnAt))
    .sort((a, b) => a.returnAt - b.returnAt || a.id - b.id);
  const first = returned.find((last, index) => {
    const needed = new Set(returned.slice(0, index + 1));
    const called = operations.filter(({ callAt }) => callAt <= last.returnAt);
    return !tryOrders(called, spec, (operation) => needed.has(operation));
  });
  if (violatingOperation === first?.id) return;
  throw new Error(`expected the violating operation ${first?.id}, got ${violatingOperation}`);
}
