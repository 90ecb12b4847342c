import { check } from '../../../check.ts';
import { READ, WRITE } from '../../../core/history/steps.ts';
import { FAIL } from '../../../core/history/table/outcomes.ts';
import type { Model } from '../../../core/models/model.ts';
import type { WrongRead } from '../anomalies.ts';
import type { TransactionCheck, TransactionDecision } from '../decision.ts';
import { mergeLinearizations } from '../graph/rows.ts';
import { replayInOrder } from '../replay/replay.ts';
import type { Transactions } from '../transactions.ts';
import { findImpossibleRead } from './explain.ts';
import {
  createStoreModel,
  groupByKeys,
  listKeys,
  listSteps,
  type Member,
  type StoreStep,
} from './store.ts';

/** Each state of the search has the values of all keys of a group. */
const MAX_KEYS = 200;
/**
 * The rest of the time is for a short proof, which can find a violation where the search is stuck.
 */
const SEARCH_SHARE = 0.8;

/**
 * Decides whether transactions whose values repeat are strictly serializable. That is the same as
 * a linearizable store whose operations are the transactions, so the ordinary search decides it.
 *
 * @param doubt why the dependency graph could not decide
 * @throws Error if the order that was found fails the replay, which is a bug in this checker
 */
export function decideRepeated(task: TransactionCheck, doubt: string): TransactionDecision {
  const { history } = task;
  const members: Member[] = [];
  for (let row = 0; row < history.table.length; row++) {
    if (history.table.outcomes[row] !== FAIL) members.push({ row, steps: listSteps(history, row) });
  }
  const findProblem = (decision: TransactionDecision) =>
    decision.verdict === 'valid'
      ? replayInOrder(history, 'strict-serializable', decision.order)
      : null;
  const first = searchGroups(task, members, doubt);
  if (findProblem(first) === null) return first;
  // With a coarse clock, a linearization may swap two transactions of one process.
  const second = searchGroups(task, chainSessions(history, members), doubt);
  const problem = findProblem(second);
  if (problem === null) return second;
  throw new Error(`internal error: the order of the transactions does not replay: ${problem}`);
}

/** Checks each group of connected keys as one object, and merges their orders. */
function searchGroups(
  task: TransactionCheck,
  members: readonly Member[],
  doubt: string,
): TransactionDecision {
  const { history, nowMs, untilMs, memoryLimitBytes } = task;
  const { table, clock } = history;
  // Short groups come first, and a hard one leaves time for those after it.
  const groups = groupByKeys(members).sort((a, b) => a.length - b.length);
  const orders: number[][] = [];
  let reason: string | null = null;
  for (const [at, group] of groups.entries()) {
    const keys = listKeys(group);
    if (keys.length > MAX_KEYS) {
      reason ??= `${doubt}. The search for an order handles ${MAX_KEYS} connected keys, and there are ${keys.length}`;
      continue;
    }
    const byId = new Map(group.map((member) => [table.ids[member.row] as number, member]));
    const getMember = (id: number) => byId.get(id) as Member;
    const model: Model = {
      ...createStoreModel(history, keys),
      interpret: ({ id, outcome }) => ({
        f: 'txn',
        input: getMember(id).steps,
        outcome,
        output: undefined,
      }),
    };
    const part = { table: table.pick(Int32Array.from(group, ({ row }) => row)), clock };
    const groupMs = Math.max(0, untilMs - nowMs()) / Math.min(2, groups.length - at);
    const options = {
      timeLimitMs: SEARCH_SHARE * groupMs,
      memoryLimitBytes,
      nowMs,
      minimizingMs: 0,
    };
    const { counterexample, unexplained, results } = check(part, model, options);
    const [result] = results;
    if (result?.verdict === 'valid') {
      orders.push((result.linearization ?? []).map((id) => getMember(id).row));
      continue;
    }
    const stuckAt = byId.get(counterexample?.violatingOperation ?? unexplained?.operation ?? -1);
    const finding =
      stuckAt &&
      (findImpossibleRead(history, group, stuckAt.row, () => nowMs() < untilMs) ??
        (counterexample && blameGroup(history, group, stuckAt.row)));
    if (finding) return { verdict: 'violation', findings: [finding] };
    const where = stuckAt === undefined ? '' : ` at ${history.formatName(stuckAt.row)}`;
    reason ??= `${doubt}. The search for an order reached its limit of time or memory${where}`;
  }
  if (reason !== null) return { verdict: 'inconclusive', reason };
  return { verdict: 'valid', order: mergeLinearizations(orders, table.callsAt) };
}

/** Words a violation that has no short proof. */
function blameGroup(history: Transactions, group: readonly Member[], wrong: number): WrongRead {
  const sentence = `${history.formatName(wrong)} or a later transaction got an answer that no order explains. No short proof was found among the ${group.length} transactions on these keys.`;
  return { name: 'impossible read', sentence, rows: group.map(({ row }) => row), wrong };
}

/**
 * Keeps the transactions of a process in order where their times do not. The earlier one writes to
 * a made-up key, and the later one reads that.
 */
function chainSessions(
  { table, keys, initialValue }: Transactions,
  members: readonly Member[],
): Member[] {
  const sessions = new Map<number | string, { key: number; row: number; steps: StoreStep[] }>();
  return members.map(({ row, steps: own }) => {
    const { process, callAt } = table.at(row);
    const before = sessions.get(process);
    const key = before?.key ?? keys.length + sessions.size;
    const steps = [...own];
    if (before !== undefined && (table.returnsAt[before.row] as number) >= callAt) {
      // A list that contains the initial value cannot be mistaken for it.
      const token = [before.row, initialValue];
      before.steps.push([WRITE, key, token]);
      steps.unshift([READ, key, token]);
    }
    sessions.set(process, { key, row, steps });
    return { row, steps };
  });
}
