import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folder, useFolder } from '../../../../checker/formats/testing/history-files.ts';
import { checkText, jsonl, type Row } from '../../testing/check-text.ts';
import { followAdvice } from '../../testing/follow-advice.ts';

useFolder();

/** Gives operations one client, and times that follow each other. */
const inTurn = (rows: readonly Row[], call = 'callAt', end = 'returnAt'): Row[] =>
  rows.map((row, at) => ({ process: 0, ...row, [call]: 10 * at + 1, [end]: 10 * at + 6 }));

function follow(rows: readonly Row[], model?: string) {
  writeFileSync(join(folder, 'recorded'), jsonl(rows));
  return followAdvice(join(folder, 'recorded'), model === undefined ? {} : { model });
}

/** Each case makes a history that is correct if `ok` is true, and has one wrong answer if not. */
type Case = readonly [title: string, model: string | undefined, rows: (ok: boolean) => Row[]];

const put = (input: unknown, more: Row = {}) => ({ f: 'put', input, ...more });
const get = (output: unknown, more: Row = {}) => ({ f: 'get', output, ...more });
const cas = (from: unknown, to: unknown, more: Row = {}) => ({
  f: 'cas',
  input: [from, to],
  ...more,
});
const remove = (more: Row) => ({ f: 'delete', ...more });
const add = (output: number) => ({ f: 'add', input: 1, output });

describe("in Jepsen's files", () => {
  const toEdn = (...operations: readonly (readonly [string, string, string])[]) =>
    operations
      .map(
        ([f, call, end]) =>
          `{:process 0, :type :invoke, :f :${f}, ${call}}\n{:process 0, :type :ok, :f :${f}, ${end}}\n`,
      )
      .join('');
  const set = (f: string) => [f, ':value "a"', ':value "a"'] as const;
  const read = (f: string, value: string) => [f, ':value nil', `:value ${value}`] as const;

  test('an empty text may stand for no value, which excuses no stale read', async () => {
    const check = async (last: string) =>
      (await checkText(toEdn(read('read', '""'), set('write'), read('read', last)))).output;
    expect(await check('"a"')).toMatch(/^refused.*valid if "" stands for no value/s);
    expect(await check('""')).toMatch(/^violation/);
  });

  test('reads of another type than all writes are refused, and one such read is wrong', async () => {
    const check = async (first: string) =>
      (await checkText(toEdn(set('write'), read('read', first), read('read', '[2]')))).output;
    expect(await check('[1]')).toMatch(/^refused.*wrote texts, but reads returned only lists/);
    expect(await check('"a"')).toMatch(/^violation/);
    expect(await check('[2]')).toMatch(/^violation/);
  });

  test('a set may return lists, although its elements are texts', async () => {
    const history = toEdn(set('add'), read('read', '["b"]'));
    expect((await checkText(history, { model: 'set' })).verdict).toBe('violation');
  });

  test.each([
    ['"a"', 'valid'],
    ['"b"', 'violation'],
  ])('other names of operations get a command: a read of %s is %s', async (value, verdict) => {
    writeFileSync(join(folder, 'recorded'), toEdn(set('set'), read('get', value)));
    expect(JSON.stringify(await followAdvice(join(folder, 'recorded'), {}))).toContain(verdict);
  });

  test('a cas whose answer is in a flag names that flag', async () => {
    const swap = ['cas', ':value ["b" "c"]', ':value "a", :success "false"'] as const;
    expect((await checkText(toEdn(set('write'), swap))).output).toContain('cas.answer=success');
  });
});

