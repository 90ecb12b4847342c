import fc from 'fast-check';
import { expect, test } from 'vitest';
import { measure, placeLabels, wrap } from './labels.ts';

const text = fc.string({
  unit: fc.constantFrom('a', 'W', ' ', '😀', '語'),
  minLength: 1,
  maxLength: 30,
});

test('no label touches another label or another mark, or leaves its row', () => {
  const mark = fc.record({
    gap: fc.nat(120),
    width: fc.nat(150),
    texts: fc.array(text, { maxLength: 2 }),
  });
  const property = fc.property(fc.array(mark), fc.nat(200), (drawn, rest) => {
    let x = 0;
    const marks = drawn.map(({ gap, width, texts }) => {
      x += gap + width;
      return { left: x - width, right: x, texts };
    });
    const row = { left: 0, right: x + rest };
    const boxes = placeLabels(marks, row).map(
      (label) => label && { left: label.x, right: label.x + measure(label.text) },
    );
    for (const [at, box] of boxes.entries()) {
      if (box === null) continue;
      expect(box.left >= row.left && box.right <= row.right).toBe(true);
      const others = [...boxes, ...marks].filter((_, other) => other % boxes.length !== at);
      expect(
        others.filter((other) => other && other.left < box.right && box.left < other.right),
      ).toEqual([]);
    }
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});

test('a label is in its mark if it fits, and else beside it', () => {
  const place = (right: number) =>
    placeLabels([{ left: 100, right, texts: ['write 1'] }], { left: 0, right: 200 })[0];
  expect(place(190)).toMatchObject({ x: 104, isInside: true });
  expect(place(110)).toMatchObject({ x: 114, isInside: false });
  expect(place(150)?.x).toBeCloseTo(96 - measure('write 1'));
});

test('wrapped lines fit, and keep every letter', () => {
  const property = fc.property(text, fc.integer({ min: 40, max: 300 }), (given, width) => {
    const lines = wrap(given, width);
    for (const line of lines) expect(measure(line)).toBeLessThanOrEqual(width);
    expect(lines.join('').replaceAll(' ', '')).toBe(given.replaceAll(' ', ''));
  });
  fc.assert(property, { seed: 1, numRuns: 500 });
});
