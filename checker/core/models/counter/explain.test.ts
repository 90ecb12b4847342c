import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';

/** The explanation is the same whether the engine or the search decides. */
function getExplanation(text: string): string | undefined {
  const explanation = check(historyOf(text), 'counter').counterexample?.explanation;
  expect(check(historyOf(text), 'counter', { engines: [] }).counterexample?.explanation).toBe(
    explanation,
  );
  return explanation;
}

const ADDS = '0 1 2 add 1 \n 0 3 4 add 3';

test('a read of less than the finished adds, or of more than all adds', () => {
  expect(getExplanation(`${ADDS} \n 1 5 6 read 3`)).toBe(
    'process 1 read 3 from x (called at 0.005 s, answered at 0.006 s), but the adds that had finished before sum to 4.',
  );
  expect(getExplanation(`${ADDS} \n 1 5 6 read 9 \n 0 7 8 add 5`)).toBe(
    'process 1 read 9 from x (called at 0.005 s, answered at 0.006 s), but all adds that had been called by then sum to 4.',
  );
});

test('a read of less than an earlier read, while the adds are still pending', () => {
  expect(getExplanation('0 1 9 add 1 \n 2 1 9 add 3 \n 1 3 4 read 4 \n 1 5 6 read 1')).toContain(
    ', but process 1 had already read 4 at 0.004 s, and no add is negative.',
  );
});

test('with negative adds: a read outside of what the adds can sum to', () => {
  const few = `${ADDS} \n 2 5 6 add -2`;
  expect(getExplanation(`${few} \n 1 7 8 read 3`)).toContain(
    'but the adds that can have happened by then sum to 2.',
  );
  expect(getExplanation(`${few} \n 3 5 6 add -5 info \n 1 7 8 read 3`)).toContain(
    'sum to between -3 and 2.',
  );
  // The sum alone proves nothing, because a later add can undo an earlier one.
  expect(getExplanation(`${few} \n 3 5 6 add -5 info \n 1 7 8 read 1`)).toContain(
    'no order explains',
  );
});

test('a read that is far off is impossible, whichever of 60 adds with an unknown outcome happened', () => {
  const infos = Array.from(
    { length: 60 },
    (_, n) => `${n} 1 2 add ${(n % 2 ? 1 : -1) * (n + 1)} info`,
  );
  const rest = ['97 3 4 add 10', '98 5 6 read 10', '99 7 8 read 9000'];
  const { verdict, counterexample } = check(historyOf([...infos, ...rest].join('\n')), 'counter');
  expect(verdict).toBe('violation');
  expect(counterexample?.explanation).toMatch(/^process 99 .* sum to between -890 and 940\.$/);
});

test('with equal amounts: a lost add, a read of more than was added, and a read that goes back', () => {
  const adds = '0 1 2 add 1 \n 0 3 4 add 1';
  expect(getExplanation(`${adds} \n 1 5 6 read 1`)).toContain(
    ', but the adds that had finished before sum to 2.',
  );
  expect(getExplanation(`${adds} \n 1 5 6 read 3`)).toContain(
    ', but all adds that had been called by then sum to 2.',
  );
  expect(getExplanation('0 1 9 add -1 \n 1 3 4 read -1 \n 1 5 6 read 0')).toContain(
    ', but process 1 had already read -1 at 0.004 s, and no add is positive.',
  );
});

test('a read that misses an add since an earlier read', () => {
  expect(getExplanation('2 1 9 add 1 \n 1 1 2 read 1 \n 0 3 4 add 1 \n 1 5 6 read 1')).toBe(
    'process 1 read 1 from x (called at 0.001 s, answered at 0.002 s), then process 1 read 1 from x (called at 0.005 s, answered at 0.006 s), although 1 add began and finished between the two, and added 1.',
  );
});

test('a sum of even amounts is never odd, whichever of them took effect', () => {
  expect(getExplanation('0 1 2 add 2 \n 1 5 6 read 3')).toContain(', but every add adds 2.');
  const adds = '0 1 2 add 4 \n 1 1 9 add -6 info \n 2 3 4 add 10';
  expect(getExplanation(`${adds} \n 3 5 6 read 8 \n 3 7 8 read 7 \n 3 9 10 read 5`)).toBe(
    'process 3 read 7 from x (called at 0.007 s, answered at 0.008 s), but every add adds a multiple of 2.',
  );
  expect(getExplanation('0 1 9 add 2 \n 1 3 4 read 1 \n 1 5 6 add 1')).toContain(
    ', but every add called by then adds 2.',
  );
});
