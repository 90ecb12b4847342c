import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseOptions } from '../../../../checker/formats/event-stream.ts';
import { folder, useFolder } from '../../../../checker/formats/testing/history-files.ts';
import { followAdvice } from '../../testing/follow-advice.ts';

useFolder();

function follow(rows: readonly object[], options: object = { model: 'kv' }, untrue?: RegExp) {
  const file = join(folder, 'history.jsonl');
  writeFileSync(file, rows.map((row) => `${JSON.stringify(row)}\n`).join(''));
  return followAdvice(file, parseOptions(options), untrue);
}

const inTurn = (...rows: object[]) =>
  rows.map((row, at) => ({ ...row, callAt: 2e6 * at, returnAt: 2e6 * at + 1e6 }));

const RECORDER = fc.record({
  name: fc.constantFrom('payload', 'body', 'content', 'hash', 'etag', 'data', 'value'),
  extras: fc.subarray(['replica', 'ttl', 'age']),
  initialValue: fc.constantFrom(undefined, 0, -1),
  hasEvents: fc.boolean(),
  isStale: fc.boolean(),
  writes: fc.integer({ min: 2, max: 12 }),
});

test('an offered command keeps what was written and what the user said, or the message asks for the field', async () => {
  const endings = new Set<string>();
  const property = fc.asyncProperty(RECORDER, async (recorder) => {
    const { name, extras, initialValue, hasEvents, isStale, writes } = recorder;
    const values = Array.from({ length: writes }, (_, at) => [101 + at, 101 + at]).flat();
    if (isStale) values[values.length - 1] = 101;
    const rows = [initialValue ?? null, ...values].flatMap((value, at): object[] => {
      const isPut = at % 2 === 1;
      const all = { replica: `r${at % 3}`, ...(isPut ? { ttl: 60 } : { age: 7 }) };
      const more = Object.entries(all).filter(([extra]) => extras.includes(extra));
      const row = {
        client: at % 3,
        op: isPut ? 'put' : 'get',
        key: 'k',
        ...Object.fromEntries(more),
        [name]: value,
      };
      if (!hasEvents) return [{ ...row, start_ns: 1e6 * (at + 1), end_ns: 1e6 * (at + 1.5) }];
      return [
        { ...row, phase: 'invoke', [name]: isPut ? value : null },
        { ...row, phase: 'ok' },
      ];
    });
    const options = { model: 'kv', initialValue, fields: 'process=client' };
    const untrue = /(?:replica|ttl|age) (?:is|says)|timed out/;
    const first = await follow(rows, options, untrue);
    const [, fields] =
      new RegExp(`complete --fields (\\S+) with value=FIELD.*${name}`).exec(first.output) ?? [];
    const { verdict, output } = fields
      ? await follow(rows, { ...options, fields: `${fields},value=${name}` }, untrue)
      : first;
    expect(verdict, output).toBe(isStale ? 'violation' : 'valid');
    expect(first.output).toContain('process=client');
    expect(first.output + output).not.toMatch(/optional=|null=|never written/);
    if (extras.length === 0) expect(fields, first.output).toBeUndefined();
    endings.add(fields ? 'asked' : 'offered');
  });
  await fc.assert(property, { seed: 1, numRuns: 150 });
  expect(endings.size).toBe(2);
});

test('a failed write that is read does not pass, whether or not timeouts have a word of their own', async () => {
  const rows = [
    { f: 'put', input: 'b', status: 'fail' },
    { f: 'get', output: 'b', status: 'ok' },
  ];
  const { output } = await follow(inTurn({ f: 'put', input: 'a', status: 'unknown' }, ...rows));
  expect(output).toContain('violation if fail had no effect');
  expect((await follow(inTurn(...rows))).output).toMatch(
    /valid if fail may be a timeout.*violation if fail had no effect/s,
  );
});

test.each([
  ['try-lock', 't-1'],
  ['try-acquire', 7],
  ['acquire', 't-1'],
])('if %s answers %j or null, null may be a no', async (f, token) => {
  const rows = [token, null].map((output, process) => ({ process, f, output }));
  expect((await follow(inTurn(...rows), { model: 'lock' })).output).toContain(
    `valid if null says that ${f} did not get the lock`,
  );
});

test.each(['', 0])('the %j of a get-and-delete is no echo of its argument', async (zero) => {
  const removals = [7, zero].map((output) => ({ f: 'get-and-delete', input: zero, output }));
  expect((await follow(inTurn({ f: 'put', input: 7 }, ...removals))).output).toContain(
    `valid if ${JSON.stringify(zero)} stands for no value`,
  );
});

