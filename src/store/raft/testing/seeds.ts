import type { Rules } from '../rules.ts';
import type { Profile } from './profiles.ts';
import { Simulation } from './simulation.ts';

/** A seed whose run violates an invariant. */
export interface BrokenSeed {
  readonly seed: number;
  readonly error: Error;
}

/** Runs the seeds `from` to `to` until one violates an invariant; null if none does. */
export function findBrokenSeed(
  from: number,
  to: number,
  profile: Profile,
  rules: Partial<Rules>,
): BrokenSeed | null {
  for (let seed = from; seed <= to; seed++) {
    try {
      new Simulation(seed, profile, rules).run();
    } catch (error) {
      return { seed, error: error as Error };
    }
  }
  return null;
}

/**
 * Runs the seeds `from` to `to`, and lets each cluster settle at the end.
 *
 * @throws Error with the seed and the code that replays it, if anything goes wrong
 */
export function checkSeeds(from: number, to: number, name: string, profile: Profile): void {
  for (let seed = from; seed <= to; seed++) {
    const replay = `seed ${seed}; replay: new Simulation(${seed}, ${name}).run().settle()`;
    try {
      const simulation = new Simulation(seed, profile).run().settle();
      if (simulation.isSettled) continue;
      throw new Error(`did not settle: ${JSON.stringify(simulation.ends)}`);
    } catch (error) {
      throw new Error(`${(error as Error).message} (${replay})`, { cause: error });
    }
  }
}
