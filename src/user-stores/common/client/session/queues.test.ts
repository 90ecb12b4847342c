import { expect, test, vi } from 'vitest';
import type { Json } from '../../../../../checker/core/history/event.ts';
import { DriverHost } from '../driver/driver-host.ts';
import { withKeyPrefix } from '../key-prefix.ts';
import type { Connection, UserClient } from '../user-client.ts';
import { PROBE } from './perform.ts';
import { ClientSession } from './session.ts';

const NODE = { name: 'a', host: '127.0.0.1', port: 1, settings: {} };
const QUEUE = { enqueue: async () => 'OK', dequeue: async () => undefined, drain: async () => [1] };

function makeClient(methods: Partial<Connection>): UserClient {
  const connect = () => methods as Connection;
  return { name: 'client.js', connect, connectCluster: connect, close: () => {} };
}

function openSession(client: UserClient) {
  const options = { addresses: [NODE], home: 1, isPinned: true, onRequest: () => {} };
  return new ClientSession({ ...options, client, timeoutMs: 50 });
}

const ask = (f: string, value: Json = null) => ({ f, key: 'k', value, isForQueue: true as const });

test('the methods of a queue get the key with its prefix', async () => {
  const methods = {
    enqueue: vi.fn(QUEUE.enqueue),
    dequeue: vi.fn(QUEUE.dequeue),
    drain: vi.fn(QUEUE.drain),
  };
  const session = openSession(withKeyPrefix(makeClient(methods), 'run-'));
  expect(await session.invoke(ask('enqueue', 5))).toMatchObject({ type: 'ok', value: 5 });
  expect(await session.invoke(ask('dequeue'))).toMatchObject({ type: 'ok', value: null });
  expect(await session.invoke(ask('drain'))).toMatchObject({ type: 'ok', value: [1] });
  const calls = Object.values(methods).flatMap(({ mock }): unknown[] => mock.calls);
  expect(calls).toEqual([['run-k', 5], ['run-k'], ['run-k']]);
});

test("perform does what has no method, and all operations of the user's own model", async () => {
  const perform = vi.fn(async () => 'performed');
  const session = openSession(makeClient({ perform, dequeue: QUEUE.dequeue }));
  expect((await session.invoke(ask('enqueue', 5))).value).toBe(5);
  expect(perform.mock.calls).toEqual([[{ f: 'enqueue', key: 'k', value: 5 }]]);
  expect((await session.invoke(ask('dequeue'))).value).toBeNull();
  expect((await session.invoke({ f: 'dequeue', key: 'k', value: null })).value).toBe('performed');
});

test('mistakes name their fix', async () => {
  const invoke = (methods: Partial<Connection>, operation: object) =>
    openSession(makeClient(methods)).invoke({ ...ask(''), ...operation });
  await expect(invoke(QUEUE, { f: 'write' })).rejects.toThrow("add 'workload: total-queue'");
  await expect(invoke(QUEUE, { f: PROBE })).resolves.toMatchObject({ type: 'ok' });
  await expect(invoke({ enqueue: QUEUE.enqueue }, { f: 'enqueue' })).rejects.toThrow(
    "method 'drain'",
  );
  await expect(invoke({ perform: async () => undefined }, { f: 'drain' })).rejects.toThrow(
    'drain returned undefined. Return the list',
  );
});

test.each(['connect', 'connectCluster'])(
  'with %s, the late answer of a dequeue is kept',
  async (how) => {
    let answer = (_: Json) => {};
    const close = vi.fn();
    const dequeue = () => new Promise<Json>((resolve) => (answer = resolve));
    const client = makeClient({ ...QUEUE, dequeue, close });
    const host = new DriverHost({
      client,
      nodes: [],
      settings: {},
      connectMs: 1000,
      onRequest: () => {},
    });
    const session = how === 'connect' ? openSession(client) : host.session({ timeoutMs: 50 });
    const { type, error, lateAnswer } = await session.invoke(ask('dequeue'));
    answer(7);
    expect([type, error, await lateAnswer]).toEqual(['info', 'timeout', { type: 'ok', value: 7 }]);
    session.disconnect?.();
    expect(close).toHaveBeenCalledOnce();
  },
);
