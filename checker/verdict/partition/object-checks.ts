import type { Model } from '../../core/models/model.ts';
import { Deadline, rememberDeadline } from '../../core/search/deadline.ts';
import type { PartitionResult } from '../../result.ts';
import { buildObjectResult, buildValidResult, limitMinimizing } from './object-result.ts';
import { Partition, type Partitions } from './partition.ts';
import { RoundRobin } from './round-robin.ts';

/** The limits of a check, and its clock. */
interface CheckLimits {
  readonly nowMs: () => number;
  /** When the check began, on the clock of `nowMs`. */
  readonly startMs: number;
  readonly timeLimitMs: number;
  readonly memoryLimitBytes: number;
  readonly minimizingMs: number;
  readonly stopAtViolation: boolean;
}

/** The results of objects that worker threads decided. */
export type WorkerResults = ReadonlyMap<Partition, PartitionResult>;

/** Decides the objects of a history incrementally, so that the caller can pause or stop. */
export class ObjectChecks {
  readonly model: Model;
  readonly limits: CheckLimits;
  /** True if a violation in one object stopped the check before all others were decided. */
  isStopped = false;
  readonly #partitions: Partitions;
  /** The objects that have begun. One that was easy to order has left only its result. */
  readonly #begun: (Partition | PartitionResult | undefined)[];
  readonly #rounds: RoundRobin;
  readonly #deadline: Deadline;

  constructor(partitions: Partitions, model: Model, limits: CheckLimits) {
    const { nowMs, startMs, timeLimitMs, stopAtViolation: atViolation } = limits;
    this.model = model;
    this.limits = limits;
    this.#partitions = partitions;
    this.#begun = new Array(partitions.length);
    this.#deadline = new Deadline(startMs + timeLimitMs, nowMs);
    this.#rounds = new RoundRobin(this.#begin(), {
      nowMs,
      endMs: startMs + timeLimitMs,
      atViolation,
    });
  }

  /** The objects still undecided after their first time slice. Worker threads can take them. */
  get hard(): readonly Partition[] {
    return this.#rounds.hard;
  }

  /** Decides the objects, and yields every few milliseconds. */
  *steps(): Generator<void> {
    yield* this.#rounds.run();
    this.stopIf(this.#rounds.hasRefuted);
  }

  /** Stops the check if `stopAtViolation` is set and this or another thread found a violation. */
  stopIf(hasViolation: boolean): void {
    this.isStopped ||= this.limits.stopAtViolation && hasViolation;
  }

  /**
   * Returns every object's result. This verifies the remaining orders, and minimizes
   * counterexamples.
   */
  results(elsewhere: WorkerResults = new Map()): PartitionResult[] {
    for (const { verdict } of elsewhere.values()) this.stopIf(verdict === 'violation');
    const { nowMs, startMs, timeLimitMs, memoryLimitBytes, minimizingMs } = this.limits;
    const canContinue = limitMinimizing(minimizingMs, startMs + timeLimitMs, nowMs);
    const limits = {
      timeLimitMs,
      memoryLimitBytes,
      isStopped: this.isStopped,
      hasTime: this.#deadline.hasTime,
      canContinue,
    };
    const results = new Array<PartitionResult>(this.#partitions.length);
    for (let object = 0; object < results.length; object++) {
      const begun = this.#begun[object] ?? (this.#partitions.at(object) as Partition);
      results[object] =
        begun instanceof Partition
          ? (elsewhere.get(begun) ?? buildObjectResult(begun, limits))
          : begun;
    }
    this.#deadline.pause();
    rememberDeadline(results, this.#deadline);
    for (const { counterexample } of results)
      if (counterexample !== null) rememberDeadline(counterexample, this.#deadline);
    return results;
  }

  /**
   * Yields each object for its first time slice, and verifies its order if that slice finds one.
   */
  *#begin(): Generator<Partition> {
    for (let object = 0; object < this.#partitions.length; object++) {
      const partition = this.#partitions.at(object) as Partition;
      this.#begun[object] = partition;
      partition.hasTime = this.#deadline.hasTime;
      yield partition;
      const { outcome } = partition;
      if (outcome?.kind === 'order') this.#begun[object] = buildValidResult(partition, outcome);
    }
  }
}
