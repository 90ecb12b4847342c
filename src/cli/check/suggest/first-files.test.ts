import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folder, useFolder } from '../../../../checker/formats/testing/history-files.ts';
import { jsonl, type Row, tsv } from '../../testing/check-text.ts';
import { followAdvice } from '../../testing/follow-advice.ts';

useFolder();

function follow(text: string) {
  writeFileSync(join(folder, 'first'), text);
  return followAdvice(join(folder, 'first'));
}

/** Follows the advice for a correct and a wrong history, and returns the output of the first. */
async function expectBothVerdicts(write: (isCorrect: boolean) => string): Promise<string> {
  const wrong = await follow(write(false));
  expect(wrong.verdict, wrong.output).toBe('violation');
  const { verdict, output } = await follow(write(true));
  expect(verdict, output).toBe('valid');
  return output;
}

const inTurn = (rows: readonly Row[]): Row[] =>
  rows.map((row, at) => ({ client: at % 2, ...row, start: 10 * at + 1, end: 10 * at + 6 }));

describe('an operation that never returned', () => {
  // The second write takes effect late. It cannot be undone.
  const listRows = (isCorrect: boolean) =>
    inTurn([
      { op: 'write', value: 1 },
      { op: 'write', value: 2 },
      ...(isCorrect ? [1, 2] : [2, 1]).map((value) => ({ op: 'read', value, client: 2 })),
    ]).map((row, at) => (at === 1 ? { ...row, end: 'NEVER' } : row));

  test.each(['Infinity', '"Infinity"', 'inf', '1e999', '18446744073709551615', '9007199254740991'])(
    'may end at %s in JSON',
    async (never) => {
      await expectBothVerdicts((isCorrect) => jsonl(listRows(isCorrect)).replace('"NEVER"', never));
    },
  );

  test.each(['inf', '+Inf'])('may end at %s in a table, or last so long', async (never) => {
    const write = (isCorrect: boolean) => tsv(listRows(isCorrect)).replace('NEVER', never);
    await expectBothVerdicts(write);
    await expectBothVerdicts((isCorrect) =>
      write(isCorrect).replace('start\tend', 'start_ms\tlatency_ms').replaceAll(/\d+$/gm, '5'),
    );
  });
});

test.each<[string, unknown, (value: unknown) => unknown, unknown]>([
  ['result', 'PutOk', (value) => ({ GetOk: value }), { Error: 'timeout' }],
  ['response', 'Stored', (value) => ({ Found: { value } }), 'TimedOut'],
  ['output', 'Done', (value) => ({ Value: value }), { Failed: { reason: 'reset' } }],
  ['result', { Ok: null }, (value) => ({ Ok: value }), { Err: 'Timeout' }],
  ['result', { Ok: 'Put' }, (value) => ({ Ok: { Get: value } }), { Err: 'Timeout' }],
  ['reply', { type: 'put_ok' }, (value) => ({ type: 'get_ok', value }), { type: 'timeout' }],
])('%s may be tagged, as in %j', async (field, written, toAnswer, timeout) => {
  const put = (value: string, result: unknown) => ({ op: { Put: { value } }, [field]: result });
  const get = (result: unknown) => ({ op: 'Get', [field]: result });
  await expectBothVerdicts((isCorrect) =>
    jsonl(
      inTurn([
        put('red', written),
        get(toAnswer('red')),
        put('blue', written),
        put('green', timeout),
        get(timeout),
        get(toAnswer(isCorrect ? 'blue' : 'red')),
        get(toAnswer('green')),
      ]),
    ),
  );
});

test.each(['time', 'ts', 'attempt'])(
  'a lock with the field %s needs only its model',
  async (name) => {
    const output = await expectBothVerdicts((isCorrect) => {
      const calls = [
        { process: 0, f: 'acquire' },
        ...(isCorrect ? [{ process: 0, f: 'release' }] : []),
        { process: 1, f: 'acquire' },
      ];
      const events = calls.flatMap((call) => ['invoke', 'ok'].map((type) => ({ ...call, type })));
      return jsonl(events.map((event, at) => ({ ...event, [name]: 5_000 * (at + 1) })));
    });
    expect(output).toContain('run: \t{"model":"lock"}');
  },
);

test.each([
  ['ClientId', 'Id'],
  ['Who', 'N'],
])('%s and %s are not taken for times', async (client, id) => {
  const output = await expectBothVerdicts((isCorrect) => {
    const operations = [
      [0, { Op: 'put', Value: 'red' }, ''],
      [0, { Op: 'put', Value: 'blue' }, ''],
      [1, { Op: 'get', Value: '' }, isCorrect ? 'blue' : 'red'],
    ] as const;
    return jsonl(
      operations.flatMap(([process, input, answer], at) => [
        { [client]: process, Kind: false, Value: input, [id]: at },
        { [client]: process, Kind: true, Value: { Value: answer }, [id]: at },
      ]),
    );
  });
  expect(output).toContain('type=Kind');
});

test.each([jsonl, tsv])('`get` and `set` get a command', async (format) => {
  const output = await expectBothVerdicts((isCorrect) =>
    format([
      { process: 0, type: 'invoke', f: 'set', value: 1 },
      { process: 0, type: 'ok', f: 'set', value: 1 },
      { process: 1, type: 'invoke', f: 'get', value: null },
      { process: 1, type: 'ok', f: 'get', value: isCorrect ? 1 : 2 },
    ]),
  );
  expect(output).toContain('write=set,read=get');
});
