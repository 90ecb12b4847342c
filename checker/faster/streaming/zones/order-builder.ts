import type { Json } from '../../../core/history/event.ts';
import { sameJson } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import type { Model } from '../../../core/models/model.ts';
import { hasAnswer } from '../../../replay.ts';
import { findSegmentProblem, type SegmentStart } from '../segment/segment.ts';
import { readRegisterValues } from './register-values.ts';
import { type SettledOperations, SettledQueue } from './settled-queue.ts';

/**
 * How many operations may queue up behind a failed cas that cannot be linearized yet. With more,
 * the general engine, `Frontier`, takes over.
 */
const MAX_WAITING_OPERATIONS = 500;
const NONE: ReadonlySet<number> = new Set();

/**
 * Builds the linearization of a register while the history is still being recorded. From time to
 * time it verifies the linearization so far and discards it (see `cut`).
 *
 * A failed cas(1, 2) is added only when the register holds a value other than 1. Until then, later
 * operations may have to wait.
 */
export class OrderBuilder {
  /** The register's value after the last linearized operation. */
  #held: Json;
  readonly #model: Model;
  readonly #cutEvery: number;
  #start: SegmentStart;
  /** The part of the linearization that is not verified yet. */
  #order: Operation[] = [];
  /** The operations that are not verified yet, sorted by call time. */
  readonly #window = new Set<Operation>();
  /** The operations that have returned but are not linearized yet, sorted by return time. */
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

  /** True if a failed cas is waiting to be linearized and might not fit anywhere. */
  get hasUncertainCas(): boolean {
    return this.#failedCas.uncertainFrom !== null;
  }

  /** The operations that are not verified yet, but have returned or are linearized. */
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
   * Records that a failed cas has returned.
   *
   * @param value the value that the cas expected
   * @param hasRoom true if the cas fits into any order of the other operations
   */
  addFailedCas(operation: Operation, value: Json, hasRoom: boolean): void {
    this.#returned.add(operation);
    // Two cas that wait together may compete for one write. To free it, the earlier one needs all
    // its choices back.
    this.#failedCas.add(operation, value, hasRoom ? null : this.#finalPosition);
  }

  /**
   * Appends settled operations to the linearization. Settled means that no future operation can
   * precede them.
   *
   * @returns false if this engine must give up, because it cannot linearize a failed cas
   */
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
    // `cut` scans all unverified operations, so wait until at least half of them are final.
    const at = this.#failedCas.uncertainFrom?.at ?? this.#order.length;
    if (at >= Math.max(this.#cutEvery, this.#window.size - at)) this.cut();
    return this.#queue.operations <= MAX_WAITING_OPERATIONS;
  }

  /**
   * Completes and verifies the linearization at the end of the history.
   *
   * @returns false if this engine must give up, because it cannot linearize a failed cas
   */
  finish(settled: readonly SettledOperations[]): boolean {
    if (!this.addSettled(settled) || this.#queue.operations + this.#failedCas.count > 0) {
      return false;
    }
    this.cut(hasAnswer);
    return true;
  }

  /**
   * Verifies and discards the part of the linearization that can no longer change.
   *
   * @param mustHold selects the operations that the linearization must contain
   * @throws Error if the linearization is wrong, which is a bug in this checker
   */
  cut(mustHold: (operation: Operation) => boolean = () => false): void {
    const { at, held } = this.#finalPosition;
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

  /**
   * The linearization is final up to this position. A waiting cas may still reorder what follows.
   */
  get #finalPosition(): Position {
    return this.#failedCas.uncertainFrom ?? { at: this.#order.length, held: this.#held };
  }

  get #oldestReturn(): number {
    for (const { returnAt } of this.#returned) return returnAt;
    return Number.POSITIVE_INFINITY;
  }
}

/** A point in a register's linearization, and the value that the register holds there. */
interface Position {
  /** The number of operations before this point, counted from the last checkpoint. */
  readonly at: number;
  readonly held: Json;
}

/** A failed cas that has returned and has no position in the linearization yet. */
interface WaitingCas {
  /** The value that the cas expected. */
  readonly value: Json;
  /**
   * How much of the linearization was final when this cas returned. Operations after that point may
   * have to be reordered to make room for the cas, so they must not be verified and discarded yet.
   * Null if the cas fits into any order.
   */
  readonly uncertainFrom: Position | null;
}

/**
 * The failed cas operations that have returned but are not linearized yet. For example, a failed
 * cas(1, 2) waits here until the register holds a value other than 1.
 */
class FailedCas {
  /** The failed cas operations that are not linearized yet, sorted by return time. */
  readonly #waiting = new Map<Operation, WaitingCas>();

  get count(): number {
    return this.#waiting.size;
  }

  /**
   * The first position of the linearization that may still change, to make room for a failed cas.
   * Null if every failed cas already fits.
   */
  get uncertainFrom(): Position | null {
    for (const { uncertainFrom } of this.#waiting.values()) {
      if (uncertainFrom !== null) return uncertainFrom;
    }
    return null;
  }

  add(operation: Operation, value: Json, uncertainFrom: Position | null): void {
    this.#waiting.set(operation, { value, uncertainFrom });
  }

  /**
   * Appends the failed cas operations that can be linearized now. A failed cas(1, 2) is ready when
   * all earlier operations are linearized and the register holds a value other than 1.
   *
   * @param held the register's current value
   * @param oldestReturn returns the earliest return time of the operations not yet linearized
   */
  appendPossible(
    held: Json,
    append: (operation: Operation) => void,
    oldestReturn: () => number,
  ): void {
    for (const [operation, { value }] of this.#waiting) {
      if (sameJson(held, value) || oldestReturn() < operation.callAt) continue;
      this.#waiting.delete(operation);
      append(operation);
    }
  }

  /**
   * True if a failed cas must be linearized before this operation, because the cas returned before
   * the operation was called. Ignores a cas that fits into any order.
   */
  mustPrecede({ callAt }: Operation): boolean {
    for (const [{ returnAt }, { uncertainFrom }] of this.#waiting) {
      if (uncertainFrom !== null) return returnAt < callAt;
    }
    return false;
  }

  /** Adjusts the stored positions after the linearization drops its first `removed` operations. */
  shiftPositions(removed: number): void {
    for (const [operation, { value, uncertainFrom }] of this.#waiting) {
      if (uncertainFrom === null) continue;
      const { at, held } = uncertainFrom;
      this.#waiting.set(operation, { value, uncertainFrom: { at: at - removed, held } });
    }
  }

  clear(): void {
    this.#waiting.clear();
  }
}
