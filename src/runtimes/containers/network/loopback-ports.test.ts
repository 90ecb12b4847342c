import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { openLoopbackPorts } from './loopback-ports.ts';

/** Opens two ports, which both lead to this server. */
async function setUp(serve: (socket: Socket) => void) {
  const server = createServer(serve).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const onward = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const loopbackPorts = await openLoopbackPorts(
    [onward, { ...onward, header: 'to n2: ' }],
    () => {},
  );
  onTestFinished(() => void server.close());
  onTestFinished(loopbackPorts.close);
  return { server, open: (i: number) => connect(loopbackPorts.ports[i] ?? 0, '127.0.0.1') };
}

test('each port sends its header first, and a client that has closed its side gets the answer', async () => {
  const { open } = await setUp((socket) => socket.pipe(socket));
  expect(await text(open(0).end('hello'))).toBe('hello');
  expect(await text(open(1).end('hello'))).toBe('to n2: hello');
});

test('a connection ends if the other half is reset or refused', async () => {
  const { server, open } = await setUp((socket) => socket.resetAndDestroy());
  expect(await text(open(0))).toBe('');
  server.close();
  expect(await text(open(0))).toBe('');
});
