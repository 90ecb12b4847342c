import { expect, test } from 'vitest';
import { positionNames } from './bands.ts';

const box = { left: 40, right: 400 };

test('a name is right of its line if there is room', () => {
  const lines = [
    { x: 60, width: 30 },
    { x: 300, width: 40 },
  ];
  expect(positionNames(lines, box)).toEqual([64, 304]);
});

test('a name moves left of its line at the right edge, and the name before makes room', () => {
  const lines = [
    { x: 60, width: 30 },
    { x: 335, width: 36 },
    { x: 392, width: 26 },
  ];
  // `final` at 362 to 388 would overlap with `healed` at 339 to 375.
  expect(positionNames(lines, box)).toEqual([64, 295, 362]);
});

test('names of neighbouring lines keep their order and do not overlap', () => {
  const lines = [
    { x: 380, width: 30 },
    { x: 385, width: 36 },
    { x: 390, width: 26 },
  ];
  const places = positionNames(lines, box);
  expect(places).toEqual([286, 320, 360]);
});

test('a name without room is left out and does not displace others', () => {
  const narrow = { left: 40, right: 80 };
  const lines = [
    { x: 45, width: 30 },
    { x: 70, width: 26 },
  ];
  expect(positionNames(lines, narrow)).toEqual([null, 40]);
  expect(
    positionNames(
      [
        { x: 45, width: 100 },
        { x: 48, width: 20 },
      ],
      narrow,
    ),
  ).toEqual([null, 52]);
  expect(
    positionNames(
      [
        { x: 45, width: 10 },
        { x: 75, width: 100 },
      ],
      narrow,
    ),
  ).toEqual([49, null]);
});
