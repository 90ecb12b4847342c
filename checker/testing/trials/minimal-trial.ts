import { check } from '../../check.ts';
import { listUnits, removeUnits } from '../../counterexample/units.ts';
import { createValueLookup } from '../../counterexample/values-used.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../models/model.ts';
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
  const violationAt = operations.find(({ id }) => id === violatingOperation)?.returnAt ?? 0;
  const superfluous = findSpareUnit(few, violationAt, model, spec);
  if (superfluous !== undefined) {
    throw new Error(`the counterexample does not need ${JSON.stringify(superfluous)}`);
  }
  expectNoSpareWrite(operations, few, violatingOperation, model, spec);
  expectOneBlame(counterexample, operations);
  if (tryOrdersUpTo(few, violationAt, spec))
    throw new Error(`the culprits ${culprits} have an order until ${violatingOperation} returns`);
  return 'violation';
};

function findSpareUnit(
  culprits: readonly Operation[],
  violationAt: number,
  model: Model,
  spec: Spec,
) {
  return listUnits(culprits, model).find(
    (unit) => !tryOrdersUpTo(removeUnits(culprits, [unit], model), violationAt, spec),
  );
}

/** A write that no culprit read is spare if the others prove the violation without it. */
function expectNoSpareWrite(
  operations: readonly Operation[],
  culprits: readonly Operation[],
  violatingOperation: number,
  model: Model,
  spec: Spec,
): void {
  const wrong = operations.find(({ id }) => id === violatingOperation) as Operation;
  const violationAt = wrong.returnAt;
  const valuesUsed = createValueLookup(model, culprits);
  const called = operations.filter(({ callAt }) => callAt <= violationAt);
  for (const write of culprits) {
    const { writes } = valuesUsed?.(write) ?? {};
    const rest = culprits.filter((one) => one !== write);
    if (write === wrong) continue;
    if (writes === undefined || rest.some((one) => valuesUsed?.(one).requires === writes)) continue;
    const isNeeded = (one: Operation) => rest.includes(one) && one.returnAt <= violationAt;
    // The write may matter only together with operations that are no culprits.
    if (tryOrdersUpTo(rest, violationAt, spec) || tryOrders(called, spec, isNeeded)) continue;
    // Without it, the answer of another culprit may look wrong, or superfluous.
    const others = rest.filter((one) => one !== wrong);
    if (!tryOrdersUpTo(others, violationAt, spec)) continue;
    if (findSpareUnit(rest, violationAt, model, spec) !== undefined) continue;
    throw new Error(`the counterexample does not need the write ${write.id}`);
  }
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
