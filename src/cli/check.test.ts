import { expect, test } from 'vitest';
import { parseInitialValues } from './check.ts';

test('an initial value is JSON, or text without quotes, and keeps all digits', () => {
  const parsed = ['42', '"42"', 'idle', '[1,null]', '9007199254740993'].map(
    (text) => parseInitialValues(text, undefined).initialValue,
  );
  expect(parsed).toEqual([42, '42', 'idle', [1, null], '9007199254740993']);
});

test('the word any means unknown values, and the text is still possible as JSON', () => {
  expect(parseInitialValues('any', '{"x":1}')).toEqual({
    isInitialUnknown: true,
    initialValues: { x: 1 },
  });
  expect(parseInitialValues('"any"', undefined)).toEqual({ initialValue: 'any' });
  expect(parseInitialValues('{"x":1}', undefined)).toEqual({ initialValue: { x: 1 } });
});
