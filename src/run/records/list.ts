import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { forReader } from '../../base/command-line.ts';
import { messageOf, UsageError } from '../../base/errors.ts';
import { isRunning } from '../../base/process-identity.ts';
import { foldersIn, RUN_FILES, readRunFile, readVerdictFile } from './folder.ts';
import type { RunFile, VerdictFile } from './results.ts';

/** One run in a results folder. */
export interface ListedRun {
  readonly folder: string;
  /** Null if it cannot be read; `problem` says why. */
  readonly run: RunFile | null;
  /** Null if the run has no verdict yet, or was killed. */
  readonly verdict: VerdictFile | null;
  readonly problem: string | null;
}

/**
 * All runs in a results folder, including those of nights, oldest first. A damaged run is listed
 * with its problem.
 *
 * @throws UsageError if the folder cannot be read
 */
export function listRuns(results: string): ListedRun[] {
  const nights = foldersIn(results).filter((name) => name.startsWith('night-'));
  const found = nights.flatMap((name) => listRuns(join(results, name)));
  return oldestFirst([...found, ...listSingleRuns(results)]);
}

/**
 * The runs directly in a folder, oldest first.
 *
 * @throws UsageError if the folder cannot be read
 */
export function listSingleRuns(results: string): ListedRun[] {
  const folders = foldersIn(results).map((name) => join(results, name));
  const isRun = (folder: string) => existsSync(join(folder, RUN_FILES.run));
  return oldestFirst(folders.filter(isRun).map(read));
}

function oldestFirst(runs: ListedRun[]): ListedRun[] {
  const when = ({ run }: ListedRun) => run?.startedAt ?? '';
  // Several runs of a series start in the same millisecond.
  const seed = ({ run }: ListedRun) => run?.config.seed ?? 0;
  return runs.sort((a, b) => when(a).localeCompare(when(b)) || seed(a) - seed(b));
}

function read(folder: string): ListedRun {
  let run: RunFile | null = null;
  try {
    run = readRunFile(folder);
    return { folder, run, verdict: readVerdictFile(folder), problem: null };
  } catch (error) {
    return { folder, run, verdict: null, problem: messageOf(error) };
  }
}

/** A word for the result of a run, and a phrase with the details. */
export function describeResult(
  { folder, run, verdict, problem }: ListedRun,
  isSelfCheck = false,
): readonly [string, string] {
  if (run === null || problem !== null) return ['unreadable', problem ?? ''];
  const { harness, config } = run;
  if (verdict !== null) {
    const result = verdict.summary;
    const outcome = verdict.verdict === 'violation' ? 'failed on purpose' : 'not caught';
    if (isSelfCheck) return ['self-check', `${outcome}: ${result}`];
    const option = config.system.settingsNotes?.expectedViolation?.option;
    return [verdict.verdict, option ? `with ${option}: ${result}` : result];
  }
  const isAlive = harness === undefined ? false : isRunning(harness);
  if (isAlive === true) return ['running', `process ${harness?.pid}`];
  const report = forReader.command('report', forReader.path(folder));
  // Whether a process on another machine is alive is unknown.
  return [isAlive === false ? 'killed' : 'unknown', `for its verdict, run: ${report}`];
}

/**
 * Finds a run's folder by its path, id or seed. Without a name, finds the latest run.
 *
 * @throws UsageError if there is no such run
 */
export function findRun(name: string | undefined, results: string): string {
  if (name !== undefined && existsSync(join(name, RUN_FILES.run))) return name;
  const isNamed = ({ runId, config }: { runId: string; config: { seed: number } }) =>
    name === undefined || runId === name || String(config.seed) === name;
  const runs = listRuns(results);
  const found = runs.findLast(({ run }) => run !== null && isNamed(run));
  if (found !== undefined) return found.folder;
  if (name === undefined) {
    const { problem = null } = runs.at(-1) ?? {};
    if (problem !== null) throw new UsageError(problem);
    const run = forReader.command('run');
    throw new UsageError(`there are no runs in '${results}'. To make one, run: ${run}`);
  }
  const list = forReader.command('list', '--results', forReader.path(results));
  throw new UsageError(`there is no run '${name}' in '${results}'. To see all runs, run: ${list}`);
}
