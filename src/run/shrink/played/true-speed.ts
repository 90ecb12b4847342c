/** Plays faults of a run on a fast clock again, in true time. */
import type { Scenario } from '../../../nemesis/scenario/scenario.ts';
import { retimeScenario } from '../../plan/speed.ts';
import type { FailureSite } from '../../records/results.ts';
import { listPlayed, type RecordedRun } from './played.ts';
import { replayInRounds } from './replay.ts';
import { listSuspects, type Suspects } from './suspects.ts';

/** A few faults are repeated for so long. */
const FAULTS_MS = 40_000;

/** Each fault lasts as long on the nodes' clocks as it did in the run. */
export function replayAtTrueSpeed(faults: Suspects, run: RecordedRun): Scenario {
  return retimeScenario(replayInRounds(faults, run, FAULTS_MS / (run.config.speed ?? 1)), 1);
}

/**
 * A scenario that may show an outage or an exit at true speed. All faults would take too long, so it has the
 * likeliest ones, and as many around them as fit into the length of the run.
 */
export function planConfirmation(run: RecordedRun, site: FailureSite): Scenario {
  const [likeliest = [], ...others] = listSuspects(listPlayed(run, site.atNs), site);
  const fitting = others
    .filter((faults) => likeliest.every((one) => faults.includes(one)))
    .sort((a, b) => b.length - a.length)
    .map((faults) => replayAtTrueSpeed(faults, run))
    .find((scenario) => (scenario.run?.durationMs ?? 0) <= run.config.durationMs);
  return fitting ?? replayAtTrueSpeed(likeliest, run);
}
