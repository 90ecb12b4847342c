import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { readHistory } from '../../../checker/formats/history-file.ts';
import { readWatches } from '../../../checker/formats/watches/read-watches.ts';
import { WATCHES_FILE } from '../../../checker/other-criteria/watches/records.ts';
import type { OwnOperations } from '../../../workloads/own/own-operations.ts';
import { UsageError } from '../../base/errors.ts';
import { isRunning } from '../../base/process-identity.ts';
import { readLines } from '../../base/read-lines.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { System } from '../../contract/system.ts';
import { checkObserved } from '../../invariants/check-traces.ts';
import { readObservedEvents } from '../../invariants/observed-events.ts';
import { saveTraces } from '../../runtimes/containers/leftovers/collect.ts';
import { formatRunJunit } from '../findings/junit.ts';
import { migrateObservation } from '../migration/migrate-records.ts';
import type { RunConfig } from '../plan/config.ts';
import { wordOperations } from '../verdict/check-history.ts';
import { conclude } from '../verdict/conclude.ts';
import {
  RUN_FILES,
  readEngineId,
  readRunFile,
  readVerdictFile,
  writeJson,
  writeWhole,
} from './folder.ts';
import { readJsonLines } from './json-lines.ts';
import { markLogs, readNodeLog } from './node-logs.ts';
import { hashHistory, requireSameOperations, saveStates, saveWords } from './own-records.ts';
import type { RunObservation, RunRecords } from './records.ts';
import type { VerdictFile } from './results.ts';

/** Finds the system that a stored run tested. Null if this program does not have it. */
type SystemFinder = (config: RunConfig) => System | null;

/**
 * Reads the records of a run, even if it was killed. The run's own system checks the traces. If
 * that system is not available, the result that it found at the end of the run is used.
 *
 * @param given the user's own operations. Default: the system's operations
 * @throws UsageError if the folder is not a run's folder
 */
export async function readRecords(
  folder: string,
  findSystem: SystemFinder,
  given?: OwnOperations,
): Promise<RunRecords> {
  const run = readRunFile(folder);
  const system = findSystem(run.config);
  const ownOperations = run.operations && (given ?? system?.ownOperations);
  const hasTraces = run.config.system.evidence.includes('traces');
  const nodesFolder = join(folder, RUN_FILES.nodes);
  const history = join(folder, RUN_FILES.history);
  const observations = join(folder, RUN_FILES.observations);
  const watches = join(folder, WATCHES_FILE);
  return {
    run,
    watches: isEmpty(watches) ? [] : (await readWatches(watches, { allowTruncated: true })).records,
    ownOperations,
    // A run that was killed before its first event has an empty history, or none.
    history: isEmpty(history) ? [] : (await readHistory(history, { allowTruncated: true })).events,
    observations: (readJsonLines(observations) as RunObservation[]).map(migrateObservation),
    readMessageLog: () => readMessageLog(folder),
    readLog: (node) => readNodeLog(folder, node),
    checkTraces: (context) => {
      if (system !== null) return system.checkTraces?.(nodesFolder, context) ?? null;
      if (run.config.system.evidence.includes('raft'))
        return checkObserved(readObservedEvents(nodesFolder), context);
      return hasTraces ? (readVerdictFile(folder)?.invariants ?? null) : null;
    },
  };
}

function readMessageLog(folder: string): Iterable<string> {
  return readLines(join(folder, RUN_FILES.nodes, 'messages.jsonl'));
}

function isEmpty(file: string): boolean {
  return !existsSync(file) || statSync(file).size === 0;
}

/**
 * Gives a run a verdict if it has none, because it was killed.
 *
 * @throws UsageError if it is still running, or needs other operations than `own`
 */
export async function ensureVerdict(
  folder: string,
  findSystem: SystemFinder,
  own?: OwnOperations,
): Promise<void> {
  const verdict = readVerdictFile(folder);
  // If no Docker engine was running, the first verdict had to do without the nodes' traces.
  const lacksTraces = verdict?.ending.how === 'killed' && verdict.invariants === null;
  if (verdict !== null && !lacksTraces) return;
  const { harness, operations } = readRunFile(folder);
  if (verdict !== null && operations !== undefined && own === undefined) return;
  if (harness !== undefined && isRunning(harness) === true) {
    throw new UsageError(
      `${folder} has no verdict yet: process ${harness.pid} is still working on it. Wait for it, or stop it with Ctrl-C.`,
    );
  }
  await concludeFolder(folder, findSystem, own);
}

/**
 * Finds the verdict of a run that was killed before it had one.
 *
 * @throws UsageError if the run had other operations than `own`
 */
export async function concludeFolder(
  folder: string,
  findSystem: SystemFinder,
  own?: OwnOperations,
): Promise<VerdictFile> {
  const run = readRunFile(folder);
  if (getTraits(run.config).usesContainers)
    await saveTraces(readEngineId(run), join(folder, RUN_FILES.nodes));
  const records = await readRecords(folder, findSystem, own);
  requireSameOperations(folder, records.run, records.ownOperations);
  return writeVerdict(folder, records);
}

/** Judges the records of a run, and saves the verdict in its folder. */
export function writeVerdict(folder: string, records: RunRecords): VerdictFile {
  let verdict = conclude({
    ...records,
    readMessageLog: () => readMessageLog(folder),
    readLog: (node) => readNodeLog(folder, node),
  });
  const { history, ownOperations } = records;
  if (ownOperations !== undefined) {
    saveWords(folder, wordOperations(history, verdict.check, ownOperations));
    saveStates(folder, history, verdict.check, ownOperations);
    verdict = { ...verdict, historyDigest: hashHistory(folder) };
  }
  writeJson(join(folder, RUN_FILES.verdict), verdict);
  writeWhole(join(folder, RUN_FILES.junit), formatRunJunit(verdict));
  markLogs(folder, verdict.lives ?? []);
  return verdict;
}
