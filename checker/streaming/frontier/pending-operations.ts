import { jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { recordedId } from '../../history/sub-operations.ts';

const WORD_BITS = 32;

/**
 * Gives every pending operation a bit in the masks of the configurations, which is set if the
 * operation is linearized. An operation that will return has a slot, which is reused after its
 * return. The bits of crashed operations come after the slots. A crashed operation keeps its bit
 * until every configuration has linearized it.
 *
 * Crashed operations that are equal except for their times form a class. They are interchangeable,
 * so they are used in the order of their calls.
 */
export class PendingOperations {
  /** By slot: the operation that will return; null if the slot is free. */
  readonly slots: (Operation | null)[] = [];
  /** By slot: whether the operation can never change the state. */
  readonly isPure: boolean[] = [];
  /** By slot: the preceding sub-operation, which must take effect first; null if there is none. */
  readonly #previous: (Operation | null)[] = [];
  #lastAdded: Operation | null = null;
  /** True once an operation with several sub-operations has been added. */
  hasSequences = false;
  /** How many 32-bit words the slots take in a mask. */
  slotWords = 1;
  /** How many 32-bit words the crashed operations take in a mask, after the slots. */
  crashedWords = 0;
  readonly #slotOf = new Map<Operation, number>();
  readonly #freeSlots: number[] = [];
  readonly #classes = new Map<string, Operation[]>();
  readonly #crashed: Operation[] = [];
  readonly #crashedIndex = new Map<Operation, number>();
  readonly #byProcess: boolean;

  /**
   * @param byProcess whether operations of different processes or keys are different for the model
   */
  constructor(byProcess: boolean) {
    this.#byProcess = byProcess;
  }

  /** The crashed operations that have a bit, class by class. */
  get classes(): Iterable<readonly Operation[]> {
    return this.#classes.values();
  }

  get crashed(): readonly Operation[] {
    return this.#crashed;
  }

  has(operation: Operation): boolean {
    return this.#slotOf.has(operation) || this.#crashedIndex.has(operation);
  }

  /** Returns the index of a pending operation's bit in the masks. */
  getBit(operation: Operation): number {
    const slot = this.#slotOf.get(operation);
    if (slot !== undefined) return slot;
    return this.slotWords * WORD_BITS + (this.#crashedIndex.get(operation) ?? 0);
  }

  /** Adds an operation that will return. */
  add(operation: Operation, isPure: boolean): void {
    const slot = this.#freeSlots.pop() ?? this.slots.length;
    this.slots[slot] = operation;
    this.isPure[slot] = isPure;
    // Sub-operations are added in their order.
    const last = this.#lastAdded;
    const follows = last !== null && recordedId(last) === recordedId(operation);
    this.#previous[slot] = follows ? last : null;
    this.#lastAdded = operation;
    this.hasSequences ||= follows;
    this.#slotOf.set(operation, slot);
    this.slotWords = Math.max(1, Math.ceil(this.slots.length / WORD_BITS));
  }

  /**
   * True if the slot's operation is not linearized in `mask`, but its earlier sub-operations are.
   */
  isOpen(slot: number, mask: Int32Array): boolean {
    if (isSet(mask, slot)) return false;
    const previous = this.#previous[slot] ?? null;
    const before = previous === null ? undefined : this.#slotOf.get(previous);
    return before === undefined || isSet(mask, before);
  }

  /** Removes an operation that returned. */
  remove(operation: Operation): void {
    const slot = this.#slotOf.get(operation) ?? 0;
    this.#slotOf.delete(operation);
    this.slots[slot] = null;
    this.#freeSlots.push(slot);
  }

  addCrashed(operation: Operation): void {
    this.#crashedIndex.set(operation, this.#crashed.length);
    this.#crashed.push(operation);
    this.crashedWords = Math.ceil(this.#crashed.length / WORD_BITS);
    const name = this.#makeClassKey(operation);
    const crashedClass = this.#classes.get(name);
    if (crashedClass === undefined) this.#classes.set(name, [operation]);
    else crashedClass.push(operation);
  }

  /** Keeps only the crashed operations that match `isKept`, and renumbers their bits. */
  keepCrashed(isKept: (operation: Operation) => boolean): void {
    const kept = this.#crashed.filter(isKept);
    this.#crashed.length = 0;
    this.#crashedIndex.clear();
    this.#classes.clear();
    this.crashedWords = 0;
    for (const operation of kept) this.addCrashed(operation);
  }

  /** The first operation of a class that is not linearized in the mask. */
  findFirstUnused(crashedClass: readonly Operation[], mask: Int32Array): Operation | null {
    for (const operation of crashedClass)
      if (!isSet(mask, this.getBit(operation))) return operation;
    return null;
  }

  #makeClassKey({ f, input, process, key }: Operation): string {
    const value = input === undefined ? 'none' : jsonKey(input);
    return JSON.stringify(this.#byProcess ? [f, value, process, key] : [f, value]);
  }
}

export function isSet(mask: Int32Array, bit: number): boolean {
  return ((mask[bit >>> 5] ?? 0) & (1 << (bit & 31))) !== 0;
}

export function flip(mask: Int32Array, bit: number): void {
  mask[bit >>> 5] = (mask[bit >>> 5] ?? 0) ^ (1 << (bit & 31));
}
