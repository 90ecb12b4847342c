import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { Checker } from '../../faster/streaming/checker.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import type { Json } from '../history/event.ts';
import { defineModel } from './define-model.ts';
import { withInitialValue } from './index.ts';

const SWAPPED = '0 1 2 read 42 \n 1 3 4 cas 42 7 \n 0 5 6 read 7';

test.each([
  ['valid', 42, SWAPPED],
  ['violation', null, SWAPPED],
  ['violation', 42, `${SWAPPED} \n 0 7 8 read 42`],
  ['violation', 42, '0 1 2 read null'],
  ['valid', 42, '0 1 2 cas null 7 mismatch \n 0 3 4 write null \n 0 5 6 read null'],
] as const)('%s if the registers start with %j: %s', (verdict, value, text) => {
  const model = withInitialValue('cas-register', value);
  const history = historyOf(text);
  expect(check(history, model).verdict).toBe(verdict);
  expect(check(history, model, { engines: [] }).verdict).toBe(verdict);
  const checker = new Checker(model, { cutEvery: 1 });
  for (const event of history) checker.push(event);
  expect(checker.verdict().verdict).toBe(verdict);
});

test('explanations know the initial value', () => {
  const getExplanation = (text: string) =>
    check(historyOf(text), withInitialValue('register', 42)).counterexample?.explanation;
  expect(getExplanation('0 1 2 write 7 \n 1 3 4 read 42')).toContain(
    'but write(7) by process 0 had finished at 0.002 s, and nothing set the value back to 42.',
  );
  expect(getExplanation('1 3 4 read null')).toContain('null was never written');
});

test('a counter, a key-value store and texts can start with a value too', () => {
  const getVerdict = (model: string, value: Json, text: string) =>
    check(historyOf(text), withInitialValue(model, value)).verdict;
  expect(getVerdict('counter', 10, '0 1 2 add 5 \n 1 3 4 read 15')).toBe('valid');
  expect(getVerdict('counter', 10, '0 1 2 add 5 \n 1 3 4 read 5')).toBe('violation');
  expect(getVerdict('kv', [1], '0 1 2 append 2 \n 1 3 4 get [1,2]')).toBe('valid');
  expect(getVerdict('porcupine-kv', 'a', '0 1 2 append "b" \n 1 3 4 get "ab"')).toBe('valid');
});

test('a value or a model that does not fit is refused', () => {
  expect(() => withInitialValue('counter', 'x')).toThrow(
    'expected the initial value to be a whole number, got "x" (model counter)',
  );
  expect(() => withInitialValue('lock', 1)).toThrow(
    "model 'lock' has no initial value to choose. These have one: register, cas-register, kv, ",
  );
  const own = defineModel({ name: 'mine', init: () => 0, step: (state) => state });
  expect(() => withInitialValue(own, 1)).toThrow("model 'mine' has no initial value to choose");
});
