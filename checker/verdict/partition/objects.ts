import { HistoryError } from '../../core/history/history-error.ts';
import type { Operation } from '../../core/history/operation.ts';
import type { Paired } from '../../core/history/paired.ts';
import { SubOperationIds } from '../../core/history/sub-operations.ts';
import { ListRows, type Rows } from '../../core/history/table/rows.ts';
import type { OperationTable } from '../../core/history/table/table.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import { interpret } from '../../core/models/interpret.ts';
import type { Model } from '../../core/models/model.ts';
import { describeRefusal } from '../../core/models/refusal.ts';

/** The operations on one object, in the order of their calls. */
interface ObjectRows {
  readonly key: string | null;
  /** All operations, including failed ones. */
  readonly rows: Rows;
  /** `rows` without failed operations and unanswered reads. */
  readonly candidates: Rows;
}

/** The objects of a history, numbered in the order of their first operations. */
interface ObjectIndex {
  readonly keys: readonly (string | null)[];
  readonly getObject: (object: number) => ObjectRows;
}

/** Which object each operation belongs to, and whether the check needs it. */
interface Classification {
  /** The keys of the objects, in the order of their first operations. */
  readonly keys: readonly (string | null)[];
  /** For each operation, the index of its key in `keys`. Null if there is only one key. */
  readonly objects: Int32Array | null;
  /**
   * One flag per operation: 0 for a failed operation or an unanswered read, which no linearization
   * needs, and 1 for all others. Null if every flag would be 1.
   */
  readonly isCandidate: Uint8Array | null;
  /** All operations, as the model interprets them: a `not-found` may become a read of null. */
  readonly rows: Rows;
}

/**
 * Divides operations into objects: one per key, or only one if the model is not per key.
 *
 * @throws HistoryError if an operation is malformed for the model
 */
export function splitIntoObjects(history: Paired, model: Model): ObjectRows[] {
  const { keys, getObject } = indexObjects(history, model);
  return keys.map((_, object) => getObject(object));
}

/**
 * Like `splitIntoObjects`, but creates each object on demand. A million objects would take several
 * times the memory of their history.
 *
 * @throws HistoryError if an operation is malformed for the model
 */
export function indexObjects({ table }: Paired, model: Model): ObjectIndex {
  const { keys, objects, isCandidate, rows } = classify(table, model);
  const findPositions = objects && groupByObject(objects, keys.length);
  const getRecorded = (object: number): ObjectRows => {
    const key = keys[object] as string | null;
    if (findPositions === null) {
      const candidates = isCandidate === null ? rows : rows.pick(findMarkedPositions(isCandidate));
      return { key, rows, candidates };
    }
    const positions = findPositions(object);
    const own = rows.pick(positions);
    const candidates = isCandidate === null ? positions : select(positions, isCandidate);
    return { key, rows: own, candidates: candidates === positions ? own : rows.pick(candidates) };
  };
  if (model.expand === undefined) return { keys, getObject: getRecorded };
  return { keys, getObject: (object) => expandAll(getRecorded(object), model) };
}

/** Splits each compound operation, such as a drain. If there is none, returns the same object. */
function expandAll(object: ObjectRows, model: Model): ObjectRows {
  const expand = (operation: Operation) => model.expand?.(operation) ?? null;
  let isSame = true;
  for (const operation of object.rows) isSame &&= expand(operation) === null;
  if (isSame) return object;
  const ids = new SubOperationIds();
  const expanded = object.rows.list.flatMap((operation) => {
    const parts = expand(operation);
    return parts === null ? operation : ids.assign(operation, parts);
  });
  const candidates = expanded.filter((operation) => isCandidate(operation, model));
  return { key: object.key, rows: new ListRows(expanded), candidates: new ListRows(candidates) };
}

/**
 * Whether a linearization may need the operation. Failed operations did not happen, and an
 * unanswered read neither changes nor proves anything.
 */
export function isCandidate(operation: Operation, model: Model): boolean {
  const { outcome } = operation;
  if (outcome === 'ok' || outcome === 'mismatch') return true;
  return outcome === 'info' && !model.isPure(operation);
}

function classify(table: OperationTable, model: Model): Classification {
  const rows = interpretAll(model, table);
  const keys: (string | null)[] = [];
  /** The object of each key number, or -1. */
  const numbers = new Int32Array(table.keyCount).fill(-1);
  // Both arrays stay null until they are needed. Many histories have only one object, and no
  // operation to leave out.
  let objects: Int32Array | null = null;
  let candidates: Uint8Array | null = null;
  for (let position = 0; position < table.length; position++) {
    const operation = rows.at(position);
    const problem = model.objection(operation);
    if (problem !== null) {
      const [recorded] = table.pick(Int32Array.of(position)).list;
      const text = describeRefusal(model, recorded as Operation, problem);
      throw new HistoryError(table.lineOf(position), operation.id, text);
    }
    const key = model.perKey ? table.keyNumberAt(position) : 0;
    if (numbers[key] === -1) numbers[key] = keys.push(model.perKey ? operation.key : null) - 1;
    if (keys.length > 1) {
      objects ??= new Int32Array(table.length);
      objects[position] = numbers[key] as number;
    }
    if (isCandidate(operation, model)) continue;
    candidates ??= new Uint8Array(table.length).fill(1);
    candidates[position] = 0;
  }
  return { keys, objects, isCandidate: candidates, rows };
}

/**
 * Applies the model's `interpret` to every operation. For example, a read that failed with
 * `not-found` becomes a read of null.
 *
 * A built-in model gets each operation as a view into the table, which is cheap. A custom model
 * gets a plain object instead, because that model may keep or copy the operation.
 */
function interpretAll(model: Model, table: OperationTable): Rows {
  const isCustom = !isBuiltIn(model);
  if (model.interpret === undefined) return isCustom ? table.withPlainRows() : table;
  if (isCustom) return new ListRows(table.list.map((operation) => interpret(model, operation)));
  const translates = table.operationNames.some((f) => model.operations?.get(f)?.isTranslated);
  return table.interpret(model.interpret, model.interpretsOnlyErrors === true && !translates);
}

/** Returns each index `i` for which `marks[i]` is 1. */
function findMarkedPositions(marks: Uint8Array): Int32Array {
  let count = 0;
  for (let position = 0; position < marks.length; position++) count += marks[position] as number;
  const positions = new Int32Array(count);
  let next = 0;
  for (let position = 0; next < count; position++)
    if (marks[position] === 1) positions[next++] = position;
  return positions;
}

/** Filters a list of row numbers, keeping those whose entry in `marks` is 1. */
function select(positions: Int32Array, marks: Uint8Array): Int32Array {
  let count = 0;
  for (const position of positions) count += marks[position] as number;
  if (count === positions.length) return positions;
  const selected = new Int32Array(count);
  let next = 0;
  for (const position of positions) if (marks[position] === 1) selected[next++] = position;
  return selected;
}

/**
 * Returns a function that gives the row numbers of an object's operations in the history's table.
 */
function groupByObject(objects: Int32Array, count: number): (object: number) => Int32Array {
  // A counting sort. `starts` first holds the size of each group, then its end, and then its start.
  const starts = new Int32Array(count + 1);
  for (let position = 0; position < objects.length; position++)
    (starts[objects[position] as number] as number)++;
  for (let object = 1; object <= count; object++)
    (starts[object] as number) += starts[object - 1] as number;
  const sorted = new Int32Array(objects.length);
  for (let position = objects.length - 1; position >= 0; position--)
    sorted[--(starts[objects[position] as number] as number)] = position;
  return (object) => sorted.subarray(starts[object], starts[object + 1]);
}
