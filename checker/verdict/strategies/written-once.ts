import type { Json } from '../../core/history/event.ts';
import { isList, sameJson } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import type { Rows } from '../../core/history/table/rows.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import { zones } from '../../faster/engines/register/zones.ts';
import type { FoundOrder, Task } from './strategy.ts';

/** For a longer object, the tables of `zones` cost little per operation. */
const MAX_OPERATIONS = 16;

/**
 * Orders a short register that is written at most once: the reads of the initial value, the write,
 * and the reads of its value. This is the simplest case of `zones`, and has the same result. That
 * engine's tables would take most of the time of a history in which every key is used once.
 *
 * @returns null for any other object, and for a violation
 */
export function orderWrittenOnce(task: Pick<Task, 'subject' | 'context'>): FoundOrder | null {
  const { rows } = task.subject;
  const { model, engines } = task.context;
  if (rows === undefined || rows.length > MAX_OPERATIONS || engines[0] !== zones) return null;
  if (!zones.models.includes(model.name) || !isBuiltIn(model) || model.isInitialUnknown === true)
    return null;
  const initial = model.init();
  let write: Operation | null = null;
  for (let position = 0; position < rows.length; position++) {
    const operation = rows.at(position);
    if (isRead(operation)) continue;
    if (write !== null) return null;
    write = operation;
  }
  const value = write === null ? initial : findNewValue(write, initial);
  if (value === undefined || (write !== null && sameJson(value, initial))) return null;
  const order = sortByPhase(rows, initial, value);
  // An info write that nobody read need not have happened.
  if (write?.outcome === 'info' && order?.at(-1) === write.id) order.pop();
  return order && { kind: 'order', engine: zones.name, order };
}

/** Returns undefined unless the operation is a write, or a cas that can replace `initial`. */
function findNewValue({ f, input = null, outcome }: Operation, initial: Json): Json | undefined {
  if (f === 'write' || f === 'put') return input;
  if (f !== 'cas' || outcome === 'mismatch' || !isList(input)) return undefined;
  return sameJson(input[0] ?? null, initial) ? (input[1] ?? null) : undefined;
}

/** Returns the ids in order. Null if that contradicts real time, or if a read saw a third value. */
function sortByPhase(rows: Rows, initial: Json, value: Json): number[] | null {
  const order = new Array<number>(rows.length);
  let count = 0;
  let latestCallAt = Number.NEGATIVE_INFINITY;
  for (let phase = 0; phase < 3; phase++) {
    for (let position = 0; position < rows.length; position++) {
      const operation = rows.at(position);
      if (findPhase(operation, initial, value) !== phase) continue;
      if (operation.returnAt < latestCallAt) return null;
      latestCallAt = Math.max(latestCallAt, operation.callAt);
      order[count++] = operation.id;
    }
  }
  return count === rows.length ? order : null;
}

/** 0 for a read of `initial`, 1 for the write, 2 for a read of `value`, and -1 for another read. */
function findPhase(operation: Operation, initial: Json, value: Json): number {
  if (!isRead(operation)) return 1;
  const { output = null } = operation;
  if (sameJson(output, initial)) return 0;
  return sameJson(output, value) ? 2 : -1;
}

function isRead({ f }: Operation): boolean {
  return f === 'read' || f === 'get';
}
