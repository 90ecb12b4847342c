import { describe, expect, it } from 'vitest';
import type { Link } from '../../../base/network.ts';
import { type Lab, labTest } from './testing/lab.ts';
import { underLoad } from './testing/lab-actions.ts';

/** Entries between two snapshots. The clients write as many in a few tens of milliseconds. */
const EVERY = 10;
/** The approximate number of parts in a snapshot. Each needs a round trip on the slow link. */
const PARTS = 8;
const LATENCY_MS = 40;

async function fillState(lab: Lab): Promise<void> {
  const node = await lab.leader();
  for (let i = 0; i < PARTS; i++) {
    const command = { op: 'put', key: `large ${i}`, value: 'x'.repeat(60_000) } as const;
    await lab.until('a large value is written', async () => {
      const reply = await lab.cluster.client(0).request(node, { command }, 1_000);
      return reply.ok ? true : undefined;
    });
  }
}

describe('a snapshot whose transfer takes longer than the interval between snapshots', () => {
  it(
    'arrives, and the node catches up while clients go on writing (seed 371)',
    labTest(
      371,
      3,
      async (lab) => {
        await fillState(lab);
        const away = lab.nodeAfter(await lab.leader(), 1);
        await lab.disconnect(away);
        for (let i = 0; i < 3 * EVERY; i++) await lab.agree(2);
        const others = lab.cluster.nodes.filter((node) => node !== away);
        const links = others.map((to): Link => ({ from: away, to, carries: 'both' }));
        const back = others.map((from): Link => ({ from, to: away, carries: 'both' }));
        await lab.cluster.slow([...links, ...back], LATENCY_MS);
        const index = (await lab.statuses())[0]?.lastIndex ?? 0;
        let taken = 0;
        await underLoad(lab, async () => {
          await lab.connect(away);
          await lab.until('the node has nearly caught up', async () => {
            await lab.sleep(50);
            const statuses = await lab.statuses();
            const committed = Math.max(...statuses.map(({ commitIndex }) => commitIndex));
            const own = statuses.find(({ node }) => node === away)?.appliedIndex ?? 0;
            taken = (committed - index) / EVERY;
            return own >= committed - 2 * EVERY ? true : undefined;
          });
        });
        expect(taken).toBeGreaterThan(3);
      },
      {
        snapshots: {
          every: EVERY,
          afterwards: (count) => {
            const installs = [1, 2, 3].reduce((sum, node) => sum + count('install', node), 0);
            expect(installs).toBeGreaterThan(0);
            // The leader keeps log entries only for nodes that reply. If it compacts its log before
            // the first reply, the node needs a second snapshot.
            expect(installs).toBeLessThanOrEqual(2);
          },
        },
      },
    ),
  );
});
