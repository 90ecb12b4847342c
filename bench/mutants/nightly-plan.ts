import { join } from 'node:path';
import { parseDurationMs } from '../../src/base/duration.ts';
import { packageFolder } from '../../src/base/package-folder.ts';
import { NIGHT_DURATION } from '../../src/cli/nightly/options.ts';
import { readClaims, toRunOptions } from '../../src/nightly/claims/read-claims.ts';
import { type PlannedRun, planRun } from '../../src/run/plan/plan.ts';
import { bundledSystem } from '../../src/systems/index.ts';
import type { Mutant } from './mutant.ts';

const system = bundledSystem('sim');
const durationMs = parseDurationMs(NIGHT_DURATION, '--duration');
const promises = readClaims(join(packageFolder(), 'splitbrain.yaml'), system).filter(
  ({ expect }) => expect === 'linearizable',
);

/** The run that `nightly` does in the simulator for a new seed. Its claims take turns. */
export function planNightly(seed: number, { faults }: Pick<Mutant, 'faults'> = {}): PlannedRun {
  const claim = promises[seed % promises.length];
  const options = { ...(claim && toRunOptions(claim)), ...(faults && { faults }) };
  return planRun({ seed, system, durationMs, ...options });
}
