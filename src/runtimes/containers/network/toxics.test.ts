import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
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

describe('a Toxiproxy that misbehaves', () => {
  /** It accepts every call, and changes nothing. */
  async function setUp(list: () => Promise<object>): Promise<Toxics> {
    const server = createServer(async ({ method, url }, response) => {
      response.end(JSON.stringify(method === 'GET' && url === '/proxies' ? await list() : {}));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    // No call times out unless the test advances the time.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => {
      vi.useRealTimers();
      server.close().closeAllConnections();
    });
    const { port } = server.address() as AddressInfo;
    const toxics = new Toxics(`http://127.0.0.1:${port}`, async () => ({
      local: new Set(),
      remote: new Set(),
    }));
    await toxics.populate({ proxies: [{ name: 'p', port: 1, upstream: 'n1:1' }] });
    return toxics;
  }

  test('is noticed if it is stuck, although it still reports its version', async () => {
    const toxics = await setUp(() => new Promise(() => {}));
    await Promise.all([
      expect(toxics.version()).rejects.toThrow('timeout'),
      vi.runAllTimersAsync(),
    ]);
  });

  test('is noticed if it ignores a change', async () => {
    const listed = ['slow', 'stop', 'buffer'].map((stage) => ({
      name: `${stage}_upstream`,
      attributes: { latency: 0 },
    }));
    const toxics = await setUp(async () => ({ p: { toxics: listed } }));
    await expect(
      toxics.inject([{ proxy: 'p', stream: 'upstream' }], { kind: 'block' }),
    ).rejects.toThrow("did not change the toxic 'stop_upstream'");
  });
});
