import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import { casRegister } from '../../core/models/register/registers.ts';
import { bruteForce } from '../../testing/brute-force/brute-force.ts';
import { eventsOf, subjectsOf } from '../../testing/brute-force/subjects.ts';
import { randomHistory } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { listUnits, removeUnits } from './units.ts';

const CASES = randomCases(6_000, 20_260_831);

/** Counts how often removing one part makes a linearizable history a violation. */
function broken(partsOf: (operations: readonly Operation[]) => readonly (readonly Operation[])[]): {
  readonly made: number;
  readonly tried: number;
} {
  const seen = { made: 0, tried: 0 };
  const look = (history: readonly HistoryEvent[]) => {
    for (const { key, operations } of subjectsOf(history)) {
      const events = history.filter((event) => (event.key ?? null) === key);
      if (!bruteForce(events)) continue;
      for (const rest of partsOf(operations)) {
        seen.tried += 1;
        if (
          !bruteForce(
            eventsOf(
              events,
              rest.map(({ id }) => id),
            ),
          )
        )
          seen.made += 1;
      }
    }
  };
  fc.assert(fc.property(randomHistory(6), look), CASES);
  return seen;
}

test(`a linearizable history stays linearizable without any of its units (${CASES.title})`, () => {
  const { made, tried } = broken((operations) =>
    listUnits(operations, casRegister).map((unit) => removeUnits(operations, [unit], casRegister)),
  );
  expect(made).toBe(0);
  expect(tried).toBeGreaterThan(0.8 * CASES.runs);
});

test(`the comparison notices that single operations are no units (${CASES.title})`, () => {
  const { made } = broken((operations) =>
    operations.map((operation) => operations.filter((other) => other !== operation)),
  );
  expect(made).toBeGreaterThan(0.1 * CASES.runs);
});
