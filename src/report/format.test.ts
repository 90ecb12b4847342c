import { expect, test } from 'vitest';
import { date, duration, durationOfMs, moment, shortenExplanation, valueText } from './format.ts';

test.each([
  [0, '0 ns'],
  [1500, '1.50 µs'],
  [12_345_678, '12.3 ms'],
  [4_200_000_000, '4.20 s'],
  [125e9, '2 min 5 s'],
  [119.9996e9, '120 s'],
  [3 * 3600e9 + 5 * 60e9, '3 h 5 min'],
])('%d ns are %s', (ns, text) => {
  expect(duration(ns)).toBe(text);
});

test('round durations have no trailing zeros', () => {
  expect(durationOfMs(60_000)).toBe('60 s');
  expect(durationOfMs(600_000)).toBe('10 min');
  expect(durationOfMs(7_200_000)).toBe('2 h');
  expect(moment(12_345_678_900)).toBe('12.346 s');
});

test('an invalid date is shown unchanged', () => {
  expect(date('2026-11-23T03:12:07.412Z')).toBe('2026-11-23 03:12:07 UTC');
  expect(date('yesterday')).toBe('yesterday');
});

test('a huge value is shortened', () => {
  expect(valueText('x'.repeat(1e6)).length).toBeLessThan(200);
});

test('an explanation stays whole, unless it is so long that it must end after a word', () => {
  expect(shortenExplanation('operation '.repeat(50))).toBe('operation '.repeat(50));
  expect(shortenExplanation('operations '.repeat(500))).toMatch(/^(operations ){90}…$/);
});
