import { connect, type Server } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Json } from '../../../../checker/core/history/event.ts';
import type { ClusterOptions, Connection, ConnectOptions } from '../client/user-client.ts';
import { connectToStore, startStore } from '../testing/small-store.ts';
import { checkClient } from './check-client.ts';

const PATIENCE = { operationMs: 1000, connectMs: 1000 };

let node: ConnectOptions;
let server: Server;
beforeAll(async () => {
  const store = await startStore();
  server = store.server;
  node = { name: 'n1', host: '127.0.0.1', port: store.port, settings: {} };
});
afterAll(() => void server.close());

/** Replaces some methods of a correct client by wrong ones. */
type Mistake = (correct: ReturnType<typeof connectToStore>) => Partial<Connection>;

function check(mistake: Mistake, nodes: readonly ConnectOptions[] = [node], transacts = false) {
  const connect = (options: ConnectOptions): Connection => {
    const correct = connectToStore(options);
    return { ...correct, ...mistake(correct) };
  };
  return checkClient({ name: 'client.js', connect, close: () => {} }, nodes, PATIENCE, transacts);
}

async function problemsOf(mistake: Mistake): Promise<readonly string[]> {
  return (await check(mistake)).flatMap(({ problem }) => problem ?? []);
}

async function retry<T>(operate: () => Promise<T>): Promise<T> {
  return await operate().catch(operate);
}

const definite = (error: unknown) => {
  throw Object.assign(new Error(String(error)), { definite: true });
};

