import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { replay } from '../../replay.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { defineModel } from '../models/define-model.ts';
import { modelByName } from '../models/index.ts';
import type { Operation } from './operation.ts';
import { toOperations } from './operations.ts';
import { SubOperationIds, toRecordedIds } from './sub-operations.ts';

const writes = toOperations(historyOf('0 1 2 write 1 \n 1 3 4 write 2')).operations;

function expandEach(operations: readonly Operation[]): Operation[] {
  const ids = new SubOperationIds();
  return operations.flatMap((operation) =>
    ids.assign(operation, [operation, operation, operation]),
  );
}

test('sub-operations have whole ids of their own, which lead back to the recorded ones', () => {
  const parts = expandEach(writes);
  expect(parts.map(({ id }) => id)).toEqual([0, -2, -3, 2, -4, -5]);
  expect(toRecordedIds([-4, -5, 0, -3], parts)).toEqual([2, 0]);
});

test('an order replays only if it keeps the order of sub-operations', () => {
  const parts = expandEach(writes.slice(0, 1));
  const model = modelByName('register');
  expect(replay(parts, [0, -2, -3], model)).toBeNull();
  expect(replay(parts, [0, -3, -2], model)).toBe(
    'part 1 of operation 0 must take effect before part 2',
  );
  expect(replay(parts, [-2, 0, -3], model)).toBe(
    'part 0 of operation 0 must take effect before part 1',
  );
});

test('the ids that a custom model gives to sub-operations do not matter', () => {
  const model = defineModel({
    name: 'batches',
    init: () => null,
    step: modelByName('register').step,
    expand: (operation) =>
      operation.f === 'write'
        ? [7, 8].map((input, index) => ({ ...operation, input, id: operation.id + index / 2 }))
        : null,
  });
  const read = (value: number) => check(historyOf(`0 1 2 write 0 \n 1 3 4 read ${value}`), model);
  expect(read(8).results[0]?.linearization).toEqual([0, 2]);
  expect(read(7).counterexample).toMatchObject({ violatingOperation: 2, culprits: [0, 2] });
});
