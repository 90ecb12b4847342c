import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { check } from '../../../checker/check.ts';
import type { HistoryEvent, Json } from '../../../checker/core/history/event.ts';
import { paired } from '../../../checker/core/history/operations.ts';
import { defineModel } from '../../../checker/core/models/define-model.ts';
import { withInitialValue, withInitialValues } from '../../../checker/core/models/index.ts';
import type { Model } from '../../../checker/core/models/model.ts';
import { summarizeCheck } from '../../run/findings/check-summary.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { findHistoryStates, findRunStates } from './model-states.ts';

type Step = readonly [f: string, input?: Json, output?: Json];

/** One client does the steps one after another, so their ids are 0, 2, 4, … */
function record(steps: readonly Step[]): HistoryEvent[] {
  return steps.flatMap(([f, input = null, output = input], at) => [
    { index: 2 * at, process: 1, type: 'invoke', f, key: 'x', value: input },
    { index: 2 * at + 1, process: 1, type: 'ok', f, key: 'x', value: output },
  ]);
}

function findStates(model: string | Model, ...steps: Step[]) {
  const history = paired(record(steps));
  const result = check(history, model);
  return findHistoryStates(history, result, summarizeCheck(result, () => 0).counterexamples[0]);
}

const STALE: Step[] = [
  ['write', 1],
  ['write', 2],
  ['read', null, 1],
];

test('a stale read could have taken effect only in the newer state', () => {
  expect(findStates('register', ...STALE)).toEqual({
    orders: [{ operations: [0, 2], states: ['null', '1', '2'] }],
    possibilities: {
      spans: [
        { states: ['null'] },
        { since: { operation: 0, event: 'call' }, states: ['1', 'null'] },
        { since: { operation: 0, event: 'answer' }, states: ['1'] },
        { since: { operation: 2, event: 'call' }, states: ['1', '2'] },
        { since: { operation: 2, event: 'answer' }, states: ['2'] },
      ],
      candidates: [{ order: [0, 2], state: '2', refused: 4, answer: 2 }],
    },
  });
});

test.each<[string | Model, Step[], string[]]>([
  [withInitialValue('counter', 5), [['add', 2]], ['5', '7']],
  [withInitialValues('register', { x: 'a' }), [['write', 2]], ['"a"', '2']],
  [
    withInitialValues('counter', 'any'),
    [
      ['add', 2],
      ['read', null, 9],
    ],
    ['unknown', 'unknown', '9'],
  ],
  [
    'set',
    [
      ['add', 10],
      ['add', 9],
    ],
    ['{}', '{10}', '{9, 10}'],
  ],
  ['lock', [['acquire'], ['release']], ['free', 'held by process 1', 'free']],
  [
    'fifo-queue',
    [
      ['enqueue', 1],
      ['enqueue', 2],
      ['drain', null, [1, 2]],
    ],
    ['[]', '[1]', '[1, 2]', '[]'],
  ],
])(
  'states are in words, from the initial value that was checked: case %#',
  (model, steps, states) => {
    expect(findStates(model, ...steps).orders).toEqual([
      { operations: steps.map((_, at) => 2 * at), states },
    ]);
  },
);

test('a long list is shortened in the middle, and one that is too long has no states', () => {
  const appends = (length: number) => Array.from({ length }, (_, at): Step => ['append', at]);
  expect(findStates('list-append', ...appends(100)).orders[0]?.states.at(-1)).toBe(
    '[0, 1, 2, … 94 more …, 97, 98, 99]',
  );
  expect(findStates('list-append', ...appends(5_000)).orders[0]?.states).toEqual([]);
});

test('a custom model words its own states', () => {
  const model = defineModel<number>({
    name: 'register',
    init: () => 0,
    step: (count) => count + 1,
    describeState: (count) => `${count} calls`,
  });
  expect(findStates(model, ['call']).orders[0]?.states).toEqual(['0 calls', '1 calls']);
});

test('a copy of a result has no states, because its initial value is unknown', () => {
  const history = paired(record([['write', 1]]));
  const copy = structuredClone(check(history, withInitialValue('register', 7)));
  expect(findHistoryStates(history, copy, undefined).orders).toEqual([
    { operations: [0], states: [] },
  ]);
});

test("a run is checked again, but a run of the user's own model has only what its folder holds", () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-states-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const events = record(STALE);
  const verdict = { check: summarizeCheck(check(events, 'register'), () => 0) } as VerdictFile;
  const states = findStates('register', ...STALE);
  expect(findRunStates(null, {} as RunFile, verdict, events)).toEqual(states);

  const find = () => findRunStates(folder, { operations: {} } as RunFile, verdict, events);
  writeFileSync(join(folder, 'words.json'), '[[0,{"state":"one"}],[2,{"state":"two"}]]');
  expect(find().orders[0]?.states).toEqual(['the initial state', 'one', 'two']);
  writeFileSync(join(folder, 'states.json'), JSON.stringify(states));
  expect(find()).toEqual(states);
  writeFileSync(join(folder, 'states.json'), '{"orders":[{}]}');
  expect(find()).toEqual({ orders: [], possibilities: null });
});
