import fc from 'fast-check';
import { expect, test } from 'vitest';
import { toBeSerializable } from '../../in-your-tests/vitest/to-be-linearizable.ts';
import { checkTransactions, HistoryError, type Json } from '../../index.ts';
import { randomCases } from '../../testing/random-cases.ts';

const CASES = randomCases(1000, 1, 100);

expect.extend({ toBeSerializable });

test(`any values get a verdict or are refused (${CASES.title})`, () => {
  const small = fc.constantFrom<Json>(null, 1, 2, '1', [], [1], [1, 2], [null], {}, [[1]]);
  const step = fc.tuple(fc.constantFrom('r', ':r', 'APPEND', 'w'), small, small);
  const value = fc.oneof(
    { weight: 9, arbitrary: fc.array(step, { maxLength: 3 }) },
    fc.jsonValue(),
  );
  const counts = { valid: 0, violation: 0, inconclusive: 0, refused: 0 };
  const property = fc.property(fc.array(value, { maxLength: 4 }), (values) => {
    const events = values.flatMap((value) =>
      ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'txn', value })),
    );
    try {
      const { verdict } = checkTransactions(events as never, { consistency: 'all' });
      // A history without steps would be valid even if the checker refused every step.
      if (values.some((steps) => Array.isArray(steps) && steps.length > 0)) counts[verdict]++;
    } catch (error) {
      expect(error).toBeInstanceOf(HistoryError);
      counts.refused++;
    }
  });
  fc.assert(property, CASES);
  expect(counts.valid / CASES.runs).toBeGreaterThan(0.05);
  expect(counts.violation / CASES.runs).toBeGreaterThan(0.2);
  expect(counts.refused / CASES.runs).toBeGreaterThan(0.1);
});
