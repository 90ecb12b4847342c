import { NONE, type PreparedOperations } from './prepared-operations.ts';

/** A listener that is notified of each step of a search. */
interface StepObserver {
  /** Reports that an operation was linearized (`change` is 1) or taken back (`change` is -1). */
  count(position: number, change: 1 | -1): void;
}

/**
 * Where the search currently is in the history: which return comes next, and which pending
 * operations are linearized. The object's state is stored elsewhere. The search mutates this
 * instance in place, and backtracks with `undoTo`.
 */
export class SearchConfiguration {
  /** The index of the next return in `PreparedOperations.returnOrder`. */
  event = 0;
  /**
   * One bit per pending or info operation, set if it is linearized. See
   * `PreparedOperations.slotOf`.
   */
  readonly mask: number[];
  /**
   * The undo log. Linearizing `PreparedOperations.operations[i]` pushes i. Moving past the return
   * of `PreparedOperations.returnOrder[i]` pushes `~i`, which is negative.
   */
  readonly trail: number[] = [];
  observer: StepObserver | null = null;
  readonly #prepared: PreparedOperations;
  readonly #pending: number[];
  /**
   * A bit set of the pending operations that can be linearized next. An operation's bit is clear if
   * it is linearized already, or must wait for an earlier sub-operation (see `Sequences`).
   */
  readonly #open: number[];
  /**
   * Entry i counts the linearized operations among the identical ones in
   * `PreparedOperations.infos[i]`.
   */
  readonly #used: number[];

  constructor(prepared: PreparedOperations) {
    this.#prepared = prepared;
    this.mask = new Array<number>(prepared.slotWords + prepared.infoWords).fill(0);
    this.#pending = new Array<number>(prepared.slots).fill(NONE);
    this.#open = new Array<number>(prepared.slotWords).fill(0);
    this.#used = new Array<number>(prepared.infos.length).fill(0);
    this.#call(0, prepared.calledBefore[0] ?? 0);
  }

  get isFinished(): boolean {
    return this.event === this.#prepared.returnOrder.length;
  }

  /**
   * The operation that returns next. It must be linearized before the search can pass its return.
   */
  get required(): number {
    return this.#prepared.returnOrder[this.event] ?? NONE;
  }

  /** True if this pending operation can be linearized next. Do not pass an info operation. */
  isOpen(position: number): boolean {
    const slot = this.#slot(position);
    return ((this.#open[slot >>> 5] ?? 0) & (1 << (slot & 31))) !== 0;
  }

  /** Returns the pending operation with bit number `slot`, as an index into the operations. */
  openIn(slot: number): number {
    return this.#pending[slot] ?? NONE;
  }

  /**
   * Iterates over the pending operations that can be linearized next. Each pending operation has a
   * bit number, called its slot. Returns the first slot at or after `from` whose operation can go
   * next, or `PreparedOperations.slots` if there is none.
   */
  nextOpen(from: number): number {
    const { slots, slotWords } = this.#prepared;
    if (from >= slots) return slots;
    let word = from >>> 5;
    let bits = (this.#open[word] ?? 0) & (-1 << (from & 31));
    while (bits === 0) {
      word += 1;
      if (word >= slotWords) return slots;
      bits = this.#open[word] ?? 0;
    }
    return (word << 5) + 31 - Math.clz32(bits & -bits);
  }

  /**
   * True if any operation in `PreparedOperations.infos[number]` has been called by now. That array
   * groups identical info operations, and is sorted by the first call in each group.
   */
  hasInfo(number: number): boolean {
    return (this.#prepared.infos[number]?.[0] ?? Number.POSITIVE_INFINITY) < this.#called;
  }

  /**
   * Picks the next operation to try among the identical info operations in
   * `PreparedOperations.infos[number]`. It is the first that has been called but is not linearized.
   *
   * @param skipped 0 for that first operation, 1 for the second, and so on
   * @returns an index into `PreparedOperations.operations`, or NONE
   */
  infoCandidate(number: number, skipped = 0): number {
    const next = (this.#used[number] ?? 0) + skipped;
    const position = this.#prepared.infos[number]?.[next] ?? NONE;
    return position < this.#called ? position : NONE;
  }

  isLinearized(position: number): boolean {
    return this.#isSet(this.#slot(position));
  }

  linearize(position: number): void {
    this.#toggle(position, 1);
    this.trail.push(position);
  }

  /**
   * Moves past the next return. The returning operation must be linearized already. Its bit in
   * `mask` is cleared, so that a later operation can reuse the bit.
   */
  passReturn(): void {
    const { calledBefore } = this.#prepared;
    const slot = this.#slot(this.required);
    this.#flip(slot);
    this.#pending[slot] = NONE;
    this.trail.push(~this.event);
    this.#call(calledBefore[this.event] ?? 0, calledBefore[this.event + 1] ?? 0);
    this.event += 1;
  }

  /** Backtracks until the trail (the undo log) has this length. */
  undoTo(length: number): void {
    for (let left = this.trail.length; left > length; left--) {
      const entry = this.trail.pop() ?? 0;
      if (entry >= 0) this.#toggle(entry, -1);
      else this.#undoReturn(~entry);
    }
  }

  get #called(): number {
    return this.#prepared.calledBefore[this.event] ?? 0;
  }

  #undoReturn(event: number): void {
    const { calledBefore, classOf } = this.#prepared;
    for (let p = calledBefore[event] ?? 0; p < (calledBefore[event + 1] ?? 0); p++) {
      if (classOf[p] === NONE) this.#toggleCalled(p, NONE);
    }
    this.event = event;
    const position = this.required;
    const slot = this.#slot(position);
    this.#pending[slot] = position;
    this.#flip(slot);
  }

  #call(from: number, to: number): void {
    const { classOf } = this.#prepared;
    for (let position = from; position < to; position++) {
      if (classOf[position] === NONE) this.#toggleCalled(position, position);
    }
  }

  /**
   * Marks an operation as pending when the search reaches its call, or undoes that on backtracking.
   *
   * @param pending `position` to mark the operation, or NONE to undo that
   */
  #toggleCalled(position: number, pending: number): void {
    this.#pending[this.#slot(position)] = pending;
    // A sub-operation, such as the second dequeue of a drain, must wait for the one before it.
    if (this.#prepared.sequences?.follows(position) !== true) this.#toggleOpen(position);
  }

  #toggleOpen(position: number): void {
    const slot = this.#slot(position);
    this.#open[slot >>> 5] = (this.#open[slot >>> 5] ?? 0) ^ (1 << (slot & 31));
  }

  /** Linearizes the operation if `used` is 1, and undoes that if it is -1. */
  #toggle(position: number, used: 1 | -1): void {
    this.observer?.count(position, used);
    const slot = this.#slot(position);
    this.#flip(slot);
    const number = this.#prepared.classOf[position] ?? NONE;
    if (number !== NONE) this.#used[number] = (this.#used[number] ?? 0) + used;
    else this.#toggleOpen(position);
    const next = this.#prepared.sequences?.next(position) ?? NONE;
    if (next !== NONE) this.#toggleOpen(next);
  }

  #slot(position: number): number {
    return this.#prepared.slotOf[position] ?? NONE;
  }

  #isSet(slot: number): boolean {
    return ((this.mask[slot >>> 5] ?? 0) & (1 << (slot & 31))) !== 0;
  }

  #flip(slot: number): void {
    const word = slot >>> 5;
    this.mask[word] = (this.mask[word] ?? 0) ^ (1 << (slot & 31));
  }
}
