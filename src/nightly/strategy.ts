/** The two ways in which a night follows up its failures: by their seeds, or by statistics. */
import { join } from 'node:path';
import { getTraits } from '../contract/runtime.ts';
import type { System } from '../contract/system.ts';
import type { StopSignal } from '../nemesis/wait.ts';
import type { Verdict } from '../run/records/results.ts';
import type { Budget } from './budget.ts';
import { enterSearch, findSign } from './bugs/enter-search.ts';
import { readReproducers } from './bugs/reproducers.ts';
import type { Standing } from './bugs/standing.ts';
import type { Claim } from './claims/claim.ts';
import { encodeConditions } from './claims/claim.ts';
import type { Journal } from './journal.ts';
import { hasRoomForFailure } from './night-folder.ts';
import type { Bug, FailureLine, Job, Study } from './records.ts';
import { findScenarioId } from './records.ts';
import type { Runner } from './runs/runner.ts';
import { PLAYED_BUDGET_MS, shrinkPlayed } from './runs/shrink-played.ts';

/** The longest search for the simplest run with a violation in the simulator. */
const SHRINK_MS = 60_000;
/** No such search takes more than this part of a short night. */
const SHRINK_SHARE = 0.25;
/** The part of the time that the studies and trials of bugs may take. */
export const BUG_SHARE = 0.5;
const FAILURES = ['violation', 'error', 'inconclusive'] as const;

/** The parts of a night that a strategy works with. */
interface NightParts {
  readonly journal: Journal;
  readonly runner: Runner;
  readonly budget: Budget;
  readonly budgetMs: number;
  readonly end: StopSignal;
  readonly onSearch?: ((bug: string) => void) | undefined;
  assessBugs(): readonly Standing[];
}

/** What a night does differently if a seed repeats its run. */
export interface Strategy {
  /** The verdicts after which the records of a run stay. */
  listKeptVerdicts(job: Job, claim: Claim): readonly Verdict[];
  /** Whether a run ends soon after its first wrong answer. */
  windsDown(job: Job): boolean;
  /** Follows each job: it keeps the scenario of a failure, and shrinks it if the job is a study. */
  followUp(job: Job, claim: Claim, failedRun: string | null): Promise<void>;
}

export function chooseStrategy(system: System, night: NightParts): Strategy {
  return getTraits(system).isRepeatable ? makeSeeded(night) : makeStatistical(system, night);
}

/** Any run can be made again, so few are kept, and one try decides whether a simpler run fails too. */
function makeSeeded({ journal, runner, budget, budgetMs, end }: NightParts): Strategy {
  return {
    listKeptVerdicts: ({ why, reproducer }, claim) => {
      if (reproducer !== undefined) return why === 'trial' ? [] : ['violation'];
      if (why === 'failed before') return FAILURES;
      if (claim.expect === 'violation') return ['violation'];
      return journal.needsExample(claim) ? ['valid'] : [];
    },
    windsDown: () => false,
    followUp: async (job, claim, run) => {
      if (job.why !== 'study') return;
      const limitMs = Math.min(SHRINK_MS, SHRINK_SHARE * budgetMs, budget.leftMs);
      const simplest = run !== null && (await runner.shrink(job, claim, run, limitMs));
      if (!end.stopped)
        journal.addStudy({ ...readStudy(journal, job, claim, run), ...(simplest && { simplest }) });
    },
  };
}

/** No run can be made again, so each failure is evidence, and a scenario has a rate. */
function makeStatistical(system: System, night: NightParts): Strategy {
  const { journal, assessBugs } = night;
  const lacksScenario = (bug: Bug) => !bug.reproducers.some(({ source }) => source === 'original');
  return {
    listKeptVerdicts: ({ why, reproducer }, claim) => {
      const hasRoom = hasRoomForFailure(journal.folder, journal.stored.failures);
      if (reproducer !== undefined) return hasRoom ? ['violation'] : [];
      const needsExample = why !== 'failed before' && journal.needsExample(claim);
      return [...(hasRoom ? FAILURES : []), ...(needsExample ? (['valid'] as const) : [])];
    },
    // Only if that answer is news, or what the run looks for. A known one may hide others.
    windsDown: ({ reproducer }) =>
      assessBugs()
        .filter(
          ({ bug, state }) =>
            bug.group === 'answer' && (state === 'open' || state === 'not reproduced'),
        )
        .every(({ evidence }) =>
          evidence.reproducers.some(
            (one) => one.id === reproducer?.id && one.source !== 'borrowed',
          ),
        ),
    followUp: async (job, claim, run) => {
      const line = job.bug && journal.findKept(job);
      if (job.bug && line) await search({ bug: job.bug, line, claim }, system, night);
      else if (run !== null && journal.listBugsOf(job).some(lacksScenario))
        journal.addStudy(readStudy(journal, job, claim, run));
    },
  };
}

function readStudy({ folder }: Journal, job: Job, claim: Claim, run: string | null): Study {
  const { cluster, seed, durationMs } = job;
  const origin = { claim: job.claim, conditions: encodeConditions(claim), cluster, durationMs };
  const reproducers = run === null ? [] : readReproducers(join(folder, run), origin);
  return { claim: job.claim, cluster, seed, scenario: findScenarioId(job), reproducers };
}

/** Shrinks a run that no seed repeats, in the lane of its job. */
async function search(
  example: { readonly bug: string; readonly line: FailureLine; readonly claim: Claim },
  system: System,
  { journal, runner, budget, budgetMs, end, onSearch }: NightParts,
): Promise<void> {
  onSearch?.(example.bug);
  const outcome = await shrinkPlayed({
    folder: join(journal.folder, example.line.run ?? ''),
    system,
    runner,
    lanes: [system.cluster],
    budgetMs: Math.min(PLAYED_BUDGET_MS, BUG_SHARE * budgetMs, budget.leftMs),
    failure: findSign(example, journal.ledger.bugs),
  });
  journal.update(budget.spent);
  // A search that was interrupted without a result begins again when the night continues.
  const isWorthless = outcome.simplest === null && outcome.others.length === 0;
  if (!(end.stopped && isWorthless)) enterSearch(journal, example, outcome);
}
