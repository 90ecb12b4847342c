import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../testing/random-cases.ts';
import type { Json } from './event.ts';
import { paired } from './operations.ts';

const tableOf = (input: Json, output: Json) =>
  paired([
    { process: 0, type: 'invoke', f: 'txn', value: input },
    { process: 0, type: 'ok', f: 'txn', value: output },
  ]).table;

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
    const output: Json[][] = pairs.map(([step]) => [...step]);
    for (const [at, [, change]] of pairs.entries()) {
      const step = (isChangeInOk ? output : input)[at] as Json[];
      if (change === null) continue;
      step[change.at] = change.to;
      step.splice(change.length);
    }
    const table = tableOf(input, output);
    dropped += Number(table.repeatsInput(0) && input.length > 0);
    expect(table.at(0).input).toStrictEqual(input);
    expect(table.list[0]).toMatchObject({ input, output });
  });
  const cases = randomCases(5000, 1);
  fc.assert(property, cases);
  expect(dropped).toBeGreaterThan(0.04 * cases.runs);
});
