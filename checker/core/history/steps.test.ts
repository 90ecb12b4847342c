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
