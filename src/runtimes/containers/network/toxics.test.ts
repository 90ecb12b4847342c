import { once } from 'node:events';
import { createServer, globalAgent } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { findStreams, Toxics } from './toxics.ts';

describe('findStreams', () => {
  test('requests flow upstream on the sender’s connections, replies downstream on the receiver’s', () => {
    expect(findStreams([{ from: 1, to: 2, carries: 'both' }])).toEqual([
      { proxy: 'n1-n2', stream: 'upstream' },
      { proxy: 'n2-n1', stream: 'downstream' },
    ]);
    expect(findStreams([{ from: 1, to: 2, carries: 'replies' }])).toEqual([
      { proxy: 'n2-n1', stream: 'downstream' },
    ]);
  });

  test('nodes never connect to a client', () => {
    expect(findStreams([{ from: 'c1', to: 2, carries: 'both' }])).toEqual([
      { proxy: 'c1-n2', stream: 'upstream' },
    ]);
    expect(findStreams([{ from: 2, to: 'c1', carries: 'both' }])).toEqual([
      { proxy: 'c1-n2', stream: 'downstream' },
    ]);
  });

  test('each stream is listed once', () => {
    const streams = findStreams([
      { from: 1, to: 2, carries: 'both' },
      { from: 1, to: 2, carries: 'requests' },
    ]);
    expect(streams).toHaveLength(2);
  });
});

const STREAMS = [{ proxy: 'p', stream: 'upstream' }] as const;

/** A mock of Toxiproxy with one proxy, whose upstream has port 2. */
async function setUp() {
  const stored = new Map<string, object>();
  const mock = {
    list: async (): Promise<object> => ({ p: { toxics: [...stored.values()] } }),
    error: '',
    interrupted: [] as string[],
    clogged: new Set<number>(),
  };
  const server = createServer(async (request, response) => {
    const body = JSON.parse((await text(request)) || '{}');
    if (mock.error) return response.writeHead(409).end(mock.error);
    if (request.method === 'GET' && request.url === '/proxies')
      return response.end(JSON.stringify(await mock.list()));
    if (typeof body.toxicity === 'string') response.statusCode = 400;
    else if (stored.has(body.name)) mock.interrupted.push(body.name);
    if (body.type === 'latency') stored.set(body.name, body);
    return response.end(JSON.stringify({ name: 'p', ...body }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  // No call times out unless the test advances the time.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => {
    vi.useRealTimers().restoreAllMocks();
    server.close().closeAllConnections();
  });
  const { port } = server.address() as AddressInfo;
  const toxics = new Toxics(`http://127.0.0.1:${port}`, async () => ({
    local: new Set(),
    remote: mock.clogged,
  }));
  await toxics.populate({ proxies: [{ name: 'p', port: 1, upstream: 'n1:2' }] });
  return { toxics, mock };
}

test('a delay that ends during a hold is interrupted as soon as data can flow', async () => {
  const { toxics, mock } = await setUp();
  await toxics.inject(STREAMS, { kind: 'slow', latencyMs: 4000, jitterMs: 0 });
  await toxics.inject(STREAMS, { kind: 'hold' });
  await toxics.heal(STREAMS, 'slow');
  expect(mock.interrupted).toEqual([]);
  await toxics.healAll();
  expect(mock.interrupted).toEqual(['stop_upstream', 'slow_upstream']);
});

test('a delay that ends on a clogged stream is interrupted when the receiver reads again', async () => {
  const { toxics, mock } = await setUp();
  await toxics.inject(STREAMS, { kind: 'slow', latencyMs: 4000, jitterMs: 0 });
  mock.clogged.add(2);
  await toxics.healAll();
  expect([mock.interrupted, toxics.isLagging]).toEqual([[], true]);
  mock.clogged.clear();
  await toxics.release();
  expect([mock.interrupted, toxics.isLagging]).toEqual([['slow_upstream'], false]);
});

test('no call takes a way that can lead through an HTTP proxy', async () => {
  const ways = [vi.spyOn(globalThis, 'fetch'), vi.spyOn(globalAgent, 'createConnection' as never)];
  const { toxics } = await setUp();
  await toxics.version();
  await toxics.remove('p');
  for (const way of ways) expect(way).not.toHaveBeenCalled();
});

describe('a Toxiproxy that misbehaves', () => {
  test('is noticed if it is stuck, although it still reports its version', async () => {
    const { toxics, mock } = await setUp();
    mock.list = () => new Promise(() => {});
    await Promise.all([
      expect(toxics.version()).rejects.toThrow('timeout'),
      vi.runAllTimersAsync(),
    ]);
  });

  test('is noticed if it ignores a change', async () => {
    const { toxics, mock } = await setUp();
    const before = await mock.list();
    mock.list = async () => before;
    await expect(toxics.inject(STREAMS, { kind: 'block' })).rejects.toThrow(
      "did not change the toxic 'stop_upstream'",
    );
  });

  test('gives its reason for an error', async () => {
    const { toxics, mock } = await setUp();
    mock.error = 'toxic not found';
    await expect(toxics.inject(STREAMS, { kind: 'block' })).rejects.toThrow(
      /^Toxiproxy failed: toxic not found$/,
    );
  });
});
