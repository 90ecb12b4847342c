import { expect, test } from 'vitest';
import type { Connection, ConnectOptions } from '../client/user-client.ts';
import { checkConnect, checkLeads, checkState } from './check-nodes.ts';

const NODES = ['a', 'b'].map((name) => ({ name, host: '127.0.0.1', port: 1, settings: {} }));
const CONNECTION = { read: async () => null, write: async () => {} };

const askLeads = (leads: (name: string) => boolean | null | undefined) =>
  checkLeads({ leads: async ({ name }) => leads(name) }, NODES, 20);

test('there is no problem if one node leads, or if the client cannot tell', async () => {
  expect(await askLeads((name) => name === 'b')).toMatchObject({ problem: null });
  expect(await askLeads(() => undefined)).toBeNull();
});

test('several leaders are shards, and only a warning if no node follows', async () => {
  const nodes = [...NODES, { name: 'c', host: '127.0.0.1', port: 1 }];
  const some = await checkLeads({ leads: async ({ name }) => name !== 'c' }, nodes, 20);
  expect(some).toMatchObject({ problem: null, detail: expect.stringContaining('has shards') });
  expect(await askLeads(() => true)).toMatchObject({
    problem: expect.stringMatching(/^leads returned a: true, b: true. .* only for a leader/),
    isWarning: true,
  });
});

test('no leader is a problem, reported with the answer of each node', async () => {
  const none = await askLeads((name) => (name === 'a' ? null : false));
  expect(none?.problem).toContain('a: no answer, b: false');
});

const askState = (getHash: (name: string) => string | null) => {
  const state = async ({ name }: { readonly name: string }) => {
    const stateHash = getHash(name);
    return stateHash === null ? null : { appliedIndex: 7, stateHash };
  };
  return checkState({ state }, NODES, 20);
};

test('there is no problem if all nodes report the same state, or if the client cannot tell', async () => {
  expect(await askState(() => 'x')).toMatchObject({ problem: null });
  expect(await checkState({}, NODES, 20)).toBeNull();
});

test('different states and silent nodes are a problem', async () => {
  expect((await askState((name) => name))?.problem).toBe(
    'state returned a: a after 7 changes, b: b after 7 changes, while nobody wrote. ' +
      'Nodes that applied the same changes must return the same hash.',
  );
  expect((await askState((name) => (name === 'a' ? 'x' : null)))?.problem).toContain(
    'b: no answer',
  );
});

/** @param connect gets the name of the node, and whether it is cut off */
function tryConnect(connect: (name: string, isCutOff: boolean) => Promise<Connection>) {
  const cutOff = new Set<string | undefined>();
  const client = {
    name: 'client.js',
    connect: ({ name }: ConnectOptions) => connect(name, cutOff.has(name)),
    close: () => {},
  };
  return checkConnect(client, NODES, async (i) => void cutOff.add(NODES[i]?.name), 20);
}

test('a client that only connects has no problem', async () => {
  expect(await tryConnect(async () => CONNECTION)).toMatchObject({ problem: null });
});

test('a client that needs a majority to connect gets a warning', async () => {
  const refused = await tryConnect(async (_, isCutOff) => {
    if (isCutOff) throw new Error('no leader');
    return CONNECTION;
  });
  expect(refused).toMatchObject({ isWarning: true });
  expect(refused?.problem).toContain('connect failed on a while it was cut off from the other');
  expect(refused?.problem).toContain('nodes: no leader. ');
  const silent = await tryConnect((_, isCutOff) =>
    isCutOff ? new Promise(() => {}) : Promise.resolve(CONNECTION),
  );
  expect(silent?.problem).toContain('nodes: timeout. ');
});

test('a node to which the client never connects is not cut off', async () => {
  const onlyB = async (name: string) => {
    if (name === 'a') throw new Error('not the leader');
    return CONNECTION;
  };
  expect(await tryConnect(onlyB)).toMatchObject({ problem: null });
  expect(await tryConnect(() => Promise.reject(new Error('no')))).toBeNull();
});
