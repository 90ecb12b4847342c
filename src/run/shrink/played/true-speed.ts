/** Replays the faults of a run on a fast clock at normal speed. */

import assert from 'node:assert/strict';
import type { Scenario } from '../../../nemesis/scenario/scenario.ts';
import { retimeScenario } from '../../plan/speed.ts';
import type { FailureSite } from '../../records/results.ts';
import { listChains, listSuspects, type ScenarioGuess } from './guesses.ts';
import { listPlayed, type RecordedRun } from './played.ts';
import type { SizedScenario } from './replay.ts';
import { repeatGuess } from './try-scenarios.ts';

/** A short list of faults is repeated for this long. */
const FAULTS_MS = 40_000;

/** Each fault lasts as long on the nodes' clocks as it did in the run. */
export function replayAtTrueSpeed(guess: ScenarioGuess): SizedScenario {
  const scenario = retimeScenario(repeatGuess(guess, FAULTS_MS / (guess.run.config.speed ?? 1)), 1);
  const durationMs = scenario.run?.durationMs;
  assert(durationMs !== undefined, 'a retimed scenario still has a duration');
  return { ...scenario, run: { ...scenario.run, durationMs } };
}

/**
 * A scenario that may reproduce an outage or an exit at normal speed. Replaying all faults would
 * take too long, so it has the likeliest chain, and as many chains around it as fit into the run's
 * duration.
 */
export function planConfirmation(run: RecordedRun, site: FailureSite): Scenario {
  const played = listPlayed(run, site.atNs);
  const [likeliest = []] = listSuspects(played, site);
  const replay = (faults: ScenarioGuess['faults']) =>
    replayAtTrueSpeed({ run, played, faults, hasOwnLoad: true });
  for (const [first] of [played, ...listChains(played)]) {
    const faults = played.slice(first?.number);
    if (!likeliest.every((fault) => faults.includes(fault))) break;
    const scenario = replay(faults);
    if (scenario.run.durationMs <= run.config.durationMs) return scenario;
  }
  return replay(likeliest);
}
