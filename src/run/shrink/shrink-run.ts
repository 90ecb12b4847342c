import { renameSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { forFile } from '../../base/command-line.ts';
import { toScenarioFile } from '../../nemesis/scenario/file-schema.ts';
import { faultActions, isHurried, type Scenario } from '../../nemesis/scenario/scenario.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import type { PlannedRun } from '../plan/plan.ts';
import { RUN_FILES, writeJson } from '../records/folder.ts';
import type { VerdictFile } from '../records/results.ts';
import { executeRun, type RunOutcome, type RunRequest } from '../run.ts';
import { canReplace, planReduced, stopsOnViolation } from './reductions.ts';
import { exactRepeater, RealRepeater, type RunWatcher, type SharedRequest } from './repeat.ts';
import { type FailedRun, type ShrinkRequest, type Simplest, shrink } from './shrink.ts';

/** Beside the records of a run that failed: the simplest run that fails in the same way. */
const FOLDER = 'shrunk';
/** Replaces `FOLDER` when a search has a result. */
const WORK_FOLDER = 'shrinking';
const FILE = 'shrunk.json';
/** How often to repeat a nondeterministic run. */
const REPETITIONS = 10;

/** `shrunk/shrunk.json` @internal */
export interface ShrunkFile {
  /** The folder of the simplest run, relative to that of the original run. */
  readonly run: string;
  /** How many faults the original run planned, and how many of them are left. */
  readonly faults: { readonly before: number; readonly left: number };
  /** Whether the failure needs each of the remaining faults. */
  readonly isMinimal: boolean;
  /** How often it failed, if the same run does not always end in the same way. */
  readonly repeated?: { readonly failed: number; readonly runs: number };
}

/** The simplest run, and what is known about it. */
export interface ShrunkOutcome extends RunOutcome {
  readonly shrunk: ShrunkFile;
  readonly scenario: Scenario;
}

/** A finished run to shrink, and where to report the progress. */
export interface ShrinkRunRequest
  extends Pick<RunRequest, 'startedAt'>,
    Pick<ShrinkRequest, 'keepsSymptom'> {
  readonly folder: string;
  readonly plan: PlannedRun;
  readonly verdict: VerdictFile;
  /** The words of a command that choose the same store. */
  readonly target: readonly string[];
  readonly stop: StopSignal;
  readonly onProgress?: (best: FailedRun) => void;
  readonly watcher?: RunWatcher;
}

/** The result of a search, with the records of a run. */
interface SearchResult extends Simplest, Pick<ShrunkFile, 'repeated'> {
  readonly outcome: RunOutcome;
}

/**
 * Looks for the simplest run that fails like the one in a folder, and does it with records of its
 * own.
 *
 * @returns null if nothing simpler was found in time
 */
export async function shrinkRun(whole: ShrinkRunRequest): Promise<ShrunkOutcome | null> {
  const request = { ...whole, plan: withoutUnreached(whole.plan, whole.verdict) };
  const { folder, plan, target, startedAt } = request;
  const results = join(folder, FOLDER);
  const work = join(folder, WORK_FOLDER);
  const paths = [
    '--scenario',
    forFile.path(join(results, RUN_FILES.scenario)),
    '--results',
    forFile.path(results),
  ];
  const ending = stopsOnViolation(plan) ? ['--stop-on-violation'] : [];
  const command = forFile.command('run', ...target, ...paths, ...ending);
  const shared = { results: work, command, target, startedAt, onProgress: () => {} };
  const search = plan.system.makeClusterInMemory === undefined ? searchForReal : searchExactly;
  rmSync(work, { recursive: true, force: true });
  try {
    const found = await search(request, shared);
    if (found === null) return null;
    const { scenario, isMinimal, outcome, repeated } = found;
    const shrunk: ShrunkFile = {
      run: join(FOLDER, basename(outcome.folder)),
      faults: { before: faultActions(plan.scenario).length, left: faultActions(scenario).length },
      isMinimal,
      ...(repeated && { repeated }),
    };
    writeJson(join(work, RUN_FILES.scenario), toScenarioFile(scenario));
    writeJson(join(work, FILE), shrunk);
    rmSync(results, { recursive: true, force: true });
    renameSync(work, results);
    return { ...outcome, folder: join(folder, shrunk.run), shrunk, scenario };
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/** A hurried scenario has several times as many steps as its run has come to. */
function withoutUnreached(plan: PlannedRun, { faults }: VerdictFile): PlannedRun {
  const { scenario } = plan;
  if (!isHurried(scenario)) return plan;
  const done = new Set(faults.flatMap(({ id, state }) => (state === 'done' ? id : [])));
  const end = scenario.steps.findLastIndex(
    ({ action }) => action?.type === 'fault' && done.has(action.id),
  );
  const steps = scenario.steps
    .slice(0, end + 1)
    .filter(({ action }) => action?.type !== 'fault' || done.has(action.id));
  return { ...plan, scenario: { ...scenario, steps } };
}

/** Searches in memory, and repeats the simplest run with records. */
async function searchExactly(
  request: ShrinkRunRequest,
  shared: SharedRequest,
): Promise<SearchResult | null> {
  const best = await shrink({ ...request, repeater: exactRepeater });
  if (best === null) return null;
  const { scenario } = best;
  const plan = planReduced(scenario, request.plan);
  const outcome = await executeRun({ ...plan, ...shared, stop: { stopped: false } });
  // Trial runs end early, so more faults may follow, and later events may excuse a broken rule.
  return canReplace(outcome.verdict, request.verdict) ? { ...best, outcome } : null;
}

/** Also counts how often the simplest run fails. After a stop, no other run starts. */
async function searchForReal(
  request: ShrinkRunRequest,
  shared: SharedRequest,
): Promise<SearchResult | null> {
  const { verdict, watcher, stop } = request;
  const repeater = new RealRepeater(verdict, shared, watcher);
  const best = await shrink({ ...request, repeater });
  const tally = repeater.lastFailed;
  if (best === null || !tally?.outcome) return null;
  while (tally.runs < REPETITIONS && !stop.stopped) await repeater.run(tally.plan, stop);
  return { ...best, outcome: tally.outcome, repeated: { failed: tally.failed, runs: tally.runs } };
}
