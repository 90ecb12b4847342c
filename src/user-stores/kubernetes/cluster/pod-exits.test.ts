import { devNull } from 'node:os';
import { expect, test } from 'vitest';
import type { ContainerStatus } from './api/resources.ts';
import type { KubernetesStore } from './kubernetes-store.ts';
import { PodExits } from './pod-exits.ts';
import { type PodChange, PodNode, type PodNodeOptions } from './pod-node.ts';
import { FakeKubectl } from './testing/fake-kubectl.ts';

const PROBE = { message: 'Container db failed liveness probe, will be restarted' };
const TIMES = { startedAt: '2020-01-01T00:00:10Z', finishedAt: '2020-01-01T00:00:20Z' };
const USUAL = {
  exitCode: 1,
  reason: 'Error',
  isCutOff: false,
  hasFaults: true,
  isDeleted: false,
  items: [{}],
  allowedExits: ['earlier'],
};

test.each<[Partial<typeof USUAL>, string | undefined]>([
  [{}, 'db-0 exited with code 1: FATAL bad index'],
  [{ exitCode: 139, isCutOff: true }, 'db-0 died of SIGSEGV: FATAL bad index'],
  [{ isCutOff: true }, undefined],
  [{ allowedExits: ['bad index'] }, undefined],
  [{ items: [PROBE] }, undefined],
  [{ exitCode: 143 }, undefined],
  [{ exitCode: 137, reason: 'OOMKilled' }, undefined],
  [{ exitCode: 139, isDeleted: true }, 'db-0 died of SIGSEGV: FATAL bad index'],
  [{ isDeleted: true }, undefined],
  [{ hasFaults: false }, undefined],
])(
  'the exit of a container with %j is recorded, and its finding is %s',
  async (changes, finding) => {
    const { exitCode, reason, isCutOff, hasFaults, items, allowedExits } = { ...USUAL, ...changes };
    const kubectl = Object.assign(new FakeKubectl(), {
      request: async () => ({ items }),
      path: String,
    });
    const store = { nodes: ['db-0', 'db-1'], port: 80, allowedExits } as unknown as KubernetesStore;
    const failures: Error[] = [];
    const exits = new PodExits({
      clock: { nowNs: () => 1 },
      store,
      hasFaults,
      fail: (error) => failures.push(error),
    });
    const onChange = (change: PodChange) => exits.note(1, pod, change);
    const options = { kubectl, store, node: 1, owner: null, logFile: devNull, onChange };
    const pod: PodNode = new PodNode(options as unknown as PodNodeOptions);
    const update = (status: Partial<ContainerStatus>) =>
      pod.update({
        metadata: {
          name: 'db-0',
          uid: 'first',
          ...(changes.isDeleted && exits.isJudging && { deletionTimestamp: TIMES.startedAt }),
        },
        spec: { containers: [{ name: 'db', image: 'db' }] },
        status: { containerStatuses: [{ name: 'db', ...status }] },
      });
    update({ containerID: 'a', state: { running: {} } });
    exits.isJudging = true;
    if (isCutOff) exits.hindrances.cut([{ from: 1, to: 2, carries: 'both' }], 'block');
    kubectl.last.print('2020-01-01T00:00:05Z a line of an earlier container');
    update({ state: { terminated: { exitCode, reason, ...TIMES } } });
    kubectl.last.print('2020-01-01T00:00:20.5Z FATAL bad index');
    await kubectl.last.end();
    await exits.close();
    await pod.close();
    const events: unknown[] = [];
    exits.events.listen((event) => events.push(event));
    expect(events).toMatchObject([
      changes.isDeleted && !finding
        ? { event: 'shutdown' }
        : { event: 'exit', code: exitCode, lastWords: 'FATAL bad index' },
    ]);
    expect(failures[0]?.message.split('\n')[0]).toBe(finding);
  },
);
