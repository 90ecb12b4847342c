import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type NetConnectOpts } from 'node:net';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from '../../../../cli/testing/command.ts';
import { parseAllowedAddress } from '../../../../contract/outside.ts';
import { AddressGuard } from './address-guard.ts';
import { ClientGuard } from './client-guard.ts';

/** A server beyond the run, on a port of this machine or on a Unix socket. */
async function listen(path?: string) {
  const onConnection = vi.fn();
  const server = createServer((socket) => onConnection(socket.destroy()));
  await once(path ? server.listen(path) : server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { port: (server.address() as AddressInfo).port, onConnection };
}

/** `attempt` runs code as a client, and gives `connected` or the message of its error. */
function startGuard(listed?: readonly string[], publishedPort?: number, addresses: string[] = []) {
  const outside = listed?.flatMap((text) => parseAllowedAddress(text) ?? []);
  const guard = new ClientGuard('client.js', { nodes: ['db1'], outside });
  onTestFinished(() => guard.close());
  const ports = publishedPort ? [{ port: publishedPort, service: 'db1', target: 5432 }] : [];
  guard.addresses.ownCopy = { ports, addresses };
  const attempt = async (action: () => Promise<unknown>) => {
    const client = guard.protect({ name: 'client.js', close: () => {}, setup: action });
    const given = { name: 'db1', host: '127.0.0.1', port: 7, settings: {}, nodes: [] };
    return await client.setup?.(given).then(
      () => 'connected',
      (error: Error) => error.message,
    );
  };
  const dial = (options: NetConnectOpts) =>
    attempt(async () => {
      const socket = connect(options);
      await once(socket, 'connect');
      socket.destroy();
    });
  return { guard, attempt, dial };
}

/** Stands for a name server that knows every name as this machine. */
const lookup = (_: string, { all }: { all?: boolean }, done: (...answer: unknown[]) => void) =>
  all ? done(null, [{ address: '127.0.0.1', family: 4 }]) : done(null, '127.0.0.1', 4);

const toOptions = (host: string, port: number) =>
  ({ host, port, ...(host.endsWith('.test') && { lookup }) }) as NetConnectOpts;

test.each([
  [undefined, '127.0.0.1'],
  ['127.0.0.1', '127.0.0.1'],
  ['127.0.0.1:PORT', '127.0.0.1'],
  ['127.0.0.0/8:PORT', '127.0.0.1'],
  ['auth.test', 'AUTH.test'],
  ['127.0.0.0/8', 'auth.test'],
  ['localhost:PORT', '127.0.0.1'],
])('with the entry %s, a client reaches %s, and that is known', async (entry, host) => {
  const { port } = await listen();
  const { guard, dial } = startGuard(entry ? [entry.replace('PORT', `${port}`)] : undefined);
  expect(await dial(toOptions(host, port))).toBe('connected');
  expect(guard.listOutsideConnections()).toEqual([{ from: null, address: `${host}:${port}` }]);
});

test.each([
  [[], '127.0.0.1'],
  [[], 'auth.test'],
  [['127.0.0.1:1', '127.0.0.2', '127.0.1.0/24'], '127.0.0.1'],
  [['127.0.1.0/24', 'other.test'], 'auth.test'],
  [['localhost'], '127.0.0.2'],
])('with the list %j, a client is refused %s', async (listed, host) => {
  const { port, onConnection } = await listen();
  const { guard, dial } = startGuard(listed);
  const address = `${host}:${port}`;
  expect(await dial(toOptions(host, port))).toBe(
    `splitbrain refused ${address}, which 'outside' in splitbrain.yaml does not list`,
  );
  expect(guard.listOutsideConnections()).toEqual([{ from: null, address, refusal: 'not listed' }]);
  expect(onConnection).not.toHaveBeenCalled();
});

test('a store that works excuses the refusal of an unlisted address, but not that of the own copy', async () => {
  const [unlisted, own] = await Promise.all([listen(), listen()]);
  const { guard, dial } = startGuard([], own.port);
  for (const { port } of [unlisted, own]) await dial(toOptions('127.0.0.1', port));
  guard.addresses.forgetUnlisted();
  expect([...guard.addresses.refusals]).toEqual([expect.stringContaining('publishes for db1')]);
  expect(guard.listOutsideConnections()).toHaveLength(2);
});

test.each(['127.0.0.1', '127.1', '2130706433', '::ffff:7f00:1', 'LOCALHOST', 'alias.test'])(
  "the user's own copy is refused as %s, with any list",
  async (host) => {
    const { port, onConnection } = await listen();
    for (const listed of [undefined, ['127.0.0.0/8', 'localhost', 'alias.test']]) {
      const { guard, dial } = startGuard(listed, port);
      expect(await dial(toOptions(host, port))).toMatch(/the compose file publishes for db1:5432/);
      expect(guard.listOutsideConnections()).toMatchObject([{ refusal: 'own copy' }]);
      expect(guard.addresses.others.size).toBe(0);
    }
    expect(onConnection).not.toHaveBeenCalled();
  },
);

test.each(['127.0.0.1', '127.1', '::ffff:7f00:1', 'alias.test'])(
  "no list allows a container of the user's own copy as %s",
  async (host) => {
    const { port, onConnection } = await listen();
    for (const listed of [undefined, ['127.0.0.0/8', 'alias.test']]) {
      const { guard, dial } = startGuard(listed, undefined, ['127.0.0.1']);
      expect(await dial(toOptions(host, port))).toMatch(/an address of your own copy/);
      expect(guard.listOutsideConnections()).toMatchObject([{ refusal: 'own copy' }]);
    }
    expect(onConnection).not.toHaveBeenCalled();
  },
);

test("the addresses of the user's own copy are refused before a cluster has started", async () => {
  const findOwnCopy = async () => ({ ports: [], addresses: ['10.9.0.3'] });
  const guard = new AddressGuard({ nodes: [] }, findOwnCopy);
  const check = (host: string) => {
    const route = guard.route({ protocol: 'tcp', host, port: 80 });
    return route.type === 'undecided' && route.check(async () => [host]);
  };
  expect(await check('10.9.0.3')).toMatch(/an address of your own copy/);
  expect(await check('10.9.0.4')).toBeNull();
});

test('a published port is no reason to refuse the same port of another machine', async () => {
  const { guard } = startGuard(undefined, 5432);
  const route = guard.addresses.route({ protocol: 'tcp', host: 'far.test', port: 5432 });
  expect(route.type === 'undecided' && (await route.check(async () => ['192.0.2.1']))).toBeNull();
});

test('TLS from a timer is refused too, and code that is not the client is left alone', async () => {
  const { port } = await listen();
  const { attempt } = startGuard([]);
  const later = async () => {
    await new Promise((resolve) => setTimeout(resolve));
    await once(connectTls(port, '127.0.0.1'), 'connect');
  };
  expect(await attempt(later)).toMatch(/^splitbrain refused/);
  const socket = connect(port, '127.0.0.1');
  await once(socket, 'connect');
  socket.destroy();
});

test("a Unix socket counts as 'localhost'", async () => {
  const { path: folder, remove } = temporaryFolder();
  onTestFinished(remove);
  const path = join(folder, 's');
  const { onConnection } = await listen(path);
  const address = `localhost (socket ${path})`;
  expect(await startGuard(['localhost:80']).dial({ path })).toContain(`refused ${address}`);
  expect(onConnection).not.toHaveBeenCalled();
  const { guard, dial } = startGuard(['localhost']);
  expect(await dial({ path })).toBe('connected');
  expect(guard.listOutsideConnections()).toEqual([{ from: null, address }]);
});

test.each(['send', 'send a part', 'connect'])('UDP obeys the list with %s', async (way) => {
  const server = createSocket('udp4').bind(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address();
  const send = (message: string) => async () => {
    const socket = createSocket('udp4');
    await new Promise<void>((resolve, reject) => {
      const done = (error?: Error | null) => (error ? reject(error) : resolve());
      if (way === 'send') socket.send(message, port, done);
      else if (way === 'send a part') socket.send(message, 0, message.length, port, '127.1', done);
      else
        socket
          .on('error', reject)
          .on('connect', () => socket.send(message, done))
          .connect(port);
    }).finally(() => socket.close());
  };
  const received = once(server, 'message');
  expect(await startGuard([]).attempt(send('refused'))).toMatch(/^splitbrain refused 127/);
  const { guard, attempt } = startGuard(['127.0.0.0/8']);
  expect(await attempt(send('allowed'))).toBe('connected');
  expect(String((await received)[0])).toBe('allowed');
  expect(guard.listOutsideConnections()).toHaveLength(1);
});
