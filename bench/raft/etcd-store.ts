import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { NODES, type Runtime, type Store } from './cluster.ts';
import type { Etcd } from './etcd-build.ts';
import { GatewayTarget } from './gateway-target.ts';
import { type Figures, LOAD, makeKey } from './load.ts';
import { eventually } from './processes.ts';

export const ETCD_PORTS: readonly string[] = ['peer', 'client'];

/** An etcd cluster. */
export interface EtcdStore extends Store {
  /** Measures with etcd's own benchmark tool, with the same number of clients and connections. */
  ownClient(operation: 'put' | 'get', total: number): Promise<Figures>;
}

/** Starts three etcd nodes with default settings. */
export async function startEtcd(etcd: Etcd, runtime: Runtime): Promise<EtcdStore> {
  const peerOf = (id: number) => `http://${runtime.hostOf(id)}:${runtime.portInside(id, 'peer')}`;
  const clientOf = (id: number) =>
    `http://${runtime.hostOf(id)}:${runtime.portInside(id, 'client')}`;
  for (const id of NODES) {
    const listen = `http://${runtime.listenHost}`;
    const options = {
      name: `n${id}`,
      'data-dir': `${runtime.dataFolder(id)}/etcd`,
      'listen-peer-urls': `${listen}:${runtime.portInside(id, 'peer')}`,
      'initial-advertise-peer-urls': peerOf(id),
      'listen-client-urls': `${listen}:${runtime.portInside(id, 'client')}`,
      'advertise-client-urls': clientOf(id),
      'initial-cluster': NODES.map((node) => `n${node}=${peerOf(node)}`).join(','),
      'log-level': 'warn',
    };
    const args = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
    await runtime.start(id, { program: etcd.server, args, env: {} });
  }
  const urls = NODES.map((id) => `http://127.0.0.1:${runtime.portOutside(id, 'client')}`);
  const leader = () => eventually('a leader of etcd', () => leaderAmong(urls));
  await leader();
  // Docker publishes a port before the node behind it listens.
  await eventually('all nodes of etcd', () => Promise.all(urls.map(walSyncs)));
  return {
    target: async () => new GatewayTarget(Number(new URL(await leader()).port)),
    syncs: async () => {
      const counts = await Promise.all(urls.map(walSyncs));
      return counts.reduce((sum, count) => sum + count, 0);
    },
    ownClient: async (operation, total) =>
      runOwnClient(etcd.benchmark, await leader(), operation, total),
  };
}

async function leaderAmong(urls: readonly string[]): Promise<string | null> {
  for (const url of urls) {
    const response = await fetch(`${url}/v3/maintenance/status`, { method: 'POST', body: '{}' });
    const status = (await response.json()) as {
      readonly header: { readonly member_id: string };
      readonly leader?: string;
    };
    if (status.leader === status.header.member_id) return url;
  }
  return null;
}

async function walSyncs(url: string): Promise<number> {
  const text = await (await fetch(`${url}/metrics`)).text();
  return Number(/^etcd_disk_wal_fsync_duration_seconds_count (\d+)/m.exec(text)?.[1]);
}

async function runOwnClient(
  program: string,
  leader: string,
  operation: 'put' | 'get',
  total: number,
): Promise<Figures> {
  const endpoints = leader.replace('http://', '');
  const common = ['--precise', `--conns=${LOAD.clients}`];
  const load =
    operation === 'put'
      ? [
          ...['put', `--key-size=${LOAD.keyBytes}`, `--val-size=${LOAD.valueBytes}`],
          `--key-space-size=${LOAD.keys}`,
        ]
      : ['range', makeKey(1), '--consistency=l'];
  const args = [...load, `--endpoints=${endpoints}`, ...common, `--clients=${LOAD.clients}`];
  const { stdout } = await promisify(execFile)(program, [...args, `--total=${total}`], {
    maxBuffer: 2 ** 26,
  });
  return {
    perSecond: numberIn(stdout, /Requests\/sec:\s+([\d.e+-]+)/),
    p50Ms: 1_000 * numberIn(stdout, /50% in ([\d.e+-]+) secs/),
    p99Ms: 1_000 * numberIn(stdout, /99% in ([\d.e+-]+) secs/),
  };
}

function numberIn(text: string, pattern: RegExp): number {
  const found = pattern.exec(text)?.[1];
  if (found === undefined)
    throw new Error(`expected ${pattern} in the output of etcd's benchmark tool, got: ${text}`);
  return Number(found);
}
