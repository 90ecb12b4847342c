import { describe, expect, it, test } from 'vitest';
import { between, oneWay } from '../../targets/links.ts';
import type { FlawedCluster } from '../../testing/flawed-cluster.ts';
import { at, crash, isolate, isolateLeader, runFaults } from '../../testing/run-faults.ts';
import { type PartitionShape, partitionProblem, withoutMajority } from './partition.ts';

/**
 * When a client sends requests, if a fault cuts its links after 500 ms. An earlier request could
 * still arrive: a lost packet is sent again after up to 1.5 s.
 */
const FROM_THE_CUT = [500, 2000] as const;

describe('a partition', () => {
  test('begins and ends on time, and restores all links that it cut', async () => {
    const { cluster, only, notes } = await runFaults([{ ...at(500, 1000), ...isolate(2) }]);
    expect(only).toMatchObject({ state: 'done', what: 'isolated n2', nodes: [2], hadEffect: true });
    expect(only.startNs).toBe(500e6);
    expect(only.endNs).toBe(1500e6);
    expect(cluster.calls).toHaveLength(2);
    expect(cluster.blocked.size).toBe(0);
    expect(notes.map(({ phase }) => phase)).toEqual(['start', 'end']);
    expect(notes[0]?.links).toHaveLength(8);
  });

  test('is recorded when it starts, before and after it heals, and when its effect is measured', async () => {
    const { recorded } = await runFaults([{ ...at(500, 1000), ...isolate(2) }]);
    expect(recorded.map(({ startNs, endNs, hadEffect }) => [startNs, endNs, hadEffect])).toEqual([
      [500e6, null, null],
      [500e6, null, null],
      [500e6, 1500e6, null],
      [500e6, 1500e6, true],
    ]);
  });

  test('counts the messages that were lost', async () => {
    const { only } = await runFaults([{ ...at(500, 1000), ...isolate(2) }]);
    expect(only.evidence).toMatch(/^\d+ messages sent, none arrived$/);
  });

  test('that lets messages pass had no effect, and the evidence names the link', async () => {
    const { only } = await runFaults([{ ...at(500, 1000), ...isolate(3) }], {
      flaws: { leaky: true },
    });
    expect(only.hadEffect).toBe(false);
    // The leader exchanges requests and replies with four followers. Three of these eight are
    // listed.
    expect(only.evidence).toMatch(
      /^\d+ of \d+ requests from n3 to n1 arrived.* and messages on 5 more links$/,
    );
  });

  test('during which nothing was sent had no effect', async () => {
    // Followers send each other nothing.
    const followers = { kind: 'partition', from: { node: 1 }, to: { node: 2 } } as const;
    const { only } = await runFaults([{ ...at(500, 1000), ...followers }]);
    expect(only).toMatchObject({
      hadEffect: false,
      evidence: 'the nodes sent each other no messages on the cut links',
    });
  });

  test('of the leader makes another node lead', async () => {
    const { only } = await runFaults([{ ...at(500, 1000), ...isolateLeader }]);
    expect(only).toMatchObject({
      what: 'isolated n3 (leader)',
      aimedAtLeader: true,
      leaderChangeRequired: true,
      leaderChanged: true,
      hadEffect: true,
    });
  });

  test('of the leader had no effect if it lasted long and nobody else was elected', async () => {
    const followers = [1, 2, 4, 5];
    const unelectable = (cluster: FlawedCluster) =>
      void cluster.block(
        followers.flatMap((from) => followers.map((to) => ({ from, to, carries: 'both' }))),
      );
    const { only } = await runFaults([{ ...at(500, 1000), ...isolateLeader }], {
      meanwhile: unelectable,
    });
    expect(only).toMatchObject({
      hadEffect: false,
      leaderChangeRequired: true,
      leaderChanged: false,
    });
    expect(only.evidence).toContain('not counted, because no other node was seen to take over');
  });

  test('of the leader needs no new leader if it is short', async () => {
    const { only } = await runFaults([{ ...at(500, 90), ...isolateLeader }]);
    expect(only).toMatchObject({
      hadEffect: true,
      leaderChangeRequired: false,
      leaderChanged: false,
    });
  });

  test('puts the leader into the minority, with the first nodes of its order', async () => {
    const { only } = await runFaults([
      {
        ...at(500, 1000),
        kind: 'partition',
        split: 'leader-minority' as const,
        order: [5, 3, 1, 2, 4],
      },
    ]);
    expect(only).toMatchObject({
      what: 'split n3 (leader) n5 | n1 n2 n4',
      nodes: [3, 5],
      hadEffect: true,
    });
    expect(only.leaderChanged).toBe(true);
  });

  test('in halves separates the first half of its order from the rest', async () => {
    const { only } = await runFaults([
      { ...at(500, 1000), kind: 'partition', split: 'halves' as const, order: [4, 1, 5, 3, 2] },
    ]);
    expect(only).toMatchObject({ what: 'split n4 n1 | n5 n3 (leader) n2', hadEffect: true });
  });

  test('one way outbound cuts what the target sends and nothing else', async () => {
    const fault = { kind: 'partition', from: { node: 2 } } as const;
    const { cluster, only } = await runFaults([{ ...at(500, 1000), ...fault }]);
    expect(cluster.calls[0]).toMatch(/^block n2>n1 requests, n2>n1 replies, n2>n3/);
    expect(cluster.calls[0]).not.toMatch(/>n2/);
    expect(only).toMatchObject({ what: 'dropped all messages from n2', hadEffect: true });
  });

  test('one way inbound to the leader needs no new leader', async () => {
    const fault = { kind: 'partition', to: 'leader' } as const;
    const { only } = await runFaults([{ ...at(500, 1000), ...fault }]);
    expect(only).toMatchObject({ hadEffect: true, leaderChangeRequired: false });
  });

  test('of groups cuts clients off too', async () => {
    const groups = [
      ['c1', 3],
      [1, 2, 4, 5],
    ] as const;
    const { cluster, only } = await runFaults([{ ...at(500, 1000), kind: 'partition', groups }], {
      flaws: { clientMs: FROM_THE_CUT },
    });
    expect(only).toMatchObject({ what: 'split c1 n3 | n1 n2 n4 n5', hadEffect: true });
    expect(only.evidence).toContain('messages sent, none arrived');
    expect(cluster.calls[0]).toContain('c1>n1 requests');
    expect(cluster.calls[0]).not.toContain('c1>n1 replies');
    expect(cluster.calls[0]).not.toContain('c1>n3');
  });

  test('of a client had no effect if the client sent nothing while it lasted', async () => {
    const links = [{ from: 'c1', to: 2, carries: 'requests' }] as const;
    const fault = { ...at(500, 1000), kind: 'partition', links } as const;
    const silent = await runFaults([fault], { flaws: { clientMs: [0, 450] } });
    const [, n2] = await silent.cluster.observe();
    expect(n2?.offeredByClients.c1).toBeGreaterThan(10);
    expect(silent.only).toMatchObject({ hadEffect: false, evidence: 'no messages were counted' });
    const busy = await runFaults([fault], { flaws: { clientMs: FROM_THE_CUT } });
    expect(busy.only).toMatchObject({ hadEffect: true });
    expect(busy.only.evidence).toMatch(/^\d\d+ messages sent, none arrived$/);
    const leaky = await runFaults([fault], { flaws: { clientMs: FROM_THE_CUT, leaky: true } });
    expect(leaky.only).toMatchObject({ hadEffect: false });
    expect(leaky.only.evidence).toMatch(/^\d+ of \d+ requests from c1 to n2 arrived$/);
    const [arrived = 0, sent = 0] = leaky.only.evidence.split(' of ').map(Number.parseFloat);
    // One may still be on its way.
    expect(sent - arrived).toBeLessThanOrEqual(1);
  });

  test.each([
    ['partition', 'dropped'],
    ['hold', 'held back'],
  ] as const)('of answers has an effect only if requests arrive: %s', async (kind, outcome) => {
    const fault = { ...at(500, 1000), kind, from: { node: 2 }, to: 'clients' } as const;
    const busy = await runFaults([fault], { flaws: { clientMs: FROM_THE_CUT } });
    expect(busy.only).toMatchObject({ hadEffect: true, cutClients: { c1: [2] } });
    expect(busy.only.evidence).toContain(`from clients arrived while the answers were ${outcome}`);
    const idle = await runFaults([fault], { flaws: { clientMs: [0, 450] } });
    expect(idle.only.hadEffect).toBe(false);
  });

  test('does not restore a link that another partition still blocks', async () => {
    const { cluster, records } = await runFaults([
      { ...at(500, 1000, 'f1'), ...isolate(1) },
      { ...at(1000, 2000, 'f2'), ...isolate(2) },
    ]);
    expect(records.map(({ hadEffect }) => hadEffect)).toEqual([true, true]);
    const [, second, firstHealed, secondHealed] = cluster.calls;
    expect(second).not.toContain('n1>n2');
    expect(firstHealed).not.toContain('n1>n2');
    expect(secondHealed).toContain('n1>n2');
    expect(cluster.blocked.size).toBe(0);
  });

  test('keeps counting while a node that it cuts off crashes and restarts', async () => {
    const { records } = await runFaults([
      { ...at(500, 2000, 'f1'), ...isolate(1) },
      { ...at(1000, 500, 'f2'), ...crash(2) },
    ]);
    expect(records[0]).toMatchObject({ hadEffect: true });
    expect(records[0]?.evidence).toMatch(/^\d+ messages sent, none arrived$/);
  });

  test('says if links could not be measured because their node was down', async () => {
    const { records } = await runFaults([
      { ...at(500, 3000, 'f1'), ...crash(2) },
      { ...at(1000, 2000, 'f2'), ...isolate(1) },
    ]);
    expect(records[1]).toMatchObject({ hadEffect: true });
    expect(records[1]?.evidence).toMatch(/; some links not measured$/);
  });
});

