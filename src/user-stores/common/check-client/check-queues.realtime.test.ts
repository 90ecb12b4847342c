import { expect, test } from 'vitest';
import type { Json } from '../../../../checker/core/history/event.ts';
import type { Connection, ConnectOptions } from '../client/user-client.ts';
import { connectToStore, startStore } from '../testing/small-store.ts';
import { checkClient } from './check-client.ts';

type Queue = Required<Pick<Connection, 'enqueue' | 'dequeue' | 'drain'>>;

/** A queue in one value of the small store. A dequeue returns its value whatever happens later. */
function connectToQueue(options: ConnectOptions): Queue {
  const store = connectToStore(options);
  const list = async (key: string) => ((await store.read(key)) ?? []) as Json[];
  const take = async (key: string, count: number) => {
    const values = await list(key);
    await store.write(key, values.slice(count)).catch(() => {});
    return values.slice(0, count);
  };
  return {
    enqueue: async (key, value) => store.write(key, [...(await list(key)), value]),
    dequeue: async (key) => (await take(key, 1))[0],
    drain: (key) => take(key, Infinity),
  };
}

/** The names of the checks that fail. */
async function check(change: (queue: Queue, options: ConnectOptions) => Partial<Queue>) {
  const { port, server } = await startStore();
  const connect = (options: ConnectOptions) => {
    const queue = connectToQueue(options);
    return { ...queue, ...change(queue, options) } as Connection;
  };
  const findings = await checkClient(
    { name: 'client.js', connect, close: () => {} },
    [{ name: 'a', host: '127.0.0.1', port, settings: {} }],
    { operationMs: 2000, connectMs: 2000 },
    false,
    'total-queue',
  ).finally(() => server.close());
  return findings.filter(({ problem }) => problem !== null).map(({ name }) => name);
}

test('a correct client passes', async () => {
  expect(await check(() => ({}))).toEqual([]);
});

test('a dequeue must return the value as it was given', async () => {
  const failed = await check(({ dequeue }) => ({ dequeue: (key) => dequeue(key).then(String) }));
  expect(failed).toEqual(['a dequeue returns what was enqueued']);
});

test('enqueue and drain must not hide errors', async () => {
  const failed = await check(({ enqueue, drain }) => ({
    enqueue: (key, value) => enqueue(key, value).catch(() => {}),
    drain: (key) => drain(key).catch(() => []),
  }));
  expect(failed).toEqual([
    'an enqueue does not succeed if its request is lost',
    'a drain does not succeed if its request is lost',
  ]);
});

test('a dequeue must not fail after it has removed its value', async () => {
  const failed = await check(({ dequeue }, options) => ({
    dequeue: async (key) => {
      const value = await dequeue(key);
      await connectToStore(options).read(key);
      return value;
    },
  }));
  expect(failed).toEqual(['a value is redelivered if the answer to its dequeue is lost']);
});
