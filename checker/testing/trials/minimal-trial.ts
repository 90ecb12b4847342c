import { check } from '../../check.ts';
import { listUnits, removeUnits } from '../../counterexample/units.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../models/model.ts';
import { expectEvidence } from '../brute-force/evidence.ts';
import { tryOrdersUpTo } from '../brute-force/try-orders.ts';
import type { Spec } from '../histories/spec.ts';
import type { Trial } from './try-many.ts';

/**
 * Tests how counterexamples are minimized. The minimizer removes operations in groups, called
 * units. This trial checks three properties:
 * - Removing a unit from a linearizable history leaves it linearizable.
 * - A counterexample proves its violation.
 * - A counterexample is minimal: removing any of its units makes the violation disappear.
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
  const superfluous = listUnits(few, model).find((unit) => {
    return !tryOrdersUpTo(removeUnits(few, [unit], model), violationAt, spec);
  });
  if (superfluous !== undefined) {
    throw new Error(`the counterexample does not need ${JSON.stringify(superfluous)}`);
  }
  return 'violation';
};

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
