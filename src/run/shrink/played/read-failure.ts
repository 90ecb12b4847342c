import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readHistory } from '../../../../checker/formats/history-file.ts';
import { UsageError } from '../../../base/errors.ts';
import { readScenario } from '../../../nemesis/scenario/read-scenario.ts';
import type { Scenario } from '../../../nemesis/scenario/scenario.ts';
import { locateFailure } from '../../findings/failure-sites.ts';
import { RUN_FILES, readRunFile, readVerdictFile } from '../../records/folder.ts';
import type { FailureSite, VerdictFile } from '../../records/results.ts';
import { listPlayed, type RecordedRun } from './played.ts';
import { replayOnce } from './replay.ts';

/** A run with a violation, as read from its folder. */
export interface RecordedFailure extends RecordedRun {
  readonly verdict: VerdictFile;
  readonly sites: readonly FailureSite[];
}

/**
 * Reads a failed run.
 *
 * @throws UsageError if it has no violation, or one of its files is missing
 */
export async function readFailure(folder: string): Promise<RecordedFailure> {
  const verdict = readVerdictFile(folder);
  if (verdict?.verdict !== 'violation') {
    throw new UsageError(`${folder} has no violation. Only runs that failed can be shrunk.`);
  }
  const { config } = readRunFile(folder);
  const { scenario } = readScenario(join(folder, RUN_FILES.scenario));
  if (verdict.sites !== undefined) return { config, scenario, verdict, sites: verdict.sites };
  const file = join(folder, RUN_FILES.history);
  const history =
    verdict.check !== null && existsSync(file)
      ? (await readHistory(file, { allowTruncated: true })).events
      : [];
  return { config, scenario, verdict, sites: [locateFailure(verdict, history, config)] };
}

/**
 * The scenario that was played until a run failed. Null if the stored scenario already describes
 * that, or if the run is from an older version.
 */
export function readPlayedScenario(folder: string): Scenario | null {
  const verdict = readVerdictFile(folder);
  const site = verdict?.sites?.at(-1);
  if (!verdict || !site) return null;
  const { scenario } = readScenario(join(folder, RUN_FILES.scenario));
  const run = { config: readRunFile(folder).config, scenario, verdict };
  return scenario.followsCluster ? replayOnce(listPlayed(run, site.atNs), run) : null;
}
