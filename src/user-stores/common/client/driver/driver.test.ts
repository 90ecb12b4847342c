import { lookup } from 'node:dns';
import { lookup as lookUp } from 'node:dns/promises';
import { once } from 'node:events';
import { type Server, Socket } from 'node:net';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { Random } from '../../../../base/random.ts';
import type { ClusterAccess, PublishedPort } from '../../../../contract/cluster-description.ts';
import { connectToStore, startStore } from '../../testing/small-store.ts';
import { deriveTimeouts } from '../../timeouts.ts';
import { UserClientFactory } from '../factory.ts';
import type { ClusterOptions, Connection, UserClient } from '../user-client.ts';

const READ = { f: 'read', key: 'x', value: null };
const WRITE = { f: 'write', key: 'x', value: 5 };
const NODES = ['db1', 'db2', 'db3'];
const ROLES = { proxies: { nodes: [2], port: 6432 }, standbys: { nodes: [3], clients: false } };
const WORKS = { read: async () => 5, write: async () => {} };

let stores: readonly { readonly port: number; readonly server: Server }[];
beforeAll(async () => {
  stores = await Promise.all([startStore(), startStore()]);
});
afterAll(() => {
  for (const { server } of stores) server.close();
});

let factory: UserClientFactory;
afterEach(() => factory.close());

function start(client: Partial<UserClient>, connect = '30s') {
  const timeouts = deriveTimeouts(1000, { connect });
  const store = { nodes: NODES, port: 5432, roles: ROLES, timeouts };
  factory = new UserClientFactory({ name: 'client.js', close: () => {}, ...client }, {}, store);
  const requests: string[] = [];
  /** Each host reaches a store of its own, so that a test can tell whose links were used. */
  const listAddresses = (host: number) =>
    NODES.map((name) => ({ name, host: '127.0.0.1', port: stores[host]?.port ?? 0 }));
  const open = ({ host = 0, timeoutMs = 30_000, access, ...pin }: Opening = {}) =>
    factory.session(
      listAddresses(host),
      { ...pin, home: 1, timeoutMs, random: new Random(1) },
      (node) => requests.push(`${host} to ${node}`),
      access,
    );
  return { open, requests, listAddresses };
}

interface Opening {
  readonly host?: number;
  readonly timeoutMs?: number;
  readonly pinnedTo?: number;
  readonly access?: ClusterAccess;
}

const SERVICES = [
  { name: 'db1', names: ['db1', 'Store-1', 'db'], addresses: ['10.9.0.3', '172.18.0.2'] },
  { name: 'db2', names: ['db2', 'db'], addresses: ['172.18.0.2', '172.18.0.3'] },
  { name: 'db3', names: ['db3'], addresses: ['10.9.0.5'] },
  { name: 'lb', names: ['lb'], addresses: ['10.9.0.6'] },
];

/** Every link that it opens leads to the second store. */
function describeCluster(ports: readonly PublishedPort[] = []) {
  const opened: string[] = [];
  const openLink = async (service: string, port: number) => {
    opened.push(`${service}:${port}`);
    return { host: '127.0.0.1', port: stores[1]?.port ?? 0 };
  };
  const ownCopy = { ports, addresses: ['10.9.0.3'] };
  return { access: { services: SERVICES, ownCopy, openLink }, opened };
}

const connectByName = (host: string, port: number) =>
  connectToStore({ name: '', host, port, settings: {} });

test('a driver reaches a node by its advertised name, through the links of its own host', async () => {
  const { open, requests } = start({ connectCluster: () => connectByName('db2.test.svc', 6432) });
  const first = open();
  const second = open({ host: 1 });
  expect(await first.invoke(WRITE)).toEqual({ type: 'ok', value: 5 });
  const reads = await Promise.all([first.invoke(READ), second.invoke(READ)]);
  expect(reads.map(({ value }) => value)).toEqual([5, null]);
  expect(requests.sort()).toEqual(['0 to 2', '0 to 2', '1 to 2']);
});

test('a name also works with port and host as arguments, from a timer, in setup and in close', async () => {
  const dial = async () => {
    const socket = new Socket();
    await new Promise<void>((resolve) => setTimeout(() => socket.connect(5432, 'DB1', resolve)));
    await once(socket.destroy(), 'close');
  };
  const setup = vi.fn(dial);
  const lookups: string[] = [];
  const close = () => {
    const lookup = (host: string) => void lookups.push(host);
    new Socket()
      .on('error', () => {})
      .connect({ host: 'db1', port: 5432, lookup })
      .destroy();
    lookups.push('closed');
  };
  const connectCluster = () => dial().then(() => ({ ...WORKS, close }));
  const { open, listAddresses } = start({ setup, connectCluster });
  await factory.setUpStore(listAddresses(0), new AbortController().signal);
  expect(setup).toHaveBeenCalledOnce();
  expect((await open().invoke(READ)).type).toBe('ok');
  await factory.close();
  expect(lookups).toEqual(['closed']);
});

