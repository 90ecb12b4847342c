import { expect, test } from 'vitest';
import { check } from '../check.ts';
import { historyOf } from '../testing/histories/history-of.ts';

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
