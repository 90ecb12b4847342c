/** The scenarios in which guesses are tried: one of them again and again, or several in turn. */
import { RECOVERY } from '../../../nemesis/chains/chain-player.ts';
import { faultActions, type Scenario, type Step } from '../../../nemesis/scenario/scenario.ts';
import { findTrueElectionMs } from '../../plan/duration.ts';
import { writeChain } from './flat-chain.ts';
import { isOnce, type ScenarioGuess } from './guesses.ts';
import type { RecordedRun } from './played.ts';
import { findRestMs, makeScenario, type SizedScenario } from './replay.ts';

/** The next round starts after this time even if the store has not recovered. */
const MAX_RECOVERY_MS = 10_000;
/** A round that is cut off does not count, so a scenario with a single round gets spare time. */
export const MIN_ROUNDS = 1.5;
/** The length of one try without any fault. */
const CALM_MS = 5000;

/** About how long one try of a guess takes, with the store's recovery and the read-back. */
export function measureTryMs(guess: ScenarioGuess): number {
  if (guess.faults.length === 0) return CALM_MS;
  const restMs = Math.max(findRestMs(guess.run), RECOVERY * findTrueElectionMs(guess.run.config));
  return 1000 * Math.ceil((writeChain(guess).lengthMs + restMs) / 1000);
}

/**
 * The scenario of a guess, in which each round is one try.
 *
 * @param faultsMs how long the faults last, if that is more than one round
 */
export function repeatGuess(guess: ScenarioGuess, faultsMs: number): SizedScenario {
  const { run } = guess;
  const chain = writeChain(guess).steps;
  if (chain.length === 0) {
    const calm = makeScenario([], run, faultsMs);
    const { steps, everyMs } = run.scenario;
    return faultActions(run.scenario).length === 0 ? { ...calm, steps, everyMs } : calm;
  }
  const everyMs = measureTryMs(guess);
  // On a slower machine, a round would otherwise hit a store that has nothing new to lose.
  const recovery = {
    waitUntil: 'a write succeeds',
    limitMs: MAX_RECOVERY_MS,
    waitMs: 100 * Math.round(findRestMs(run) / 200),
  } as const;
  // A step in the background shares its wait with the next one.
  const steps = chain.map((step, at) =>
    chain.slice(0, at).every(({ isInBackground }) => isInBackground) && !step.waitUntil
      ? { ...step, ...recovery, waitMs: recovery.waitMs + (step.waitMs ?? 0) }
      : step,
  );
  const rounds = isOnce(guess) ? 1 : Math.floor(faultsMs / everyMs);
  const scenario = makeScenario(steps, run, Math.max(MIN_ROUNDS, rounds) * everyMs);
  return isOnce(guess) ? scenario : { ...scenario, everyMs, variesTiming: true };
}

/** Plays guesses as chains, one after the other, for as long as the time lasts. */
export function playInTurn(
  guesses: readonly ScenarioGuess[],
  run: RecordedRun,
  faultsMs: number,
): Scenario {
  const chains = guesses.map((guess, at): Step => {
    const { steps } = writeChain(guess, `c${at + 1}`);
    // Each begins as soon as the store has recovered.
    return { atMs: at, action: { type: 'sequence', steps } };
  });
  return { ...makeScenario(chains, run, faultsMs), followsCluster: true };
}
