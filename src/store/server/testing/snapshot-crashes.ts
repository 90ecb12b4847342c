import { expect } from 'vitest';
import type { NodeId } from '../../raft/index.ts';
import type { NodeRules } from '../rules.ts';
import { TestCluster } from './test-cluster.ts';

const SNAPSHOT_EVERY = 8;
const append = (value: number) => ({ command: { op: 'append', key: 'list', value } }) as const;

export type Crash = 'kill' | 'power cut' | 'power cut, names kept';

/** When and how a node crashes in a scenario. */
export interface CrashPoint {
  readonly crash: Crash;
  /** After this many disk calls of that node. */
  readonly calls: number;
  /** Rules to break, to inject a bug. */
  readonly rules?: Partial<NodeRules>;
}

/** Runs a scenario. @returns false if the node made too few disk calls to reach the crash point */
type Scenario = (seed: number, point: CrashPoint) => boolean;

/** Waits for that many more disk calls of a node and then crashes it. */
function crashAfter(cluster: TestCluster, id: NodeId, { crash, calls }: CrashPoint): boolean {
  const node = cluster.node(id);
  const { journal } = node.disk;
  const end = journal.length + calls;
  cluster.run(200, () => journal.length >= end);
  const isReached = journal.length >= end;
  if (crash === 'kill') node.kill();
  else cluster.cutPower(id, crash === 'power cut, names kept');
  return isReached;
}

const count = (cluster: TestCluster, id: NodeId, ev: string) =>
  cluster.node(id).trace.filter((each) => each.ev === ev).length;

/** Restarts all nodes that are down, waits until all have the same state, and reads the list. */
function readAfterRestart(cluster: TestCluster): unknown {
  for (const { id, isUp } of cluster.nodes) {
    const started = isUp ? [] : cluster.start(id);
    cluster.run(50);
    if (started[0]) throw started[0];
  }
  const { value } = cluster.do({ command: { op: 'get', key: 'list' } });
  const applied = () => new Set(cluster.nodes.map((node) => node.status()?.appliedIndex ?? 0));
  cluster.run(3000, () => applied().size === 1 && !applied().has(0));
  const hashes = cluster.nodes.map((node) => node.status()?.stateHash);
  expect(new Set(hashes).size, 'all nodes have the same state').toBe(1);
  return value;
}

/**
 * A single node crashes while it takes its second snapshot, which has several parts, and handles a
 * command. After a restart it must have everything that it acknowledged.
 */
export const crashWhileTaking: Scenario = (seed, point) => {
  const cluster = new TestCluster({
    seed,
    nodes: 1,
    server: { snapshotEveryEntries: SNAPSHOT_EVERY },
    rules: { node: point.rules ?? {} },
  }).startAll();
  const acknowledged: number[] = [];
  cluster.do({ command: { op: 'put', key: 'large', value: 'x'.repeat(100_000) } });
  while (count(cluster, 1, 'capture') < 2) {
    acknowledged.push(acknowledged.length);
    cluster.do(append(acknowledged.length - 1));
  }
  const replies = cluster.ask(1, append(-1));
  const isReached = crashAfter(cluster, 1, point);
  const list = readAfterRestart(cluster) as number[];
  expect(list.slice(0, acknowledged.length), `${point.calls} calls`).toEqual(acknowledged);
  if (replies[0]?.ok) expect(list.at(-1), `${point.calls} calls`).toBe(-1);
  expect(cluster.node(1).disk.names.filter((name) => name.endsWith('.tmp'))).toEqual([]);
  expect(cluster.fatal).toEqual([]);
  return isReached;
};

/** A node crashes while it installs a snapshot, because it was down and lacks compacted entries. */
export const crashWhileInstalling: Scenario = (seed, point) => {
  const server = { snapshotEveryEntries: SNAPSHOT_EVERY };
  const cluster = new TestCluster({ seed, server }).startAll();
  const lagging = cluster.leader().node === 3 ? 2 : 3;
  const acknowledged: number[] = [];
  const write = (values: number) => {
    for (let i = 0; i < values; i++) {
      acknowledged.push(acknowledged.length);
      cluster.do(append(acknowledged.length - 1));
    }
  };
  write(3);
  cluster.node(lagging).kill();
  // After an election timeout, the leader keeps no entries for it.
  cluster.run(100);
  write(3 * SNAPSHOT_EVERY);
  cluster.run(50);
  cluster.start(lagging);
  cluster.run(3000, () => count(cluster, lagging, 'install') > 0);
  const isReached = crashAfter(cluster, lagging, point);
  write(2);
  expect(readAfterRestart(cluster), `${point.calls} calls`).toEqual(acknowledged);
  expect(cluster.fatal).toEqual([]);
  return isReached;
};

/** Repeats a scenario with a crash after 0, 1, 2, … disk calls. @returns how many there were */
export function crashAtEachCall(
  scenario: Scenario,
  seed: number,
  crash: Crash,
  rules: Partial<NodeRules> = {},
): number {
  let calls = 0;
  while (scenario(seed, { crash, calls, rules }) && calls < 60) calls += 1;
  return calls;
}
