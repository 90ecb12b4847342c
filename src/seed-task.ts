import type { StoreSource } from './contract/store-choice.ts';
import type { System } from './contract/system.ts';
import { writeReport } from './report/write.ts';
import { isRuleInDoubt } from './run/findings/finding.ts';
import { planRun } from './run/plan/plan.ts';
import type { Verdict } from './run/records/results.ts';
import { attemptRun, type RunAttempt, type RunRequest } from './run/run.ts';
import { type StopFlag, toStopSignal } from './run/simulate/series.ts';
import { simulate } from './run/simulate/simulate.ts';
import type { SimulationOptions } from './run/simulate/simulator-pool.ts';

/** One seed of a series, as it is sent to a thread. */
export interface SeedTask {
  readonly source: StoreSource;
  readonly options: SimulationOptions;
  readonly stop: StopFlag;
}

/** A seed that gets a folder. */
export interface FolderTask extends SeedTask {
  readonly records: Pick<RunRequest, 'results' | 'command' | 'store' | 'startedAt'>;
}

/** The verdict of a seed. An inconclusive run is `in doubt` if it may have shown a bug. */
export type SeedVerdict = Verdict | 'in doubt';

/** Runs a seed in memory, in any thread. */
export async function judgeSeed({ options, stop }: SeedTask, system: System): Promise<SeedVerdict> {
  const { verdict, doubts, findings } = await simulate(
    planRun({ ...options, system }),
    toStopSignal(stop),
  );
  const isInDoubt = doubts !== undefined || findings?.some(({ key }) => isRuleInDoubt(key));
  return verdict === 'inconclusive' && isInDoubt ? 'in doubt' : verdict;
}

/** Runs a seed in a folder and writes its report, in any thread. */
export async function recordSeed(
  { options, stop, records }: FolderTask,
  system: System,
  onCluster: RunRequest['onCluster'] = () => {},
): Promise<RunAttempt> {
  const attempt = await attemptRun({
    ...planRun({ ...options, system }),
    ...records,
    stop: toStopSignal(stop),
    onProgress: () => {},
    onCluster,
  });
  if (attempt.refusal === null) await writeReport(attempt.folder);
  return attempt;
}
