import { expect, test } from 'vitest';
import { type ClockStart, EventTimes } from './event-times.ts';
import type { RawTime } from './time-units.ts';

function read(times: readonly RawTime[], others: readonly ClockStart[] = []) {
  const reader = new EventTimes(others);
  for (const time of times) if (!reader.isKnown) reader.observe(time);
  reader.end();
  return { unit: reader.unit, times: times.map((time) => reader.convert(time)) };
}

test.each<[string, RawTime[], string, number[]]>([
  ['ns from 0', [0, 5, 2_000_000_000], 'ns', [0, 5, 2_000_000_000]],
  ['ns from 1.5 s', [1_500_000_000, 1_500_300_000], 'ns', [1_500_000_000, 1_500_300_000]],
  ['one time of 1.5 s', [1_500_000_000, 1_500_000_000], 'ns', [1_500_000_000, 1_500_000_000]],
  ['a timeout of 30 s in ms', [1789367458073, 1789367488073], 'ms', [0, 3e10]],
  ['one time in ms', [1789367458073, 1789367458073], 'ms', [0, 0]],
  ['ns since 1970', ['1789367458073308289', '1789367458073308290'], 'ns', [0, 1]],
  ['µs since 1970', [1789367458073308, 1789367458073309], 'us', [0, 1_000]],
  ['ms since 1970', [1789367458073, 1789367458078], 'ms', [0, 5_000_000]],
  ['seconds since 1970', [1789367458, 1789367458, 1789367459], 's', [0, 0, 1_000_000_000]],
  ['seconds with a fraction', [1789367458.073, 1789367458.0731], 's', [0, 100_000]],
  ['seconds with nine places', ['1789367458.073308289', 1789367458.0734], 's', [0, 91_711]],
  ['seconds since 1970, newest first', [1789367458.5, 1789367458.25], 's', [0, -250_000_000]],
  ['seconds since the start', [0, 1, 1.5, 1.75], 'elapsed', [0, 1e9, 1.5e9, 1.75e9]],
  ['seconds since a boot', [9_876_543.21, 9_876_543], 'elapsed', [0, -210_000_000]],
  ['ns with a fraction', [1.3e9 + 0.25, 1.5e9 + 0.5], 'ns', [1.3e9 + 0.25, 1.5e9 + 0.5]],
  ['dates', ['2026-12-21T12:09:00.1Z', '2026-12-21 13:09:00,100000007+01:00'], 'iso', [0, 7]],
  [
    'dates of PostgreSQL',
    ['2026-12-21 12:09:00.5+00', '2026-12-21 14:09:00.6+02'],
    'iso',
    [0, 1e8],
  ],
  ['dates of BigQuery', ['2026-12-21 12:09:00 UTC', '2026-12-21 12:09:01 UTC'], 'iso', [0, 1e9]],
  [
    'dates that Go printed',
    [
      '2026-12-21 12:09:00.000000007 +0000 UTC m=+0.000012',
      '2026-12-21 13:09:00.000000009 +0100 CET',
    ],
    'iso',
    [0, 2],
  ],
])('%s', (_, raw, unit, times) => {
  expect(read(raw)).toEqual({ unit, times });
});

const SECONDS = { seconds: 12.5, isSince1970: false };
const DATES = { seconds: 1789367000, isSince1970: true };

test.each<[string, RawTime[], ClockStart, string]>([
  ['one time in seconds', [1789367458], DATES, 's'],
  ['a long pause in ms', [1789367458073, 1789368458073], DATES, 'ms'],
  ['ns from 1.5 s', [1_500_000_000, 1_500_300_000], DATES, 'ns'],
  ['whole seconds', [9, 12, 13], SECONDS, 'elapsed'],
  ['one time with a fraction', [9.25], SECONDS, 'elapsed'],
  ['whole seconds after a day', [1789367458, 1789369458], SECONDS, 'ns'],
  ['ns from 0', [0, 5_000, 90_000], SECONDS, 'ns'],
])('next to another file: %s', (_, raw, other, unit) => {
  expect(read(raw, [other]).unit).toBe(unit);
});

const MILLISECONDS = Array.from({ length: 10 }, (_, index) => 1789367458073 + index);

test.each<[string, RawTime[], string]>([
  ['ms, then ns', [...MILLISECONDS, 1.8e18], 'milliseconds since 1970'],
  ['ms, then seconds', [1789367458073, 1789367458.08], 'milliseconds since 1970'],
  ['seconds, then ms', [1789367458.073, 1789367458080, 1789367458.1], 'seconds since 1970'],
  ['dates, then ms', ['2026-12-21T12:09:00Z', 1789367458073], 'to be a date, as in earlier events'],
  ['ns since the start, then since 1970', [5, 1.8e18], 'since the start of the test'],
  ['ns since 1970, then since the start', ['1789367458073308289', 5], 'nanoseconds since 1970'],
])('%s is an error', (_, raw, problem) => {
  expect(() => read(raw)).toThrow(problem);
});
