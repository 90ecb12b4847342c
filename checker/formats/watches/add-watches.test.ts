import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { FileFormatError } from '../file-format-error.ts';
import { checkHistoryFiles } from '../files/check-files.ts';
import type { CheckFilesOptions } from '../files/options.ts';

const root = mkdtempSync(join(tmpdir(), 'splitbrain-watches-'));
afterAll(() => rmSync(root, { recursive: true }));

const toLines = (objects: readonly unknown[]) =>
  objects.map((object) => `${JSON.stringify(object)}\n`).join('');

async function check(
  files: Record<string, string | readonly unknown[]>,
  options: CheckFilesOptions = {},
  path = '',
) {
  const folder = mkdtempSync(join(root, 'test-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), typeof content === 'string' ? content : toLines(content));
  }
  const [first] = await checkHistoryFiles([join(folder, path)], options);
  if (first === undefined || !('result' in first)) return `${first?.verdict}: ${first?.problem}`;
  return `${first.verdict}: ${first.watches?.wrong?.claim ?? [...first.notes.remarks, ...first.notes.unused].join('; ')}`;
}

const IN_NS = (step: number) => 5000 * (step + 1);
const IN_MS = (step: number) => 1_700_000_000_000 + step;
const writes = (values: number[], at = IN_NS) =>
  values.flatMap((value) =>
    ['invoke', 'ok'].map((type, i) => ({
      time: at(10 * value + i),
      process: value,
      type,
      f: 'write',
      key: 'x',
      value,
    })),
  );
const watch = (values: number[], at = IN_NS) => [
  { watch: 1, time: at(0), type: 'open' },
  { watch: 1, time: at(1), type: 'ready', level: 'every' },
  ...values.map((value) => ({
    watch: 1,
    time: at(10 * value + 2),
    type: 'events',
    events: [{ key: 'x', value }],
  })),
];
const MISSING = 'violation: watch 1 never got x = 2';

test.each([IN_NS, IN_MS])(
  'the watches in a folder are checked on the clock of its files (%#)',
  async (at) => {
    const clients = { 'a.jsonl': writes([2, 4], at), 'b.jsonl': writes([1, 3], at) };
    expect(await check({ ...clients, 'watches.jsonl': watch([1, 2, 3], at) })).toMatch(
      /^valid: 3 events of 1 watch/,
    );
    expect(await check({ ...clients, 'watches.jsonl': watch([1, 3], at) })).toBe(MISSING);
    expect(await check({ ...clients, 'watches.jsonl': watch([1, 3], at) }, {}, 'a.jsonl')).toMatch(
      /^valid: not checked: the watches .* all histories/,
    );
  },
);

test.each([{ stream: true }, { initialValue: 0 }])(
  'with %j, they are named as unchecked',
  async (options) => {
    expect(
      await check({ 'history.jsonl': writes([1, 2, 3]), 'watches.jsonl': watch([1, 3]) }, options),
    ).toMatch(/^valid: not checked: the watches in watches.jsonl/);
  },
);

test('the file may be saved on Windows, and a mistake in it has a line', async () => {
  const history = { 'history.jsonl': writes([1, 2, 3]) };
  const saved = `\ufeff${toLines(watch([1, 3]))
    .replaceAll('\n', '\r\n\r\n')
    .trimEnd()}`;
  expect(await check({ ...history, 'watches.jsonl': saved })).toBe(MISSING);
  expect(await check({ ...history, 'watches.jsonl': watch([1]).toSpliced(1, 1) })).toMatch(
    /^refused: .*watches.jsonl:2: expected a "ready"/,
  );
});

/** Whole operations that overlap, of which the first line has not the earliest. */
const overlapping = (at: (step: number) => unknown, [callAt, returnAt] = ['callAt', 'returnAt']) =>
  [2, 1, 3].map((value) => ({
    process: value,
    f: 'write',
    key: 'x',
    input: value,
    [callAt as string]: at(10 * value),
    [returnAt as string]: at(10 * value + 1),
  }));
const IN_STEPS = (step: number) => step;

test.each([
  [IN_MS, undefined, undefined],
  [(step: number) => new Date(IN_MS(step)).toISOString(), undefined, undefined],
  [IN_STEPS, undefined, 'unit=ms'],
  [IN_STEPS, ['start_ms', 'end_ms'], 'callAt=start_ms,returnAt=end_ms'],
  [IN_STEPS, ['start_ms', 'took_us'], 'callAt=start_ms,returnAt=start_ms+took_us'],
] as const)('events have the clock of an unsorted history (%#)', async (at, names, fields) => {
  const judge = (records: readonly unknown[]) =>
    check(
      { 'history.jsonl': overlapping(at, names && [...names]), 'watches.jsonl': records },
      fields ? { fields } : {},
    );
  expect(await judge(watch([1, 2, 3], at as typeof IN_NS))).toMatch(/^valid: 3 events/);
  expect(await judge(watch([1, 3], at as typeof IN_NS))).toBe(MISSING);
  const early = watch([1], (step) => at(Math.min(step, 9)) as number);
  expect(await judge(early)).toMatch(/^violation: watch 1 got x = 1/);
});

test('an unsorted file keeps its place in time among other files', async () => {
  const read = {
    process: 9,
    f: 'read',
    key: 'x',
    output: 1,
    callAt: IN_MS(13),
    returnAt: IN_MS(14),
  };
  const files = { 'a.jsonl': overlapping(IN_MS), 'b.jsonl': [read] };
  expect(await check({ ...files, 'watches.jsonl': watch([1, 2, 3], IN_MS) })).toMatch(
    /^valid: 3 events/,
  );
});

const change = (records: readonly unknown[], from: string, to: string) =>
  toLines(records).replaceAll(from, to);

test('events have the words for null, and the keys, of their history', async () => {
  const [history, watches] = [writes([1, 2, 3]), watch([1, 2, 3])];
  const judge = (from: string, to: string, ofWatches = to, options = {}) =>
    check(
      {
        'history.jsonl': change(history, from, to),
        'watches.jsonl': change(watches, from, ofWatches),
      },
      options,
    );
  const valid = /^valid: 3 events/;
  expect(await judge('"value":2', '"value":""', undefined, { fields: 'null=""' })).toMatch(valid);
  expect(await judge(',"value":2', '', '', { fields: 'optional=value' })).toMatch(valid);
  expect(await judge('"key":"x"', '"key":7')).toMatch(valid);
  expect(await judge('"key":"x",', '')).toMatch(valid);
  expect(await judge('"key":"x",', '', '"key":"x",')).toMatch(valid);
  expect(await judge('"key":"x",', '"key":"x",', '')).toMatch(
    /:3: expected each event to have a key/,
  );
  const keyless = { 'history.jsonl': change(history, '"key":"x",', '') };
  expect(await check({ ...keyless, 'watches.jsonl': watch([1, 3]) })).toBe(
    'violation: watch 1 never got 2',
  );
  expect(
    await check({ ...keyless, 'watches.jsonl': change(watches, '"x","value":3', '"y","value":3') }),
  ).toMatch(/:5: expected one key, because the history has no keys, got "x" and "y"/);
});

test('a pass names the fields and files that it has not used, and what only a run finds', async () => {
  const history = { 'history.jsonl': writes([1, 2, 3]) };
  const misspelt = {
    ...history,
    'watches.jsonl': change(watch([1]), '"level"', '"one_order":true,"level"'),
  };
  expect(await check(misspelt)).toMatch(/fell silent.*; one_order in watches.jsonl$/);
  expect(await check(misspelt, { fields: 'ignore=one_order' })).not.toContain('one_order');
  expect(await check({ ...history, 'watch.json': '', 'events.jsonl': '', 'watch.sh': '' })).toBe(
    'valid: not read: events.jsonl, watch.json; watches are read only from watches.jsonl',
  );
});

test('the limits of a history hold for its watches', async () => {
  const history = { 'history.jsonl': writes([1, 2, 3]) };
  const deep = change(watch([1]), '"value":1', `"value":${'['.repeat(501)}${']'.repeat(501)}`);
  expect(await check({ ...history, 'watches.jsonl': deep })).toMatch(/:3: .* nested 500 deep/);
  const cut = { ...history, 'watches.jsonl': toLines(watch([1, 2])).slice(0, -9) };
  expect(await check(cut)).toMatch(/:4: .*--allow-truncated/);
  expect(await check(cut, { allowTruncated: true })).toMatch(/^valid: 1 event/);
  const beforeParse = (file: string) => {
    if (file.endsWith('watches.jsonl')) throw new FileFormatError(file, null, 'is too large');
  };
  expect(await check(cut, { beforeParse } as CheckFilesOptions)).toMatch(
    /^refused: .*is too large/,
  );
});

const put = (revision: number) => ({
  Type: 'put-operation',
  Key: `/${revision}`,
  Value: { Value: 'v' },
  Revision: revision,
});
const ETCD_CLIENT = {
  'client-1/operations.json': [2, 3, 4].map((Revision) => ({
    ClientId: 1,
    Input: {
      Type: 'txn',
      Txn: { OperationsOnSuccess: [{ Type: 'put-operation', Put: put(Revision) }] },
    },
    Call: Revision * 1e5,
    Output: { Txn: { Results: [{}] }, Revision },
    Return: Revision * 1e5 + 5e4,
  })),
};
const etcdWatch = (revisions: number[]) => [
  {
    Request: { Key: '/', Revision: 2, WithPrefix: true },
    Responses: revisions.map((Revision) => ({ Events: [put(Revision)], Revision, Time: 9e5 })),
  },
];

test.each([{}, { model: 'etcd' }])("etcd's watch.json is checked with %j", async (options) => {
  const checkEtcd = (content: unknown[]) =>
    check({ ...ETCD_CLIENT, 'client-2/watch.json': content }, options);
  expect(await checkEtcd(etcdWatch([2, 3, 4]))).toMatch(/^valid: .*3 events of 1 watch/);
  expect(await checkEtcd(etcdWatch([3, 4]))).toBe(
    'violation: watch 1 of client-2 never got /2 = "v"',
  );
  expect(await checkEtcd([{ Events: [] }])).toMatch(
    /^valid: .*not checked: the watches in watch.json/,
  );
});

test('no value in any field makes the readers fail', async () => {
  const property = fc.asyncProperty(
    fc.nat(30),
    fc.jsonValue({ maxDepth: 1 }),
    async (target, value) => {
      const spoil = (records: readonly unknown[]) => {
        let count = -2;
        return JSON.parse(JSON.stringify(records, (_, old) => (++count === target ? value : old)));
      };
      expect(
        await check({
          'history.jsonl': writes([1, 2, 3], IN_MS),
          'watches.jsonl': spoil(watch([1, 3], IN_MS)),
        }),
      ).not.toMatch(/^error/);
      expect(
        await check({ ...ETCD_CLIENT, 'client-2/watch.json': spoil(etcdWatch([2, 4])) }),
      ).not.toMatch(/^error/);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 150 });
});
