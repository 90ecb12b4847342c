import { modelOfKey } from '../models/index.ts';
import type { StreamContext } from './context.ts';
import type { Invocation } from './invocations.ts';
import { KeptOperations } from './kept-operations.ts';
import { PartitionStream } from './partition-stream.ts';
import type { Exhausted } from './stream-engine.ts';

/** The objects of a stream: one per key, or a single one if the model is not per key. */
export class Partitions {
  /** In the order of their first operations. */
  readonly all: PartitionStream[] = [];
  /** The first object that was refuted. */
  refuted: PartitionStream | null = null;
  /** Whether an object was given up because a budget ran out. */
  hasGivenUp = false;
  readonly #context: StreamContext;
  readonly #byKey = new Map<string | null, PartitionStream>();
  /** The objects with returns that are held back until time goes on. */
  readonly #withReturns = new Set<PartitionStream>();
  readonly #kept: KeptOperations<PartitionStream>;
  #time = Number.NEGATIVE_INFINITY;

  /** @param mostKept how many operations are kept for a counterexample, of all objects together */
  constructor(context: StreamContext, mostKept: number) {
    this.#context = context;
    this.#kept = new KeptOperations(mostKept);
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

  /** Releases the returns of earlier times. */
  advanceTo(time: number): void {
    // Many objects can have returns at the same time.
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
    const one = this.#partitionOf(invocation);
    one.addCall(invocation);
    this.#noteStatus(one);
    const forgetting = one.past === null ? null : this.#kept.add(one);
    if (forgetting !== null) forgetting.past = null;
  }

  addCompletion(invocation: Invocation): void {
    const one = this.#partitionOf(invocation);
    one.addCompletion(invocation);
    if (one.queue.hasReturns) this.#withReturns.add(one);
    this.#noteStatus(one);
  }

  /** Must be called after the last event. Verifies what has not been verified yet. */
  finish(): void {
    for (const one of this.all) {
      one.finish();
      this.#noteStatus(one);
    }
  }

  /** Gives up all objects that are not decided. */
  giveUp(reason: Exhausted): void {
    for (const one of this.all) one.giveUp(reason);
    this.hasGivenUp = true;
  }

  /** Forgets the operations of all objects. */
  clear(): void {
    for (const one of this.all) one.clear();
    this.#withReturns.clear();
  }

  #partitionOf({ operation: { key } }: Invocation): PartitionStream {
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
