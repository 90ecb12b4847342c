import { connect, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { ClientReply, ClientRequest } from '../../protocol.ts';
import { ClientPort } from './client-port.ts';
import { encodeFrame, FrameDecoder } from './frames.ts';

const HOST = '127.0.0.1';

interface Asked {
  readonly clientHost: string;
  readonly request: ClientRequest;
  readonly reply: (reply: ClientReply) => void;
}

let requests: Asked[];
let batches: number;
let port: ClientPort;
let socket: Socket;
let received: unknown[];

beforeEach(async () => {
  requests = [];
  batches = 0;
  port = new ClientPort({
    id: 1,
    sendLater: process.nextTick,
    onRequest: (clientHost, request, reply) => requests.push({ clientHost, request, reply }),
    onBatchEnd: () => {
      batches += 1;
    },
  });
  socket = connect({ host: HOST, port: await port.open({ host: HOST, port: 0 }, 3) });
  received = [];
  const decoder = new FrameDecoder();
  socket.on('data', (chunk) => received.push(...decoder.push(chunk).map(({ value }) => value)));
});

afterEach(() => {
  socket.destroy();
  port.close();
});

const send = (...values: unknown[]): boolean =>
  socket.write(Buffer.concat(values.map((value) => encodeFrame(value))));

const ok = (value: number): ClientReply => ({ ok: true, node: 1, value, logIndex: 1, term: 1 });

describe('ClientPort', () => {
  test('sends hello first, then answers in any order by id', async () => {
    await vi.waitFor(() => expect(received).toEqual([{ hello: 1, incarnation: 3 }]));
    const get = { op: 'get', key: 'x' };
    send({ hello: 'c1' }, { id: 1, command: get }, { id: 2, session: 4, seq: 2, command: get });
    await vi.waitFor(() => expect(requests).toHaveLength(2));
    expect(batches).toBe(1);
    expect(requests[0]).toMatchObject({ clientHost: 'c1', request: { command: get } });
    expect(requests[1]?.request).toEqual({ session: 4, seq: 2, command: get });
    requests[1]?.reply(ok(22));
    requests[0]?.reply(ok(11));
    await vi.waitFor(() =>
      expect(received.slice(1)).toEqual([
        { id: 2, ...ok(22) },
        { id: 1, ...ok(11) },
      ]),
    );
  });

  test('answers a malformed request and continues with the others', async () => {
    send(
      { hello: 'c1' },
      { id: 'a', command: { op: 'cas', key: 'x', from: 1 } },
      { id: 'b', command: { op: 'drop' } },
      { id: 'c', session: -1, command: { op: 'open' } },
    );
    await vi.waitFor(() => expect(received).toHaveLength(4));
    const refused = { ok: false, node: 1, error: 'bad_request', definite: true };
    expect(received.slice(1)).toEqual([
      { id: 'a', ...refused, message: 'command.to is missing' },
      { id: 'b', ...refused, message: expect.stringContaining('command.op must be') },
      { id: 'c', ...refused, message: 'session must be an integer, at least 0' },
    ]);
    expect(requests).toEqual([]);
  });

  test('refuses too many requests as busy and a large one as too_large', async () => {
    const command = { op: 'get', key: 'x' };
    send({ hello: 'c1' }, ...Array.from({ length: 1025 }, (_, id) => ({ id, command })));
    await vi.waitFor(() => expect(received).toHaveLength(2));
    expect(received[1]).toMatchObject({ id: 1024, error: 'busy', definite: true });
    send({ id: 'big', command: { op: 'put', key: 'x', value: 'y'.repeat(1024 * 1024) } });
    await vi.waitFor(() => expect(received[2]).toMatchObject({ id: 'big', error: 'too_large' }));
    expect(requests).toHaveLength(1024);
  });

  test.each([
    ['no hello', [{ id: 1, command: { op: 'open' } }]],
    ['no id', [{ hello: 'c1' }, { command: { op: 'open' } }]],
  ])('closes a connection that sends %s, because there is nobody to answer', async (_, values) => {
    send(...values);
    await new Promise((resolve) => socket.on('close', resolve));
    expect(requests).toEqual([]);
  });
});
