import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';

test('explains a value never enqueued, one dequeued twice, overtaking, and a queue never empty', () => {
  const both = '0 1 2 enqueue 1 \n 0 3 4 enqueue 2';
  expect(explain('1 3 4 dequeue 9')).toBe(
    'process 1 dequeued 9 (called at 0.003 s, answered at 0.004 s), but 9 was never enqueued.',
  );
  expect(explain(`${both} \n 1 5 6 dequeue 1 \n 1 7 8 dequeue 1`)).toContain(
    ', but 1 was enqueued only once.',
  );
  expect(explain('1 1 2 dequeue 1 \n 0 3 4 enqueue 1')).toBe(
    'process 1 dequeued 1 (called at 0.001 s, answered at 0.002 s), but enqueue(1) by process 0 was called only at 0.003 s.',
  );
  expect(explain(`${both} \n 1 5 6 dequeue 2 \n 1 7 8 dequeue 1`)).toBe(
    '1 was in x before 2: enqueue(1) by process 0 had finished at 0.002 s, and enqueue(2) by process 0 was called at 0.003 s; but process 1 dequeued 2 (called at 0.005 s, answered at 0.006 s), before the dequeue of 1 by process 1 was called at 0.007 s.',
  );
  expect(explain(`${both} \n 1 5 6 dequeue 2`)).toContain(', while 1 was never dequeued.');
  expect(explain('0 1 2 enqueue 1 \n 1 5 6 dequeue null')).toBe(
    'process 1 found x empty (called at 0.005 s, answered at 0.006 s), but it was never empty during that time: 1 was enqueued by 0.002 s and never dequeued.',
  );
});

test('an info dequeue accounts for one lost value', () => {
  const lost = '0 1 2 enqueue 1 \n 0 3 4 enqueue 2 \n 0 5 6 enqueue 3 \n 1 7 8 dequeue 3';
  expect(getVerdict(`${lost} \n 2 1 30 dequeue info \n 3 1 30 dequeue info`)).toBe('valid');
  expect(explain(`${lost} \n 2 1 30 dequeue info`)).toBe(
    'no dequeue returned 1, 2, which must have left x by the time process 1 dequeued 3 (called at 0.007 s, answered at 0.008 s); only 1 dequeue without an answer had been called by then.',
  );
  // The second info dequeue was called too late to take a value.
  expect(getVerdict(`${lost} \n 2 1 30 dequeue info \n 3 9 30 dequeue info`)).toBe('violation');
  const empty = '0 1 2 enqueue 1 \n 0 3 4 enqueue 2 \n 1 5 6 dequeue null';
  expect(explain(`${empty} \n 2 5 30 dequeue info`)).toBe(
    'no dequeue returned 1, 2, which must have left x by the time process 1 found it empty (called at 0.005 s, answered at 0.006 s); only 1 dequeue without an answer had been called by then.',
  );
});

test('values that are enqueued more than once', () => {
  const three = '0 1 2 enqueue 1 \n 0 3 4 enqueue 2 \n 0 5 6 enqueue 1';
  expect(getVerdict(`${three} \n 1 7 8 dequeue 1 \n 1 9 10 dequeue 2 \n 1 11 12 dequeue 1`)).toBe(
    'valid',
  );
  expect(getVerdict(`${three} \n 1 7 8 dequeue 1 \n 1 9 10 dequeue 1`)).toBe('violation');
  const twice = '1 3 4 dequeue 1 \n 1 7 8 dequeue 1 \n 1 9 10 dequeue 1';
  expect(explain(`0 1 2 enqueue 1 \n 0 5 6 enqueue 1 \n ${twice}`)).toBe(
    '3 dequeues returned 1 by 0.010 s, but 1 was enqueued only 2 times.',
  );
  expect(explain(`0 1 2 enqueue 1 \n 1 3 4 dequeue 1 \n 1 5 6 dequeue 1 \n 0 7 8 enqueue 1`)).toBe(
    'process 1 dequeued 1 (called at 0.003 s, answered at 0.004 s) and process 1 dequeued 1 (called at 0.005 s, answered at 0.006 s), but enqueue(1) by process 0 was called only at 0.007 s, and 1 was enqueued only once before.',
  );
});

test('a dequeue found a queue empty in which a repeated value must have been left', () => {
  const twice = '0 1 2 enqueue 1 \n 0 3 4 enqueue 2 \n 0 5 6 enqueue 1 \n 1 7 8 dequeue 1';
  const empty = `${twice} \n 1 9 10 dequeue 2 \n 1 11 12 dequeue null`;
  const late = '1 13 14 dequeue 1 \n 1 15 16 dequeue 1';
  const reason =
    'process 1 found x empty (called at 0.011 s, answered at 0.012 s), but 2 enqueues of 1 had finished before, and only 1 dequeue that can have taken them had been called by 0.012 s.';
  expect(explain(empty)).toBe(reason);
  // A later violation must not hide this one.
  expect(explain(`${empty} \n ${late}`)).toBe(reason);
  expect(getVerdict(`${empty} \n 2 9 30 dequeue info`)).toBe('valid');
});

test('the answer of a program for an empty queue is recognized', () => {
  expect(explain('0 1 2 enqueue 1 \n 1 3 4 dequeue 1 \n 1 5 6 dequeue 0')).toContain(
    '0 was never enqueued; if this is how an empty queue answers, record null.',
  );
});

test('an info dequeue took the first of two equal values', () => {
  const enqueues = '0 1 2 enqueue 1 \n 0 3 4 enqueue 2 \n 0 5 6 enqueue 1 \n 0 7 8 enqueue 3';
  const dequeues = '1 11 12 dequeue 2 \n 1 13 14 dequeue 1 \n 1 15 16 dequeue 3';
  expect(getVerdict(`${enqueues} \n 2 9 10 dequeue info \n ${dequeues}`)).toBe('valid');
});

function getVerdict(text: string): string {
  const result = check(historyOf(text), 'fifo-queue');
  expect(result.results[0]?.engine).toBe('fifo-queue');
  return result.verdict;
}

function explain(text: string): string | undefined {
  const result = check(historyOf(text), 'fifo-queue');
  expect(result.results[0]?.engine).toBe('fifo-queue');
  return result.counterexample?.explanation;
}
