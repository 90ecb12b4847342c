import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type CheckOptions, check } from '../../check.ts';
import { toOperations } from '../../core/history/operations.ts';
import { casRegister } from '../../core/models/register/registers.ts';
import { bruteForce, spansByKey } from '../../testing/brute-force/brute-force.ts';
import { eventsOf } from '../../testing/brute-force/subjects.ts';
import { randomHistory } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { listUnits, removeUnits } from './units.ts';

const CASES = randomCases(2_000, 20_260_832, 100);

test.each<[string, CheckOptions]>([
  ['the search', { engines: [] }],
  ['all engines', {}],
])(
  `culprits found by %s have no order, but have one without any of their units (${CASES.title})`,
  (_, options) => {
    const seen = { minimal: 0, other: 0 };
    fc.assert(
      fc.property(randomHistory(), (history) => {
        const { counterexample } = check(history, 'cas-register', options);
        if (counterexample === null) return;
        const { culprits, minimal } = counterexample;
        expect(bruteForce(eventsOf(history, culprits))).toBe(false);
        seen[minimal ? 'minimal' : 'other'] += 1;
        if (!minimal) return;
        const wanted = new Set(culprits);
        const few = toOperations(history).operations.filter(({ id }) => wanted.has(id));
        const spans = [...spansByKey(history).values()].flat();
        const violationAt =
          spans.find(({ id }) => id === counterexample.violatingOperation)?.end ?? 0;
        const blamed = few.find(({ id }) => id === counterexample.violatingOperation);
        const tied = few.filter(({ returnAt }) => returnAt === blamed?.returnAt);
        for (const unit of listUnits(few, casRegister)) {
          const rest = removeUnits(few, [unit], casRegister).map(({ id }) => id);
          // Without the blamed answer, another wrong answer at the same time is another violation.
          const hasBlamed = rest.includes(counterexample.violatingOperation);
          const isDue = (id: number) => hasBlamed || !tied.some((other) => other.id === id);
          expect(
            bruteForce(eventsOf(history, rest), ({ id, end }) => end <= violationAt && isDue(id)),
          ).toBe(true);
        }
      }),
      CASES,
    );
    expect(seen.minimal).toBeGreaterThan(0.2 * CASES.runs);
    expect(seen.other).toBe(0);
  },
);
