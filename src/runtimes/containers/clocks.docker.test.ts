import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { ClientFactory, NodeAddress } from '../../contract/client-factory.ts';
import type { NodeId } from '../../contract/system.ts';
import { ComposeCluster } from './compose-cluster.ts';
import { baseImage } from './engine/images.ts';
import { skipsDocker } from './machine/testing/skip.ts';

const isSkipped = await skipsDocker('clocks that run too fast or too slow');
const PORT = 8000;

/** Answers each message after half a second. */
const NODE = `
require('net').createServer((socket) => {
  socket.on('data', () => setTimeout(() => socket.write('late'), 500)).on('error', () => {});
}).listen(${PORT});
setInterval(Date.now, 100);
`;

/**
 * Asks the C library for the time, but sleeps in the kernel's sigtimedwait, which keeps the true
 * rate.
 */
const PERL = `
use Socket;
socket(my $server, PF_INET, SOCK_STREAM, 0);
setsockopt($server, SOL_SOCKET, SO_REUSEADDR, 1);
bind($server, sockaddr_in(${PORT}, INADDR_ANY));
listen($server, 9);
my ($signals, $length) = (pack("q", 0), pack("qq", 0, 1e8));
while (1) { time(); syscall(${process.arch === 'arm64' ? 137 : 128}, $signals, 0, $length, 8); }
`;

describe.skipIf(isSkipped)('clocks of a cluster', { tags: 'nightly' }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'test-folder-'));
  const addresses = new Map<string, NodeAddress>();
  const clients: ClientFactory = {
    session: () => ({ invoke: async () => ({ type: 'fail', value: null }) }),
    leads: async (control) => void addresses.set(control.name, control),
    close: async () => {},
  };
  let cluster: ComposeCluster;

  beforeAll(async () => {
    const composeFile = join(folder, 'compose.yaml');
    const services = {
      node: { image: baseImage(), command: ['node', '-e', NODE.replaceAll('$', '$$$$')] },
      redis: { image: 'redis:7.0', command: `redis-server --port ${PORT} --protected-mode no` },
      perl: { image: baseImage(), command: ['perl', '-e', PERL.replaceAll('$', '$$$$')] },
    };
    writeFileSync(composeFile, JSON.stringify({ services }));
    const config = {
      runId: `test-${process.pid}-clocks`,
      nodes: [1, 2, 3],
      nodesFolder: join(folder, 'n'),
      seed: 1,
      clients: 1,
      settings: {},
      powerCuts: false,
      clockProfiles: { 1: 'rate', 2: 'rate', 3: 'rate' } as const,
    };
    const project = { name: 'clocks', composeFile, nodes: Object.keys(services), port: PORT };
    cluster = new ComposeCluster(config, project, clients);
    await cluster.start();
  });

  afterAll(async () => {
    await cluster?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  /** How long a node takes to answer, in ms of true time. */
  function answerMs(name: string, message: string): Promise<number> {
    const { host, port } = addresses.get(name) ?? { host: '', port: 0 };
    const beganMs = performance.now();
    return new Promise((resolve, reject) => {
      const socket = connect({ host, port }, () => socket.write(message));
      socket.on('error', reject);
      socket.on('data', () => {
        socket.destroy();
        resolve(performance.now() - beganMs);
      });
    });
  }

  /**
   * Times an answer, and measures how far the node's clock fell behind meanwhile. An observation
   * shows the clock as the node last read it, which an idle node with a slow clock rarely does. So
   * both observations follow an answer, for which the node has just read its clock.
   */
  async function measureAnswer(node: NodeId, name: string, message: string) {
    const answer = async () => {
      const tookMs = await answerMs(name, message);
      const seen = (await cluster.observe()).find((each) => each.node === node);
      const shownMs = seen?.status?.clock?.monotonicMs ?? Number.NaN;
      return { tookMs, behindMs: (seen?.atNs ?? 0) / 1e6 - shownMs };
    };
    const first = await answer();
    const second = await answer();
    return { tookMs: second.tookMs, lostMs: second.behindMs - first.behindMs };
  }

  test.each([
    { node: 1, name: 'node', message: 'hello' },
    { node: 2, name: 'redis', message: 'BLPOP nothing 0.5\r\n' },
  ])(
    '$name runs at another rate, with its timers, until the cluster heals',
    async ({ node, name, message }) => {
      await cluster.skew(node, { rate: 0.2 });
      const slow = await measureAnswer(node, name, message);
      expect(slow.tookMs).toBeGreaterThan(2400);
      expect(slow.lostMs).toBeGreaterThan(0.8 * 2400);
      await cluster.heal();
      const healed = await measureAnswer(node, name, message);
      expect(healed.tookMs).toBeGreaterThan(480);
      expect(healed.lostMs).toBeCloseTo(0, 1);
      expect((await cluster.observe())[node - 1]?.wallOffsetMs).toBe(0);
    },
  );

  test('a program whose timers would not follow its clock is refused by name', async () => {
    await expect(cluster.checkClocks()).rejects.toThrow(
      /^the clock of perl cannot run too fast or too slow, because its program sets no timers/,
    );
  });
});