const NODES = [1, 2, 3, 4, 5];

test('a smaller side has no majority, and two halves have none', () => {
  expect(withoutMajority(between([[1], [2, 3, 4, 5]]), NODES)).toEqual([1]);
  expect(
    withoutMajority(
      between([
        [1, 2],
        [3, 4, 5],
      ]),
      NODES,
    ),
  ).toEqual([1, 2]);
  expect(
    withoutMajority(
      between([
        [1, 2],
        [3, 4],
      ]),
      [1, 2, 3, 4],
    ),
  ).toEqual([1, 2, 3, 4]);
});

test('messages in one direction are not enough, but a node that passes them on is', () => {
  expect(withoutMajority(oneWay([1], [2, 3, 4, 5]), NODES)).toEqual([1]);
  expect(withoutMajority(between([[1], [2, 3, 4]]), NODES)).toEqual([]);
  expect(
    withoutMajority(
      between([
        [1, 2],
        [4, 5],
      ]),
      NODES,
    ),
  ).toEqual([]);
});

test('only voters count', () => {
  expect(
    withoutMajority(
      between([
        [1, 2],
        [3, 4, 5],
      ]),
      NODES,
      [1, 2, 3],
    ),
  ).toEqual([3, 4, 5]);
});

const problem = (shape: PartitionShape) => partitionProblem(shape, NODES);

