import { expect, test } from 'vitest';
import { beginCheck, check, combineResults } from '../../check.ts';
import { toOperations } from '../../core/history/operations.ts';
import { printPhrase } from '../../core/models/phrase.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { explainSearch } from './explain.ts';

test('names the last operation that was answered, not one that timed out long ago', () => {
  const text = '0 1 2 write 1 info \n 1 3 4 write 2 \n 2 5 20 write 3 \n 3 6 7 read 9';
  const { operations, clock } = toOperations(historyOf(text));
  const violatingOperation = operations.find(({ f }) => f === 'read');
  if (violatingOperation === undefined) throw new Error('expected a read');
  const prefix = [2, 4, 0];
  expect(printPhrase(explainSearch({ operations, clock, violatingOperation }, prefix))).toContain(
    'the last one answered in the longest of them is write(2) by process 1, called at 0.003 s',
  );
});

test('without time to find the first wrong answer, none is blamed', () => {
  // The first dequeues are right, but it takes thousands of orders to find that.
  const enqueues = Array.from({ length: 8 }, (_, i) => `${i} ${i + 1} ${100 + i} enqueue ${i}`);
  const dequeues = [7, 6, 5, 4, 3, 2, 1, 9].map(
    (item, i) => `20 ${200 + 2 * i} ${201 + 2 * i} dequeue ${item}`,
  );
  const history = historyOf([...enqueues, ...dequeues].join('\n'));
  // The time runs out as soon as the history is refuted.
  let nowMs = 0;
  const objects = beginCheck(history, 'fifo-queue', { engines: [], nowMs: () => nowMs });
  for (const _ of objects.steps());
  nowMs = 1e9;
  const late = combineResults(objects);
  expect(late.counterexample?.explanation).toBe(
    'no order explains all answers on x until 0.215 s. The first unexplained answer is one of the 8 answers since 0.201 s, beginning with that to event 16. The search for the first wrong answer stopped early.',
  );
  const unminimized = check(history, 'fifo-queue', { engines: [], minimizingMs: 0 });
  expect(unminimized.counterexample?.explanation).toContain(
    "process 20's dequeue on x, answered 'ok 9'",
  );
});

test('kv: an append that is missing in a list is named', () => {
  const text = '0 1 2 append 1 \n 1 3 4 append 2 \n 2 5 6 append 3 \n 3 7 8 get [1,3]';
  expect(check(historyOf(text), 'kv').counterexample?.explanation).toBe(
    'process 3 read [1,3] from x (called at 0.007 s, answered at 0.008 s) without 2, but append(2) by process 1 had finished at 0.004 s.',
  );
});

test('kv: a list that has an appended value twice is explained by that', () => {
  const text = '0 1 2 append 7 \n 1 3 4 get [7,7]';
  expect(check(historyOf(text), 'kv').counterexample?.explanation).toBe(
    'process 1 read [7,7] from x (called at 0.003 s, answered at 0.004 s) with 7 in it twice, but 7 was appended only once.',
  );
});

function explain(text: string, model: string): string | undefined {
  return check(historyOf(text), model).counterexample?.explanation;
}

test.each([
  ['cas-register', '0 1 2 write 1 \n 1 3 4 read "1"', '"1" was never written, only the number 1'],
  ['set', '0 1 2 add "1" \n 1 3 4 read [1]', '1 was never added, only the text "1"'],
  ['fifo-queue', '0 1 2 enqueue 1 \n 1 3 4 dequeue "1"', '"1" was never enqueued, only the number'],
])('%s: values of different types are named', (model, history, reason) => {
  expect(explain(history, model)).toMatch(
    new RegExp(`${reason}.*\\. Record values in one type\\.$`),
  );
  const others = history.replace(/(?:read|dequeue) .*/, (read) => read.replace('1', '2'));
  expect(explain(others, model)).toMatch(/never \w+\.$/);
});

test('a list of operations shows answers of null', () => {
  const deleted = '0 1 2 put 1 \n 1 3 4 delete null info \n 2 5 6 get null \n 2 7 8 put 2';
  expect(explain(`${deleted} \n 2 9 10 get null`, 'kv')).toContain('answered ok null at 0.010 s');
});

test('a list of operations shows a read of null whose call has the value null too', () => {
  const text = '0 1 2 put 1 \n 1 3 4 delete null info \n 2 5 6 get null \n 2 7 8 put 2';
  const history = historyOf(`${text} \n 2 9 10 get null`).map((event) => ({
    value: null,
    ...event,
  }));
  expect(check(history, 'kv').counterexample?.explanation).toContain(
    'answered ok null at 0.006 s); put(2) by process 2 (called at 0.007 s, answered at 0.008 s); get by process 2 (called at 0.009 s, answered ok null at 0.010 s).',
  );
});