describe('without any flag but the model', () => {
  test.each<Case>([
    [
      'a flag that is false in every read',
      'kv',
      (ok) => [
        put(1, { committed: true }),
        put(2, { committed: true }),
        get(ok ? 2 : 1, { committed: false }),
      ],
    ],
    [
      'a flag that is false in every write',
      'kv',
      (ok) => [put(1, { found: false }), get(ok ? 1 : 0, { found: ok })],
    ],
    [
      'a flag that is left out where it is false',
      'kv',
      (ok) => [put(1), cas(1, 2, { matched: true }), cas(ok ? 1 : 2, 3)],
    ],
    [
      'a false in an operation that never returned',
      'kv',
      (ok) => [
        put(1, { swapped: false }),
        cas(1, 2, { swapped: true }),
        cas(2, 3, { swapped: false, outcome: 'info' }),
        get(ok ? 3 : 1, { swapped: false }),
      ],
    ],
    [
      'a general flag that is false in the only cas',
      'kv',
      (ok) => [
        put(1, { success: true }),
        cas(7, 2, { success: false }),
        get(ok ? 1 : 2, { success: true }),
      ],
    ],
    [
      'a general flag that is false in the only write',
      'kv',
      (ok) => [put(1, { ok: false }), get(1, { ok: true }), get(ok ? 1 : null, { ok: true })],
    ],
    [
      'a read with an answer, but without the flag',
      'kv',
      (ok) => [put(1), put(2), get(ok ? 2 : 1), get(2, { ok: true })],
    ],
    [
      'deletes that count as text',
      'kv',
      (ok) => [put('a'), remove({ output: '1' }), remove({ output: ok ? '0' : '1' })],
    ],
    [
      'sums as text',
      'counter',
      (ok) => ['1', ok ? '2' : '3'].map((output) => ({ ...add(0), output })),
    ],
    [
      'a cas that creates its key',
      'kv',
      (ok) => [
        cas(null, 1, { swapped: true, found: false }),
        cas(1, 2, { swapped: true, found: true }),
        get(ok ? 2 : 1, { swapped: false, found: true }),
      ],
    ],
    [
      'an ok with an error that is an answer',
      'kv',
      (ok) => [
        put(1, { outcome: 'ok' }),
        ...(ok ? [remove({})] : []),
        get(null, { outcome: 'ok', error: 'not found' }),
      ],
    ],
    [
      'a 0 where there is no answer',
      'kv',
      (ok) => [put(4, { output: 0 }), remove({ output: 0 }), get(ok ? null : 4)],
    ],
    [
      'a 0 as the argument of a delete',
      'kv',
      (ok) => [
        put(4),
        remove({ input: 0 }),
        cas(4, 5, { outcome: 'mismatch' }),
        get(ok ? null : 4),
      ],
    ],
    [
      'deletes that count',
      'kv',
      (ok) => [put(4), remove({ output: 1 }), remove({ output: ok ? 0 : 1 })],
    ],
    [
      'deletes that say yes and no',
      'kv',
      (ok) => [
        remove({ output: false }),
        put(4),
        remove({ output: true }),
        remove({ output: !ok }),
      ],
    ],
    [
      'deletes with a flag',
      'kv',
      (ok) => [remove({ found: false }), put(4), remove({ found: true }), remove({ found: !ok })],
    ],
    [
      'deletes that return the value',
      'kv',
      (ok) => [put('a'), remove({ output: 'a' }), remove(ok ? {} : { output: 'a' })],
    ],
    [
      'puts that return the value before',
      'kv',
      (ok) => [put('a'), put('b', { output: 'a' }), put('c', { output: ok ? 'b' : 'a' })],
    ],
    ['adds that return the sum', 'counter', (ok) => [1, 2, ok ? 3 : 2].map(add)],
    ['adds that return the sum before', 'counter', (ok) => [0, 1, ok ? 2 : 1].map(add)],
  ])('%s', async (_, model = '', rows) => {
    for (const stream of [false, true]) {
      for (const ok of [true, false]) {
        const { verdict, output } = await checkText(jsonl(inTurn(rows(ok))), { model, stream });
        expect(verdict, output).toBe(ok ? 'valid' : 'violation');
      }
    }
  });

  test('a completion takes its name and its key from its call', async () => {
    const events = (seen: number) => [
      { process: 0, type: 'invoke', f: 'write', key: 'k', value: 3 },
      { process: 1, type: 'invoke', f: 'read', key: 'k' },
      { process: 0, type: 'ok', f: 'write' },
      { process: 1, type: 'ok', value: seen },
    ];
    expect((await checkText(jsonl(events(3)))).verdict).toBe('valid');
    expect((await checkText(jsonl(events(4)))).output).toContain('read 4 from k');
  });
});