/** A copy of the store that is not under test, on a port that the compose file publishes. */
async function startOwnCopy() {
  const { port, server } = await startStore();
  const onConnection = vi.fn();
  server.on('connection', onConnection);
  onTestFinished(() => void server.close());
  return { port, onConnection };
}

const { signal } = new AbortController();

test.each(['127.0.0.1', '127.0.0.2', 'localhost', '::1', '::ffff:127.0.0.1', '0.0.0.0', ''])(
  "a published port on '%s' leads to the run's node",
  async (host) => {
    const { port, onConnection } = await startOwnCopy();
    const { open, requests } = start({
      connectCluster: () => connectByName(host, port),
    });
    factory.joinCluster(describeCluster([{ port, service: 'db2', target: 6432 }]).access);
    expect((await open().invoke(WRITE)).type).toBe('ok');
    expect(requests).toEqual(['0 to 2']);
    expect(onConnection).not.toHaveBeenCalled();
    expect(factory.listOtherAddresses()).toEqual([]);
  },
);

test.each([
  ['connectCluster', ['db1:9000'], 'db1:9000. Clients can reach only'],
  ['connectCluster', ['db3:5432'], 'db3:5432. Clients can reach only'],
  ['connectCluster', ['db1:5432', 'db2:6432'], 'db1:5432 and db2:6432. Let the nodes'],
  ['connect', ['db1:5432'], 'db1:5432. Use the host and port'],
])('%s is refused a port that is published for %s', async (way, targets, reason) => {
  const { port, onConnection } = await startOwnCopy();
  const { open } = start({ [way]: () => connectByName('127.0.0.1', port) });
  const published = targets.map((target) => ({
    port,
    service: target.slice(0, 3),
    target: Number(target.slice(4)),
  }));
  factory.joinCluster(describeCluster(published).access);
  const refusal = `splitbrain refused 127.0.0.1:${port}, which the compose file publishes for ${reason}`;
  expect((await open().invoke(WRITE)).error).toContain(refusal);
  expect([...factory.guard.addresses.refusals]).toEqual([expect.stringContaining(refusal)]);
  expect(onConnection).not.toHaveBeenCalled();
});

test.each([
  ['store-1.', 5432, '0 to 1', null],
  ['db', 5432, '0 to 1', null],
  ['10.9.0.3', 5432, '0 to 1', null],
  ['::ffff:172.18.0.3', 6432, '0 to 2', null],
  ['172.18.0.2', 6432, '0 to 2', null],
  ['db2', 27_002, '0 to 2', null],
  ['db1', 8008, '0 to 1', 'db1:8008'],
  ['10.9.0.5', 5432, '0 to 3', 'db3:5432'],
  ['lb', 80, null, 'lb:80'],
  ['localhost', 27_080, null, 'lb:80'],
])('for a driver, %s:%i leads to a service of the run', async (host, port, counted, link) => {
  const { open, requests } = start({
    connectCluster: () => connectByName(host, port),
  });
  const { access, opened } = describeCluster([
    { port: 27_002, service: 'db2', target: 6432 },
    { port: 27_080, service: 'lb', target: 80 },
  ]);
  factory.joinCluster(access);
  expect((await open({ access }).invoke(READ)).type).toBe('ok');
  expect([requests, opened]).toEqual([[counted ?? []].flat(), [link ?? []].flat()]);
  expect(factory.listOutsideConnections()).toEqual([]);
});

test('connect and leads reach a service by name too, each over links of its own', async () => {
  const { open } = start({
    connect: () => connectByName('Store-1', 5432),
    leads: async ({ name }) => (await (await connectByName(name, 8008)).read('x')) !== undefined,
  });
  const [control, host] = [describeCluster(), describeCluster()];
  factory.joinCluster(control.access);
  expect((await open(host).invoke(READ)).type).toBe('ok');
  expect(await factory.leads({ name: 'db2', host: '127.0.0.1', port: 7 })).toBe(true);
  expect([host.opened, control.opened]).toEqual([['db1:5432'], ['db2:8008']]);
});

