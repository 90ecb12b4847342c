import { expect, test } from 'vitest';
import { consistencyFor, modelFor, parseInitialValue, parseInitialValues } from './model-for.ts';

test('an initial value is JSON, or text without quotes, and keeps all digits', () => {
  const parsed = ['42', '"42"', 'idle', '[1,null]', '9007199254740993'].map(parseInitialValue);
  expect(parsed).toEqual([42, '42', 'idle', [1, null], '9007199254740993']);
});

test('an initial value that does not fit the model is refused, and the option is named', () => {
  expect(modelFor('-', { initialValue: 42 })).toMatchObject({ name: 'cas-register' });
  expect(() => modelFor('-', { model: 'counter', initialValue: 'x' })).toThrow(
    '--initial-value: expected the initial value to be a whole number, got "x" (model counter)',
  );
});

test('the word any means unknown values, and the text is still possible as JSON', () => {
  expect(parseInitialValues('any', '{"x":1}')).toEqual({
    isInitialUnknown: true,
    initialValues: { x: 1 },
  });
  expect(parseInitialValues('"any"', undefined)).toEqual({ initialValue: 'any' });
  expect(parseInitialValues('{"x":1}', undefined)).toEqual({ initialValue: { x: 1 } });
  expect(() => parseInitialValues(undefined, 'x=1')).toThrow(
    '--initial-values takes a JSON object',
  );
});

test('unknown initial values are refused by name where they cannot be checked', () => {
  const any = { isInitialUnknown: true };
  expect(() => modelFor('-', { ...any, stream: true })).toThrow('Leave out --stream');
  expect(() => modelFor('-', { ...any, model: 'semaphore' })).toThrow(
    "--initial-value: model 'semaphore' has no",
  );
  expect(() => consistencyFor('-', any)).toThrow('--initial-value any is not for transactions');
  expect(() => consistencyFor('-', { initialValues: {} })).toThrow('--initial-values is not for');
});
