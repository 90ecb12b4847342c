import fc from 'fast-check';
import { expect, test } from 'vitest';
import { randomCases } from '../../../../checker/testing/random-cases.ts';
import { OTHER_SERVICES } from '../../../base/network.ts';
import { Random } from '../../../base/random.ts';
import type { NodeStatus, Observation } from '../../../contract/system.ts';
import type { Changes } from '../../changes/changes.ts';
import { ClusterSnapshot, leaderChanged } from '../../cluster-snapshot.ts';
import { getCondition } from '../../scenario/conditions.ts';
import { listStreams, oneWay } from '../../targets/links.ts';
import type { FaultScene } from '../../targets/target.ts';
import { offerOf } from '../../testing/offer.ts';
import { stoppedEffect } from './effect.ts';
import { type PartitionShape, partition } from './partition.ts';

/** Three databases, three coordinators and a proxy. */
const nodes = [1, 2, 3, 4, 5, 6, 7];
const roles = {
  keepers: { nodes: [4, 5, 6], clients: false, replica: false },
  proxies: { nodes: [7], disk: false },
};

function observe(statuses: readonly Partial<NodeStatus>[]): ClusterSnapshot {
  const observations = statuses.map((status, i): Observation => {
    const full = { node: i + 1, incarnation: 1, role: 'follower', ...status };
    return { node: i + 1, atNs: 0, status: full, wallOffsetMs: null, offeredByClients: {} };
  });
  return new ClusterSnapshot(observations);
}

function plan(shape: PartitionShape, snapshot = observe([{ role: 'leader' }, {}, {}])) {
  const scene: FaultScene = {
    nodes,
    nodeNames: undefined,
    roles,
    otherServices: ['lb'],
    snapshot,
    oldLeader: null,
    round: 1,
  };
  const changes = { links: { quietFromNs: () => 0, listHeld: () => [] } } as unknown as Changes;
  return partition.plan(
    { ...shape, kind: 'partition', id: 'f1', atMs: 0, forMs: 1 },
    scene,
    changes,
  );
}

/** All that a node can reach, also through others. */
function listReached(shape: PartitionShape, start: number): readonly number[] {
  const { links = [] } = plan(shape);
  const reached = new Set([start]);
  for (const from of reached) {
    for (const to of [...nodes, OTHER_SERVICES]) {
      if (!links.some((link) => link.from === from && link.to === to)) reached.add(to);
    }
  }
  return [...reached];
}

test('an isolated node reaches no other service', () => {
  expect(listReached({ target: { node: 2 } }, 2)).toEqual([2]);
});

test('other services join the largest group, or are named as a path', () => {
  const whole = {
    groups: [
      [2, 3, 4, 5, 6],
      [1, 7],
    ],
  };
  expect(plan(whole).what).toBe('split n2 n3 n4 n5 n6 lb | n1 n7');
  expect(listReached(whole, 1)).toEqual([1, 7]);
  expect(
    plan({
      groups: [
        [1, 4, 7],
        [2, 3, 5],
      ],
    }).what,
  ).toMatch(/, with a path through n6 lb$/);
  expect(plan({ groups: [['c1'], [1]] }).what).toBe('split c1 | n1');
});

const cases = randomCases(2500, 1);
test(`a drawn split leaves no path, and most coordinators with the rest, in ${cases.title}`, () => {
  const context = { nodes, electionTimeoutMs: 1000, system: { ...offerOf(), roles } };
  const sides = new Set<number>();
  const check = fc.property(fc.nat(), (seed) => {
    const random = new Random(seed);
    const shape = partition.drawing.begin(random, context)(random, 'leader');
    expect(partition.problem?.(shape, nodes, undefined, roles)).toBeNull();
    const reached = listReached(shape, 1);
    expect(reached.filter((node) => [OTHER_SERVICES, 2, 3].includes(node))).toEqual([]);
    expect(reached.filter((node) => roles.keepers.nodes.includes(node)).length).toBeLessThan(2);
    for (const node of reached) sides.add(node);
  });
  fc.assert(check, cases);
  expect(sides).toEqual(new Set([1, 4, 5, 6, 7]));
});

test('what was stopped between a node and other services shows the effect of a cut', () => {
  const none = { requestsReceived: 0, repliesOffered: 0, repliesReceived: 0 };
  const during = [3, 10].map((requestsOffered) =>
    observe([{ links: { [OTHER_SERVICES]: { ...none, requestsOffered } } }]),
  );
  const streams = listStreams([...oneWay([1], [OTHER_SERVICES]), ...oneWay([OTHER_SERVICES], [1])]);
  expect(stoppedEffect(streams, during, 0, 'cut', undefined)).toEqual({
    hadEffect: true,
    evidence: '7 messages sent, none arrived',
  });
});

test('with shards, faults hit the oldest leader, and only a follower can take over', () => {
  const leads = (term: number) => ({ role: 'leader', leadsShard: true, term }) as const;
  const before = observe([leads(2), leads(1), {}]);
  const [lost, replaced] = [observe([leads(2), {}, {}]), observe([leads(2), {}, leads(3)])];
  expect(plan({ target: 'leader' }, before)).toMatchObject({ nodes: [2], withoutMajority: [] });
  expect([lost, replaced].map((now) => leaderChanged(before, [now]))).toEqual([false, true]);
  const { holds } = getCondition('another node leads');
  expect([lost, replaced].map((now) => holds(now, 2, before))).toEqual([false, true]);
});
