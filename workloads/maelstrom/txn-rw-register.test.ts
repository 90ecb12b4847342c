import { expect, test } from 'vitest';
import type { TransactionStep } from '../../checker/core/history/steps.ts';
import { Random } from '../../src/base/random.ts';
import { txnRwRegister } from './txn-rw-register.ts';

test('each value is written once, none is 0, and keys are replaced', () => {
  const generator = txnRwRegister.generator(new Random(1), { keys: 2 });
  const draw = (only?: 'reads') => generator.next(0, only).value as readonly TransactionStep[];
  const writes = Array.from({ length: 200 }, () => draw())
    .flat()
    .filter(([f]) => f === 'w');
  expect(writes.map(([, , value]) => value)).toEqual(writes.map((_, at) => at + 1));
  expect(new Set(writes.map(([, key]) => key)).size).toBeGreaterThan(10);
  expect(draw('reads').every(([f]) => f === 'r')).toBe(true);
  const final = generator.finalOperations().map(({ value }) => value);
  for (const [, key] of writes) expect(final).toContainEqual([['r', key, null]]);
});