describe('partitionProblem', () => {
  const invalid: readonly (readonly [string, PartitionShape, RegExp])[] = [
    ['an order that lacks nodes', { split: 'halves', order: [1, 2] }, /each of the nodes/],
    ['an order with a node twice', { split: 'leader-minority', order: [1, 1, 2, 3, 4] }, /once/],
    [
      'groups that share a node',
      {
        groups: [
          [1, 2],
          [2, 3],
        ],
      },
      /n2 is in two/,
    ],
    ['a single group', { groups: [[1, 2]] }, /two groups/],
    ['a link to itself', { links: [{ from: 1, to: 1, carries: 'both' }] }, /n1 to n1/],
    ['a link between clients', { links: [{ from: 'c1', to: 'c2', carries: 'both' }] }, /c1 to c2/],
    ['two ways at once', { target: 'leader', split: 'halves' }, /in two ways/],
    ['nothing', {}, /needs a target/],
    ['one direction to all nodes', { to: 'all' }, /no node on the other side/],
  ];
  for (const [what, shape, says] of invalid) {
    it(`refuses ${what}`, () => expect(problem(shape)).toMatch(says));
  }

  it('accepts valid partitions', () => {
    expect(problem({ split: 'halves', order: [5, 4, 3, 2, 1] })).toBeNull();
    expect(
      problem({
        groups: [
          [1, 2],
          [3, 4, 5, 'c1'],
        ],
      }),
    ).toBeNull();
    expect(problem({ links: [{ from: 'c1', to: 2, carries: 'requests' }] })).toBeNull();
    expect(problem({ target: 'all' })).toBeNull();
  });
});
