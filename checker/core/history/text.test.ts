import { expect, test } from 'vitest';
import { keyText, momentText, valueText } from './text.ts';

test.each([
  [null, 'the register'],
  ['k1', 'k1'],
  ['17', 'key 17'],
  [`${'long'.repeat(200)}12`, 'longlonglonglong…nglonglonglong12'],
])('the key %s is named %s', (key, name) => {
  expect(keyText(key)).toBe(name);
});

test('a long text is never cut in the middle of a character', () => {
  for (const start of ['', 'a']) {
    const long = start + '😀'.repeat(100);
    expect(valueText(long)).toMatch(/^"a?😀+…$/u);
    expect(keyText(long)).toMatch(/^a?😀+…😀+$/u);
  }
});

test.each([
  [[10, 11, 15], '10 ns, 11 ns, 15 ns'],
  [[0, 20, 20.000000000000004, 1_500], '0 ns, 20 ns, 20 ns, 1500 ns'],
  [[10.25, 10.5], '10.25 ns, 10.5 ns'],
  [[0, 2_000, 15_000], '0 µs, 2 µs, 15 µs'],
  [[10, 11, 2e6], '10 ns, 11 ns, 2000000 ns'],
  [[10, 2e6], '0.000 s, 0.002 s'],
  [[990_000, 1_025_000], '0.000990 s, 0.001025 s'],
  [[5e9, 5e9 + 1], '5.000000000 s, 5.000000001 s'],
])('the times %j share one readable unit: %s', (moments, text) => {
  expect(moments.map(momentText('time', moments)).join(', ')).toBe(text);
});
