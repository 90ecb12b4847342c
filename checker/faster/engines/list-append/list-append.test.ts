import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';

test('explains a value never appended, a lost one, a wrong order, and reads that disagree', () => {
  const append = '0 1 2 append 1';
  expect(explain(`${append} \n 1 3 4 read [1,2]`)).toBe(
    'process 1 read [1,2] from x (called at 0.003 s, answered at 0.004 s), but 2 was never appended.',
  );
  expect(explain(`${append} \n 1 3 4 read []`)).toBe(
    'process 1 read [] from x (called at 0.003 s, answered at 0.004 s) without 1, but append(1) by process 0 had finished at 0.002 s.',
  );
  expect(explain(`${append} \n 0 3 4 append 2 \n 1 5 6 read [2,1]`)).toBe(
    'process 1 read [2,1] from x (called at 0.005 s, answered at 0.006 s), with 2 before 1, but append(1) by process 0 had finished at 0.002 s, before append(2) by process 0 was called at 0.003 s.',
  );
  expect(explain(`0 1 9 append 1 \n 3 1 9 append 2 \n 1 5 6 read [1] \n 2 5 6 read [2]`)).toContain(
    'but neither list is a prefix of the other.',
  );
  expect(explain(`0 1 20 append 1 \n 1 5 6 read [1] \n 1 7 8 read []`)).toBe(
    'process 1 read [] from x (called at 0.007 s, answered at 0.008 s), but process 1 read [1] from x (called at 0.005 s, answered at 0.006 s) before that, and a list never gets shorter.',
  );
});

function explain(text: string): string | undefined {
  const result = check(historyOf(text), 'list-append');
  expect(result.results[0]?.engine).toBe('list-append');
  return result.counterexample?.explanation;
}
