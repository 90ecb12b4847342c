import { expect, test } from 'vitest';
import { createTransaction } from '../../../../workloads/transactions/transactions.ts';
import { withKeyPrefix } from './key-prefix.ts';
import { ClientSession } from './session/session.ts';
import type { Connection } from './user-client.ts';

function start(connection: Partial<Connection>) {
  const client = { name: 'client.js', connect: () => connection as Connection, close: () => {} };
  return new ClientSession({
    client: withKeyPrefix(client, 'run/'),
    addresses: [{ name: 'a', host: '127.0.0.1', port: 1, settings: {} }],
    home: 1,
    isPinned: true,
    timeoutMs: 5000,
    onRequest: () => {},
  });
}

test('every key has the prefix in the store, and none has it in the history', async () => {
  const keys: unknown[] = [];
  const note = async (key: unknown) => keys.push(key) > 0;
  const session = start({
    read: note,
    write: note,
    cas: note,
    perform: ({ key }) => note(key),
    transact: async (steps) => (await note(steps)) && steps,
  });
  for (const f of ['read', 'write', 'cas', 'lease']) {
    await session.invoke({ f, key: 'x', value: [1, 2] });
  }
  await session.invoke({ f: 'enqueue', value: 1 });
  const { value } = await session.invoke(createTransaction(['append', 'x', 1]));
  expect(keys).toEqual(['run/x', 'run/x', 'run/x', 'run/x', 'run/', [['append', 'run/x', 1]]]);
  expect(value).toEqual([['append', 'x', 1]]);
});

test('a prefix adds no methods to a connection', async () => {
  const session = start({ read: async () => 1, write: async () => {} });
  const { error } = await session.invoke({ f: 'cas', key: 'x', value: [1, 2] });
  expect(error).toBe('not supported');
});
