import type { Json } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import { kv } from '../../core/models/kv/kv.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { casRegister, register } from '../../core/models/register/registers.ts';
import { replay } from '../../replay.ts';
import type { Decision, Engine, Subject } from './engine.ts';

/** How many info operations `insertInfo` may try, on average, per answered operation. */
const TRIES_PER_OPERATION = 20;

/** The models for which `insertInfo` is used. It calls `step` often, so that must be fast. */
const CHEAP_MODELS: readonly Model[] = [register, casRegister, kv];

/**
 * Creates an engine that tries just one order: the order of the store's replicated log, which
 * operations report as `logIndex`. The log is not trusted: its order must pass a replay.
 *
 * A read may share the `logIndex` of a write, and then comes after that write. An info operation
 * has no log index, so it is inserted where an answer would be impossible without it.
 */
export function createWitnessEngine(model: Model): Engine {
  return {
    name: 'witness',
    models: [model.name],
    decide: (subject) => decide(subject, model),
  };
}

function decide(subject: Subject, model: Model): Decision | null {
  // Most histories have no log indexes, and listing their operations would take long.
  const first = subject.rows?.length ? subject.rows.at(0) : undefined;
  if (first !== undefined && first.outcome !== 'info' && first.logIndex === undefined) return null;
  const { operations } = subject;
  const order = sortByLogIndex(operations, model);
  if (order === null) return null;
  const ids = order.map(({ id }) => id);
  if (replay(operations, ids, model) === null) return { verdict: 'valid', order: ids };
  const infos = operations.filter(({ outcome }) => outcome === 'info');
  if (infos.length === 0 || !CHEAP_MODELS.includes(model)) return null;
  const longer = insertInfo(order, infos, model)?.map(({ id }) => id);
  if (longer === undefined || replay(operations, longer, model) !== null) return null;
  return { verdict: 'valid', order: longer };
}

/** Sorts the answered operations; returns null if one of them has no log index. */
function sortByLogIndex(operations: readonly Operation[], model: Model): Operation[] | null {
  const answered = operations.filter(({ outcome }) => outcome !== 'info');
  if (answered.some(({ logIndex }) => logIndex === undefined)) return null;
  const isRead = (operation: Operation) => Number(model.isPure(operation));
  // The sort is stable, so operations with equal keys stay in the order of their calls.
  return answered.sort((a, b) => (a.logIndex ?? 0) - (b.logIndex ?? 0) || isRead(a) - isRead(b));
}

/**
 * Returns the order with info operations inserted where an answer needs one. For example, a
 * info `write(3)` goes right before a read of 3. Returns null if an answer stays unexplained.
 */
function insertInfo(
  order: readonly Operation[],
  infos: readonly Operation[],
  model: Model,
): Operation[] | null {
  const unused = new Set(infos);
  const result: Operation[] = [];
  let tries = order.length * TRIES_PER_OPERATION;
  let state = model.init();
  for (const operation of order) {
    let next = model.step(state, operation);
    for (const unplaced of next === REFUSED ? unused : []) {
      tries -= 1;
      if (unplaced.callAt > operation.returnAt) break;
      const between = model.step(state, unplaced);
      next = between === REFUSED ? REFUSED : model.step(between, operation);
      if (next === REFUSED) continue;
      unused.delete(unplaced);
      result.push(unplaced);
      break;
    }
    if (next === REFUSED || tries < 0) return null;
    result.push(operation);
    state = next as Json;
  }
  return result;
}
