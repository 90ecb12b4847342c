import { expect, test } from 'vitest';
import { parseVerbatimJson, parseVerbatimNumber } from './exact-json.ts';

test('text is a number only if the number is written like this', () => {
  for (const number of [0, 7, -7, 1.5, -0.25, 9_007_199_254_740_991]) {
    expect(parseVerbatimNumber(String(number))).toBe(number);
  }
  const texts = [
    '1.10',
    '5.0',
    '007',
    '+5',
    '12e4',
    '1E400',
    '-0',
    '1_000',
    '.5',
    '5.',
    '0x10',
    '',
  ];
  for (const text of [...texts, '9007199254740993', 'Infinity']) {
    expect(parseVerbatimNumber(text)).toBe(text);
  }
});

test('numbers in JSON are read alike', () => {
  expect(parseVerbatimJson('[1.10, 1.1, {"1.10": 007}, "a 1.10 \\" 5.0", -3]')).toEqual([
    '1.10',
    1.1,
    { '1.10': '007' },
    'a 1.10 " 5.0',
    -3,
  ]);
  expect(() => parseVerbatimJson('[1-2]')).toThrow(SyntaxError);
});
