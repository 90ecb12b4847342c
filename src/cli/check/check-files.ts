import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ModelError } from '../../../checker/core/models/custom-model.ts';
import { ArgumentError } from '../../../checker/criteria.ts';
import { STANDARD_INPUT } from '../../../checker/formats/bytes/standard-input.ts';
import { checkFile } from '../../../checker/formats/files/check-file.ts';
import { checkEachFile } from '../../../checker/formats/files/check-files.ts';
import { findHistory, isFolder } from '../../../checker/formats/files/find-history.ts';
import { type CheckSettings, MODEL_NAMES } from '../../../checker/formats/files/options.ts';
import { toFailure } from '../../../checker/formats/files/result.ts';
import {
  CONSISTENCIES,
  type Consistency,
} from '../../../checker/other-criteria/transactions/consistency.ts';
import { forReader } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import { formatModelCommand, RUN_FILES } from '../../run/records/folder.ts';
import { notOneOf } from '../usage/one-of.ts';
import { findJepsenConsistency, findJepsenModel } from './jepsen-test.ts';
import type { PathResult } from './path-result.ts';

/**
 * Passes files and folders to the checker, and adds support for splitbrain's own runs. A run folder
 * is judged by all of its records, and a history next to a `run.json` uses that run's model. So
 * does the history of a Jepsen test, if its folder names one.
 *
 * @throws UsageError if the files must be merged, but `stream` is set
 */
export async function checkFiles(
  paths: readonly string[],
  settings: CheckSettings,
): Promise<{ readonly file: string; readonly result: PathResult }[]> {
  try {
    return await checkEachFile(paths, addLookups(settings), checkPath);
  } catch (error) {
    throw toUsageError(error);
  }
}

/** Lets the checker look up a file's model and consistency in the folder of its run or test. */
export function addLookups(settings: CheckSettings): CheckSettings {
  return { ...settings, findModel, findConsistency };
}

/** The run that a path means: its folder, or one that holds nothing else. Null if it is no run. */
export function findRunFolder(path: string): string | null {
  if (path === STANDARD_INPUT) return null;
  if (isRun(path)) return path;
  try {
    const folder = isFolder(path) ? dirname(findHistory(path)[0]) : null;
    return folder !== null && isRun(folder) ? folder : null;
  } catch {
    // The same error is reported when the path is checked.
    return null;
  }
}

function isRun(path: string): boolean {
  return existsSync(join(path, RUN_FILES.observations));
}

/** Converts the user's mistakes, so that the command exits with the code for bad usage. */
export function toUsageError(error: unknown): unknown {
  return error instanceof ArgumentError || error instanceof ModelError
    ? new UsageError(error.message)
    : error;
}

async function checkPath(path: string, settings: CheckSettings): Promise<PathResult> {
  const folder = findRunFolder(path);
  if (folder === null) {
    const result = await checkFile(path, settings);
    if (path === STANDARD_INPUT || !('result' in result) || !isRun(dirname(path))) return result;
    const whole = forReader.command('check', forReader.path(dirname(path)));
    const note = `only the history was checked; to check all records of its run, use: ${whole}`;
    return { ...result, reading: result.reading ?? note };
  }
  try {
    // Loading this module takes longer than checking a small history.
    const { checkRun } = await import('./check-run.ts');
    return await checkRun(folder, settings);
  } catch (error) {
    return {
      ...toFailure(path, error),
      ...(error instanceof UsageError && { verdict: 'refused' }),
    };
  }
}

/** @throws ArgumentError if there is a `run.json` next to the file, but it names no known model */
async function findModel(file: string, hasTransactions: boolean): Promise<string | undefined> {
  const run = readAdjacentRun(file);
  if (run === null) return findJepsenModel(file);
  const { path, model } = run;
  const known = MODEL_NAMES.find((name) => name === model);
  if (known !== undefined || hasTransactions) return known;
  if (typeof model !== 'string')
    throw new ArgumentError(`${path} names no model. Choose one with --model.`);
  if (run.operations !== undefined) {
    throw new ArgumentError(
      `only your own model can judge this history. If you trust the run's copy of the module, run: ${formatModelCommand('check', dirname(file))}`,
    );
  }
  throw new ArgumentError(notOneOf(`the model in ${path}`, model, MODEL_NAMES));
}

async function findConsistency(file: string): Promise<Consistency | undefined> {
  const recorded = readAdjacentRun(file)?.config?.consistency;
  return CONSISTENCIES.find((name) => name === recorded) ?? findJepsenConsistency(file);
}

/** Reads the `run.json` next to a history. Returns null if there is none. */
function readAdjacentRun(file: string): {
  readonly path: string;
  readonly model?: unknown;
  readonly operations?: unknown;
  readonly config?: { readonly consistency?: unknown };
} | null {
  const path = join(dirname(file), RUN_FILES.run);
  if (file === STANDARD_INPUT || !existsSync(path)) return null;
  try {
    return { ...JSON.parse(readFileSync(path, 'utf8')), path };
  } catch {
    return { path };
  }
}
