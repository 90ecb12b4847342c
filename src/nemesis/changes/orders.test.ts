import { describe, expect, test } from 'vitest';
import type { Status } from '../../store/server/protocol.ts';
import type { Fault } from '../faults/list.ts';
import type { FlawedCluster, Flaws } from '../testing/flawed-cluster.ts';
import { at, runFaults } from '../testing/run-faults.ts';

/** Injects faults into five nodes that n3 leads. */
async function run(
  faults: readonly Fault[],
  flaws: Flaws = {},
  meanwhile: (cluster: FlawedCluster) => void = () => {},
) {
  const { notes, ...rest } = await runFaults(faults, { flaws, meanwhile });
  return { ...rest, notes: notes.map(({ phase, what }) => `${phase}: ${what}`) };
}

const transfer = (order: readonly number[]) => ({ kind: 'transfer' as const, order });
/** What a node reports if n2 is not a member. */
const withoutN2 = (status: Status): Status => ({
  ...status,
  configuration: { ...status.configuration, voters: [1, 3, 4, 5] },
});
const membership = (node: number) => ({ kind: 'membership' as const, target: { node } });

describe('a transfer', () => {
  test('goes to the first node in its list that does not lead, and had an effect if that node leads next', async () => {
    const { only, notes } = await run([{ ...at(500, 1000), ...transfer([3, 5, 1]) }]);
    expect(only).toMatchObject({
      what: 'transferred leadership from n3 to n5',
      nodes: [3, 5],
      aimedAtLeader: true,
      hadEffect: true,
      evidence: 'n5 became leader (1 request accepted)',
      leaderChanged: true,
    });
    expect(notes).toEqual([
      'start: transferred leadership from n3 to n5',
      'end: transferred leadership from n3 to n5',
    ]);
  });

  test('that is refused had no effect, and the notes say that it was tried', async () => {
    const { only, notes } = await run([{ ...at(500, 1000), ...transfer([5]) }], {
      orders: 'refused',
    });
    expect(only.hadEffect).toBe(false);
    expect(only.evidence).toMatch(
      /^n5 was not seen to become leader by transfer \(no request accepted, \d+ refused: not caught up\)$/,
    );
    expect(notes[0]).toBe('start: tried to transfer leadership from n3 to n5');
  });

  test('had no effect if that node stood for election after its own timeout', async () => {
    const { only } = await run(
      [{ ...at(500, 1000), ...transfer([5]) }],
      { orders: 'forgotten', reports: (status) => ({ ...status, electedByTransfer: false }) },
      (cluster) => void cluster.clock.sleep(800).then(() => cluster.elect(5)),
    );
    expect(only).toMatchObject({ hadEffect: false, leaderChanged: true });
    expect(only.evidence).toMatch(
      /^n5 was not seen to become leader by transfer \(\d+ requests? accepted\)$/,
    );
  });

  test('to the node that already leads does nothing', async () => {
    const { only } = await run([{ ...at(500, 1000), ...transfer([3]) }]);
    expect(only).toMatchObject({ state: 'done', what: 'n3 already led', hadEffect: null });
  });
});

describe('a change of membership', () => {
  test('removes a node while it lasts, and had an effect if the leader reports that', async () => {
    const { cluster, only, notes } = await run([{ ...at(500, 1000), ...membership(2) }]);
    expect(only).toMatchObject({ nodes: [2], hadEffect: true, startNs: 500e6 });
    expect(only.endNs).toBeGreaterThan(1500e6);
    expect(only.evidence).toMatch(
      /^n2 removed as of log entry \d+ \(1 request accepted\), re-added as of log entry \d+ \(2 requests accepted\)$/,
    );
    expect(notes).toEqual(['start: removed n2', 'end: removed and later re-added n2']);
    const [n1] = await cluster.observe();
    expect([...(n1?.status?.configuration.voters ?? [])].sort()).toEqual([1, 2, 3, 4, 5]);
  });

  test.each(['refused', 'unanswered', 'forgotten'] as const)(
    'whose orders are %s had no effect, and the notes say that it was tried',
    async (orders) => {
      const { only, notes } = await run([{ ...at(500, 1000), ...membership(2) }], { orders });
      expect(only.hadEffect).toBe(false);
      expect(only.evidence).toMatch(
        /^n2 not seen to be removed in time \((no|\d+) requests? accepted/,
      );
      expect(notes).toEqual(['start: tried to remove n2', 'end: tried to remove n2']);
    },
  );

  test('had an effect even if the node was removed late', async () => {
    const { only } = await run(
      [{ ...at(500, 3000), ...membership(2) }],
      { orders: 'forgotten' },
      (cluster) =>
        void cluster.clock
          .sleep(5000)
          .then(() => cluster.orderAnyway(3, { type: 'remove', node: 2 })),
    );
    expect(only.hadEffect).toBe(true);
    expect(only.evidence).toMatch(
      /^n2 removed as of log entry \d+ .*not seen to be re-added in time/,
    );
  });

  test('had no effect if nobody led before and none of its orders was accepted', async () => {
    const { only } = await run([{ ...at(500, 3000), ...membership(2) }], {
      reports: (status, atMs) => ({
        ...withoutN2(status),
        role: atMs < 700 ? 'follower' : status.role,
      }),
    });
    expect(only.hadEffect).toBe(false);
    expect(only.evidence).toMatch(
      /^no leader was seen before the fault, so the members were unknown \(by another request\)$/,
    );
  });

  test('of a node that was already removed had no effect', async () => {
    const { only } = await run([{ ...at(500, 1000), ...membership(2) }], { reports: withoutN2 });
    expect(only).toMatchObject({
      hadEffect: false,
      evidence: 'n2 already removed before the fault',
    });
  });
});
