import { expect, test } from 'vitest';
import { historyOf } from '../../../testing/histories/history-of.ts';
import type { HistoryEvent } from '../event.ts';
import { paired, toOperations } from '../operations.ts';
import { ListRows } from './rows.ts';

const history: readonly HistoryEvent[] = historyOf(`
  0 1 4 write 1
  1 2 9 cas 1 2
  2 3 5 read 1
  3 5 6 cas 7 8 mismatch
  4 6 7 write 3 info`).map((event) =>
  event.process === 2 && event.type === 'ok' ? { ...event, logIndex: 3, term: 2 } : event,
);
const { table } = paired(history);
const list = new ListRows(toOperations(history).operations);

test('a table and a list have the same operations', () => {
  expect(table.length).toBe(list.length);
  for (let position = 0; position < list.length; position++) {
    const operation = list.at(position);
    expect(table.at(position)).toMatchObject(operation);
    expect(table.list[position]).toEqual(operation);
    for (const column of ['ids', 'outcomes', 'callsAt', 'returnsAt'] as const) {
      expect(table[column][position], column).toBe(list[column][position]);
    }
  }
  expect(table.list[2]).toMatchObject({ logIndex: 3, term: 2 });
});

test('a table and a list pick and order operations alike', () => {
  const positions = Int32Array.of(3, 0, 4);
  expect(table.pick(positions).list).toEqual(list.pick(positions).list);
  const ids = (operations: Iterable<{ readonly id: number }>) =>
    [...operations].map(({ id }) => id);
  expect(ids(table.inOrder(positions))).toEqual(ids(list.inOrder(positions)));
  expect(ids(table)).toEqual(ids(list));
});

test('a table grows while events arrive one by one', () => {
  const long = Array.from({ length: 50 }, (_, run) => {
    const at = run * history.length;
    return history.map((e) => ({
      ...e,
      index: e.index + at,
      time: (e.time ?? 0) + run * 1e9,
      process: Number(e.process) + run * 10,
    }));
  }).flat();
  function* oneByOne(): Generator<HistoryEvent> {
    yield* long;
  }
  expect(paired(oneByOne()).table.list).toEqual(paired(long).table.list);
});
