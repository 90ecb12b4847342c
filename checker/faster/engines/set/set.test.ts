import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { stream } from '../../../testing/trials/stream-trial.ts';
import { setEngine } from './set.ts';

test('explains a lost value, one never added, reads that disagree, and adds in the wrong order', () => {
  const add = '0 1 2 add 1';
  expect(explain(`${add} \n 1 3 4 read []`)).toBe(
    'process 0 added 1 to x (called at 0.001 s, answered at 0.002 s), and after that process 1 read [] from x (called at 0.003 s, answered at 0.004 s), but 1 was added only once and never removed.',
  );
  expect(explain(`${add} \n 1 3 4 read [1,2]`)).toBe(
    'process 1 read [1,2] from x (called at 0.003 s, answered at 0.004 s), but 2 was never added.',
  );
  expect(explain('1 3 4 read ["b"]')).toContain(', but "b" was never added.');
  expect(explain(`${add} \n 3 1 2 add 2 \n 1 1 2 read [1] \n 2 1 2 read [2]`)).toContain(
    ': each lacks a value that the other has, but nothing was ever removed.',
  );
  expect(explain(`${add} \n 0 5 9 add 2 \n 1 3 6 read [2] \n 3 1 9 add 3`)).toContain(
    ', with 2 and without 1, so 2 was added first.',
  );
});

test('a read that returns a value twice is a violation with its own explanation', () => {
  const sentence =
    "process 1's read of x (called at 0.003 s, answered at 0.004 s) returned 1 twice, but a set holds a value only once.";
  expect(explain('0 1 2 add 1 \n 1 3 4 read [1,1]')).toBe(sentence);
  // A duplicate is also a violation if the read has the right size, or the value was added twice.
  expect(explain('0 1 2 add 1 \n 2 1 2 add 2 \n 1 3 4 read [1,1]')).toBe(sentence);
  const twice = '0 1 2 add 1 \n 2 1 2 add 1 \n 2 5 6 remove 1 \n 1 3 4 read [1,1]';
  expect(explain(twice)).toBe(sentence);
  for (const engines of [[], [setEngine]]) {
    expect(check(historyOf(twice), 'set', { engines }).verdict).toBe('violation');
    expect(stream(historyOf(twice), 'set', { engines }).verdict).toBe('violation');
  }
  expect(check(historyOf('0 1 2 add 1 \n 1 3 4 read [1,"1"]'), 'set').verdict).toBe('violation');
});

function explain(text: string): string | undefined {
  const result = check(historyOf(text), 'set');
  expect(result.results[0]?.engine).toBe('set');
  return result.counterexample?.explanation;
}
