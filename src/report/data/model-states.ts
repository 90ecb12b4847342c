import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HistoryEvent } from '../../../checker/core/history/event.ts';
import { paired } from '../../../checker/core/history/operations.ts';
import type { Paired } from '../../../checker/core/history/paired.ts';
import { modelOf } from '../../../checker/core/models/index.ts';
import type { Model } from '../../../checker/core/models/model.ts';
import { recallDeadline } from '../../../checker/core/search/deadline.ts';
import type { Result } from '../../../checker/criteria.ts';
import type { CheckResult, PartitionResult } from '../../../checker/result.ts';
import type { ModelStates } from '../../../checker/states.ts';
import { recallModel } from '../../../checker/verdict/model-states/checked-model.ts';
import {
  findStates,
  findStoredStates,
  MAX_ORDERED,
  NO_STATES,
} from '../../../checker/verdict/model-states/find-states.ts';
import type { KnownOrder } from '../../../checker/verdict/model-states/orders.ts';
import type { CounterexampleSummary } from '../../run/findings/check-summary.ts';
import { recallStates } from '../../run/migration/migrate-records.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';

/**
 * The states for the page of a history. A result of `check` knows its model and initial values.
 *
 * @param model needed only for a copy of a result, which has no states without it
 * @param isShown whether the page has an operation. It cannot show an order with gaps
 */
export function findHistoryStates(
  history: Paired,
  result: CheckResult,
  first: CounterexampleSummary | undefined,
  model?: Model,
  isShown: (id: number) => boolean = () => true,
): ModelStates {
  if (!isLinearizability(result)) return NO_STATES;
  const checked = recallModel(result.results);
  const used = checked ?? (model && modelOf(model));
  if (used === undefined) {
    const results = history.table.length > MAX_ORDERED ? [] : result.results;
    const orders = results.flatMap(({ linearization: operations }) =>
      operations === null ? [] : { operations, states: [] },
    );
    return { orders, possibilities: null };
  }
  const known = result.results.map((partition) => {
    const facts = toKnownOrder(partition, !!checked);
    return [partition.key, facts?.order?.every(isShown) ? facts : null] as const;
  });
  return recallDeadline(result.results).spend((hasTime) =>
    findStates(history, used, new Map(known), first, hasTime),
  );
}

/** The states for the page of a run. No code from its folder runs. */
export function findRunStates(
  folder: string | null,
  run: RunFile,
  { check }: VerdictFile,
  events: readonly HistoryEvent[],
  violations: readonly CounterexampleSummary[] = check?.counterexamples ?? [],
): ModelStates {
  if (!check || !isLinearizability(check)) return NO_STATES;
  try {
    // `check` can judge a run with another model or initial value than its own.
    const model = recallModel(check) ?? (run.operations ? undefined : modelOf(check.model));
    if (model !== undefined) {
      return recallDeadline(check).spend((hasTime) =>
        findStoredStates(paired(events), model, violations, hasTime),
      );
    }
    if (folder === null) return NO_STATES;
    const file = join(folder, 'states.json');
    if (existsSync(file)) return readStates(file);
    return recallStates(join(folder, 'words.json'), paired(events), violations);
  } catch {
    // The folder is damaged, or its model is unknown to this version.
    return NO_STATES;
  }
}

function isLinearizability(result: Pick<Result, 'model' | 'consistency' | 'guarantee'>): boolean {
  return result.consistency === undefined && result.guarantee === undefined;
}

/** Null if the check has already given up on the object. */
function toKnownOrder(result: PartitionResult, isVerified: boolean): KnownOrder | null {
  const { linearization, counterexample, unexplained } = result;
  if (linearization !== null) return { order: linearization, isVerified };
  const order = (counterexample ?? unexplained)?.linearizedPrefix;
  const violatingOperation = counterexample?.violatingOperation ?? unexplained?.operation;
  return order === undefined ? null : { order, violatingOperation };
}

function readStates(file: string): ModelStates {
  const { orders, possibilities } = JSON.parse(readFileSync(file, 'utf8')) as ModelStates;
  const lists = [
    ...orders.flatMap(({ operations, states }) => [operations, states]),
    ...(possibilities?.spans.map(({ states }) => states) ?? []),
    ...(possibilities?.candidates.map(({ order }) => order) ?? []),
  ];
  return lists.every(Array.isArray) ? { orders, possibilities: possibilities ?? null } : NO_STATES;
}