describe('the output', () => {
  const check = async (rows: Row[], fields?: string) =>
    (await checkText(jsonl(inTurn(rows)), { model: 'kv', ...(fields && { fields }) })).output;

  test('has the verdict without a guessed field, if that is another', async () => {
    const rows = [put(1), put(2, { err: 'EOF' }), get(1)];
    expect(await check(rows)).toContain(
      'if err means something else, the verdict is violation: pass --fields ignore=err',
    );
    expect(await check(rows, 'error=err')).not.toContain('means something else');
    expect(await check(rows.slice(0, 2))).not.toContain('means something else');
  });

  test('asks whether a false is a mismatch or a timeout, unless --fields names the flag', async () => {
    const rows = [put(1, { ok: true }), remove({ ok: false }), get(1, { ok: true })];
    expect(await check(rows)).toContain('valid if delete has timed out unless ok is true');
    expect(await check(rows, 'outcome=ok')).toMatch(/^valid/);
    expect(await check(rows, 'delete.answer=ok')).toMatch(/^violation/);
  });

  test('names the answers that were not checked', async () => {
    expect(await check([put(1, { output: 507 }), get(1)], 'put.output=')).toContain(
      'the values that put answered are not checked',
    );
    const failed = cas(5, 6, { swapped: false, output: 9 });
    expect(await check([put(1), failed])).toContain('the values that cas answered are not checked');
    const holds = jsonl(inTurn([{ f: 'acquire', output: 3 }]));
    expect((await checkText(holds, { model: 'lock' })).output).toContain('that acquire answered');
    expect((await checkText(holds, { model: 'fenced-lock' })).output).not.toContain('not checked');
    expect(await check([put(1), remove({ output: true }), remove({ output: true })])).toContain(
      'if true says that delete changed something, the verdict is violation: pass --fields delete.answer=output',
    );
  });

  test('takes the blame from the reading that explains most', async () => {
    const rows = [put(1), { f: 'get', saw: 1 }, put(2), { f: 'get', saw: 1 }];
    expect(await check(rows, 'optional=output')).toMatch(
      /invoked in line 4.*most is explained if saw is the answer/s,
    );
    expect(await check(rows, 'output=saw')).toContain('invoked in line 4');
  });

  test('says that a value was written in another spelling', async () => {
    const table = 'f,input,output,callAt,returnAt\nwrite,2.50,,1,2\nread,,2.5,3,4\n';
    expect((await checkText(table)).output).toContain('"2.50" was written, which is not 2.5');
    expect(await check([put('7'), get(7)])).toContain('"7" was written, which is not 7');
  });
});

