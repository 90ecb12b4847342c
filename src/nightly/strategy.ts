/** The two ways in which a night follows up its failures: by their seeds, or by statistics. */
import { basename, join } from 'node:path';
import { UsageError } from '../base/errors.ts';
import { getTraits } from '../contract/runtime.ts';
import type { System } from '../contract/system.ts';
import type { StopSignal } from '../nemesis/wait.ts';
import type { Verdict } from '../run/records/results.ts';
import type { NightBudget } from './budget.ts';
import { aimSearch, enterSearch, type ShrunkExample } from './bugs/enter-search.ts';
import { isScenario, readReproducers } from './bugs/reproducers.ts';
import type { Claim } from './claims/claim.ts';
import { encodeConditions } from './claims/claim.ts';
import type { Journal } from './journal.ts';
import { locate } from './ledger/past-nights.ts';
import { hasRoomForFailure } from './night-folder.ts';
import type { Bug, FailureLine, Job, Study } from './records.ts';
import { findScenarioId } from './records.ts';
import type { Lane, Lessons, Runner } from './runs/runner.ts';
import { PLAYED_BUDGET_MS, type PlayedOutcome, shrinkPlayed } from './runs/shrink-played.ts';

/** The time limit for shrinking a run with a violation in the simulator. */
const SHRINK_MS = 60_000;
/** The largest share of a short night that one such search may take. */
const SHRINK_SHARE = 0.25;
/** The part of the time that the searches and runs for bugs may take. */
export const BUG_SHARE = 0.5;
const FAILURES = ['violation', 'error', 'inconclusive'] as const;

/** The parts of a night that follow up a failure. */
interface NightParts {
  readonly systems: readonly [System, ...System[]];
  readonly journal: Journal;
  readonly runner: Runner;
  readonly budget: NightBudget;
  readonly budgetMs: number;
  /** What must be left of the night for its first fresh run. */
  readonly reservedMs: number;
  readonly end: StopSignal;
  readonly onSearch?: ((bug: string) => void) | undefined;
}

/** What the earlier runs of a night mean for the next one. */
export interface EarlierRuns extends Lessons {
  /** The folder that holds the kept runs. */
  readonly folder: string;
  readonly kept: readonly Pick<FailureLine, 'run'>[];
  /** The kinds of failure that have a report. */
  readonly reported: readonly string[];
  /** The kinds of incident that have a report. Missing if none needs one. */
  readonly incidents?: readonly string[];
  /** Whether the night lacks a valid run to show. */
  readonly needsPass: boolean;
  /** Whether a known wrong answer may come before the one that the run looks for. */
  hasOtherBug(): boolean;
}

/** The behaviour of a night that depends on whether a seed reproduces its run. */
interface Strategy {
  /** How often a seed that has ended with an error is run again. */
  readonly repetitions: number;
  /** After this many runs without the expected violation, the night's verdict is `error`. */
  readonly maxExpectedRuns: number;
  /** Whether runs are so few that their seeds are chosen for the faults that they draw. */
  readonly choosesSeeds: boolean;
  /** Whether the violation of a killed run counts, because that run cannot be made again. */
  readonly keepsEvidence: boolean;
  /** The verdicts for which the records of a run are kept. */
  listKeptVerdicts(job: Job, claim: Claim, earlier: EarlierRuns): readonly Verdict[];
  /** Whether a run ends soon after its first wrong answer. */
  windsDown(earlier: EarlierRuns): boolean;
  /** Runs after each job. Keeps the scenario of a failure, and shrinks it if the job is a study. */
  followUp(job: Job, claim: Claim, failedRun: string | null, night: NightParts): Promise<void>;
}

/** A night of the bundled store has lanes of both kinds. */
export function getStrategy(lane: Lane): Strategy {
  return getTraits(lane).isRepeatable ? SEEDED : STATISTICAL;
}

/**
 * Any run can be reproduced, so few are kept, and one try shows whether a simpler run fails too.
 */
