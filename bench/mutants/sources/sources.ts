/** The sources of random faults, each as a way to plan the runs of a simulated night. */
import { Random } from '../../../src/base/random.ts';
import type { FaultSources } from '../../../src/contract/system/faults.ts';
import { hasFaults, listClassics } from '../../../src/nemesis/classics/library.ts';
import { SHAPE_NAMES } from '../../../src/nemesis/draw/shapes.ts';
import { type PlannedRun, type PlanOptions, planRun } from '../../../src/run/plan/plan.ts';
import { ClassicRefusal } from '../../../src/run/plan/plan-classic.ts';

type Planner = (options: PlanOptions) => PlannedRun;

export const TIMED = 'timed faults';
export const PLAIN = 'timed faults without sequences';
export const CHAINS = 'random chains';
export const CLASSICS = 'classics';

export const SOURCES: Readonly<Record<string, Planner>> = {
  [TIMED]: planRun,
  [PLAIN]: planWith({ sequences: [] }),
  [CHAINS]: planRandomChains,
  [CLASSICS]: planClassic,
  ...Object.fromEntries(
    SHAPE_NAMES.flatMap((name) => [
      [`only ${name}`, planWith({ sequences: [name], sequencePercent: 75 })],
      [`without ${name}`, planWith({ sequences: SHAPE_NAMES.filter((other) => other !== name) })],
    ]),
  ),
};

export function planWithSource(source: string | undefined, options: PlanOptions): PlannedRun {
  return (SOURCES[source ?? TIMED] ?? planRun)(options);
}

function planWith(faultSources: FaultSources): Planner {
  return (options) => planRun({ ...options, system: { ...options.system, faultSources } });
}

function planRandomChains(options: PlanOptions): PlannedRun {
  const planned = planWith({ hasChains: true })(options);
  const { scenario } = planned;
  if (scenario.chains === undefined) return planned;
  const { tour: _, ...chains } = scenario.chains;
  return { ...planned, scenario: { ...scenario, chains } };
}

/** The three rounds of one classic that the run's kinds of fault allow. */
function planClassic({ durationMs: _, ...options }: PlanOptions): PlannedRun {
  for (const scenario of new Random(options.seed).shuffle(listClassics().filter(hasFaults))) {
    try {
      return planRun({ ...options, scenario });
    } catch (error) {
      if (!(error instanceof ClassicRefusal)) throw error;
    }
  }
  throw new RangeError(`no classic works with the faults ${options.faults}`);
}