test.each<Case>([
  [
    "Porcupine's operations with codes",
    undefined,
    (ok) =>
      inTurn(
        [
          [1, 'a', ''],
          [2, 'b', ''],
          [0, '', 'ab'],
          [2, 'c', ''],
          [0, '', ok ? 'abc' : 'ab'],
        ].map(([Op, Value, seen]) => ({ Input: { Op, Key: 'k', Value }, Output: { Value: seen } })),
        'Call',
        'Return',
      ),
  ],
  [
    "Porcupine's events",
    undefined,
    (ok) =>
      [
        ['put', 'a', ''],
        ['put', 'b', ''],
        ['get', '', ok ? 'b' : 'a'],
      ].flatMap(([Op, Value, seen], Id) => [
        { Kind: false, Value: { Op, Value }, Id },
        { Kind: true, Value: seen, Id },
      ]),
  ],
  [
    'a cas with two fields of its own',
    undefined,
    (ok) =>
      inTurn(
        [
          { kind: 'write', value: 1 },
          { kind: 'cas', a: 1, b: 2, hit: true },
          { kind: 'cas', a: 1, b: 3, hit: !ok },
          { kind: 'read', saw: ok ? 2 : 3 },
        ],
        't0',
        't1',
      ),
  ],
  [
    'structs under our own names',
    'kv',
    (ok) =>
      inTurn([put({ value: 'a' }), put({ value: 'b' }), get({ value: ok ? 'b' : 'a', term: 3 })]),
  ],
  ['an empty text for no value', 'kv', (ok) => inTurn([get(''), put('a'), get(ok ? 'a' : '')])],
  [
    'puts that return a revision',
    'kv',
    (ok) => inTurn([put('a', { output: 71 }), put('b', { output: 72 }), get(ok ? 'b' : 'a')]),
  ],
  [
    'a lock that is granted with 1 and refused with 0',
    'lock',
    (ok) =>
      inTurn([1, 0, ok ? 0 : 1].map((output, process) => ({ process, f: 'acquire', output }))),
  ],
  [
    'the old value in a field of its own',
    'kv',
    (ok) => inTurn([put(5), put(6, { was: 5 }), put(7, { was: ok ? 6 : 5 })]),
  ],
  [
    'a marker for no value',
    undefined,
    (ok) =>
      inTurn(
        [
          ['get', -1],
          ['put', 8],
          ['get', ok ? 8 : -1],
        ].map(([op, v]) => ({ op, v })),
        'from',
        'until',
      ),
  ],
  [
    'a flag as the name of the operation',
    undefined,
    (ok) =>
      inTurn(
        [
          [true, 7],
          [true, 8],
          [false, ok ? 8 : 7],
        ].map(([write, value]) => ({
          in: { write, value: write ? value : 0 },
          out: write ? 0 : value,
        })),
        'call',
        'end',
      ),
  ],
  [
    'a queue with words of its own',
    undefined,
    (ok) =>
      inTurn(
        [
          ['push', 5],
          ['push', 6],
          ['push', 7],
          ['pop', 5],
          ['pop', ok ? 6 : 7],
        ].map(([op, value]) => ({ op, value })),
        'call',
        'end',
      ),
  ],
  [
    'a flag that is true for a mismatch',
    'kv',
    (ok) => inTurn([put(1), cas(1, 2), cas(1, 3, { clash: true }), get(ok ? 2 : 1)]),
  ],
  [
    'sums in a field of their own',
    'counter',
    (ok) => inTurn([1, 2, ok ? 3 : 2].map((total) => ({ f: 'add', input: 1, total }))),
  ],
  [
    'sums in the field of values',
    undefined,
    (ok) =>
      inTurn(
        [
          ['query', 0],
          ['bump', 1],
          ['bump', 2],
          ['bump', ok ? 3 : 2],
        ].map(([op, value]) => ({ op, value })),
      ),
  ],
  [
    'answers beside acknowledgements',
    undefined,
    (ok) =>
      inTurn([
        { op: 'write', value: 'a', result: 'ok' },
        { op: 'write', value: 'b', result: 'ok' },
        { op: 'read', result: ok ? 'b' : 'a' },
      ]),
  ],
  [
    'puts that all return a small number',
    'kv',
    (ok) => inTurn([put(3, { output: 1 }), put(1, { output: 2 }), get(ok ? 1 : 3)]),
  ],
  [
    'increments without an amount',
    undefined,
    (ok) =>
      inTurn(
        [1, 2, ok ? 3 : 2].map((result) => ({ op: 'bump', result })),
        'start',
        'end',
      ),
  ],
  [
    'an excerpt without calls',
    undefined,
    (ok) =>
      [
        ['write', 1, 0],
        ['write', 2, 0],
        ['read', 1, 1],
        ['read', ok ? 2 : 1, 0],
      ].map(([f, value, process]) => ({ process, type: 'ok', f, value })),
  ],
])('the command at the end of a refusal gives the true verdict: %s', async (_, model, rows) => {
  for (const ok of [true, false]) {
    const { verdict, output } = await follow(rows(ok), model);
    expect(verdict, output).toBe(ok ? 'valid' : 'violation');
  }
});
