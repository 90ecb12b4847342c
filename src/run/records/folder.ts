import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { MODULE_COPY } from '../../../workloads/own/own-operations.ts';
import { forReader } from '../../base/command-line.ts';
import { HarnessError, messageOf, UsageError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { getTraits } from '../../contract/runtime.ts';
import {
  DIAGNOSIS_FILE,
  type Diagnosis,
  formatDiagnosis,
  formatHeadline,
} from '../findings/diagnosis.ts';
import { migrateRunFile } from '../migration/migrate-records.ts';
import { migrateVerdict } from '../migration/migrate-verdict.ts';
import type { RunConfig } from '../plan/config.ts';
import { RUN_FORMAT, type RunFile, type VerdictFile } from './results.ts';

/** The files in `results/<run-id>/`. */
export const RUN_FILES = {
  run: 'run.json',
  scenario: 'scenario.json',
  history: 'history.jsonl',
  observations: 'observations.jsonl',
  nodes: 'nodes',
  verdict: 'verdict.json',
  report: 'report.html',
  junit: 'junit.xml',
} as const;

/** The folder of a new run, whose name is the run's id. */
interface RunFolder {
  readonly runId: string;
  readonly folder: string;
}

/**
 * Creates the folder of a new run. Its name is the run's id: what was tested, when, and the seed.
 *
 * @throws HarnessError if the results folder cannot be written
 */
export function makeRunFolder(results: string, config: RunConfig, startedAt: Date): RunFolder {
  const stamp = startedAt.toISOString().slice(0, 19).replaceAll(/[-:]/g, '');
  const subject = getTraits(config).hasVirtualTime ? config.cluster : config.system.name;
  const base = `${subject}-${config.workload}-${stamp}-seed${config.seed}`;
  try {
    makeFolders(results);
    const folder = makeFreeFolder(join(results, base));
    mkdirSync(join(folder, RUN_FILES.nodes));
    return { runId: basename(folder), folder };
  } catch (error) {
    throw new HarnessError(
      `cannot write to '${results}': ${messageOf(error)}. Choose another folder with --results.`,
    );
  }
}

/** The name of a stored run's containers. */
export function readEngineId({ runId, engineId }: RunFile): string {
  return engineId ?? runId;
}

/**
 * Creates a folder and its missing parents one by one. `mkdir` with `recursive` never returns on
 * file systems such as /proc, which refuse without saying that the parent is missing.
 */
export function makeFolders(folder: string): void {
  const above = dirname(resolve(folder));
  if (!existsSync(above)) makeFolders(above);
  if (!existsSync(folder)) tryMakeFolder(folder);
}

/** Creates a folder that did not exist: at this path, or else with `-2`, `-3` and so on. */
export function makeFreeFolder(path: string): string {
  for (let copy = 1; ; copy++) {
    const folder = copy === 1 ? path : `${path}-${copy}`;
    if (tryMakeFolder(folder)) return folder;
  }
}

/** Returns false if the folder exists. */
export function tryMakeFolder(folder: string): boolean {
  try {
    mkdirSync(folder);
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST') return false;
    throw error;
  }
}

/** Replaces a file atomically, so readers never see half of it. */
export function writeJson(file: string, value: unknown): void {
  writeWhole(file, `${JSON.stringify(value, null, 2)}\n`);
}

/** @throws HarnessError if the results folder cannot be written */
export function writeWhole(file: string, text: string): void {
  try {
    replaceFile(file, text);
  } catch (error) {
    throw unwritable(file, error);
  }
}

/** An error for a results folder that cannot be written, with ways to continue. */
export function unwritable(file: string, error: unknown): HarnessError {
  const fix = 'Free some space, or choose another folder with --results.';
  const next = `Then run the command again to resume a night. For the verdict of a run that was interrupted, run: ${forReader.command('report')}`;
  return new HarnessError(`cannot write ${file}: ${messageOf(error)}. ${fix} ${next}`);
}

/** Removes copies of what the nodes had on their disks. */
export function dropNodeData(nodesFolder: string): void {
  const copies = readdirSync(nodesFolder).filter((name) => /(\.tar(\.gz)?|-data)$/.test(name));
  for (const name of copies) rmSync(join(nodesFolder, name), { recursive: true });
}

/**
 * Reads what a run's folder says about its configuration.
 *
 * @throws UsageError if the folder has no readable `run.json`
 */
export function readRunFile(folder: string): RunFile {
  const file = join(folder, RUN_FILES.run);
  const run = readOwnFile(file, 'config') as RunFile;
  if (run.format === RUN_FORMAT) return migrateRunFile(run);
  throw new UsageError(
    `${file} has format ${run.format}, but this version of splitbrain reads format ${RUN_FORMAT}. ` +
      `Read it with the version that wrote it (${run.versions?.splitbrain ?? 'unknown'}), ` +
      'or repeat the run with the command in that file.',
  );
}

/** Null if the run has no verdict. */
export function readVerdictFile(folder: string): VerdictFile | null {
  const file = join(folder, RUN_FILES.verdict);
  if (!existsSync(file)) return null;
  return migrateVerdict(
    readOwnFile(file, 'sentence') as VerdictFile,
    () => readRunFile(folder).config,
  );
}

/** Reads a JSON file that splitbrain wrote, and which must have this field. */
function readOwnFile(file: string, field: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    if (!existsSync(file)) {
      const list = forReader.command('list');
      throw new UsageError(`${file} does not exist. To see all runs, run: ${list}`);
    }
    throw new UsageError(`cannot read ${file}: ${messageOf(error)}`);
  }
  if (typeof value === 'object' && value !== null && field in value) return value;
  throw new UsageError(
    `${file} is damaged: '${field}' is missing. The history next to it may be intact.`,
  );
}

/**
 * The folders in a results folder. Empty if it does not exist.
 *
 * @throws UsageError if it is not a folder, or cannot be read
 */
export function foldersIn(results: string): string[] {
  if (!existsSync(results)) return [];
  try {
    const entries = readdirSync(results, { withFileTypes: true });
    return entries.filter((entry) => entry.isDirectory()).map((entry) => entry.name);
  } catch (error) {
    throw new UsageError(`--results: cannot read the folder '${results}': ${messageOf(error)}`);
  }
}

/** The command that runs the copy of the module in the folder of a run. */
export function formatModelCommand(command: 'report' | 'check', folder: string): string {
  const model = forReader.path(join(folder, MODULE_COPY));
  return forReader.command(command, forReader.path(folder), '--model', model);
}

/**
 * The diagnosis that was written with the report of a run. Null if there is none, or its file is
 * damaged.
 */
export function readDiagnosis(folder: string): Diagnosis | null {
  try {
    const diagnosis = JSON.parse(readFileSync(join(folder, DIAGNOSIS_FILE), 'utf8')) as Diagnosis;
    // This throws if a part is missing.
    formatHeadline(diagnosis);
    formatDiagnosis(diagnosis);
    return diagnosis;
  } catch {
    return null;
  }
}

/**
 * Like `readDiagnosis`, but null unless the diagnosis is about the finding with this key. A run may
 * show several bugs, and only the first is diagnosed.
 */
export function readStoredDiagnosis(folder: string, key: string): Diagnosis | null {
  try {
    const verdict = readVerdictFile(folder);
    return verdict?.findings?.[0]?.key === key ? readDiagnosis(folder) : null;
  } catch {
    return null;
  }
}
