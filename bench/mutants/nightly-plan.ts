import { join } from 'node:path';
import { parseDurationMs } from '../../src/base/duration.ts';
import { packageFolder } from '../../src/base/package-folder.ts';
import { NIGHT_DURATION } from '../../src/cli/nightly/options.ts';
import { toRunOptions } from '../../src/nightly/claims/claim-runs.ts';
import { readClaims } from '../../src/nightly/claims/read-claims.ts';
import {
  type PlannedRun,
  type PlanOptions,
  planRun,
  type RunOptions,
} from '../../src/run/plan/plan.ts';
import { bundledSystem } from '../../src/systems/index.ts';
import type { Mutant } from './mutant.ts';

const system = bundledSystem('sim');
const durationMs = parseDurationMs(NIGHT_DURATION, '--duration');
const promises = readClaims(join(packageFolder(), 'splitbrain.yaml'), system).filter(
  ({ expect }) => expect === 'linearizable',
);

/** The arguments with which `splitbrain` makes the run of `planNightly`. */
export function listNightlyArguments(seed: number): readonly string[] {
  const { settings = {}, faults } = chooseOptions(seed);
  return [
    ...['run', '--seed', `${seed}`, '--duration', NIGHT_DURATION],
    ...Object.entries(settings).flatMap(([name, value]) => [`--${name}`, `${value}`]),
    ...(faults === undefined ? [] : ['--faults', faults.join(',')]),
  ];
}

function chooseOptions(seed: number): Partial<RunOptions> {
  const claim = promises[seed % promises.length];
  return claim === undefined ? {} : toRunOptions(claim);
}

/** The run that `nightly` does in the simulator for a new seed. Its claims take turns. */
export function planNightly(seed: number, mutant: Pick<Mutant, 'faults'> = {}): PlannedRun {
  return planRun(chooseNightlyOptions(seed, mutant));
}

export function chooseNightlyOptions(
  seed: number,
  { faults }: Pick<Mutant, 'faults'>,
): PlanOptions {
  return { seed, system, durationMs, ...chooseOptions(seed), ...(faults && { faults }) };
}
