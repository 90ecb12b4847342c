import { connect, createServer, type Server, type Socket } from 'node:net';
import { afterEach, describe, expect, test, vi } from 'vitest';
import type { AppendReply, RaftMessage, VoteRequest } from '../../../raft/messages.ts';
import { encodeFrame, FrameDecoder } from './frames.ts';
import { listen } from './listen.ts';
import { Peers } from './peers.ts';
import { freePort } from './testing/free-port.ts';

const HOST = '127.0.0.1';
const resources: { close(): void }[] = [];

afterEach(() => {
  for (const thing of resources.splice(0)) thing.close();
});

/** One node, and the messages that it receives. */
function peersOf(id: number, addresses: [number, number][]): { peers: Peers; received: unknown[] } {
  const received: unknown[] = [];
  const peers = new Peers({
    id,
    addresses: new Map(addresses.map(([peer, port]) => [peer, { host: HOST, port }])),
    electionTimeoutMs: 200,
    randomInt: (limit) => limit - 1,
    sendLater: process.nextTick,
    onMessage: (from, message) => received.push([from, message]),
    onBatchEnd: () => {},
  });
  resources.push(peers);
  return { peers, received };
}

const vote = (term: number): VoteRequest => ({
  type: 'voteRequest',
  isTransfer: false,
  term,
  lastLogIndex: 0,
  lastLogTerm: 0,
});

const reply: AppendReply = {
  type: 'appendReply',
  term: 1,
  success: true,
  matchIndex: 1,
  rejectedIndex: 0,
  conflictTerm: 0,
  conflictIndex: 0,
  readRound: 0,
};

/** Two connected nodes. */
async function pair(): Promise<{
  first: ReturnType<typeof peersOf>;
  second: typeof first;
  port1: number;
}> {
  const port1 = await freePort();
  const port2 = await freePort();
  const first = peersOf(1, [[2, port2]]);
  const second = peersOf(2, [[1, port1]]);
  await first.peers.open({ host: HOST, port: port1 }, 1);
  await second.peers.open({ host: HOST, port: port2 }, 1);
  return { first, second, port1 };
}

describe('Peers', () => {
  test('delivers requests and replies, even if sent before the connection', async () => {
    const port1 = await freePort();
    const port2 = await freePort();
    const first = peersOf(1, [[2, port2]]);
    first.peers.send(2, vote(1));
    const second = peersOf(2, [[1, port1]]);
    await first.peers.open({ host: HOST, port: port1 }, 1);
    // The peer starts late, so this node must keep trying to connect.
    setTimeout(() => void second.peers.open({ host: HOST, port: port2 }, 1), 100);
    await vi.waitFor(() => expect(second.received).toEqual([[1, vote(1)]]));
    second.peers.send(1, reply);
    await vi.waitFor(() => expect(first.received).toEqual([[2, reply]]));
  });

  test('sends a reply on the connection that the peer opened, or drops it', async () => {
    const { first, port1 } = await pair();
    const raw = connect({ host: HOST, port: port1 });
    resources.push({ close: () => raw.destroy() });
    const seen = framesOf(raw);
    raw.write(encodeFrame({ hello: 2, incarnation: 5 }));
    raw.write(encodeFrame(vote(7)));
    await vi.waitFor(() => expect(first.received).toContainEqual([2, vote(7)]));
    first.peers.send(2, reply);
    await vi.waitFor(() => expect(seen).toEqual([{ hello: 1, incarnation: 1 }, reply]));
    expect(first.peers.dropped).toBe(0);
    first.peers.send(3, reply);
    expect(first.peers.dropped).toBe(1);
  });

  test('still replies after the hello of a dead connection has come late', async () => {
    const { first, second, port1 } = await pair();
    second.peers.send(1, vote(1));
    await vi.waitFor(() => expect(first.received).toHaveLength(1));
    const late = connect({ host: HOST, port: port1 });
    late.end(encodeFrame({ hello: 2, incarnation: 1 }));
    await new Promise((resolve) => late.resume().on('close', resolve));
    second.peers.send(1, vote(2));
    await vi.waitFor(() => expect(first.received).toHaveLength(2));
    first.peers.send(2, reply);
    await vi.waitFor(() => expect(second.received).toEqual([[1, reply]]));
  });

  test('closes connections from unknown nodes and with invalid frames', async () => {
    const { first, port1 } = await pair();
    for (const bytes of [encodeFrame({ hello: 9 }), Buffer.from('GET / HTTP/1.1\r\n\r\n')]) {
      const raw = connect({ host: HOST, port: port1 });
      raw.write(bytes);
      raw.resume();
      await new Promise((resolve) => raw.on('close', resolve));
    }
    expect(first.received).toEqual([]);
  });

  test('reconnects within a fraction of the election timeout', async () => {
    const sockets: Socket[] = [];
    const server: Server = createServer((socket) => {
      sockets.push(socket);
      socket.resume();
      // Like a proxy in front of a dead node: accepts, sends nothing, closes.
      if (sockets.length < 8) socket.destroy();
    });
    resources.push(server);
    const port = await listen(server, { host: HOST, port: 0 });
    const first = peersOf(1, [[2, port]]);
    const timers = vi.spyOn(globalThis, 'setTimeout');
    await first.peers.open({ host: HOST, port: 0 }, 1);
    await vi.waitFor(() => expect(sockets).toHaveLength(8), { interval: 5 });
    const waits = timers.mock.calls.map(([, ms]) => ms ?? 0);
    timers.mockRestore();
    // A fifth of the election timeout, which is 200 ms. Checks the requested delays, because real
    // ones depend on the load of the machine.
    const backOffs = waits.filter((ms) => ms < 200);
    expect(backOffs.length).toBeGreaterThanOrEqual(7);
    expect(Math.max(...backOffs)).toBeLessThanOrEqual(40);
    for (const socket of sockets) socket.destroy();
  });

  test('limits the number of waiting messages and drops the oldest', async () => {
    const port = await freePort();
    const first = peersOf(1, [[2, port]]);
    for (let term = 1; term <= 300; term++) first.peers.send(2, vote(term));
    expect(first.peers.dropped).toBe(300 - 256);
    const second = peersOf(2, [[1, port]]);
    await second.peers.open({ host: HOST, port }, 1);
    await first.peers.open({ host: HOST, port: 0 }, 1);
    await vi.waitFor(() => expect(second.received).toHaveLength(256));
    expect((second.received[0] as [number, RaftMessage])[1].term).toBe(45);
  });
});

function framesOf(socket: Socket): unknown[] {
  const seen: unknown[] = [];
  const decoder = new FrameDecoder();
  socket.on('data', (chunk) => seen.push(...decoder.push(chunk).map(({ value }) => value)));
  return seen;
}
