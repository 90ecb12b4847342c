import { jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { recordedId } from '../../../core/history/sub-operations.ts';

const WORD_BITS = 32;

/**
 * Assigns a bit to every pending operation. Each candidate order (`FrontierConfiguration`) has a
 * bit mask that says which pending operations it has linearized.
 *
 * An answered operation borrows a bit, called its slot, until it returns. The bits of
 * info operations come after the slots. An info operation keeps its bit until every candidate
 * order has linearized it.
 *
 * Identical info operations, such as all info calls of write(3), form a "class". They are
 * interchangeable, so they are used in the order of their calls.
 */
export class PendingOperations {
  /**
   * The pending operations that get an answer. An operation's index here is its "slot", and also
   * its bit in the masks. A free slot is null.
   */
  readonly slots: (Operation | null)[] = [];
  /** Entry i is true if the operation `slots[i]` is read-only. */
  readonly isPure: boolean[] = [];
  /**
   * Entry i is the sub-operation that must take effect right before `slots[i]`, or null. For
   * example, the second dequeue of a drain must follow the first.
   */
  readonly #previous: (Operation | null)[] = [];
  #lastAdded: Operation | null = null;
  /** True once an operation with several sub-operations, such as a drain, has been added. */
  hasSequences = false;
  /** How many 32-bit words of a mask hold the bits of the pending operations that get an answer. */
  slotWords = 1;
  /** How many 32-bit words of a mask hold the bits of info operations. These words come last. */
  infoWords = 0;
  readonly #slotOf = new Map<Operation, number>();
  readonly #freeSlots: number[] = [];
  readonly #classes = new Map<string, Operation[]>();
  readonly #infos: Operation[] = [];
  readonly #infoIndex = new Map<Operation, number>();
  readonly #byProcess: boolean;

  /** @param byProcess true if the model's `step` may depend on an operation's process or key */
  constructor(byProcess: boolean) {
    this.#byProcess = byProcess;
  }

  /** Makes this empty instance a copy of another, in which every operation has the same bit. */
  copyFrom(other: PendingOperations): void {
    for (const [slot, operation] of other.slots.entries()) {
      this.slots[slot] = operation;
      this.isPure[slot] = other.isPure[slot] === true;
      this.#previous[slot] = other.#previous[slot] ?? null;
      if (operation === null) this.#freeSlots.push(slot);
      else this.#slotOf.set(operation, slot);
    }
    for (const operation of other.#infos) this.addInfo(operation);
    this.hasSequences = other.hasSequences;
    this.slotWords = other.slotWords;
  }

  /** The info operations that are still tracked, in groups of identical ones. */
  get classes(): Iterable<readonly Operation[]> {
    return this.#classes.values();
  }

  get infos(): readonly Operation[] {
    return this.#infos;
  }

  has(operation: Operation): boolean {
    return this.#slotOf.has(operation) || this.#infoIndex.has(operation);
  }

  /** Returns the index of a pending operation's bit in the masks. */
  getBit(operation: Operation): number {
    const slot = this.#slotOf.get(operation);
    if (slot !== undefined) return slot;
    return this.slotWords * WORD_BITS + (this.#infoIndex.get(operation) ?? 0);
  }

  /** Adds a pending operation that gets an answer. For info ones, use `addInfo`. */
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

  /**
   * True if the operation `slots[slot]` can be linearized next. It must not be linearized in `mask`
   * yet. If it has to follow another sub-operation, that one must have taken effect.
   */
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

  addInfo(operation: Operation): void {
    this.#infoIndex.set(operation, this.#infos.length);
    this.#infos.push(operation);
    this.infoWords = Math.ceil(this.#infos.length / WORD_BITS);
    const name = this.#makeClassKey(operation);
    const infoClass = this.#classes.get(name);
    if (infoClass === undefined) this.#classes.set(name, [operation]);
    else infoClass.push(operation);
  }

  /** Keeps only the info operations that match `isKept`, and renumbers their bits. */
  keepInfo(isKept: (operation: Operation) => boolean): void {
    const kept = this.#infos.filter(isKept);
    this.#infos.length = 0;
    this.#infoIndex.clear();
    this.#classes.clear();
    this.infoWords = 0;
    for (const operation of kept) this.addInfo(operation);
  }

  /** Returns the first of these identical info operations whose bit is not set in `mask`. */
  findFirstUnused(infoClass: readonly Operation[], mask: Int32Array): Operation | null {
    for (const operation of infoClass) if (!isSet(mask, this.getBit(operation))) return operation;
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
