import { expect, test } from 'vitest';
import type { TransactionStep } from '../../../core/history/steps.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { analyzeTransactions, checkTransactions } from '../check-transactions.ts';
import { parseTransactions } from '../testing/history.ts';
import { toyHistory } from '../testing/toy-database.ts';

const parse = (text: string) => parseTransactions(...text.split(' | '));

test.each([
  [
    'x=3 | x=3 | x=4 | x?3',
    'T6 read 3 from x, but no order of the writes explains that. The latest writes are those of T4 (4 to x).',
    [4, 6],
  ],
  [
    'x=3 y=3 | x=3 y=3 z=1 | x=4 y=4 info | z?1 x?4 y?3',
    'T6 read a state that no order of the writes leaves: 4 from x and 3 from y. The latest writes are those of T4 (4 to x, 4 to y, unanswered) and T2 (3 to x, 3 to y).',
    [2, 4, 6],
  ],
  [
    'x=3 | x=3 | x=4 info | x?4 | x?3',
    'T8 contradicts what T6 read: T8 read 3 from x; T6 read 4 from x. The latest writes are those of T4 (4 to x, unanswered) and T2 (3 to x).',
    [2, 4, 6, 8],
  ],
])('explains %s', (text, sentence, culprits) => {
  expect(checkTransactions(parse(text)).counterexample).toMatchObject({
    explanation: `impossible read: ${sentence}`,
    violatingOperation: culprits.at(-1),
    culprits,
  });
});

test('a write of the initial value is a repeated value', () => {
  const judge = (text: string) => checkTransactions(parse(text), { initialValue: 0 }).verdict;
  expect(judge('x?0 | x=0 y=1 info | x=2 | x?0 y?1')).toBe('valid');
  expect(judge('x?0 | x=0 y=1 info | x=2 | x?0 y?0')).toBe('violation');
});

test('weaker levels pass with strict serializability, or say why they are undecided', () => {
  const fine = parse('x=3 | x=4 info | x=3 | x?4');
  expect(checkTransactions(fine, { consistency: 'snapshot-isolation' }).verdict).toBe('valid');
  const stale = parse('x=3 | x=3 | x=4 | x?3');
  const why = /^x gets the value 3 more than once.*only strict-serializable is decided/;
  expect(checkTransactions(stale, { consistency: 'serializable' }).exhausted).toMatch(why);
  const { result, remarks } = analyzeTransactions(stale, { consistency: 'all' });
  expect(result.weakestViolated).toEqual(['strict-serializable']);
  expect(remarks).toEqual([expect.stringMatching(why)]);
});

test.each([
  [0, 'valid'],
  [3, 'violation'],
])('3,000 transactions with five values and timeouts, with a lag of %d: %s', (lag, verdict) => {
  const plan = {
    transactions: 3_000,
    clients: 5,
    keys: 3,
    writesPerKey: 1e6,
    lag,
    unknownPercent: 0.5,
  };
  const events = [
    ...toyHistory(new Chance(15), { ...plan, isRegister: () => true, lagging: 'readers' }),
  ];
  const fold = ([f, key, value]: TransactionStep) => [
    f,
    key,
    value === null ? null : Number(value) % 5,
  ];
  const history = events.map((event) => ({
    ...event,
    value: (event.value as TransactionStep[]).map(fold),
  }));
  const result = checkTransactions(history);
  expect(result.verdict).toBe(verdict);
  expect(result.counterexample?.culprits.length ?? 0).toBeLessThan(20);
});
