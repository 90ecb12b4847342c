import type { Json } from '../../history/event.ts';
import type { Operation } from '../../history/operation.ts';
import type { Model } from '../../models/model.ts';
import { hasAnswer } from '../../replay.ts';
import { findSegmentProblem, type SegmentStart } from '../segment/segment.ts';
import { FailedCas } from './failed-cas.ts';
import { readRegisterValues } from './register-values.ts';
import { type SettledOperations, SettledQueue } from './settled-queue.ts';

/** If more operations than this wait behind a failed cas, the frontier engine takes over. */
const MAX_WAITING_OPERATIONS = 500;
const NONE: ReadonlySet<number> = new Set();

/**
 * Builds a linearization from settled operations: those that no future operation can precede. At
 * each cut (checkpoint), it verifies the order so far and discards it. Operations that are not in
 * the order yet carry over. If one of them belonged before the cut, the next cut detects that.
 *
 * A failed cas may fit into some orders but not into the one being built. So operations that were
 * called after its return wait until the cas is in the order. Until then, the part of the order
 * after its return is not discarded, because it may have to change.
 */
export class OrderBuilder {
  /** The value that the register holds at the end of the order. */
  #held: Json;
  readonly #model: Model;
  readonly #cutEvery: number;
  #start: SegmentStart;
  /** The order since the last cut. */
  #order: Operation[] = [];
  /** The operations that were not in the order at the last cut, in the order of their calls. */
  readonly #window = new Set<Operation>();
  /** The operations that returned and are not in the order, in the order of their returns. */
  readonly #returned = new Set<Operation>();
  readonly #failedCas: FailedCas = new FailedCas();
  readonly #queue: SettledQueue = new SettledQueue();

  constructor(model: Model, cutEvery: number) {
    this.#model = model;
    this.#cutEvery = cutEvery;
    this.#held = model.init();
    this.#start = { state: this.#held, linearized: NONE };
  }

  get start(): SegmentStart {
    return this.#start;
  }

  get window(): readonly Operation[] {
    return [...this.#window];
  }

  get windowSize(): number {
    return this.#window.size;
  }

  /** True if a failed cas is waiting that may not fit into any order. */
  get hasUncertainCas(): boolean {
    return this.#failedCas.uncertainFrom !== null;
  }

  /** The operations in `window` that have returned. */
  get passed(): ReadonlySet<Operation> {
    return new Set([...this.#order, ...this.#returned]);
  }

  addCall(operation: Operation): void {
    this.#window.add(operation);
  }

  addReturn(operation: Operation): void {
    this.#returned.add(operation);
  }

  /**
   * Adds the return of a failed cas.
   *
   * @param value the value that the cas expected
   * @param hasRoom true if the cas is known to fit into every order
   */
  addFailedCas(operation: Operation, value: Json, hasRoom: boolean): void {
    this.#returned.add(operation);
    const uncertainFrom = hasRoom ? null : { at: this.#order.length, held: this.#held };
    this.#failedCas.add(operation, value, uncertainFrom);
  }

  /** Appends settled operations. Returns false if a failed cas does not fit into this order. */
  addSettled(settled: readonly SettledOperations[]): boolean {
    this.#queue.add(settled);
    this.#appendFailedCas();
    const canBegin = (operation: Operation) => !this.#failedCas.mustPrecede(operation);
    for (let next = this.#queue.next(canBegin); next !== null; next = this.#queue.next(canBegin)) {
      for (const operation of next.operations) {
        if (!canBegin(operation)) return false;
        this.#append(operation);
        const { valueWritten } = readRegisterValues(operation) ?? {};
        if (valueWritten !== undefined) this.#held = valueWritten;
        this.#appendFailedCas();
      }
    }
    // A cut (checkpoint) scans all of `#window`, so wait until it would remove at least half.
    const left = this.#window.size - this.#order.length;
    if (this.#order.length >= Math.max(this.#cutEvery, left)) this.cut();
    return this.#queue.operations <= MAX_WAITING_OPERATIONS;
  }

  /**
   * Adds the last settled operations, and verifies the rest of the order.
   *
   * @returns false if a failed cas does not fit into this order
   */
  finish(settled: readonly SettledOperations[]): boolean {
    if (!this.addSettled(settled) || this.#queue.operations + this.#failedCas.count > 0) {
      return false;
    }
    this.cut(hasAnswer);
    return true;
  }

  /**
   * Verifies and discards the order since the last cut, except for a suffix that may still change.
   *
   * @param mustHold which operations of the window the order must contain
   * @throws Error if the order is wrong, which is a bug of this checker and never a verdict
   */
  cut(mustHold: (operation: Operation) => boolean = () => false): void {
    const end = { at: this.#order.length, held: this.#held };
    const { at, held } = this.#failedCas.uncertainFrom ?? end;
    const verified = this.#order.slice(0, at);
    const order = verified.map(({ id }) => id);
    const segment = { start: this.#start, operations: this.window, order, end: held };
    const problem = findSegmentProblem(segment, this.#model, mustHold);
    if (problem !== null) throw new Error(`internal error: an order does not replay: ${problem}`);
    for (const operation of verified) this.#window.delete(operation);
    this.#order = this.#order.slice(at);
    this.#start = { state: held, linearized: NONE };
    this.#failedCas.shiftPositions(at);
  }

  clear(): void {
    this.#order = [];
    this.#window.clear();
    this.#returned.clear();
    this.#failedCas.clear();
    this.#queue.clear();
  }

  #append(operation: Operation): void {
    this.#order.push(operation);
    this.#returned.delete(operation);
  }

  #appendFailedCas(): void {
    if (this.#failedCas.count === 0) return;
    this.#failedCas.appendPossible(
      this.#held,
      (operation) => this.#append(operation),
      () => this.#oldestReturn,
    );
  }

  get #oldestReturn(): number {
    for (const { returnAt } of this.#returned) return returnAt;
    return Number.POSITIVE_INFINITY;
  }
}
