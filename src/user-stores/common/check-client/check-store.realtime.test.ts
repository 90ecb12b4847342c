import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { UsageError } from '../../../base/errors.ts';
import { RealClock } from '../../../base/real-clock.ts';
import type { NodeAddress } from '../../../contract/client-factory.ts';
import type { Cluster } from '../../../contract/system.ts';
import { type Connection, DefiniteError, type UserClient } from '../client/user-client.ts';
import { connectToStore, startStore } from '../testing/small-store.ts';
import { type ChosenTimeouts, deriveTimeouts } from '../timeouts.ts';
import { checkStore } from './check-system.ts';

/** Checks a client on two nodes that share one small store. Returns the problems by check. */
async function check(
  client: Partial<UserClient>,
  chosen: ChosenTimeouts = {},
  changes: Partial<Cluster> = {},
) {
  const { port, server } = await startStore();
  const nodes = ['db1', 'db2'];
  const addresses = nodes.map((name) => ({ name, host: '127.0.0.1', port }));
  const definition = {
    name: 'small',
    nodes,
    port: 5432,
    folder: '.',
    client: { module: '' },
    settings: {},
    electionTimeoutMs: 1000,
    timeouts: deriveTimeouts(1000, chosen),
  };
  const findings = await checkStore(
    definition,
    { name: 'client.js', close: () => {}, ...client },
    { settings: {}, onCluster: () => {}, onDelay: () => {} },
    {
      mayInjectFaults: false,
      makeCluster: ({ nodesFolder }, clients) => {
        const cluster: Partial<Cluster> = {
          nodes: [1, 2],
          clock: new RealClock(),
          start: async () => clients.setUpStore?.(addresses, new AbortController().signal),
          session: (_, options) => clients.session(addresses, options, () => {}),
          stop: async () => {
            writeFileSync(join(nodesFolder, '2.log'), 'started\nwaiting for db1\n');
            await clients.close();
          },
          ...changes,
        };
        return cluster as Cluster;
      },
    },
  ).finally(() => server.close());
  return Object.fromEntries(findings.map(({ name, problem }) => [name, problem]));
}

const byName = () => connectToStore({ name: '', host: 'db2', port: 5432, settings: {} });
const listProblems = (problems: object) =>
  Object.values(problems).filter((problem) => problem !== null);

test('a correct driver passes all checks', async () => {
  const problems = await check({ connectCluster: byName });
  expect(problems).toHaveProperty(['the driver works again after its connections broke'], null);
  expect(listProblems(problems)).toEqual([]);
});

test('a driver that repeats a cas is found', async () => {
  const connectCluster = (): Connection => {
    const { cas, ...rest } = byName();
    return { ...rest, cas: (...args) => cas(...args).catch(() => cas(...args)) };
  };
  expect((await check({ connectCluster }))['the client does not retry']).toContain('sent it again');
});

test('a node that fails reads without refusing them gets a warning', async () => {
  const withError = async (error: Error) => {
    const connect: UserClient['connect'] = (node) => ({
      ...connectToStore(node),
      ...(node.name === 'db2' && { read: () => Promise.reject(error) }),
    });
    return (await check({ connect }))['each node answers a read, or refuses it'];
  };
  expect(await withError(new Error('secondary'))).toMatch(/db2: secondary\. .* definite: true/);
  expect(await withError(new Error('read ECONNRESET'))).toMatch(/db2: read ECONNRESET\.$/);
  expect(await withError(new DefiniteError('secondary'))).toBeNull();
});

test.each<[string, Partial<UserClient>, RegExp]>([
  ['a node accepts writes', {}, /did not finish connecting.* raise 'timeouts.connect'/],
  [
    'setup succeeds',
    { setup: () => Promise.reject(new Error('no')) },
    /\(timeouts.setup\)\. db1: no; db2: no\.\n/,
  ],
])('if the start fails at "%s", the logs are shown and kept', async (name, client, advice) => {
  const connect = () => new Promise<never>(() => {});
  const problems = await check(
    { connect, ...client },
    { connect: '5ms', start: '1s', setup: '5ms' },
  );
  const [, kept = ''] = /logs are in (.*)\.$/.exec(problems[name] ?? '') ?? [];
  expect(existsSync(join(kept, '2.log'))).toBe(true);
  rmSync(kept, { recursive: true });
  expect(problems[name]).toMatch(advice);
  expect(problems[name]).toContain("The end of db2's log:\n  started\n  waiting for db1\n");
});

test('a mistake that ends the start stays on one line, with the folder of the logs', async () => {
  const start = () => Promise.reject(new UsageError('db1 does not listen.'));
  const error = await check({}, {}, { start }).catch((thrown) => thrown);
  const [, kept = ''] = /logs are in (.*)\.$/.exec(error.message) ?? [];
  rmSync(kept, { recursive: true });
  expect(error.message).toBe(`db1 does not listen. The nodes' logs are in ${kept}.`);
});

test('a driver that all clients share is named, and not blamed for its handling of errors', async () => {
  let first: NodeAddress | undefined;
  const problems = await check({
    connectCluster: ({ nodes }) => {
      first ??= nodes[0];
      return connectToStore({ ...(first as NodeAddress), settings: {} });
    },
  });
  expect(listProblems(problems)).toEqual([
    expect.stringMatching(/^Clients used each other's connections.* cannot be checked\.$/),
  ]);
});
