import { once } from 'node:events';
import http2 from 'node:http2';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { Random } from '../../../../base/random.ts';
import type { NodeAddress } from '../../../../contract/client-factory.ts';
import { deriveTimeouts } from '../../timeouts.ts';
import { UserClientFactory } from '../factory.ts';
import type { UserClient } from '../user-client.ts';

async function listen(
  server: Server = createServer((socket) => socket.on('error', () => {}).resume()),
) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { name: 'db1', host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

/** A run in which `setup`, two client hosts and then `leads` each use the client once. */
async function run(client: Partial<UserClient>, create?: () => Server) {
  const store = { nodes: ['db1'], port: 80, timeouts: deriveTimeouts(30_000) };
  const factory = new UserClientFactory({ name: 'a.js', close: () => {}, ...client }, {}, store);
  const control = await listen(create?.());
  await factory.setUpStore([control], new AbortController().signal);
  for (const link of [await listen(create?.()), await listen(create?.())]) {
    const options = { home: 1, timeoutMs: 30_000, random: new Random(1) };
    const session = factory.session([link], options, () => {});
    expect(await session.invoke({ f: 'write', key: 'x', value: 1 })).toMatchObject({ type: 'ok' });
  }
  await factory.leads(control);
  await factory.close();
  return factory;
}

function open({ host, port }: Omit<NodeAddress, 'name'>): Socket {
  const socket = connect(port, host).on('error', () => {});
  onTestFinished(() => void socket.destroy());
  return socket;
}

const use = (socket: Socket | undefined) => ({
  read: async () => null,
  write: async () => socket?.write('x'),
});

test('the functions of a module share its state, and that alone is no sharing of links', async () => {
  const state = { table: '', connections: 0 };
  const { linkSharing } = await run({
    setup: async (node) => {
      state.table = 'made';
      open(node).write('x');
    },
    connect: (node) => {
      if (state.table === 'made') state.connections += 1;
      return use(open(node));
    },
    leads: async (node) => open(node).write('x'),
  });
  expect([state.connections, linkSharing]).toEqual([2, undefined]);
});

test.each(['connect', 'connectCluster'])('one socket for every %s is noticed', async (way) => {
  let socket: Socket | undefined;
  const connectOnce = (node: NodeAddress) => {
    socket ??= open(way === 'connect' ? node : { host: 'db1', port: 80 });
    return use(socket);
  };
  expect((await run({ [way]: connectOnce })).linkSharing).toBe('between clients');
});

test('a client that uses the address of setup is noticed', async () => {
  let address: NodeAddress;
  const setup = async (node: NodeAddress) => (address = node);
  const { linkSharing } = await run({ setup, connect: () => use(open(address)) });
  expect(linkSharing).toBe('client uses control');
});

test("leads that uses a client's socket is noticed", async () => {
  let socket: Socket;
  const { linkSharing } = await run({
    connect: (node) => {
      socket = open(node);
      return use(socket);
    },
    leads: async () => socket.write('x'),
  });
  expect(linkSharing).toBe('control uses client');
});

test.each([
  [true, 'between clients'],
  [false, undefined],
])('a session of HTTP/2 that is shared (%s) is noticed', async (isShared, expected) => {
  const sessions: http2.ClientHttp2Session[] = [];
  onTestFinished(() => {
    for (const session of sessions) session.destroy();
  });
  const connectCluster = () => {
    if (!isShared || sessions.length === 0) sessions.push(http2.connect('http://db1:80'));
    const session = sessions.at(-1)?.on('error', () => {}) as http2.ClientHttp2Session;
    return { read: async () => null, write: () => once(session.request().resume(), 'end') };
  };
  const create = () => http2.createServer((_, response) => response.end());
  expect((await run({ connectCluster }, create)).linkSharing).toBe(expected);
});

test('an outside connection is known in each run that uses it, also from a pool', async () => {
  const outside = await listen();
  let socket: Socket | undefined;
  const connectOnce = () => {
    socket ??= open(outside);
    return use(socket);
  };
  for (let i = 0; i < 2; i++) {
    const factory = await run({ connect: connectOnce });
    const address = `127.0.0.1:${outside.port}`;
    expect(factory.listOutsideConnections()).toEqual([{ from: null, address }]);
    expect(factory.linkSharing).toBeUndefined();
  }
});
