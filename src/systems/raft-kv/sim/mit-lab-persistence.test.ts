import { describe, it } from 'vitest';
import { ELECTION_MS, type Lab, labTest } from './testing/lab.ts';
import { figure8 } from './testing/lab-actions.ts';

type Death = 'crash' | 'powerCut';

/** Stops all these nodes, then restarts them from their disks. */
async function reboot(lab: Lab, death: Death, ...nodes: readonly number[]): Promise<void> {
  for (const node of nodes) await lab.cluster[death](node);
  for (const node of nodes) await lab.cluster.restart(node);
}

/**
 * Tests of MIT 6.5840, lab 3C, on the simulated cluster. A power cut also loses what was not
 * synced.
 */
describe.each(['crash', 'powerCut'] as const)('persistence through a %s', (death) => {
  it(
    'Persist1: of all nodes, of the leader, and of a follower (seed 331)',
    labTest(331, 3, async (lab) => {
      await lab.agree(3);
      await reboot(lab, death, ...lab.cluster.nodes);
      await lab.agree(3);
      await reboot(lab, death, await lab.leader());
      await lab.agree(3);

      const leader = await lab.leader();
      await lab.cluster[death](leader);
      await lab.agree(2);
      await lab.cluster.restart(leader);
      await lab.agree(3);

      const follower = lab.nodeAfter(await lab.leader(), 1);
      await lab.cluster[death](follower);
      await lab.agree(2);
      await lab.cluster.restart(follower);
      await lab.agree(3);
    }),
  );

  it(
    'Persist2: of two groups in turn, with changing majorities, five times (seed 332)',
    labTest(332, 5, async (lab) => {
      for (let round = 0; round < 5; round++) {
        await lab.agree(5);
        const leader = await lab.leader();
        const [a, b, c, d] = [1, 2, 3, 4].map((steps) => lab.nodeAfter(leader, steps)) as [
          number,
          number,
          number,
          number,
        ];
        await lab.disconnect(a, b);
        await lab.agree(3);
        await lab.disconnect(leader, c, d);
        await reboot(lab, death, a, b);
        await lab.connect(a, b);
        await lab.sleep(ELECTION_MS);
        await reboot(lab, death, c);
        await lab.connect(c);
        await lab.agree(3);
        await lab.connect(leader, d);
      }
    }),
  );

  it(
    'Persist3: of a leader and a follower, which then meet a node that lacks entries (seed 333)',
    labTest(333, 3, async (lab) => {
      await lab.agree(3);
      const leader = await lab.leader();
      const follower = lab.nodeAfter(leader, 1);
      const behind = lab.nodeAfter(leader, 2);
      await lab.disconnect(behind);
      await lab.agree(2);
      await lab.cluster[death](leader);
      await lab.cluster[death](follower);
      await lab.connect(behind);
      await lab.cluster.restart(leader);
      await lab.agree(2);
      await lab.cluster.restart(follower);
      await lab.agree(3);
    }),
  );

  it(
    'Figure8: of leaders, soon after they accepted a command (seed 334, 60 rounds)',
    labTest(334, 5, (lab) => figure8(lab, death, 60)),
  );
});