test('a socket keeps what is written while its link opens, and fails if that fails', async () => {
  const { access } = describeCluster();
  const openLink = vi.fn(access.openLink).mockRejectedValueOnce(new Error('stopped'));
  const write = async () => {
    const socket = new Socket().connect(80, 'lb');
    await promisify(socket.write.bind(socket))('\n').finally(() => socket.destroy());
  };
  const connect = async () => {
    const [error] = await once(new Socket().connect(80, 'lb'), 'error');
    return { read: async () => error.code, write };
  };
  const session = start({ connect }).open({ access: { ...access, openLink } });
  expect((await session.invoke(READ)).value).toBe('ECONNREFUSED');
  expect((await session.invoke(WRITE)).type).toBe('ok');
});

test('a host that only begins with the name of another service is not that service', async () => {
  const lookup = vi.fn();
  const connectCluster = () => {
    new Socket().connect({ host: 'lb.example.test', port: 80, lookup }).destroy();
    return WORKS;
  };
  const { access, opened } = describeCluster();
  await start({ connectCluster }).open({ access }).invoke(READ);
  expect([opened, factory.listOtherAddresses()]).toEqual([[], ['lb.example.test:80']]);
});

test('a driver that needs a map gets all names and addresses of each node', async () => {
  const connectCluster = vi.fn((_: ClusterOptions) => WORKS);
  await start({ connectCluster }).open(describeCluster()).invoke(READ);
  expect(connectCluster.mock.calls[0]?.[0].nodes[1]?.aliases).toEqual([
    'db:6432',
    '172.18.0.2:6432',
    '172.18.0.3:6432',
  ]);
});

test('keys get a prefix if the nodes may have old data', async () => {
  const read = vi.fn(async () => null);
  const { open } = start({ connect: () => ({ ...WORKS, read }) });
  factory.joinCluster(describeCluster().access, 'new-');
  await open().invoke(READ);
  expect(read).toHaveBeenCalledWith('new-x');
});

test('a port that splitbrain gave to the client works, even if the compose file publishes it', async () => {
  const { open } = start({ connect: connectToStore });
  const port = stores[0]?.port ?? 0;
  factory.joinCluster(describeCluster([{ port, service: 'db2', target: 1 }]).access);
  expect((await open().invoke(WRITE)).type).toBe('ok');
  expect(factory.listOtherAddresses()).toEqual([]);
});

test.each(['connect', 'connectCluster'])('any other address of %s is noted', async (way) => {
  const { port } = await startOwnCopy();
  const { open } = start({ [way]: () => connectByName('127.0.0.1', port) });
  expect((await open().invoke(WRITE)).type).toBe('ok');
  expect(factory.listOtherAddresses()).toEqual([`127.0.0.1:${port}`]);
});

test.each([
  ['promises', () => lookUp('db2', { family: 0 })],
  ['all', async () => (await lookUp('db2.test', { all: true }))[0]],
  ['IPv6', () => lookUp('db2', 6)],
  ['a callback', () => promisify(lookup)('db2')],
])("the answer to a lookup with %s leads to the run's node", async (_, find) => {
  let port = 6432;
  const connectCluster = async () => connectByName((await find())?.address ?? '', port);
  const { open, requests } = start({ connectCluster });
  expect((await open().invoke(WRITE)).type).toBe('ok');
  expect(requests).toEqual(['0 to 2']);
  port = 9000;
  expect((await open().invoke(WRITE)).error).toMatch(/^splitbrain refused db2:9000/);
});

test.each(['connect', 'connectCluster'])(
  'until the first write succeeds, each attempt calls %s',
  async (way) => {
    let error: Error | null = Object.assign(new Error('no slots'), { definite: true });
    const write = async () => {
      if (error !== null) throw error;
    };
    const connect = vi.fn(() => ({ ...WORKS, write }));
    const { open, listAddresses } = start({ [way]: connect });
    await factory.setUpStore(listAddresses(0), signal);
    const session = open({ pinnedTo: 1 });
    const refusal = error;
    for (error of [refusal, refusal, null, refusal, refusal]) await session.invoke(WRITE);
    expect(connect).toHaveBeenCalledTimes(3);
  },
);

