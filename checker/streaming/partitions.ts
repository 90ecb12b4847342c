import { modelOfKey } from '../models/index.ts';
import type { StreamContext } from './context.ts';
import type { Invocation } from './invocations.ts';
import { PartitionStream } from './partition-stream.ts';
import type { ExhaustedBudget } from './stream-engine.ts';

/** The objects of a stream: one per key, or a single one if the model is not per key. */
export class Partitions {
  /** All objects, in the order of their first operations. */
  readonly all: PartitionStream[] = [];
  /** The first object that was found to have a violation. */
  refuted: PartitionStream | null = null;
  /** Whether an object was given up because a budget ran out. */
  hasGivenUp = false;
  readonly #context: StreamContext;
  readonly #byKey = new Map<string | null, PartitionStream>();
  /** The objects whose queues hold back a return, because a call with the same time may follow. */
  readonly #withReturns = new Set<PartitionStream>();
  readonly #kept: KeptOperations<PartitionStream>;
  #time = Number.NEGATIVE_INFINITY;

  /** @param maxKept how many operations all objects together may keep for a counterexample */
  constructor(context: StreamContext, maxKept: number) {
    this.#context = context;
    this.#kept = new KeptOperations(maxKept);
  }

  get held(): { operations: number; configurations: number; states: number } {
    const held = { operations: 0, configurations: 0, states: 0 };
    for (const { queue, engine } of this.all) {
      const { size } = engine;
      held.operations += size.operations + queue.size;
      held.configurations += size.configurations;
      held.states += size.states;
    }
    return held;
  }

  /**
   * Advances the clock to `time`, and lets each object process the returns that it held back. A
   * return is held back until the clock moves on, because calls with the same time must come first.
   */
  advanceTo(time: number): void {
    // Many events can have the same time, so do not loop over the objects for each of them.
    if (time <= this.#time) return;
    this.#time = time;
    for (const one of this.#withReturns) {
      one.queue.advanceTo(time);
      if (one.queue.hasReturns) continue;
      this.#withReturns.delete(one);
      one.advance();
      this.#noteStatus(one);
    }
  }

  addCall(invocation: Invocation): void {
    const one = this.#getPartition(invocation);
    one.addCall(invocation);
    this.#noteStatus(one);
    const forgetting = one.past === null ? null : this.#kept.add(one);
    if (forgetting !== null) forgetting.past = null;
  }

  addCompletion(invocation: Invocation): void {
    const one = this.#getPartition(invocation);
    one.addCompletion(invocation);
    if (one.queue.hasReturns) this.#withReturns.add(one);
    this.#noteStatus(one);
  }

  /** Verifies the part of each order that is still unverified. Call it after the last event. */
  finish(): void {
    for (const one of this.all) {
      one.finish();
      this.#noteStatus(one);
    }
  }

  giveUp(reason: ExhaustedBudget): void {
    for (const one of this.all) one.giveUp(reason);
    this.hasGivenUp = true;
  }

  clear(): void {
    for (const one of this.all) one.clear();
    this.#withReturns.clear();
  }

  #getPartition({ operation: { key } }: Invocation): PartitionStream {
    const name = this.#context.model.perKey ? key : null;
    const known = this.#byKey.get(name);
    if (known !== undefined) return known;
    const model = modelOfKey(this.#context.model, name);
    const context = model === this.#context.model ? this.#context : { ...this.#context, model };
    const added = new PartitionStream(name, context);
    this.#byKey.set(name, added);
    this.all.push(added);
    return added;
  }

  #noteStatus(one: PartitionStream): void {
    if (one.status === 'refuted') this.refuted ??= one;
    else if (one.status !== 'undecided') {
      this.hasGivenUp = true;
      this.#kept.remove(one);
    }
  }
}

/**
 * Limits how many past operations are kept for counterexamples, across all objects. When the total
 * exceeds the limit, the object with the most kept operations must drop them all.
 *
 * Objects are bucketed by their count, so finding the largest takes constant time.
 */
export class KeptOperations<T> {
  readonly #maxKept: number;
  readonly #countOf = new Map<T, number>();
  /** `#groups[n]` has the objects that keep n operations. Trailing empty groups are removed. */
  readonly #groups: Set<T>[] = [new Set()];
  #total = 0;

  constructor(maxKept: number) {
    this.#maxKept = maxKept;
  }

  /**
   * Adds 1 to the number of operations that are kept for an object.
   *
   * @returns the object that must now drop its operations to stay within the limit, or null
   */
  add(one: T): T | null {
    const count = (this.#countOf.get(one) ?? 0) + 1;
    this.#groups[count - 1]?.delete(one);
    if (this.#groups.length === count) this.#groups.push(new Set());
    this.#groups[count]?.add(one);
    this.#countOf.set(one, count);
    this.#total += 1;
    if (this.#total <= this.#maxKept) return null;
    const largest = this.#groups.at(-1) as Set<T>;
    const [first] = largest;
    const forgetting = largest.has(one) ? one : (first as T);
    this.remove(forgetting);
    return forgetting;
  }

  /** Stops counting an object that has dropped its operations. */
  remove(one: T): void {
    const count = this.#countOf.get(one);
    if (count === undefined) return;
    this.#countOf.delete(one);
    this.#groups[count]?.delete(one);
    this.#total -= count;
    while (this.#groups.length > 1 && this.#groups.at(-1)?.size === 0) this.#groups.pop();
  }
}
