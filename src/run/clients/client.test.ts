import { expect, it } from 'vitest';
import { workloadByName } from '../../../workloads/list.ts';
import { Random } from '../../base/random.ts';
import type { Cluster, NodeId } from '../../contract/system.ts';
import { FlawedCluster } from '../../nemesis/testing/flawed-cluster.ts';
import { Client } from './client.ts';
import { RunRecorder } from './recorder.ts';
import { Steering } from './steering.ts';

function makeContext(cluster: Cluster, steering: Steering) {
  const { clock } = cluster;
  const workload = workloadByName('register');
  return {
    cluster,
    workload,
    steering,
    concurrency: 1,
    operationTimeoutMs: 100,
    generator: workload.generator(new Random(1), { keys: 1 }),
    recorder: new RunRecorder(
      null,
      () => clock.nowNs(),
      () => {},
    ),
  };
}

it('sends final reads to any node, even if the scenario chose one for its last operation', async () => {
  const cluster = new FlawedCluster(3);
  const { clock } = cluster;
  const usedNodes: (NodeId | undefined)[] = [];
  const session: Cluster['session'] = (_, { pinnedTo }) => ({
    invoke: async ({ value }) => {
      usedNodes.push(pinnedTo);
      await clock.sleep(1);
      return { type: 'ok', value };
    },
  });
  Object.assign(cluster, { session });
  const steering = new Steering({ clock, concurrency: 1, rate: 1, getOrdersEndNs: () => 5e9 });
  steering.steer({ nodes: [2] });
  const client = new Client(makeContext(cluster, steering), 0, new Random(1));
  const stop = { stopped: false };
  await client.work(() => 5e9, stop);
  expect(new Set(usedNodes)).toEqual(new Set([2]));
  await clock.sleep(5000);
  await client.doUntilOk({ f: 'read', key: 'x', value: null }, 20e9, stop);
  expect(usedNodes.at(-1)).toBeUndefined();
});
