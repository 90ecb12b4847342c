import { expect, test } from 'vitest';
import { CONSISTENCIES } from '../../checker/other-criteria/transactions/consistency.ts';
import { fuzzTransactions } from './fuzz-transactions.ts';

test('each history is counted once for each consistency (from seed 1)', () => {
  const lines: string[] = [];
  const count = fuzzTransactions(1, 50, (line) => lines.push(line));
  const totals = lines.slice(1).map((line) => {
    const [name, ...counts] = line.trim().split(/ +/);
    return [name, counts.reduce((sum, text) => sum + Number(text), 0)];
  });
  expect(totals).toEqual(CONSISTENCIES.map((name) => [name, count]));
});
