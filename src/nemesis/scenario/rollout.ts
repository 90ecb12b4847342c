import { FaultInForce } from '../fault-in-force.ts';
import { sleepUntil } from '../wait.ts';
import type { RoundContext } from './round.ts';

/**
 * Makes the moves that the upgrade of a run still needs, at equal intervals from `startNs` to the
 * end of the fault phase. A late move is made after that end. A move that fails ends the rollout.
 */
export async function rollOut(startNs: number, context: RoundContext): Promise<void> {
  const { cluster, changes, endNs, stop } = context;
  const endless = { ...context, endNs: Infinity, oldLeader: null, round: 1 };
  const moves = changes.maintenance.listMoves();
  const intervalNs = (endNs - startNs) / (moves.length + 1);
  for (const [i, node] of moves.entries()) {
    await sleepUntil(cluster.clock, startNs + (i + 1) * intervalNs, stop);
    if (stop.stopped) return;
    const move = await FaultInForce.begin(
      { id: `upgrade${i + 1}`, kind: 'upgrade-node', target: { node }, atMs: 0, forMs: 0 },
      endless,
    );
    await move?.watch();
    if (!move?.record?.hadEffect) return;
  }
}
