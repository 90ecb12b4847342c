import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../testing/random-cases.ts';
import { type ClockStart, EventTimes } from './event-times.ts';
import type { RawTime } from './time-units.ts';

function read(times: readonly RawTime[], others: readonly ClockStart[] = []) {
  const reader = new EventTimes(others);
  for (const time of times) if (!reader.isKnown) reader.observe(time);
  reader.end();
  return { unit: reader.unit, times: times.map((time) => reader.convert(time)) };
}

test('times since 1970 are the same in every unit, to the last digit that the unit has', () => {
  const start = fc.bigInt(1_400_000_000_000n, 2_199_000_000_000n);
  const steps = fc.array(fc.integer({ min: 1, max: 9_000 }), { minLength: 1, maxLength: 30 });
  fc.assert(
    fc.property(start, steps, (first, waits) => {
      let ms = first;
      const all = [first, ...waits.map((wait) => (ms += BigInt(wait)))];
      const since = all.map((time) => Number(time - first) * 1e6);
      const ways: Readonly<Record<string, (time: bigint) => RawTime>> = {
        ms: Number,
        us: (time) => Number(time * 1000n),
        ns: (time) => `${time}000000`,
        s: (time) => Number(time) / 1000,
        iso: (time) => new Date(Number(time)).toISOString(),
      };
      for (const [unit, write] of Object.entries(ways)) {
        expect(read(all.map(write))).toEqual({ unit, times: since });
      }
    }),
    randomCases(300, 20_261_224),
  );
});
