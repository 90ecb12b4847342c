import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { checkHistoryFiles } from '../../formats/index.ts';
import { folder, useFolder } from '../../formats/testing/history-files.ts';
import { check, Recorder, withInitialValue } from '../../index.ts';

useFolder();

const SPELLINGS: [yes: unknown, no: unknown][] = [
  [true, false],
  [1, 0],
  ['1', '0'],
  ['OK', null],
];
/** In each story, a correct store says yes to the first call of `f`, and no to the second. */
const STORIES = [
  {
    model: 'kv',
    f: 'put-if-absent',
    calls: [
      ['put-if-absent', 'a'],
      ['put-if-absent', 1],
    ],
  },
  {
    model: 'kv',
    f: 'cas',
    calls: [
      ['put', 'a'],
      ['cas', 'a', 'b'],
      ['cas', 'a', 'c'],
    ],
  },
  { model: 'kv', f: 'delete', calls: [['put', 'a'], ['delete'], ['delete']] },
  { model: 'lock', f: 'try-acquire', calls: [['try-acquire'], ['try-acquire']] },
  {
    model: 'set',
    f: 'add',
    calls: [
      ['add', 'a'],
      ['add', 'a'],
    ],
  },
  {
    model: 'set',
    f: 'remove',
    calls: [
      ['add', 'a'],
      ['remove', 'a'],
      ['remove', 'a'],
    ],
  },
  {
    model: 'set',
    f: 'contains',
    calls: [
      ['add', 'a'],
      ['contains', 'a'],
      ['contains', 'b'],
    ],
  },
];

describe.each(STORIES)('$f', ({ model, calls }) => {
  async function judgeInEachWay(last: unknown[]) {
    const answers = calls.length === 2 ? last : [undefined, ...last];
    const recorder = new Recorder();
    const events = calls.flatMap(([name, ...values], process) => {
      const f = name as string;
      recorder.wrap({ [f]: (..._: unknown[]) => answers[process] })[f]?.('x', ...values);
      return [
        { process, type: 'invoke', f, key: 'x', value: values.length > 1 ? values : values[0] },
        { process, type: 'ok', f, key: 'x', value: answers[process] },
      ];
    });
    const file = join(folder, 'history.jsonl');
    writeFileSync(file, events.map((event) => `${JSON.stringify(event)}\n`).join(''));
    return [
      check(events as never, model),
      check(recorder, model),
      ...(await checkHistoryFiles([file], { model })),
      ...(await checkHistoryFiles([file], { model, stream: true })),
    ].map(({ verdict }) => verdict);
  }

  test.each(SPELLINGS)('may answer %j and %j', async (yes, no) => {
    expect(await judgeInEachWay([yes, no])).toEqual(Array(4).fill('valid'));
    expect(await judgeInEachWay([no, yes])).toEqual(Array(4).fill('violation'));
  });
});

test('a put-if-absent may find a 1 that was written, or that the key had from the start', () => {
  const inTurn = (...rows: object[]) =>
    rows.map((row, at) => ({ f: 'put', ...row, callAt: 2 * at, returnAt: 2 * at + 1 }));
  const found = { f: 'put-if-absent', input: 5, output: 1 };
  expect(check(inTurn({ input: 1 }, found), 'kv').verdict).toBe('valid');
  expect(check(inTurn({ input: 1 }, { f: 'delete' }, found), 'kv').verdict).toBe('violation');
  expect(check(inTurn(found, found), withInitialValue('kv', 1)).verdict).toBe('valid');
});
