import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HistoryEvent } from '../../../checker/core/history/event.ts';
import { paired } from '../../../checker/core/history/operations.ts';
import { modelOf } from '../../../checker/core/models/index.ts';
import { recallDeadline } from '../../../checker/core/search/deadline.ts';
import { findStoredStates } from '../../../checker/verdict/model-states/find-states.ts';
import { MODULE_COPY, type OwnOperations } from '../../../workloads/own/own-operations.ts';
import { forReader } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import type { CheckSummary } from '../findings/check-summary.ts';
import { formatModelCommand, RUN_FILES, writeWhole } from './folder.ts';
import type { RunFile } from './results.ts';

/**
 * What a run of the user's own operations saves: a copy of their module, and the model's
 * descriptions of operations and states. A folder may come from somebody else, so the copy is
 * executed only if the user names it.
 */

const WORDS = 'words.json';
const STATES = 'states.json';

export function saveModule(folder: string, { source }: OwnOperations): void {
  writeWhole(join(folder, MODULE_COPY), source);
}

export function saveWords(folder: string, words: ReadonlyMap<number, unknown>): void {
  if (words.size > 0) writeWhole(join(folder, WORDS), JSON.stringify([...words]));
}

export function saveStates(
  folder: string,
  history: readonly HistoryEvent[],
  check: CheckSummary | null,
  { model, guarantee }: OwnOperations,
): void {
  if (check === null || guarantee !== undefined) return;
  const states = recallDeadline(check).spend((hasTime) =>
    findStoredStates(paired(history), modelOf(model), check.counterexamples, hasTime),
  );
  writeWhole(join(folder, STATES), JSON.stringify(states));
}

export function hashHistory(folder: string): string {
  const file = join(folder, RUN_FILES.history);
  return createHash('sha256')
    .update(existsSync(file) ? readFileSync(file) : '')
    .digest('hex');
}

/**
 * Refuses to check a run with operations that differ from those it was recorded with.
 *
 * @throws UsageError unless `own` are the run's operations, or the run had none
 */
export function requireSameOperations(
  folder: string,
  { operations }: RunFile,
  own: OwnOperations | undefined,
): void {
  if (operations === undefined || operations.digest === own?.digest) return;
  if (operations.guarantee !== undefined && own === undefined) return;
  const problem =
    own === undefined
      ? 'only your own model can judge this run, and splitbrain runs no code from a results folder unless you name it'
      : `${own.file} is not the module that this run used`;
  throw new UsageError(
    `${forReader.path(folder)}: ${problem}. If you trust the run's copy of the module, run: ${formatModelCommand('report', folder)}`,
  );
}
