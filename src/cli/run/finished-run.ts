/** What a single run and a series both do with a result. */
import { join } from 'node:path';
import { forFile } from '../../base/command-line.ts';
import { RUNTIME_PHRASES } from '../../contract/runtime.ts';
import { expectedIn } from '../../report/sections/expected-violation.ts';
import { findFollowedPlan, type PlannedRun } from '../../run/plan/plan.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import type { RunOutcome } from '../../run/run.ts';
import { print, printJson } from '../terminal/print.ts';
import type { RunArguments } from './arguments.ts';
import { shrinkFailure } from './shrink-failure.ts';
import { nameStore, recordChoice } from './target.ts';

/** A run that has its verdict and its page. */
export interface FinishedRun {
  readonly planned: PlannedRun;
  readonly outcome: RunOutcome;
  readonly report: string;
  /** Whether the user stopped it. */
  readonly isInterrupted: boolean;
}

/** Whether a run failed, unexpectedly, where it can be repeated exactly. */
export function canShrink({ shrink, quiet, json }: RunArguments, done: FinishedRun): boolean {
  const { planned, outcome, isInterrupted } = done;
  const { run, verdict } = outcome;
  const isFailure = verdict.verdict === 'violation' && expectedIn(run, verdict) === undefined;
  const isWanted = shrink && !quiet && !json && !isInterrupted && verdict.ending.how !== 'failed';
  return isWanted && isFailure && planned.system.makeClusterInMemory !== undefined;
}

export async function shrinkOnce(
  args: RunArguments,
  { planned, outcome }: FinishedRun,
): Promise<void> {
  const { folder, run, verdict } = outcome;
  const plan = findFollowedPlan(planned, run.config);
  const store = recordChoice(args, forFile.path);
  await shrinkFailure({ folder, plan, verdict, store, startedAt: new Date() });
}

export function printJsonOf(
  { folder, run, verdict }: RunOutcome,
  report: string,
  command: string,
): void {
  const history = join(folder, RUN_FILES.history);
  const { leaders, clocks, ...rest } = verdict;
  const { seed, system } = run.config;
  printJson({ ...rest, system: system.name, seed, folder, history, report, command });
}

/** A verdict must not rest on a guess that the user has not seen. */
export function printRecognition({ system }: PlannedRun): void {
  if (system.raft !== undefined) print(`  Raft        ${system.raft}`);
}

/** Such as `etcd in containers`. */
export function describeTested(args: RunArguments, { system }: PlannedRun): string {
  return `${nameStore(args, system)} ${RUNTIME_PHRASES[system.cluster]}`;
}