describe('the check of a client', () => {
  test('finds no problem in a correct client', async () => {
    const findings = await check(() => ({}));
    expect(findings).toHaveLength(12);
    expect(findings.filter(({ problem }) => problem !== null)).toEqual([]);
  });

  test('does not blame the error handling of a client that uses another address', async () => {
    const problems = await problemsOf(() => connectToStore(node));
    expect(problems).toHaveLength(6);
    for (const problem of problems)
      expect(problem).toMatch(/sent nothing to the address .*given\.$/);
  });

  const mistakes: readonly [what: string, mistake: Mistake, problem: string][] = [
    [
      'returns text for a number',
      ({ read }) => ({ read: async (key) => JSON.stringify(await read(key)) }),
      'read returned "1" after write(key, 1). Return the number',
    ],
    [
      'forgets to return the value',
      ({ read }) => ({ read: async (key) => void (await read(key)) }),
      'read returned null after write(key, 1)',
    ],
    [
      'overlooks an error in the answer to a write',
      () => ({ write: async () => ({ error: 'no such table' }) }),
      'The store may have reported an error in its answer to the write: look for one, and throw it.',
    ],
    [
      'fails for a missing key',
      ({ read }) => ({
        read: async (key) => (await read(key)) ?? Promise.reject(new Error('no key')),
      }),
      'read failed: no key. Return null if there is no value.',
    ],
    [
      'turns errors of reads into null',
      ({ read }) => ({ read: (key) => read(key).catch(() => null) }),
      'read returned null, though the connection broke before the answer arrived',
    ],
    [
      'hides errors of writes',
      ({ write }) => ({ write: (key, value) => write(key, value).catch(() => {}) }),
      'write succeeded, though the connection broke before the answer arrived',
    ],
    [
      'marks every error of a write as definite',
      ({ write }) => ({ write: (key, value) => write(key, value).catch(definite) }),
      "the error 'Error: connection lost' has definite: true, but the write took effect",
    ],
    [
      'marks every error of a cas as definite',
      ({ cas }) => ({ cas: (key, from, to) => cas(key, from, to).catch(definite) }),
      'has definite: true, but the write took effect',
    ],
    [
      'retries',
      ({ cas }) => ({ cas: (key, from, to) => retry(() => cas(key, from, to)) }),
      'the client sent it again. Turn off automatic retries',
    ],
    [
      'compares and writes in two separate steps',
      ({ read, write }) => ({
        cas: async (key, from, to) => {
          const value = await read(key);
          await write(key, to);
          return value === from;
        },
      }),
      'cas(key, 2, 3) changed the value from 1 to 3',
    ],
    [
      'throws an error if a cas finds another value',
      ({ cas }) => ({
        cas: async (key, from, to) =>
          (await cas(key, from, to)) || Promise.reject(new Error('conflict')),
      }),
      'cas(key, 2, 3) threw an error: conflict, though the value was 1. Return false.',
    ],
    [
      'returns false if a cas cannot create a key',
      ({ cas }) => ({ cas: async (key, from, to) => from !== null && (await cas(key, from, to)) }),
      'cas(key, null, 3) returned false for a key that was never written',
    ],
    [
      'has a store that ignores the condition for a missing key',
      ({ read, cas }) => ({
        cas: async (key, from, to) => (await read(key)) === null || (await cas(key, from, to)),
      }),
      'never written. Return false. If the client passes the condition on, the store ignores it',
    ],
    [
      'does not return a boolean',
      () => ({ cas: (async () => 'OK') as never }),
      'client.js: cas returned OK. Return true if the value was swapped',
    ],
  ];
  for (const [what, mistake, problem] of mistakes) {
    test.concurrent(`explains the problem of a client that ${what}`, async () => {
      expect((await problemsOf(mistake)).join('\n')).toContain(problem);
    });
  }

  test('quotes a read that fails after a cas, and claims no change of the value', async () => {
    const problems = await problemsOf(({ read, cas }) => {
      const swapped = new Set<string>();
      return {
        cas: (key, from, to) => cas(key, from, to).finally(() => swapped.add(key)),
        read: (key) => (swapped.has(key) ? Promise.reject(new Error('bad etag')) : read(key)),
      };
    });
    expect(problems).toEqual(
      ['1, 2', '2, 3', 'null, 3'].map(
        (values) => `read failed after cas(key, ${values}): bad etag.`,
      ),
    );
  });

  test('accepts reads that are a little behind', async () => {
    const findings = await check(({ read }) => {
      const old = new Map<string, Json | undefined>();
      return {
        read: async (key) => {
          const last = old.get(key) ?? null;
          old.set(key, await read(key));
          return last;
        },
      };
    });
    expect(findings.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  });

  test('skips cas if the store has none', async () => {
    const findings = await check(() => ({ cas: undefined as never }));
    expect(findings).toHaveLength(8);
    expect(findings.filter(({ problem }) => problem !== null)).toEqual([]);
  });

  test('uses the first node that accepts a write, and reports if there is none', async () => {
    const isFollower = { ...node, name: 'n0', port: 1 };
    expect(await check(() => ({}), [isFollower, node])).toHaveLength(12);
    const [finding] = await check(() => ({ write: () => definite('read only') }));
    expect(finding?.problem).toBe('no node accepted a write. n1: read only');
  });
});

test('a driver that stays broken after an error is found', async () => {
  const connectCluster = async ({ nodes: [first] }: ClusterOptions): Promise<Connection> => {
    const socket = connect(first?.port ?? 0, '127.0.0.1').on('error', () => {});
    const ask = (request: object) =>
      new Promise<Json>((resolve, reject) => {
        socket.once('data', (text) => resolve(JSON.parse(String(text))));
        socket
          .once('close', reject)
          .write(`${JSON.stringify(request)}\n`, (error) => error && reject(error));
      }).finally(() => socket.removeAllListeners('close').removeAllListeners('data'));
    return {
      transact: (steps: Json) => ask({ f: 'txn', steps }),
    } as Partial<Connection> as Connection;
  };
  const cluster = { nodes: [{ ...node, advertised: 'n1:1' }], settings: {} };
  const client = { name: 'client.js', connectCluster, close: () => {} };
  const findings = await checkClient(client, [cluster], PATIENCE, true);
  expect(findings.at(-1)?.problem).toContain('it has to connect again by itself');
});

describe('the check of transact', () => {
  const problemsWith = async (mistake: Mistake) =>
    (await check(mistake, [node], true)).map(({ problem }) => problem);

  test('finds no problem in a correct client that has nothing else', async () => {
    expect(await problemsWith(() => ({ read: undefined, write: undefined }) as never)).toEqual([
      null,
      null,
      null,
      null,
    ]);
  });

  test.each<[string, Mistake]>([
    [
      'Turn off automatic retries',
      ({ transact }) => ({ transact: (steps) => retry(() => transact(steps)) }),
    ],
    [
      'Let the error propagate',
      ({ transact }) => ({ transact: (steps) => transact(steps).catch(() => steps) }),
    ],
    ['Return all operations', () => ({ transact: async () => {} })],
    ["a method 'transact'", () => ({ transact: undefined }) as never],
    // Like BEGIN and COMMIT: only the second answer is dangerous to lose.
    [
      'but the transaction committed',
      ({ transact }) => ({
        transact: (steps) =>
          transact([])
            .then(() => transact(steps))
            .catch(definite),
      }),
    ],
  ])('says: %s', async (problem, mistake) => {
    expect((await problemsWith(mistake)).join('\n')).toContain(problem);
  });
});
