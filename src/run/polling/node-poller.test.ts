import { describe, expect, it } from 'vitest';
import type { Cluster } from '../../contract/system.ts';
import { VirtualTime } from '../../runtimes/simulator/virtual-time.ts';
import { ofType, type RunObservation } from '../records/records.ts';
import { leaderChanges } from './leader-tracker.ts';
import { NodePoller } from './node-poller.ts';

const at = (atNs: number, node: number | null, term: number) => ({ atNs, node, term });

describe('leader changes', () => {
  it('count each new node or term, but not the first leader or times without one', () => {
    const leaders = [at(1, 1, 1), at(2, null, 1), at(3, 2, 2), at(4, null, 2), at(5, 2, 3)];
    expect(leaderChanges(leaders, () => true)).toBe(2);
    expect(leaderChanges(leaders, (atNs) => atNs < 4)).toBe(1);
    expect(leaderChanges([at(1, 5, 1), at(2, null, 1), at(3, 5, 1)], () => true)).toBe(0);
    expect(leaderChanges([], () => true)).toBe(0);
  });
});

it('an old leader is recorded as one until it says otherwise, also across a pause', async () => {
  const roles = ['leader follower', 'paused leader', 'leader leader', 'follower leader'];
  let look = 0;
  const observe = async () =>
    roles[look]?.split(' ').map((role, i) => {
      const status = role === 'paused' ? null : { role, term: i, incarnation: 1 };
      return { node: i + 1, atNs: look, status, wallOffsetMs: null };
    });
  const seen: RunObservation[] = [];
  const cluster = { clock: new VirtualTime(), observe } as unknown as Cluster;
  const stop = { stopped: false };
  await new NodePoller(cluster, 0, (observation) => seen.push(observation)).run(stop, () => {
    stop.stopped = ++look === roles.length;
  });
  expect(ofType(seen, 'leadership')).toMatchObject([
    { atNs: 0, node: 1, leads: true },
    { atNs: 1, node: 2, leads: true },
    { atNs: 3, node: 1, leads: false },
  ]);
});

it('a status is recorded once a second, and on both sides of a restart', async () => {
  let look = 0;
  const observe = async () => {
    const status = { incarnation: look < 7 ? 1 : 2, lastIndex: look % 7 };
    return [{ node: 1, atNs: look * 0.25e9, status, wallOffsetMs: null }];
  };
  const seen: RunObservation[] = [];
  const cluster = { clock: new VirtualTime(), observe } as unknown as Cluster;
  const stop = { stopped: false };
  await new NodePoller(cluster, 0, (observation) => seen.push(observation), {
    hasTraces: false,
  }).run(stop, () => {
    stop.stopped = ++look === 9;
  });
  expect(ofType(seen, 'status').map(({ lastIndex }) => lastIndex)).toEqual([0, 4, 6, 0]);
});
