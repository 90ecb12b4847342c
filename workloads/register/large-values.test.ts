import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Json } from '../../checker/core/history/event.ts';
import { withLargeValues } from './large-values.ts';

/** Writes a number, and reads what the store has made of its text. */
async function readBack(number: number, maxBytes: number, spoil: (text: string) => Json) {
  let text = '';
  const session = withLargeValues(
    {
      invoke: async ({ f, value }) => {
        if (f === 'write') text = value as string;
        return { type: 'ok', value: f === 'write' ? value : spoil(text) };
      },
    },
    maxBytes,
  );
  expect((await session.invoke({ f: 'write', key: 'k', value: number })).value).toBe(number);
  return { text, ...(await session.invoke({ f: 'read', key: 'k', value: null })) };
}

test('an intact value is its number, and any other is a few words', async () => {
  const property = fc.asyncProperty(
    fc.nat(),
    fc.integer({ min: 16, max: 100_000 }),
    fc.nat(),
    async (number, maxBytes, at) => {
      const { value, text } = await readBack(number, maxBytes, (same) => same);
      expect([value, text.length <= maxBytes]).toEqual([number, true]);
      const cut = at % text.length;
      for (const wrong of [
        `${text.slice(0, cut)}!${text.slice(cut + 1)}`,
        text.slice(0, cut),
        `${text} `,
        number,
        [text],
      ]) {
        expect((await readBack(number, maxBytes, () => wrong)).value).toMatch(/^.{10,60}$/);
      }
    },
  );
  await fc.assert(property, { seed: 1 });
});

test('sizes reach from a few bytes to the limit', async () => {
  const reads = await Promise.all(
    Array.from({ length: 300 }, (_, i) => readBack(i, 100_000, () => null)),
  );
  const sizes = reads.map(({ text }) => text.length);
  expect(Math.min(...sizes)).toBeLessThan(10);
  expect(Math.max(...sizes)).toBeGreaterThan(80_000);
});