const SEEDED: Strategy = {
  repetitions: 1,
  maxExpectedRuns: 30,
  choosesSeeds: false,
  keepsEvidence: false,
  listKeptVerdicts: ({ why, reproducer }, claim, { needsPass }) => {
    if (reproducer !== undefined) return why === 'bug' ? [] : ['violation'];
    if (why === 'failed before') return FAILURES;
    if (claim.expect === 'violation') return ['violation'];
    return needsPass ? ['valid'] : [];
  },
  windsDown: () => false,
  followUp: async (job, claim, run, { journal, runner, budget, budgetMs, end }) => {
    if (job.why !== 'study') return;
    const limitMs = Math.min(SHRINK_MS, SHRINK_SHARE * budgetMs, budget.leftMs);
    const simplest = run !== null && (await runner.shrink(job, claim, run, limitMs));
    if (!end.stopped)
      journal.addStudy({ ...readStudy(journal, job, claim, run), ...(simplest && { simplest }) });
  },
};

/** No run can be reproduced, so each failure is evidence, and a scenario has a failure rate. */
const STATISTICAL: Strategy = {
  repetitions: 3,
  maxExpectedRuns: 10,
  choosesSeeds: true,
  keepsEvidence: true,
  listKeptVerdicts: ({ reproducer }, _, { folder, kept, needsPass }) => {
    const failures = reproducer === undefined ? FAILURES : (['violation'] as const);
    return [
      ...(hasRoomForFailure(folder, kept) ? failures : []),
      ...(needsPass ? (['valid'] as const) : []),
    ];
  },
  windsDown: ({ hasOtherBug }) => !hasOtherBug(),
  followUp: async (job, claim, run, night) => {
    const { journal } = night;
    const line = job.bug && journal.findKept(job);
    const folder = locate(journal.stored, job.night ?? basename(journal.folder));
    if (job.bug && line)
      await search({ bug: job.bug, line, claim, folder: join(folder, line.run) }, night);
    else if (job.bug) journal.addStudy({ ...readStudy(journal, job, claim, null), bug: job.bug });
    else if (run !== null && journal.listBugsOf(job).some(lacksScenario))
      journal.addStudy(readStudy(journal, job, claim, run));
  },
};

function lacksScenario({ reproducers }: Bug): boolean {
  return !reproducers.some(isScenario);
}

function readStudy({ folder }: Journal, job: Job, claim: Claim, run: string | null): Study {
  const { cluster, seed, durationMs } = job;
  const origin = { claim: job.claim, conditions: encodeConditions(claim), cluster, durationMs };
  const reproducers = run === null ? [] : readReproducers(join(folder, run), origin);
  return { claim: job.claim, cluster, seed, scenario: findScenarioId(job), reproducers };
}

/** Shrinks a run that no seed repeats, in the lane of its job. */
async function search(
  example: ShrunkExample,
  { systems, journal, runner, budget, budgetMs, reservedMs, end, onSearch }: NightParts,
): Promise<void> {
  const system = systems.find(({ cluster }) => cluster === example.line.cluster) ?? systems[0];
  onSearch?.(example.bug);
  const outcome = await shrinkPlayed({
    folder: example.folder,
    system,
    runner,
    lanes: [system.cluster],
    budgetMs: Math.min(PLAYED_BUDGET_MS, BUG_SHARE * budgetMs, budget.leftMs - reservedMs),
    ...aimSearch(example, journal.ledger.bugs),
  }).catch((error): PlayedOutcome => {
    // The records of an earlier night may be damaged, or no longer fit the store.
    if (!(error instanceof UsageError)) throw error;
    return { simplest: null, trials: [], others: [], obstacle: null };
  });
  journal.update(budget.spent);
  // A search that was interrupted without a result begins again when the night continues.
  const isWorthless = outcome.simplest === null && outcome.others.length === 0;
  if (!(end.stopped && isWorthless)) enterSearch(journal, example, outcome);
}
