import type { HistoryEvent } from '../../core/history/event.ts';
import { modelByName } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import type { CheckVerdict } from '../../result.ts';
import { Chance } from '../histories/chance.ts';
import { type RunPlan, randomRun, smallPlan } from '../histories/random-run.ts';
import { shrink, toJsonLines } from './shrink.ts';
import { TestCase } from './test-case.ts';

/** The verdict on one history; `unknown` if the method under test could not decide it. */
export type TrialVerdict = 'valid' | 'violation' | 'unknown';

/** The number of histories with each verdict. */
export type Tally = Record<TrialVerdict, number>;

/** A test that runs on each random history. @throws Error if a result is wrong */
export type Trial = (testCase: TestCase) => TrialVerdict;

/** Which histories to draw. */
export interface Seeds {
  /** The first seed. Every history has its own: seed, seed + 1, … */
  readonly seed: number;
  readonly runs: number;
  /** Draws the parameters of each history. Default: `smallPlan`. */
  readonly plan?: (chance: Chance) => RunPlan;
  /** Draws each history itself, in place of a plan. */
  readonly draw?: ((chance: Chance) => readonly HistoryEvent[]) | undefined;
}

/**
 * Trials run on batches of this many histories. Without batches, the tests take a third longer
 * because of CPU cache misses.
 */
const BATCH = 50;

/**
 * Runs a trial on random histories of the model.
 *
 * @throws Error with the seed and a minimal history, if the trial fails
 */
export function tryMany(model: string, trial: Trial, seeds: Seeds): Tally {
  return tryTogether(model, { trial }, seeds).trial;
}

/**
 * Runs several trials on the same random histories, so that brute force runs only once per history.
 *
 * @throws Error with the trial's name, the seed and a minimal history, if a trial fails
 */
export function tryTogether<Name extends string>(
  modelName: string,
  trials: Readonly<Record<Name, Trial>>,
  { seed, runs, draw, plan = (chance) => smallPlan(modelName, chance) }: Seeds,
): Record<Name, Tally> {
  const model = modelByName(modelName);
  const names = Object.keys(trials) as Name[];
  const tallies = Object.fromEntries(
    names.map((name) => [name, { valid: 0, violation: 0, unknown: 0 }]),
  ) as Record<Name, Tally>;
  for (let first = seed; first < seed + runs; first += BATCH) {
    const cases = Array.from({ length: Math.min(BATCH, seed + runs - first) }, (_, offset) => {
      const chance = new Chance(Math.imul(first + offset, 0x9e3779b1));
      if (draw) return new TestCase(draw(chance), model);
      const drawn = plan(chance);
      // In every fourth small history, changes say what they found, unless the plan decides that.
      const answers = drawn.operations <= 16 && (first + offset) % 4 === 3;
      const style = { answers, ...drawn.style };
      return new TestCase(randomRun({ ...drawn, style }, chance), model);
    });
    for (const name of names) {
      for (const [offset, testCase] of cases.entries()) {
        try {
          tallies[name][trials[name](testCase)] += 1;
        } catch (error) {
          const failure = describeFailure(trials[name], testCase.history, model, error);
          const where = `${name} on ${modelName}, seed ${first + offset}`;
          throw new Error(`${where}: ${failure}`, { cause: error });
        }
      }
    }
  }
  return tallies;
}

/** Converts a verdict of `check` to a `TrialVerdict`. */
export function outcomeOf(verdict: CheckVerdict): TrialVerdict {
  return verdict === 'inconclusive' ? 'unknown' : verdict;
}

/** Shrinks a failing history, and returns a message with the error and the shrunk history. */
function describeFailure(
  trial: Trial,
  history: readonly HistoryEvent[],
  model: Model,
  error: unknown,
): string {
  const findError = (part: readonly HistoryEvent[]): unknown => {
    try {
      trial(new TestCase(part, model));
      return null;
    } catch (thrown) {
      return thrown;
    }
  };
  const minimal = shrink(history, (part) => findError(part) !== null);
  const last = findError(minimal) ?? error;
  const text = last instanceof Error ? last.message : String(last);
  return `${text}\nminimal history:\n${toJsonLines(minimal)}`;
}
