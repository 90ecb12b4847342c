import { zones } from '../engines/register/zones.ts';
import { isList, sameJson } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { isBuiltIn } from '../models/index.ts';
import type { Order, Task } from './strategy.ts';

/** For a longer object, the tables of `zones` cost little per operation. */
const MAX_OPERATIONS = 16;

/**
 * Orders a short register that is written at most once: the reads of the initial value, the write,
 * and the reads of its value. This is the simplest case of `zones`, and has the same result. That
 * engine's tables would take most of the time of a history in which every key is used once.
 *
 * @returns null for any other object, and for a violation
 */
export function orderWrittenOnce(task: Pick<Task, 'subject' | 'context'>): Order | null {
  const { rows } = task.subject;
  const { model, engines } = task.context;
  if (rows === undefined || rows.length > MAX_OPERATIONS || engines[0] !== zones) return null;
  if (!zones.models.includes(model.name) || !isBuiltIn(model) || model.isInitialUnknown === true)
    return null;
  const initial = model.init();
  const order: Operation[] = [];
  const after: Operation[] = [];
  let write: Operation | undefined;
  for (let position = 0; position < rows.length; position++) {
    const one = rows.at(position);
    const { f } = one;
    if (f === 'read' || f === 'get')
      (sameJson(one.output ?? null, initial) ? order : after).push(one);
    else if (write === undefined) write = one;
    else return null;
  }
  if (write !== undefined) {
    const { f, input = null, outcome } = write;
    const isCas = f === 'cas' && outcome !== 'mismatch' && isList(input);
    if (isCas ? !sameJson(input[0] ?? null, initial) : f !== 'write' && f !== 'put') return null;
    const value = isCas ? (input[1] ?? null) : input;
    if (sameJson(value, initial)) return null;
    if (outcome === 'ok' || after.length > 0) order.push(write);
    for (const read of after) {
      if (!sameJson(read.output ?? null, value)) return null;
      order.push(read);
    }
  } else if (after.length > 0) return null;
  return keepsRealTime(order)
    ? { kind: 'order', engine: zones.name, order: order.map(({ id }) => id) }
    : null;
}

function keepsRealTime(order: readonly Operation[]): boolean {
  let latestCallAt = Number.NEGATIVE_INFINITY;
  for (const { callAt, returnAt } of order) {
    if (returnAt < latestCallAt) return false;
    latestCallAt = Math.max(latestCallAt, callAt);
  }
  return true;
}