test('a driver that maps addresses itself gets those of all nodes with clients', async () => {
  const advertised: string[] = [];
  const connectCluster = ({ nodes, settings }: ClusterOptions) => {
    advertised.push(...nodes.map((node) => node.advertised));
    return connectToStore({ name: '', host: '', port: 0, ...nodes[0], settings });
  };
  const { open, requests } = start({ connectCluster });
  expect((await open().invoke(WRITE)).type).toBe('ok');
  expect(advertised).toEqual(['db1:5432', 'db2:6432']);
  expect(requests).toEqual(['0 to 1']);
});

test('a driver is kept after an error, also for the next process', async () => {
  const fails = () => Promise.reject(new Error('reset'));
  const connectCluster = vi.fn(() => ({ read: fails, write: fails }));
  const { open } = start({ connectCluster });
  const session = open();
  expect(await session.invoke(READ)).toEqual({ type: 'fail', value: null, error: 'reset' });
  expect(await session.invoke(WRITE)).toEqual({ type: 'info', value: 5, error: 'reset' });
  await open().invoke(READ);
  expect(connectCluster).toHaveBeenCalledOnce();
  await open().invoke(READ);
  expect(connectCluster).toHaveBeenCalledTimes(2);
});

test('a driver gets no operation while it still works on one that timed out', async () => {
  const calls: string[] = [];
  let answer = () => {};
  const connection: Connection = {
    read: async () => calls.push('read'),
    write: () => new Promise<void>((resolve) => (answer = resolve)).then(() => calls.push('late')),
  };
  const connectCluster = vi.fn(() => connection);
  const { open } = start({ connectCluster });
  expect(await open({ timeoutMs: 1 }).invoke(WRITE)).toMatchObject({ type: 'info' });
  setTimeout(answer, 20);
  expect((await open().invoke(READ)).type).toBe('ok');
  expect(calls).toEqual(['late', 'read']);
  expect(connectCluster).toHaveBeenCalledOnce();
});

test('a driver that never finishes an operation is replaced', async () => {
  const close = vi.fn();
  const connectCluster = vi.fn(() => ({ ...WORKS, write: () => new Promise(() => {}), close }));
  const { open } = start({ connectCluster }, '10ms');
  await open({ timeoutMs: 1 }).invoke(WRITE);
  expect((await open().invoke(READ)).type).toBe('ok');
  expect(close).toHaveBeenCalledOnce();
  expect(connectCluster).toHaveBeenCalledTimes(2);
});

test('a driver that connects slowly is not started again for the next operation', async () => {
  let finish = () => {};
  const connectCluster = vi.fn(
    () => new Promise<Connection>((done) => (finish = () => done(WORKS))),
  );
  const session = start({ connectCluster }, '300ms').open();
  const failure = { type: 'fail', error: 'no connection: timeout' };
  expect(await session.invoke(WRITE)).toMatchObject(failure);
  finish();
  expect((await session.invoke(WRITE)).type).toBe('ok');
  expect(connectCluster).toHaveBeenCalledOnce();
});

test('a process that must use one node does so if it can, and only then names it', async () => {
  const both = start({ connect: () => WORKS, connectCluster: () => WORKS });
  expect((await both.open({ pinnedTo: 2 }).invoke(READ)).node).toBe(2);
  expect((await both.open().invoke(READ)).node).toBeUndefined();
  await factory.close();
  const { open } = start({ connectCluster: () => WORKS });
  expect(await open({ pinnedTo: 2 }).invoke(READ)).toEqual({ type: 'ok', value: 5 });
});

test('a client for one node skips nodes without clients, and has its own time to connect', async () => {
  const slow = () => new Promise((resolve) => setTimeout(resolve, 20));
  const write = () => Promise.reject(new Error('no'));
  const { open, requests } = start({ connect: () => slow().then(() => ({ ...WORKS, write })) });
  const session = open({ timeoutMs: 1 });
  for (let i = 0; i < 3; i++) expect((await session.invoke(WRITE)).error).toBe('no');
  expect(requests).toEqual(['0 to 1', '0 to 2', '0 to 1']);
});

test.each(['connect', 'connectCluster'])(
  'the first operation uses what %s opened ahead of it, or else tries again',
  async (name) => {
    const connect = vi.fn(async () => WORKS).mockRejectedValueOnce(new Error('refused'));
    const { open } = start({ [name]: connect });
    const failed = open();
    const connected = open();
    await failed.connect?.();
    await connected.connect?.();
    expect(connect).toHaveBeenCalledTimes(2);
    expect(await connected.invoke(READ)).toMatchObject({ type: 'ok' });
    expect(connect).toHaveBeenCalledTimes(2);
    expect(await failed.invoke(READ)).toMatchObject({ type: 'ok' });
  },
);
