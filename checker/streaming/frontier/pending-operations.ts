import { jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { recordedId } from '../../history/sub-operations.ts';

const WORD_BITS = 32;

/**
 * Assigns a bit to every pending operation. Each candidate order (`FrontierConfiguration`) has a bit mask
 * that says which pending operations it has linearized.
 *
 * An operation that did not crash borrows a bit, called its slot, until it returns. The bits of
 * crashed operations come after the slots. A crashed operation keeps its bit until every candidate
 * order has linearized it.
 *
 * Identical crashed operations, such as all crashed calls of write(3), form a "class". They are
 * interchangeable, so they are used in the order of their calls.
 */
export class PendingOperations {
  /** The pending operations that did not crash. A free slot is null. */
  readonly slots: (Operation | null)[] = [];
  readonly isPure: boolean[] = [];
  /** Entry i is the sub-operation that must take effect right before `slots[i]`, or null. */
  readonly #previous: (Operation | null)[] = [];
  #lastAdded: Operation | null = null;
  /** True once an operation with several sub-operations, such as a drain, has been added. */
  hasSequences = false;
  /** How many 32-bit words of a mask hold the bits of the pending operations that did not crash. */
  slotWords = 1;
  /** How many 32-bit words of a mask hold the bits of crashed operations. These words come last. */
  crashedWords = 0;
  readonly #slotOf = new Map<Operation, number>();
  readonly #freeSlots: number[] = [];
  readonly #classes = new Map<string, Operation[]>();
  readonly #crashed: Operation[] = [];
  readonly #crashedIndex = new Map<Operation, number>();
  readonly #byProcess: boolean;

  /** @param byProcess true if the model's `step` may depend on an operation's process or key */
  constructor(byProcess: boolean) {
    this.#byProcess = byProcess;
  }

  get classes(): Iterable<readonly Operation[]> {
    return this.#classes.values();
  }

  get crashed(): readonly Operation[] {
    return this.#crashed;
  }

  has(operation: Operation): boolean {
    return this.#slotOf.has(operation) || this.#crashedIndex.has(operation);
  }

  getBit(operation: Operation): number {
    const slot = this.#slotOf.get(operation);
    if (slot !== undefined) return slot;
    return this.slotWords * WORD_BITS + (this.#crashedIndex.get(operation) ?? 0);
  }

  add(operation: Operation, isPure: boolean): void {
    const slot = this.#freeSlots.pop() ?? this.slots.length;
    this.slots[slot] = operation;
    this.isPure[slot] = isPure;
    // Sub-operations, such as the dequeues of one drain, are added back to back and in order.
    const last = this.#lastAdded;
    const follows = last !== null && recordedId(last) === recordedId(operation);
    this.#previous[slot] = follows ? last : null;
    this.#lastAdded = operation;
    this.hasSequences ||= follows;
    this.#slotOf.set(operation, slot);
    this.slotWords = Math.max(1, Math.ceil(this.slots.length / WORD_BITS));
  }

  isOpen(slot: number, mask: Int32Array): boolean {
    if (isSet(mask, slot)) return false;
    const previous = this.#previous[slot] ?? null;
    const before = previous === null ? undefined : this.#slotOf.get(previous);
    return before === undefined || isSet(mask, before);
  }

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

  keepCrashed(isKept: (operation: Operation) => boolean): void {
    const kept = this.#crashed.filter(isKept);
    this.#crashed.length = 0;
    this.#crashedIndex.clear();
    this.#classes.clear();
    this.crashedWords = 0;
    for (const operation of kept) this.addCrashed(operation);
  }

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
