import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Json } from './event.ts';
import { paired } from './operations.ts';

const tableOf = (input: Json, output: Json) =>
  paired([
    { process: 0, type: 'invoke', f: 'txn', value: input },
    { process: 0, type: 'ok', f: 'txn', value: output },
  ]).table;

const ASKED = [
  ['append', 'x', 1],
  [':r', 'y', null],
];
const ANSWERED = [
  ['append', 'x', 1],
  [':r', 'y', [2]],
];

test('a table does not keep an input that the output repeats, but still has it', () => {
  const table = tableOf(ASKED, ANSWERED);
  expect(table.repeatsInput(0)).toBe(true);
  expect(table.at(0).input).toEqual(ASKED);
  expect(table.interpret(() => ({ outcome: 'info', output: undefined })).at(0).input).toEqual(
    ASKED,
  );
});

test('an operation has the input of its invoke, however much the ok resembles it', () => {
  const part = fc.constantFrom<Json>(null, 0, -0, 1, '1', [1], { a: 1 });
  const step = fc.tuple(fc.constantFrom('r', 'R', 'w', 'append', 'x'), part, part);
  const change = fc.record({
    at: fc.nat(3),
    to: fc.oneof(part, fc.constant('r')),
    length: fc.nat(5),
  });
  const steps = fc.array(fc.tuple(step, fc.option(change, { freq: 2 })), { maxLength: 3 });
  let dropped = 0;
  const property = fc.property(steps, fc.boolean(), (pairs, isChangeInOk) => {
    const input: Json[][] = pairs.map(([[f, key, value]]) => [f, key, /r/i.test(f) ? null : value]);
    const output: Json[][] = pairs.map(([one]) => [...one]);
    for (const [at, [, change]] of pairs.entries()) {
      const one = (isChangeInOk ? output : input)[at] as Json[];
      if (change === null) continue;
      one[change.at] = change.to;
      one.splice(change.length);
    }
    const table = tableOf(input, output);
    dropped += Number(table.repeatsInput(0) && input.length > 0);
    expect(table.at(0).input).toStrictEqual(input);
    expect(table.list[0]).toMatchObject({ input, output });
  });
  fc.assert(property, { seed: 1, numRuns: 5000 });
  expect(dropped).toBeGreaterThan(200);
});
