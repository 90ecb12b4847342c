import { describe, expect, test } from 'vitest';
import type { Invocation } from '../../../../../workloads/workload.ts';
import { UsageError } from '../../../../base/errors.ts';
import {
  type Connection,
  type ConnectOptions,
  DefiniteError,
  type UserClient,
} from '../user-client.ts';
import { ClientSession } from './session.ts';

const READ = { f: 'read', key: 'x', value: null };
const WRITE = { f: 'write', key: 'x', value: 5 };
const CAS = { f: 'cas', key: 'x', value: [5, 6] };
const NODES = [1, 2, 3].map((id) => ({
  name: `n${id}`,
  host: '127.0.0.1',
  port: id,
  settings: {},
}));

const fails = (error: unknown) => async () => {
  throw error;
};
const hangs = () => new Promise<never>(() => {});

/** Starts a session whose connections have these methods, and records which nodes it uses. */
function start(methods: Partial<Connection>, pinnedTo?: number) {
  const connected: string[] = [];
  const closed: string[] = [];
  const requests: number[] = [];
  const client: UserClient = {
    name: 'client.js',
    connect: ({ name }: ConnectOptions) => {
      connected.push(name);
      const works = { read: async () => 5, write: async () => {}, cas: async () => true };
      return { ...works, close: () => closed.push(name), ...methods };
    },
    close: () => {},
  };
  const session = new ClientSession({
    client,
    addresses: NODES,
    home: pinnedTo ?? 1,
    isPinned: pinnedTo !== undefined,
    timeoutMs: 50,
    onRequest: (node) => requests.push(node),
  });
  return { session, connected, closed, requests };
}

describe("a session with a user's client", () => {
  test('uses one connection while all goes well', async () => {
    const { session, connected, requests } = start({});
    expect(await session.invoke(READ)).toEqual({ type: 'ok', value: 5, node: 1 });
    expect(await session.invoke(WRITE)).toEqual({ type: 'ok', value: 5, node: 1 });
    expect(await session.invoke(CAS)).toEqual({ type: 'ok', value: [5, 6], node: 1 });
    expect(connected).toEqual(['n1']);
    expect(requests).toEqual([1, 1, 1]);
  });

  test('passes operations without a method of their own to perform', async () => {
    const perform = async ({ f, key }: Invocation) =>
      f === 'lease' ? { key: `${key}` } : undefined;
    const { session } = start({ perform, write: undefined as never });
    const lease = await session.invoke({ f: 'lease', key: 'x', value: 1 });
    expect(lease).toEqual({ type: 'ok', value: { key: 'x' }, node: 1 });
    expect(await session.invoke(WRITE)).toMatchObject({ type: 'ok', value: 5 });
    expect(await session.invoke(READ)).toMatchObject({ type: 'ok', value: 5 });
  });

  test('treats undefined as a missing key', async () => {
    const { session } = start({ read: async () => undefined });
    expect(await session.invoke(READ)).toMatchObject({ type: 'ok', value: null });
  });

  test('records a cas that found another value as a mismatch, and stays connected', async () => {
    const { session, connected } = start({ cas: async () => false });
    const mismatch = { type: 'fail', value: [5, 6], error: 'mismatch', node: 1 };
    expect(await session.invoke(CAS)).toEqual(mismatch);
    expect(await session.invoke(CAS)).toEqual(mismatch);
    expect(connected).toEqual(['n1']);
  });

  const unclear: readonly [what: string, method: () => Promise<never>, error: string][] = [
    ['an error', fails(new Error('reset')), 'reset'],
    ['a thrown text', fails('reset'), 'reset'],
    [
      'a failed fetch',
      fails(new TypeError('fetch failed', { cause: new Error('no') })),
      'fetch failed: no',
    ],
    ['silence', hangs, 'timeout'],
  ];
  for (const [what, method, error] of unclear) {
    test(`reports an unknown outcome for a write after ${what}, and a failure for a read`, async () => {
      const { session } = start({ read: method, write: method, cas: method }, 2);
      expect(await session.invoke(WRITE)).toEqual({ type: 'info', value: 5, error, node: 2 });
      expect(await session.invoke(CAS)).toMatchObject({ type: 'info', error });
      expect(await session.invoke(READ)).toEqual({ type: 'fail', value: null, error, node: 2 });
    });
  }

  test('knows that a write was not done if the error is definite', async () => {
    const refuses = fails(Object.assign(new Error('read only'), { definite: true }));
    const { session, connected } = start({ write: refuses }, 3);
    const refused = { type: 'fail', value: 5, error: 'read only', isRefused: true, node: 3 };
    expect(await session.invoke(WRITE)).toEqual(refused);
    expect(await session.invoke(WRITE)).toEqual(refused);
    expect(connected).toEqual(['n3']);
  });

  test('reports that cas is not supported if the client has none', async () => {
    const { session } = start({ cas: undefined as never });
    expect(await session.invoke(CAS)).toMatchObject({ type: 'fail', error: 'not supported' });
  });

  test('reconnects after an error with unknown outcome', async () => {
    const { session, connected, closed } = start({ read: hangs }, 2);
    await session.invoke(READ);
    await session.invoke(READ);
    expect(connected).toEqual(['n2', 'n2']);
    expect(closed).toEqual(['n2', 'n2']);
  });

  test('goes to the next node after any error, unless it is pinned', async () => {
    const { session, requests } = start({ write: fails(new DefiniteError('not leader')) });
    for (let i = 0; i < 4; i++) await session.invoke(WRITE);
    expect(requests).toEqual([1, 2, 3, 1]);
  });

  test('distinguishes a refusal while connecting from a failure to connect', async () => {
    const error = Object.assign(new Error('not the primary'), { definite: true });
    const client = { name: 'client.js', connect: fails(error), close: () => {} };
    const options = { home: 1, isPinned: true, timeoutMs: 20, onRequest: () => {} };
    const session = new ClientSession({ client, addresses: NODES, ...options });
    expect(await session.invoke(READ)).toMatchObject({ error: 'not the primary', isRefused: true });
  });

  test.each([
    ['throws', () => fails(new Error('refused'))(), 'no connection: refused'],
    ['never ends', hangs, 'no connection: timeout'],
  ])('knows that nothing was written if connect %s', async (_, connect, error) => {
    const client = { name: 'client.js', connect, close: () => {} };
    const options = { home: 1, isPinned: true, timeoutMs: 20, onRequest: () => {} };
    const session = new ClientSession({ client, addresses: NODES, ...options });
    expect(await session.invoke(WRITE)).toEqual({ type: 'fail', value: 5, error, node: 1 });
  });

  const mistakes: readonly [what: string, Invocation, Partial<Connection>, message: string][] = [
    [
      'a cas without an answer',
      CAS,
      { cas: (async () => {}) as never },
      'cas returned undefined. Return true',
    ],
    ['a missing method', READ, { write: undefined as never }, "no object with a method 'write'"],
    [
      'an operation that clients do not have',
      { f: 'append', value: 1 },
      {},
      "no operation 'append'",
    ],
  ];
  for (const [what, operation, methods, message] of mistakes) {
    test(`refuses ${what} with the fix`, async () => {
      const { session } = start(methods);
      const invoked = session.invoke(operation);
      await expect(invoked).rejects.toThrow(UsageError);
      await expect(invoked).rejects.toThrow(message);
    });
  }
});
