import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../base/network.ts';
import { ELECTION_MS, labTest } from './testing/lab.ts';
import { membershipChurn, underLoad } from './testing/lab-actions.ts';

/**
 * Frequent enough that a node which was cut off needs a snapshot, and learns the members from it.
 */
const FREQUENT_SNAPSHOTS = {
  every: 20,
  afterwards: (count: (ev: 'install', node: NodeId) => number) => {
    const installs = [1, 2, 3, 4, 5, 6].map((node) => count('install', node));
    expect(Math.max(...installs)).toBeGreaterThan(0);
  },
};

/** §6 and thesis 4 on the simulated cluster. Spare nodes are not members at first. */
describe('membership', () => {
  it(
    'a cluster moves to three other nodes, one at a time, under load (seed 601)',
    labTest(
      601,
      6,
      async (lab) => {
        const done = await underLoad(lab, async () => {
          for (const [old, fresh] of [
            [1, 4],
            [2, 5],
            [3, 6],
          ] as const) {
            expect((await lab.change({ type: 'addLearner', node: fresh })).ok).toBe(true);
            await lab.change({ type: 'replace', node: old, by: fresh });
          }
          expect(await lab.members()).toEqual([4, 5, 6]);
        });
        expect(done).toBeGreaterThan(50);
        for (const gone of [1, 2, 3]) await lab.cluster.crash(gone);
        await lab.agree(3);
      },
      { spares: 3 },
    ),
  );

  it(
    'a follower that has lost its disk stops, and is replaced as its message says (seed 611)',
    labTest(
      611,
      4,
      async (lab) => {
        const { cluster } = lab;
        await lab.until('node 1 leads', async () => {
          const leader = await lab.leader();
          if (leader === 1) return true;
          await cluster.order(leader, { type: 'transfer', to: 1 });
          return undefined;
        });
        await lab.agree(3);
        await cluster.crash(3);
        await cluster.getDisk(3).wipe();
        await cluster.restart(3);
        await lab.agree(2);
        await lab.sleep(500);
        expect(cluster.describeExit(3)).toMatch(/lost data.*admin add-learner.*admin replace/);
        await lab.change({ type: 'addLearner', node: 4 });
        await lab.change({ type: 'replace', node: 3, by: 4 });
        expect(await lab.members()).toEqual([1, 2, 4]);
        await cluster.crash(1);
        await lab.agree(2);
      },
      { spares: 1, victim: 3 },
    ),
  );

  it(
    'a majority is replaced in one change, and the leader dies in the middle of it (seed 602)',
    labTest(
      602,
      5,
      async (lab) => {
        await underLoad(lab, async () => {
          for (const node of [4, 5]) await lab.change({ type: 'addLearner', node });
          const leader = await lab.leader();
          await lab.sleep(ELECTION_MS);
          const voters = [leader, 4, 5];
          const accepted = await lab.cluster.order(leader, { type: 'setVoters', voters });
          expect(accepted?.ok).toBe(true);
          await lab.sleep(1);
          await lab.cluster.crash(leader);
          await lab.sleep(ELECTION_MS);
          await lab.cluster.restart(leader);
          await lab.change({ type: 'setVoters', voters });
        });
        expect(await lab.members()).toHaveLength(3);
      },
      { spares: 2 },
    ),
  );

  it(
    'a leader that was cut off reverts a membership change that no other node received (seed 603)',
    labTest(
      603,
      4,
      async (lab) => {
        await lab.change({ type: 'addLearner', node: 4 });
        const old = await lab.leader();
        await lab.sleep(ELECTION_MS);
        await lab.disconnect(old);
        const accepted = await lab.cluster.order(old, { type: 'promote', node: 4 });
        expect(accepted?.ok).toBe(true);
        await lab.agree(2);
        await lab.connect(old);
        await lab.agree(4);
        const [status] = (await lab.statuses()).filter(({ node }) => node === old);
        expect(status?.configuration).toMatchObject({ voters: [1, 2, 3], learners: [4] });
      },
      { spares: 1 },
    ),
  );

  it(
    'a node that was removed while it was cut off does not disturb the others (seed 604)',
    labTest(604, 5, async (lab) => {
      const gone = ((await lab.leader()) % 5) + 1;
      await lab.disconnect(gone);
      await lab.change({ type: 'remove', node: gone });
      const leader = await lab.leader();
      const term = await lab.term();
      await lab.connect(gone);
      await lab.sleep(10 * ELECTION_MS);
      expect(await lab.leader()).toBe(leader);
      const statuses = (await lab.statuses()).filter(({ node }) => node !== gone);
      expect(statuses.map((status) => status.term)).toEqual(statuses.map(() => term));
    }),
  );

  it(
    'members fail and are replaced one by one, until none of the original ones is left (seed 605)',
    labTest(
      605,
      6,
      async (lab) => {
        for (const lost of [1, 2, 3] satisfies NodeId[]) {
          await lab.cluster.powerCut(lost);
          await lab.change({ type: 'addLearner', node: lost + 3 });
          await lab.change({ type: 'replace', node: lost, by: lost + 3 });
          await lab.agree(3);
        }
        expect(await lab.members()).toEqual([4, 5, 6]);
      },
      { spares: 3 },
    ),
  );

  it(
    'acknowledged writes survive while members change, and nodes crash and are cut off (seed 615)',
    labTest(
      615,
      6,
      async (lab) => {
        expect(await membershipChurn(lab, 8)).toBeGreaterThan(4);
      },
      { spares: 3, snapshots: FREQUENT_SNAPSHOTS },
    ),
  );
});
