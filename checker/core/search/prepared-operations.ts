import type { Operation } from '../history/operation.ts';
import { isRecordedId, recordedId } from '../history/sub-operations.ts';
import type { Model } from '../models/model.ts';
import { OperationKinds } from './operation-kinds.ts';

/** Stands for a missing index, such as "no operation". */
export const NONE = -1;

/**
 * The operations of one object, prepared for the search. `operations` is in call order, and an
 * operation's index there is called its "position".
 *
 * The search records the linearized operations in a bit mask:
 *
 * - An operation that returns borrows one bit, called its "slot", from its call to its return.
 *   Read-only operations use the slots below `pureSlots`.
 * - An info operation never returns, so it has a permanent bit after the slots. The exception is
 *   an info sub-operation (see `Sequences`), which takes a slot and keeps it.
 */
export interface PreparedOperations {
  readonly operations: readonly Operation[];
  readonly kinds: OperationKinds;
  readonly kindOf: readonly number[];
  /**
   * The positions of the operations, sorted by return time. Those that never return are omitted.
   */
  readonly returnOrder: readonly number[];
  /**
   * Entry i is the number of operations that have been called when `returnOrder[i]` returns. An
   * extra last entry holds the total number of operations.
   */
  readonly calledBefore: readonly number[];
  /**
   * For each operation, the index of its bit in the mask of linearized operations. A bit is reused
   * after its operation has returned. Info operations keep their bits.
   */
  readonly slotOf: readonly number[];
  readonly pureSlots: number;
  readonly slots: number;
  /**
   * The info operations as indexes into `operations`, with identical ones grouped together. For
   * example, all info calls of write(3) form one group, also called a "class".
   */
  readonly infos: readonly (readonly number[])[];
  /** For each info operation, the index of its group in `infos`. NONE for other operations. */
  readonly classOf: readonly number[];
  /** The order among sub-operations, such as the dequeues of one drain; null if there are none. */
  readonly sequences: Sequences | null;
  /** How many 32-bit words of the search's bit mask are for answered operations. */
  readonly slotWords: number;
  /** How many 32-bit words of the search's bit mask are for info operations. They come last. */
  readonly infoWords: number;
}

/**
 * Prepares the operations of one object. If a call and a return have the same time, the call comes
 * first: the two operations are concurrent.
 */
export function prepareOperations(
  operations: readonly Operation[],
  model: Model,
): PreparedOperations {
  const kinds = new OperationKinds(model.onlyValuesCount !== true);
  const kindOf = operations.map((operation) => kinds.of(operation));
  const pureKinds = kinds.examples.map((operation) => model.isPure(operation));
  const isPure = (position: number) => pureKinds[kindOf[position] ?? 0] === true;
  const returnOrder = orderByReturn(operations);
  const sequences = findSequences(operations);
  const { infos, classOf } = classifyInfos(operations, kindOf, sequences);
  const { calledBefore, slotOf, pureSlots, slots } = assignSlots(
    operations,
    returnOrder,
    classOf,
    isPure,
  );
  // The fields are listed one by one, because objects built with spread syntax are slower.
  return {
    operations,
    kinds,
    kindOf,
    returnOrder,
    calledBefore,
    slotOf,
    pureSlots,
    slots,
    infos,
    classOf,
    sequences,
    slotWords: Math.ceil(slots / 32),
    infoWords: Math.ceil((operations.length - returnOrder.length) / 32),
  };
}

/** Returns the ids of the linearized operations in a trail (the search's undo log). */
export function listTrailIds(
  trail: readonly number[],
  { operations }: PreparedOperations,
): number[] {
  const ids: number[] = [];
  for (const entry of trail) {
    const operation = entry < 0 ? undefined : operations[entry];
    if (operation !== undefined) ids.push(operation.id);
  }
  return ids;
}

type Slots = Pick<PreparedOperations, 'calledBefore' | 'pureSlots' | 'slots'> & {
  slotOf: number[];
};

