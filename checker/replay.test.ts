import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from './check.ts';
import { toOperations } from './core/history/operations.ts';
import { casRegister } from './core/models/register/registers.ts';
import { replay } from './replay.ts';
import { historyOf } from './testing/histories/history-of.ts';
import { syntheticHistory } from './testing/histories/synthetic.ts';

const { operations } = toOperations(
  historyOf(`
    0 1 2 write 1
    1 3 9 write 2
    2 4 5 read 2
    3 6 8 cas 1 3 mismatch
    4 6 8 write 4 fail
    5 6 8 write 5 info
    6 10 11 read 2`),
);
/** The ids, in the order of the lines above. */
const [first, two, read, mismatch, failed, info, last] = operations.map(({ id }) => id) as [
  ...Array<number>,
] as [number, number, number, number, number, number, number];

function problemOf(...order: number[]): string | null {
  return replay(operations, order, casRegister);
}

test('a correct order is accepted, with and without info operations', () => {
  expect(problemOf(first, two, read, mismatch, last)).toBeNull();
  expect(problemOf(first, two, read, mismatch, last, info)).toBeNull();
});

test('a wrong order is rejected with the reason', () => {
  expect(problemOf(first, two, read, last)).toContain(`operation ${mismatch} is missing`);
  expect(problemOf(first, two, read, mismatch, last, 99)).toContain('99 is not in the history');
  expect(problemOf(first, two, read, read, mismatch, last)).toContain('is in the order twice');
  expect(problemOf(first, two, failed, read, mismatch, last)).toContain('it did not happen');
  expect(problemOf(two, first, read, mismatch, last)).toContain('could not have got its answer');
  expect(problemOf(first, mismatch, two, read, last)).toContain('could not have got its answer');
  expect(problemOf(first, two, info, read, mismatch, last)).toContain('could not have got');
  expect(problemOf(first, two, last, read, mismatch)).toContain(
    `operation ${read} returned before operation ${last} was called, but comes after it in the order`,
  );
});

test('the beginning of an order may omit operations that returned later, but no earlier ones', () => {
  const early = (...order: number[]) =>
    replay(operations, order, casRegister, ({ returnsAt }, place) => (returnsAt[place] ?? 0) < 5e6);
  expect(early(first, two)).toBeNull();
  expect(early(two)).toContain('is missing');
  expect(early(first, two, read, last)).toContain('returned before');
});

test('a model without firstWrong is replayed with its step', () => {
  const { firstWrong: _, ...plain } = casRegister;
  expect(replay(operations, [first, two, read, mismatch, last], plain)).toBeNull();
  expect(replay(operations, [two, first, read, mismatch, last], plain)).toContain('could not have');
});

test('an order is rejected after removing, duplicating or moving an operation (seed 20260804)', () => {
  const plan = { operations: 60, clients: 4, keys: 1, infoPerMille: 50, seed: 11 };
  const history = syntheticHistory(plan);
  const long = toOperations(history).operations;
  const order = check(history, 'cas-register').results[0]?.linearization ?? [];
  const answered = order.filter((id) => long.some((o) => o.id === id && o.outcome === 'ok'));
  expect(replay(long, order, casRegister)).toBeNull();
  fc.assert(
    fc.property(fc.constantFrom(...answered), fc.nat(order.length), (id, place) => {
      const without = order.filter((other) => other !== id);
      expect(replay(long, without, casRegister)).not.toBeNull();
      expect(replay(long, order.toSpliced(place, 0, id), casRegister)).not.toBeNull();
      const end = long.find((o) => o.id === order.at(-1));
      const moved = long.find((o) => o.id === id);
      if (end === undefined || moved === undefined || moved.returnAt >= end.callAt) return;
      expect(replay(long, [...without, id], casRegister)).not.toBeNull();
    }),
    { seed: 20_260_804, numRuns: 300 },
  );
});
