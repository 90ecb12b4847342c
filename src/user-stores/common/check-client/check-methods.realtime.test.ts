import { EventEmitter, once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { KV_OPERATIONS } from '../../../../checker/core/models/kv/operations.ts';
import { createDelete, createWatch } from '../../../../workloads/register/register.ts';
import { Random } from '../../../base/random.ts';
import { CommandClient } from '../client/command/command-client.ts';
import { UserClientFactory } from '../client/factory.ts';
import { scopes } from '../client/guard/scope.ts';
import { withKeyPrefix } from '../client/key-prefix.ts';
import { MethodTrial } from '../client/try-methods.ts';
import type { Connection, UserClient } from '../client/user-client.ts';
import { deriveTimeouts } from '../timeouts.ts';
import { checkMethods } from './check-methods.ts';

const STORE = { nodes: ['n1'], port: 1, timeouts: deriveTimeouts(10_000, undefined) };
const OPTIONS = { home: 1, timeoutMs: 20_000, random: new Random(1) };

function makeCluster(client: UserClient) {
  const factory = new UserClientFactory(withKeyPrefix(client, 'run-'), {}, STORE);
  onTestFinished(() => factory.close());
  const session = () =>
    factory.session([{ name: 'n1', host: '127.0.0.1', port: 1 }], OPTIONS, () => {});
  return { nodes: [1], clock: { nowNs: () => 0, sleep: async () => {} }, session };
}

const withMethods = (methods: object) =>
  makeCluster({ name: 'client.js', connect: () => methods as Connection, close: () => {} });

type Change = { key: string; value: unknown; position: number };

function makeStore(show: (change: Change) => unknown = (same) => same, rewind = 0) {
  const log: Change[] = [];
  const news = new EventEmitter();
  const write = async (key: string, value: unknown) => {
    log.push({ key, value, position: log.length + 1 });
    news.emit('change');
  };
  return {
    write,
    read: async (key: string) => log.findLast((change) => change.key === key)?.value,
    delete: (key: string) => write(key, null),
    async *watch(prefix: string, { after, signal }: { after?: number; signal: AbortSignal }) {
      let sent = after === undefined ? log.length : after - rewind;
      yield { ready: 'every' };
      for (;;) {
        if (scopes.getStore() === undefined) throw new Error('the watch has left its guard');
        if (sent === log.length) await once(news, 'change', { signal });
        yield log
          .slice(sent, ++sent)
          .filter(({ key }) => key.startsWith(prefix))
          .map(show);
      }
    },
  };
}

const check = (methods: object) => checkMethods(new MethodTrial(withMethods(methods), STORE), 5000);

test('a correct client passes, also with a prefix before its keys', async () => {
  expect((await check(makeStore())).map(({ problem }) => problem)).toEqual([null, null, null]);
});

test.each([
  [/"value":"1".* instead of/, makeStore((change) => ({ ...change, value: `${change.value}` }))],
  [/with 'after' set/, makeStore(undefined, 1)],
  [/null for a delete/, makeStore((change) => ({ ...change, value: change.value ?? undefined }))],
  [/That is no value/, makeStore((change) => ({ ...change, value: Buffer.from('1') }))],
])('a wrong watch is named: %s', async (problem, store) => {
  expect((await check(store))[1]).toEqual({
    name: expect.any(String),
    problem: expect.stringMatching(problem),
  });
});

/** Its events have the present value of their key, unless `isOwn` says otherwise. */
function makeLookups(ready: object, isOwn: (change: Change, old: unknown) => boolean) {
  const store = makeStore();
  const values = new Map<string, unknown>();
  return {
    ...store,
    cas: (key: string, _: unknown, to: unknown) => store.write(key, to).then(() => true),
    async *watch(...args: Parameters<typeof store.watch>) {
      for await (const item of store.watch(...args)) {
        if (!Array.isArray(item)) yield ready;
        for (const change of Array.isArray(item) ? (item as Change[]) : []) {
          const isLookedUp = !isOwn(change, values.get(change.key) ?? null);
          values.set(change.key, change.value);
          yield [
            { ...change, ...(isLookedUp && { value: (await store.read(change.key)) ?? null }) },
          ];
        }
      }
    },
  };
}

const isNoUpdate = ({ value }: Change, old: unknown) => value === null || old === null;

test.each([
  [{ ready: 'latest' }, isNoUpdate, null],
  [{ ready: 'every' }, isNoUpdate, /got b = 6 again.* ready: 'latest'/],
  [{ ready: 'latest', oneOrder: true }, isNoUpdate, /got a = 3 after b = 6.* without oneOrder/],
  [{ ready: 'latest' }, ({ value }: Change) => value !== 2, /got b = 4 after b = 6.* alike/],
])('a slow watch that looks up values is held to %j (%#)', async (ready, isOwn, problem) => {
  expect((await check(makeLookups(ready, isOwn)))[1]?.problem).toEqual(
    problem && expect.stringMatching(problem),
  );
});

test('methods that only happen to have these names are left out', async () => {
  const refuse = () => Promise.reject(new Error('no such table'));
  const methods = { ...makeStore(), delete: refuse, watch: async () => 'OK' };
  expect((await check(methods)).slice(0, 2)).toMatchObject([
    { isWarning: true, problem: 'delete failed: no such table. Runs will not use this method.' },
    { isWarning: true, problem: expect.stringContaining('watch is not an async generator') },
  ]);
});

test('a delete that leaves the value is a problem, and no warning', async () => {
  const [deletes] = await check({ ...makeStore(), delete: async () => {} });
  expect(deletes).toEqual({
    name: 'a read after a delete returns null',
    problem: 'read returned 1 after delete(key).',
  });
});

test.each([[Number.NaN], [Buffer.from('1')], [[Infinity]], [new Map()], [1n]])(
  "%o is the client's mistake",
  async (answer) => {
    const session = withMethods({ ...makeStore(), read: async () => answer }).session();
    await expect(session.invoke({ f: 'read', key: 'k', value: null })).rejects.toThrow(
      /^client.js: read returned .*(no value|JSON can hold)/,
    );
  },
);

test('the table of a model names the methods, unless the client has perform', async () => {
  const call = (f: string, value: number | null) => ({
    f,
    key: 'k',
    value,
    spec: KV_OPERATIONS.get(f),
  });
  const methods = { put: vi.fn(), delete: vi.fn(), get: () => Promise.reject(new Error('lost')) };
  const session = withMethods(methods).session();
  expect(await session.invoke(call('put', 5))).toMatchObject({ type: 'ok', value: 5 });
  expect(await session.invoke(call('get', null))).toMatchObject({ type: 'fail', error: 'lost' });
  const perform = vi.fn();
  await withMethods({ ...methods, perform })
    .session()
    .invoke(call('delete', null));
  expect([methods.put, methods.delete, perform].map(({ mock }) => mock.calls)).toEqual([
    [['run-k', 5]],
    [],
    [[{ f: 'delete', key: 'run-k', value: null }]],
  ]);
});

const COMMAND = `let asked;
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { body } = JSON.parse(line);
  if (body.type === 'watch') asked = body;
  const value = body.type === 'next' ? [{ key: asked.prefix + 1, value: 5, position: asked.after + 1 }] : { ready: 'latest' };
  const reply = body.type === 'delete' ? { type: 'error', code: 20 } : { type: body.type + '_ok', value };
  process.stdout.write(JSON.stringify({ body: { ...reply, in_reply_to: body.msg_id } }) + '\\n');
});`;

test('a command deletes and watches only if it offers that', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-command-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'client.cjs'), COMMAND);
  const options = { command: 'node client.cjs', folder, offers: [], timeouts: STORE.timeouts };
  expect(
    await new MethodTrial(makeCluster(new CommandClient(options)), STORE).tryMethods(),
  ).toEqual({});
  const session = makeCluster(
    new CommandClient({ ...options, methods: ['delete', 'watch'] }),
  ).session();
  expect(await session.invoke(createDelete('missing'))).toMatchObject({ type: 'ok', value: null });
  const { stream } = await session.invoke(createWatch('k', 7));
  expect(await stream?.next()).toEqual({ type: 'ready', level: 'latest' });
  expect(await stream?.next()).toEqual({
    type: 'events',
    events: [{ key: 'k1', value: 5, position: 8 }],
  });
});
