import { expect, test } from 'vitest';
import type { Completion } from '../../../../workloads/workload.ts';
import type { Cluster, SessionOptions } from '../../../contract/system.ts';
import { deriveTimeouts } from '../timeouts.ts';
import { waitForFirstWrite } from './first-write.ts';

const SERVICES = { nodes: ['a', 'b'], port: 4001, timeouts: deriveTimeouts(1000) };

/** @param answer returns the outcome of a write; `attempt` counts all writes from 1 */
function clusterOf(answer: (node: number, attempt: number) => Partial<Completion>): Cluster {
  let attempts = 0;
  const opened = new Set<number>();
  const session = (_: number, { home }: SessionOptions) => {
    if (opened.has(home)) throw new Error(`node ${home} has a session already`);
    opened.add(home);
    return { invoke: async () => ({ type: 'fail', value: 1, ...answer(home, ++attempts) }) };
  };
  let nowNs = 0;
  const sleep = async (ms: number) => {
    nowNs += ms * 1e6;
  };
  const clock = { nowNs: () => nowNs, sleep };
  return { nodes: [1, 2], clock, session } as Partial<Cluster> as Cluster;
}

test('a store is ready when one of its nodes accepts a write', async () => {
  const elected = clusterOf((node, attempt) => ({
    type: node === 2 && attempt > 5 ? 'ok' : 'info',
  }));
  expect(await waitForFirstWrite(elected, SERVICES)).toBeNull();
});

test('if no node accepts a write, the reason of each node is returned', async () => {
  const refusing = clusterOf((node) => ({ error: `no ${node}` }));
  expect(await waitForFirstWrite(refusing, SERVICES)).toBe(
    'no node accepted a write on port 4001 within 20 s (timeouts.start). a: no 1; b: no 2.',
  );
});

test('what the runtime knows explains the errors', async () => {
  const inspect = async () => [{ name: 'b', port: 4001, isForwardRefused: true }];
  const cluster = { ...clusterOf(() => ({ error: 'socket closed' })), inspect };
  expect(await waitForFirstWrite(cluster, SERVICES)).toMatch(/b refuses .* 'connect: direct'/);
});

test('a node without clients gets no write', async () => {
  const roles = { standbys: { nodes: [1], clients: false } };
  const onlyFirst = clusterOf((node) => ({ type: node === 1 ? 'ok' : 'fail', error: 'no' }));
  expect(await waitForFirstWrite(onlyFirst, { ...SERVICES, roles })).toMatch(/\)\. b: no\.$/);
});
