import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { OfferedRequests } from '../../../base/offered-requests.ts';
import { RealClock } from '../../../base/real-clock.ts';
import { ClientPort } from '../../../store/server/host/network/client-port.ts';
import { listen } from '../../../store/server/host/network/listen.ts';
import type { ClientReply, ClientRequest } from '../../../store/server/protocol.ts';
import { DockerClient } from './clients.ts';

const HOST = '127.0.0.1';
const GET = { command: { op: 'get', key: 'x' } } as const;

interface Asked {
  readonly clientHost: string;
  readonly request: ClientRequest;
  readonly reply: (reply: ClientReply) => void;
}

let asked: Asked[];
let onAsked: (asked: Asked) => void;
let node: ClientPort;
let port: number;
let offered: OfferedRequests;
let client: DockerClient;
let other: Server | null;

const ok = (value: number): ClientReply => ({ ok: true, node: 1, value, logIndex: 1, term: 1 });

beforeEach(async () => {
  // A request times out only when the test says so.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  asked = [];
  other = null;
  offered = new OfferedRequests();
  onAsked = () => {};
  node = newNode();
  port = await node.open({ host: HOST, port: 0 }, 1);
  client = clientOf(port);
});

afterEach(() => {
  client.close();
  node.close();
  other?.close();
  vi.useRealTimers();
});

function newNode(): ClientPort {
  return new ClientPort({
    id: 1,
    sendLater: process.nextTick,
    onRequest: (clientHost, request, reply) => {
      asked.push({ clientHost, request, reply });
      onAsked({ clientHost, request, reply });
    },
    onBatchEnd: () => {},
  });
}

function clientOf(to: number): DockerClient {
  return new DockerClient(new RealClock(), 'c2', new Map([[1, to]]), (node) =>
    offered.add('c2', node),
  );
}

describe('DockerClient', () => {
  test('introduces itself, and matches answers that arrive out of order', async () => {
    onAsked = () => {
      if (asked.length === 2) {
        asked[1]?.reply(ok(2));
        asked[0]?.reply(ok(1));
      }
    };
    const replies = await Promise.all([client.request(1, GET, 1000), client.request(1, GET, 1000)]);
    expect(replies).toEqual([ok(1), ok(2)].map((reply) => expect.objectContaining(reply)));
    expect(asked.map(({ clientHost }) => clientHost)).toEqual(['c2', 'c2']);
    expect(offered.to(1)).toEqual({ c2: 2 });
  });

  test('sends nothing if the node does not say hello', async () => {
    // The first request meets a silent server, as if the node were paused. During the second, the
    // server closes the connection, as if the node had died.
    other = createServer();
    client = clientOf(await listen(other, { host: HOST, port: 0 }));
    const nothing = { ok: false, error: 'no_connection', definite: true };
    const first = client.request(1, GET, 50);
    const [socket] = await once(other, 'connection');
    await vi.advanceTimersByTimeAsync(50);
    expect(await first).toEqual(nothing);
    const second = client.request(1, GET, 1000);
    socket.destroy();
    expect(await second).toEqual(nothing);
    expect(offered.to(1)).toEqual({});
  });

  test('sends nothing if nobody listens', async () => {
    node.close();
    const reply = await client.request(1, GET, 1000);
    expect(reply).toEqual({ ok: false, error: 'no_connection', definite: true });
  });

  test('reports a timeout without an answer, and ignores an answer that comes later', async () => {
    onAsked = () => vi.advanceTimersByTime(50);
    expect(await client.request(1, GET, 50)).toEqual({
      ok: false,
      error: 'timeout',
      definite: false,
    });
    expect(offered.to(1)).toEqual({ c2: 1 });
    asked[0]?.reply(ok(1));
    onAsked = ({ reply }) => reply(ok(2));
    expect(await client.request(1, GET, 1000)).toMatchObject(ok(2));
  });

  test('reports an unknown outcome if the connection is lost, and reconnects for the next request', async () => {
    onAsked = () => node.close();
    expect(await client.request(1, GET, 1000)).toEqual({
      ok: false,
      error: 'connection_lost',
      definite: false,
    });
    onAsked = ({ reply }) => reply(ok(3));
    node = newNode();
    await node.open({ host: HOST, port }, 2);
    expect(await client.request(1, GET, 1000)).toMatchObject(ok(3));
  });
});