function assignSlots(
  operations: readonly Operation[],
  returnOrder: readonly number[],
  classOf: readonly number[],
  isPure: (position: number) => boolean,
): Slots {
  const calledBefore = createArray(returnOrder.length + 1, operations.length);
  const slotOf = createArray(operations.length, 0);
  const pure = new SlotPool();
  const other = new SlotPool();
  let called = 0;
  for (let event = 0; event <= returnOrder.length; event++) {
    const position = returnOrder[event] ?? NONE;
    const at = operations[position]?.returnAt ?? Number.POSITIVE_INFINITY;
    for (; called < operations.length; called++) {
      const next = operations[called];
      if (next === undefined || next.callAt > at) break;
      if (classOf[called] === NONE) slotOf[called] = (isPure(called) ? pure : other).take();
    }
    if (position === NONE) break;
    calledBefore[event] = called;
    (isPure(position) ? pure : other).release(slotOf[position] ?? NONE);
  }
  const slots = pure.size + other.size;
  let bit = Math.ceil(slots / 32) * 32;
  for (let position = 0; position < operations.length; position++) {
    if (classOf[position] !== NONE) slotOf[position] = bit++;
    else if (!isPure(position)) slotOf[position] = (slotOf[position] ?? 0) + pure.size;
  }
  return { calledBefore, slotOf, pureSlots: pure.size, slots };
}

/** Groups identical info operations: for example, all info calls of write(3). */
function classifyInfos(
  operations: readonly Operation[],
  kindOf: readonly number[],
  sequences: Sequences | null,
): Pick<PreparedOperations, 'infos' | 'classOf'> {
  const classOf = createArray(operations.length, NONE);
  const infos: number[][] = [];
  const byKind = new Map<number, number>();
  for (let position = 0; position < operations.length; position++) {
    const hasReturn = getReturnAt(operations, position) !== Number.POSITIVE_INFINITY;
    if (hasReturn || sequences?.isOrdered(position) === true) continue;
    const kind = kindOf[position] ?? 0;
    const known = byKind.get(kind) ?? infos.length;
    if (known === infos.length) infos.push([]);
    byKind.set(kind, known);
    infos[known]?.push(position);
    classOf[position] = known;
  }
  return { infos, classOf };
}

function orderByReturn(operations: readonly Operation[]): readonly number[] {
  const at = (position: number) => getReturnAt(operations, position);
  const positions = operations.map((_, position) => position);
  return positions
    .filter((position) => at(position) !== Number.POSITIVE_INFINITY)
    .sort((a, b) => at(a) - at(b));
}

/** Creates a plain array. Typed arrays are slow to allocate, and there are many small searches. */
function createArray(length: number, value: number): number[] {
  return new Array<number>(length).fill(value);
}

function getReturnAt(operations: readonly Operation[], position: number): number {
  return operations[position]?.returnAt ?? 0;
}

/** Gives each pending operation a small number, and reuses those that were released. */
class SlotPool {
  size = 0;
  readonly #free: number[] = [];

  take(): number {
    return this.#free.pop() ?? this.size++;
  }

  release(slot: number): void {
    this.#free.push(slot);
  }
}

/**
 * Records the order of sub-operations. For example, the drain of a queue is split into one dequeue
 * per item. These dequeues overlap in time, but must take effect in a fixed order. Each is
 * identified by its index in `operations`.
 */
class Sequences {
  readonly #next = new Map<number, number>();
  readonly #followers = new Set<number>();

  constructor(operations: readonly Operation[]) {
    const last = new Map<number, number>();
    for (const [position, operation] of operations.entries()) {
      const recorded = recordedId(operation);
      const previous = last.get(recorded);
      last.set(recorded, position);
      if (previous === undefined) continue;
      this.#next.set(previous, position);
      this.#followers.add(position);
    }
  }

  /** Returns the sub-operation that must take effect right after this one, or NONE. */
  next(position: number): number {
    return this.#next.get(position) ?? NONE;
  }

  /**
   * True if the operation must wait for an earlier sub-operation, as a drain's 2nd dequeue does.
   */
  follows(position: number): boolean {
    return this.#followers.has(position);
  }

  /** True if this is one of several sub-operations that must take effect in a fixed order. */
  isOrdered(position: number): boolean {
    return this.#followers.has(position) || this.#next.has(position);
  }
}

function findSequences(operations: readonly Operation[]): Sequences | null {
  // This is called for every search, and a loop is faster than `every`.
  for (const { id } of operations) if (!isRecordedId(id)) return new Sequences(operations);
  return null;
}
