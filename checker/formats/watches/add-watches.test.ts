import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { checkHistoryFiles } from '../files/check-files.ts';
import type { CheckFilesOptions } from '../files/options.ts';

const root = mkdtempSync(join(tmpdir(), 'splitbrain-watches-'));
afterAll(() => rmSync(root, { recursive: true }));

const toLines = (objects: readonly unknown[]) =>
  objects.map((one) => `${JSON.stringify(one)}\n`).join('');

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
  return `${first.verdict}: ${first.watches?.wrong?.claim ?? first.notes.remarks.join('; ')}`;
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
