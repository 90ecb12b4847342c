import fc from 'fast-check';
import { expect, test } from 'vitest';
import { toBeSerializable } from '../../in-your-tests/vitest/to-be-linearizable.ts';
import { checkTransactions, HistoryError, type Json } from '../../index.ts';

expect.extend({ toBeSerializable });

test('any values get a verdict or are refused (seed 1)', () => {
  const small = fc.constantFrom<Json>(null, 1, 2, '1', [], [1], [1, 2], [null], {}, [[1]]);
  const step = fc.tuple(fc.constantFrom('r', ':r', 'APPEND', 'w'), small, small);
  const value = fc.oneof(
    { weight: 9, arbitrary: fc.array(step, { maxLength: 3 }) },
    fc.jsonValue(),
  );
  const property = fc.property(fc.array(value, { maxLength: 4 }), (values) => {
    const events = values.flatMap((value) =>
      ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'txn', value })),
    );
    try {
      checkTransactions(events as never, { consistency: 'all' });
    } catch (error) {
      expect(error).toBeInstanceOf(HistoryError);
    }
  });
  fc.assert(property, { seed: 1, numRuns: 1000 });
});
