import { check } from '../../check.ts';
import type { Operation } from '../../core/history/operation.ts';
import type { Model } from '../../core/models/model.ts';
import { listUnits, removeUnits } from '../../verdict/counterexample/units.ts';
import { createValueLookup } from '../../verdict/counterexample/values-used.ts';
import { expectEvidence, expectOneBlame } from '../brute-force/evidence.ts';
import { tryOrders, tryOrdersUpTo } from '../brute-force/try-orders.ts';
import type { Spec } from '../histories/spec.ts';
import type { Trial } from './try-many.ts';

/**
 * Tests how counterexamples are minimized. The minimizer removes operations in groups, called
 * units. This trial checks these properties:
 * - Removing a unit from a linearizable history leaves it linearizable.
 * - A counterexample proves its violation.
 * - A counterexample is minimal: removing any of its units makes the violation disappear.
 * - No write is spare, whether or not it is a unit.
 * - The violating operation, the culprits and the explanation tell of one violation.
 */
export const minimalTrial: Trial = ({ paired, model, spec, subject, answer }) => {
  const { operations } = subject;
  if (answer === 'valid') {
    const middle = operations[operations.length >> 1]?.callAt ?? 0;
    for (const moment of [middle, Number.POSITIVE_INFINITY]) {
      expectUnits(operations, moment, model, spec);
    }
    return 'valid';
  }
  const { counterexample } = check(paired, model);
  if (counterexample === null) throw new Error('expected a counterexample, got none');
  const { culprits, violatingOperation, minimal } = counterexample;
  expectEvidence(operations, culprits, spec);
  if (!minimal) throw new Error('expected a minimal counterexample');
  const few = operations.filter(({ id }) => culprits.includes(id));
  const wrong = operations.find(({ id }) => id === violatingOperation) as Operation;
  // Of answers at the same time, that to the earlier call comes first, as in
  // `expectViolatingOperation`.
  const isNeeded = (operation: Operation) =>
    (operation.returnAt - wrong.returnAt || operation.id - wrong.id) <= 0;
  const hasOrder = (some: readonly Operation[], answers = some) => {
    const called = some.filter(({ callAt }) => callAt <= wrong.returnAt);
    return tryOrders(
      called,
      spec,
      (operation) => isNeeded(operation) && answers.includes(operation),
    );
  };
  const findSpareUnit = (some: readonly Operation[]) =>
    listUnits(some, model).find((unit) => !hasOrder(removeUnits(some, [unit], model)));
  const superfluous = findSpareUnit(few);
  if (superfluous !== undefined) {
    throw new Error(`the counterexample does not need ${JSON.stringify(superfluous)}`);
  }
  const spare = listUnreadWrites(few, model).find((write) => {
    const rest = few.filter((operation) => operation !== write);
    // The rest must be a proof, in which no other answer looks wrong or superfluous.
    const isProof = write !== wrong && !hasOrder(operations, rest);
    return (
      isProof && hasOrder(rest.filter((operation) => operation !== wrong)) && !findSpareUnit(rest)
    );
  });
  if (spare !== undefined)
    throw new Error(`the counterexample does not need the write ${spare.id}`);
  expectOneBlame(counterexample, operations);
  if (hasOrder(few))
    throw new Error(`the culprits ${culprits} have an order until ${wrong.id} returns`);
  return 'violation';
};

function listUnreadWrites(operations: readonly Operation[], model: Model): Operation[] {
  const valuesUsed = createValueLookup(model, operations);
  return operations.filter((write) => {
    const { writes } = valuesUsed?.(write) ?? {};
    const isRead = operations.some(
      (operation) => operation !== write && valuesUsed?.(operation).requires === writes,
    );
    return writes !== undefined && !isRead;
  });
}

/**
 * Checks that the minimizer cannot create a violation. The history up to the time `moment` must
 * stay linearizable after removing any one unit (a group of related operations).
 */
function expectUnits(
  operations: readonly Operation[],
  moment: number,
  model: Model,
  spec: Spec,
): void {
  const called = operations.filter(({ callAt }) => callAt <= moment);
  for (const unit of listUnits(called, model)) {
    if (tryOrdersUpTo(removeUnits(called, [unit], model), moment, spec)) continue;
    throw new Error(`removing the unit ${JSON.stringify(unit)} makes the history a violation`);
  }
}
