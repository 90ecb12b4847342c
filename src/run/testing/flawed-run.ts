import { flawedStore } from '../../systems/raft-kv/raft-kv.ts';
import type { SimFlaws } from '../../systems/raft-kv/sim/sim-cluster.ts';
import { planRun, type RunOptions } from '../plan/plan.ts';
import type { VerdictFile } from '../records/results.ts';
import { simulate } from '../simulate/simulate.ts';
import { usualRun } from './usual-run.ts';

/** The verdict of a run in the simulator whose servers or disks are flawed. */
export async function flawedRun(options: RunOptions, flaws: SimFlaws): Promise<VerdictFile> {
  return await simulate(planRun(usualRun({ ...options, system: flawedStore(flaws) })));
}
