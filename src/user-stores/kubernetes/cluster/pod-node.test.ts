import { devNull } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { describeNode } from '../../../base/diagnosis.ts';
import type { ContainerStatus, Pod } from './api/resources.ts';
import { PodNode, type PodNodeOptions } from './pod-node.ts';
import { FakeKubectl } from './testing/fake-kubectl.ts';

const KILLED = { message: 'Container db failed liveness probe, will be restarted' };
const SIDECAR_KILLED = { message: 'Container proxy failed startup probe, will be restarted' };

function makePod(status: Partial<ContainerStatus>, metadata: Partial<Pod['metadata']> = {}): Pod {
  return {
    metadata: { name: 'db-0', uid: 'first', ...metadata },
    spec: { containers: [{ name: 'db', image: 'db' }] },
    status: { containerStatuses: [{ name: 'db', ...status }] },
  };
}

const running = (containerID: string) => ({ containerID, state: { running: {} } });
const exited = (exitCode: number) => ({ lastState: { terminated: { exitCode } } });
const BACK_OFF = { state: { waiting: { reason: 'CrashLoopBackOff' } } };

/** A node whose first container runs. */
function startNode(listEvents = async () => ({ items: [KILLED, SIDECAR_KILLED] })): PodNode {
  const kubectl = Object.assign(new FakeKubectl(), { request: listEvents, path: String });
  const store = { nodes: ['db-0'], port: 80, kubernetes: { connect: 'forward' } };
  const options = { kubectl, store, node: 1, owner: null, logFile: devNull, onChange: () => {} };
  const node = new PodNode(options as unknown as PodNodeOptions);
  onTestFinished(() => node.close());
  node.update(makePod(running('a')));
  return node;
}

test('a container that the kubelet restarts is followed, with its probe and its state', async () => {
  const node = startNode();
  node.update(makePod({ ...running('b'), ...exited(143) }));
  node.update(makePod({ ...BACK_OFF, ...exited(143) }));
  expect(node.isRestarting).toBe(true);
  expect(describeNode(await node.inspect())).toBe(
    'db-0 stopped 2 times and is in CrashLoopBackOff after it exited with code 143; Kubernetes reports a failed liveness probe',
  );
  node.update(makePod({ ...running('c'), ...exited(143) }));
  expect(node.isRestarting).toBe(false);
  expect(describeNode(node.facts)).toBe('db-0 stopped 2 times and was in CrashLoopBackOff');
});

test.each([
  ['the store exited by itself', 1, undefined],
  ['events may not be listed', 143, () => Promise.reject(new Error('Forbidden'))],
])('no probe is named if %s', async (_, exitCode, listEvents) => {
  const node = startNode(listEvents);
  node.update(makePod({ ...BACK_OFF, ...exited(exitCode) }));
  expect((await node.inspect()).failedProbe).toBeUndefined();
});

test('a pod that is deleted does not count as a restart of its container', () => {
  const node = startNode();
  node.update(makePod({ state: exited(143).lastState }, { deletionTimestamp: 'now' }));
  node.update(makePod(running('b'), { uid: 'second' }));
  expect(node.facts.restarts).toBeUndefined();
});

test("long values of the pod's environment are masked in its log, but not the names of pods", () => {
  const kubectl = new FakeKubectl();
  const store = { nodes: ['my-store-0'], port: 80, kubernetes: { connect: 'forward' } };
  const options = { kubectl, store, node: 1, owner: null, logFile: devNull, onChange: () => {} };
  const node = new PodNode(options as unknown as PodNodeOptions);
  onTestFinished(() => node.close());
  const env = [
    { name: 'PASSWORD', value: 'made-up-password' },
    { name: 'CLUSTER', value: 'my-store' },
    { name: 'FROM_SECRET' },
  ];
  node.update({
    ...makePod(running('a')),
    spec: { containers: [{ name: 'db', image: 'db', env }] },
  });
  kubectl.last.print('2026-03-01T10:00:00Z my-store-0 uses made-up-password');
  expect(node.log.describe()).toMatch(/my-store-0 uses \$.PASSWORD.$/);
});
