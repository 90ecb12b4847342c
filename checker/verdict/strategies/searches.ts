import type { Operation } from '../../core/history/operation.ts';
import { pickByIds } from '../../core/history/table/positions-by-id.ts';
import { ListRows } from '../../core/history/table/rows.ts';
import { finish, limitSteps, type StepBudget } from '../../core/search/budget.ts';
import { beginSearch, Search } from '../../core/search/search.ts';
import { type Decision, restrictCulprits } from '../../faster/engines/engine.ts';
import { askEngines } from '../../faster/engines/index.ts';
import { takePrefix } from '../counterexample/history-until.ts';
import {
  ContradictionError,
  type RefutationPoint,
  STEPS_PER_YIELD,
  type StrategyOutcome,
  type Task,
  type Work,
} from './strategy.ts';

/**
 * Confirming usually needs fewer steps. It then ends in the turn in which the violation was found.
 */
const STEPS_TO_CONFIRM = 10_000;
/** The limit for ordering the answers before one that arithmetic has refuted. */
const STEPS_FOR_ORDER = 10_000_000;

/** Asks the fast engines. A violation counts only when another method has confirmed it. */
export function* useEngines(task: Task): Work {
  const decided = askEngines(task.subject, task.context.model, task.context.engines, task.hasTime);
  return decided && (yield* followDecision(task, decided.engine, decided.decision));
}

/** Searches for an order of all operations. This decides every model, given enough time. */
export function* searchAll({ subject, context, progress }: Task): Work {
  const search = beginSearch(subject.operations, context.model, context.memory);
  progress.search = search;
  yield* search.work(STEPS_PER_YIELD);
  if (search.status === 'found') return { kind: 'order', engine: 'search', order: search.order };
  if (search.status !== 'refuted') return null;
  return { kind: 'proof', proof: search, operations: subject.operations };
}

/**
 * Decides some of an object's operations as if they were all, by the engines or else by the search.
 */
export function decidePart(
  { subject: { key, clock }, context, hasTime }: Pick<Task, 'subject' | 'context' | 'hasTime'>,
  operations: readonly Operation[],
  budget: StepBudget,
): StrategyOutcome | null {
  const rows = new ListRows(operations);
  const task = { subject: { key, clock, operations }, rows, context, progress: {}, hasTime };
  return finish(useEngines(task), budget) ?? finish(searchAll(task), budget);
}

/** Turns an engine's decision into an outcome. A violation is confirmed first. */
export function* followDecision(task: Task, engine: string, decision: Decision): Work {
  if (decision.verdict === 'valid') return { kind: 'order', engine, order: decision.order };
  const { model } = task.context;
  const culprits = restrictCulprits(pickByIds(task.rows, decision.culprits), decision, model);
  task.progress.unconfirmed = engine;
  const proof = yield* confirmCulprits(task, engine, culprits);
  return proof && { kind: 'proof', proof, operations: culprits, violation: { engine, decision } };
}

/**
 * Proves that the operations which an engine has blamed have no order.
 *
 * @throws ContradictionError if they have one
 */
function* confirmCulprits(
  task: Task,
  engine: string,
  culprits: readonly Operation[],
): Work<RefutationPoint> {
  const { model, memory } = task.context;
  const wrong = model.findImpossibleAnswer?.(culprits) ?? null;
  if (wrong !== null) return proveByArithmetic(task, culprits, wrong);
  const search = new Search(model, culprits, memory);
  yield* search.work(STEPS_TO_CONFIRM);
  if (search.status !== 'found') return search.status === 'refuted' ? search : null;
  const { key } = task.subject;
  const where = key === null ? '' : ` on key ${JSON.stringify(key)}`;
  const order = search.order.join(', ');
  throw new ContradictionError(
    `engine ${engine} refuted operations${where} that have the order ${order}`,
  );
}

function proveByArithmetic(
  task: Task,
  culprits: readonly Operation[],
  wrong: Operation,
): RefutationPoint {
  const isBefore = ({ returnAt }: Operation) => returnAt < wrong.returnAt;
  return {
    violatingOperation: wrong.id,
    refutedAt: wrong.returnAt,
    mayStopEarly: false,
    answersExplained: culprits.filter(isBefore).length,
    get longestOrder() {
      const before = takePrefix(culprits, wrong.returnAt, task.context.model, isBefore);
      const outcome = decidePart(task, before, limitSteps(STEPS_FOR_ORDER, task.hasTime));
      if (outcome?.kind !== 'order') throw new Error('the answers before it have no known order');
      return outcome.order;
    },
  };
}
