import { expect, test } from 'vitest';
import { Checker, check, type Model, paired, withInitialValues } from '../../../checker/index.ts';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { suggestInitialValue } from './hints.ts';

function hintFor(model: string | Model, text: string): string {
  const history = paired(historyOf(text));
  const result = check(history, model);
  if (result.counterexample === null) throw new Error('expected a violation');
  return suggestInitialValue({ history, result }, result.counterexample).join('\n');
}

test.each([
  ['cas-register', '0 1 2 cas 4 5', '4'],
  ['counter', '0 1 2 add 5 \n 0 3 4 read 45', '40'],
  ['kv', '0 1 2 append 2 \n 0 3 4 get [1,2]', "'[1]'"],
  ['porcupine-kv', '0 1 2 append "y" \n 0 3 4 get "any"', `'"an"'`],
])('%s: an initial value that explains the answer is suggested', (model, text, word) => {
  expect(hintFor(model, text)).toContain('pass --initial-value any');
  expect(hintFor(model, text)).toContain(`pass --initial-value ${word}`);
});

test('no initial value is suggested where none helps', () => {
  expect(hintFor('register', '0 1 2 write 1 \n 0 3 4 read 9')).toBe('');
  expect(hintFor(withInitialValues('register', 'any'), '0 1 2 read 8 \n 0 3 4 read 9')).toBe('');
});

test('a stream suggests unknown values if the first answer of a key is wrong', () => {
  const streamHint = (text: string) => {
    const checker = new Checker('register');
    for (const event of historyOf(text)) checker.push(event);
    const result = checker.verdict();
    if (result.violation === null) throw new Error('expected a violation');
    return suggestInitialValue({ history: null, result }, result.violation).join();
  };
  expect(streamHint('0 1 2 read 9')).toContain('--initial-value any, without --stream');
  expect(streamHint('0 1 2 write 1 \n 0 3 4 read 9')).toBe('');
});
