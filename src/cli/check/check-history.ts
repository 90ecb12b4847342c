import type { Paired } from '../../../checker/history/pairing.ts';
import { areSteps, isTransaction } from '../../../checker/history/steps.ts';
import { type CheckResult, checkTransactions } from '../../../checker/index.ts';
import { checkWithWorkers } from '../../../checker/workers/check-with-workers.ts';
import { consistencyFor, type ModelOptions, modelFor, RW_REGISTER } from './model-for.ts';

interface Options extends ModelOptions {
  readonly timeLimitMs: number;
  readonly memoryLimitBytes: number;
}

/** A test may begin with a few other operations. */
const LOOK_AHEAD = 100;

/** Checks the history of this file as transactions if it has some, and otherwise for linearizability. */
export async function checkHistory(
  history: Paired,
  file: string,
  options: Options,
): Promise<CheckResult> {
  const { model, consistency, timeLimitMs, memoryLimitBytes } = options;
  const isAsked = consistency !== undefined || model === RW_REGISTER;
  if (isAsked || ((model === undefined || model === 'list-append') && hasTransactions(history))) {
    return checkTransactions(history, { ...options, consistency: consistencyFor(file, options) });
  }
  const limits = { timeLimitMs, memoryLimitBytes, stopAtViolation: false };
  return await checkWithWorkers(history, modelFor(file, options), limits);
}

function hasTransactions({ table }: Paired): boolean {
  const first = Array.from({ length: Math.min(LOOK_AHEAD, table.length) }, (_, row) =>
    table.at(row),
  );
  // Jepsen's long-fork test calls its transactions read and write.
  const allHaveSteps = first.length > 0 && first.every(({ input }) => areSteps(input));
  return allHaveSteps || first.some(({ f }) => isTransaction(f));
}
