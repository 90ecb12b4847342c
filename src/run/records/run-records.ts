import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { readHistory } from '../../../checker/formats/history-file.ts';
import { saveTraces } from '../../containers/docker/leftovers/collect.ts';
import { bundledSystem, isBundledStore } from '../../systems/index.ts';
import { conclude } from '../verdict/conclude.ts';
import { RUN_FILES, readRunFile, writeJson, writeWhole } from './folder.ts';
import { readJsonLines } from './json-lines.ts';
import { junitOf } from './junit.ts';
import type { RunObservation, RunRecords } from './records.ts';
import type { VerdictFile } from './results.ts';

/**
 * Reads the records of a run, even if it was killed.
 *
 * @throws UsageError if the folder is not that of a run
 */
export async function readRecords(folder: string): Promise<RunRecords> {
  const run = readRunFile(folder);
  const { cluster, system } = run.config;
  const store = cluster !== 'processes' && isBundledStore(system) ? bundledSystem(cluster) : null;
  const nodesFolder = join(folder, RUN_FILES.nodes);
  const [history, observations] = [RUN_FILES.history, RUN_FILES.observations].map((name) =>
    join(folder, name),
  ) as [string, string];
  return {
    run,
    // A run that was killed before its first event has an empty history, or none.
    history: isEmpty(history) ? [] : (await readHistory(history, { allowTruncated: true })).events,
    observations: isEmpty(observations) ? [] : (readJsonLines(observations) as RunObservation[]),
    checkTraces: (context) => store?.checkTraces?.(nodesFolder, context) ?? null,
  };
}

function isEmpty(file: string): boolean {
  return !existsSync(file) || statSync(file).size === 0;
}

/** Finds the verdict of a run that was killed before it had one. */
export async function concludeFolder(folder: string): Promise<VerdictFile> {
  const { runId, config } = readRunFile(folder);
  if (config.cluster === 'docker') await saveTraces(runId, join(folder, RUN_FILES.nodes));
  return writeVerdict(folder, await readRecords(folder));
}

export function writeVerdict(folder: string, records: RunRecords): VerdictFile {
  const verdict = conclude(records);
  writeJson(join(folder, RUN_FILES.verdict), verdict);
  writeWhole(join(folder, RUN_FILES.junit), junitOf(verdict));
  return verdict;
}