test('a guarantee gets the names of its operations', async () => {
  const rows = inTurn({ f: 'put', input: 1 }, { f: 'get', output: null });
  const { output } = await follow(rows, { model: 'no-lost-writes' });
  expect(output).toMatch(/write=put,read=get.*lost write/s);
});

test("a delete's 0 may be the old value, if puts answer with theirs", async () => {
  const { output } = await follow(
    inTurn(
      { f: 'put', input: 5, output: null },
      { f: 'put', input: 0, output: 5 },
      { f: 'delete', output: 0 },
    ),
  );
  expect(output).toContain('valid if delete answers with the value before it');
});

test('a lock that was refused does not count as granted', async () => {
  const rows = [true, false].map((output, process) => ({ process, f: 'try-acquire', output }));
  expect((await follow(inTurn(...rows), { model: 'lock' })).output).toContain(
    '1 of 2 answers granted',
  );
});

test("JSON may keep the colons of Jepsen's keywords", async () => {
  const rows = [null, 4].map((value) => ({
    ':process': 0,
    ':type': value ? ':ok' : ':invoke',
    ':f': ':read',
    ':value': value,
  }));
  expect((await follow(rows, {})).output).toMatch(/^violation.*4 was never written/s);
});

test('an operation that no model knows leads to the guide for models', async () => {
  const { output } = await follow(inTurn({ f: 'rotate', input: 1 }), {});
  expect(output).toContain('write a model: docs/write-a-model.md');
});

/** Puts and gets in turn. `add` gets the number of puts so far. */
function withFields(add: (isPut: boolean, puts: number) => object, isNested = false): object[] {
  return Array.from({ length: 8 }, (_, at) => {
    const [isPut, puts] = [at % 2 === 0, Math.floor(at / 2) + 1];
    const [op, value] = [isPut ? 'put' : 'get', `v${puts}`];
    const fields = isNested
      ? {
          req: { op, value: isPut ? value : '', ...add(isPut, puts) },
          res: { value: isPut ? '' : value },
        }
      : { op, value, ...add(isPut, puts) };
    return { client: 0, ...fields, start_ns: 1e6 * (at + 1), end_ns: 1e6 * (at + 1.5) };
  });
}

test.each([
  ['only puts have', 'lease', withFields((isPut) => (isPut ? { lease: 60 } : {}))],
  ['is a flag of one put', 'nx', withFields((isPut, puts) => ({ nx: isPut && puts === 2 }))],
  ['gets repeat', 'etag', withFields((_, puts) => ({ etag: `e${puts}` }))],
  ['gets count up', 'rev', withFields((isPut, puts) => ({ rev: puts - Number(isPut) }))],
  ['is a version that puts return', 'version', withFields((_, puts) => ({ version: puts - 1 }))],
  ['is in the request', 'req.mode', withFields((_, puts) => ({ mode: 1 + (puts % 2) }), true)],
])('no command is offered that drops a field which %s', async (_, field, rows) => {
  const { verdict, output } = await follow(rows, {});
  expect([verdict, output]).toEqual(['refused', expect.stringContaining(`add ignore=${field} `)]);
  expect((await follow(rows, {}, /is needed/)).verdict).toBe('valid');
});

test('no command is offered that drops the answers of appends', async () => {
  const rows = inTurn(
    { f: 'append', input: 'a', output: '' },
    { f: 'append', input: 'b', output: 'a' },
  );
  const { verdict, output } = await follow(rows, {});
  expect([verdict, output]).toEqual(['refused', expect.stringContaining('add append.output= ')]);
});

test('a command is offered although the records have an id, a constant and a node', async () => {
  let id = 0;
  const rows = withFields(() => ({ id: ++id, table: 'users', node: 1 + (id % 3) }));
  expect((await follow(rows, {})).verdict).toBe('valid');
});

test.each([
  [0, 'valid'],
  [1, 'violation'],
])('a flat record keeps its version, also if %i puts expect an old one', async (old, expected) => {
  const version = (isPut: boolean, puts: number) => puts - (isPut ? 1 + (puts === 3 ? old : 0) : 0);
  const rows = withFields((isPut, puts) => ({ version: version(isPut, puts) }));
  const { verdict, output } = await follow(rows, {});
  expect([verdict, output]).toEqual([expected, expect.stringContaining('model versioned-kv')]);
});
