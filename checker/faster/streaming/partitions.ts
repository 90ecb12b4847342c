import { modelOfKey } from '../../core/models/index.ts';
import type { StreamContext } from './context.ts';
import type { CompletionVariant, ReadingSet, StreamedOperation } from './invocations.ts';
import { PartitionStream } from './partition-stream.ts';
import type { Readings } from './readings.ts';
import type { ExhaustedBudget } from './stream-engine.ts';

/** The checks of one object: a single one, or several if open readings differ about its answers. */
type Forks = PartitionStream[];

/** The objects of a stream: one per key, or a single one if the model is not per key. */
export class StreamPartitions {
  /** The readings in which an object was given up because a budget ran out. */
  givenUp: ReadingSet = 0;
  readonly #readings: Readings;
  readonly #context: StreamContext;
  readonly #byKey = new Map<string | null, Forks>();
  /** The objects whose queues hold back a return, because a call with the same time may follow. */
  #withReturns: PartitionStream[] = [];
  readonly #kept: KeptOperations<Forks>;
  #time = Number.NEGATIVE_INFINITY;

  /** @param maxKept how many operations all objects together may keep for a counterexample */
  constructor(context: StreamContext, readings: Readings, maxKept: number) {
    this.#readings = readings;
    this.#context = context;
    this.#kept = new KeptOperations(maxKept);
  }

  /**
   * Returns all objects as the first of these readings has them, in the order of their first
   * operations.
   */
  select(readings: ReadingSet): PartitionStream[] {
    const first = readings & -readings;
    return Array.from(
      this.#byKey.values(),
      (forks) => forks.find((fork) => fork.readings & first) ?? (forks[0] as PartitionStream),
    );
  }

  get #all(): PartitionStream[] {
    return [...this.#byKey.values()].flat();
  }

  get held(): { operations: number; configurations: number; states: number } {
    const held = { operations: 0, configurations: 0, states: 0 };
    for (const { queue, engine } of this.#all) {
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
    const streams = this.#withReturns;
    if (streams.length === 0) return;
    this.#withReturns = [];
    for (const stream of streams) {
      stream.queue.advanceTo(time);
      if (stream.queue.hasReturns) this.#withReturns.push(stream);
      else {
        stream.advance();
        this.#noteStatus(stream);
      }
    }
  }

  addCall(invocation: StreamedOperation): void {
    const forks = this.#getForks(invocation);
    for (const fork of forks) {
      fork.addCall(invocation);
      this.#noteStatus(fork);
    }
    const forgetting = forks.some(hasPast) ? this.#kept.add(forks) : null;
    if (forgetting !== null) for (const stream of forgetting) stream.past = null;
  }

  /** Forks the checks of the operation's object, so that each gets only one of the variants. */
  fork(invocation: StreamedOperation, variants: readonly CompletionVariant[]): void {
    const forks = this.#getForks(invocation);
    for (const stream of forks.filter(({ status }) => status === 'undecided')) {
      stream.readings &= this.#readings.open;
      const parts = variants.map(({ readings }) => readings & stream.readings).filter(Boolean);
      for (const readings of parts.slice(1)) {
        const fork = stream.fork(readings);
        forks.push(fork);
        if (fork.queue.hasReturns) this.#withReturns.push(fork);
        this.#noteStatus(fork);
      }
    }
  }

  addCompletion(invocation: StreamedOperation): void {
    for (const fork of this.#getForks(invocation)) {
      const isListed = fork.queue.hasReturns;
      fork.addCompletion(invocation);
      if (!isListed && fork.queue.hasReturns) this.#withReturns.push(fork);
      this.#noteStatus(fork);
    }
  }

  /** Verifies the part of each order that is still unverified. Call it after the last event. */
  finish(): void {
    for (const stream of this.#all) {
      stream.finish();
      this.#noteStatus(stream);
    }
  }

  giveUp(reason: ExhaustedBudget): void {
    for (const stream of this.#all) stream.giveUp(reason);
    this.givenUp |= this.#readings.open;
  }

  clear(): void {
    for (const stream of this.#all) stream.clear();
    this.#withReturns = [];
  }

  #getForks({ operation: { key } }: StreamedOperation): Forks {
    const name = this.#context.model.perKey ? key : null;
    const known = this.#byKey.get(name);
    if (known !== undefined) return known.length === 1 ? known : this.#dropEnded(known);
    const model = modelOfKey(this.#context.model, name);
    const context = model === this.#context.model ? this.#context : { ...this.#context, model };
    const added = [new PartitionStream(name, context, this.#readings.open)];
    this.#byKey.set(name, added);
    return added;
  }

  /** Removes the checks whose readings have all ended, unless the whole stream has. */
  #dropEnded(forks: Forks): Forks {
    const { open } = this.#readings;
    for (let at = forks.length - 1; at >= 0 && open !== 0; at--) {
      const stream = forks[at] as PartitionStream;
      if ((stream.readings & open) !== 0) continue;
      forks.splice(at, 1);
      this.#withReturns = this.#withReturns.filter((other) => other !== stream);
      // A violation may still have to be explained.
      if (stream.status !== 'refuted') stream.clear();
    }
    return forks;
  }

  #noteStatus(stream: PartitionStream): void {
    if (stream.status === 'refuted') this.#readings.end(stream.readings, stream);
    else if (stream.status !== 'undecided') {
      this.givenUp |= stream.readings;
      const forks = this.#byKey.get(stream.key) as Forks;
      if (!forks.some(hasPast)) this.#kept.remove(forks);
    }
  }
}

function hasPast({ past }: PartitionStream): boolean {
  return past !== null;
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
  add(object: T): T | null {
    const count = (this.#countOf.get(object) ?? 0) + 1;
    this.#groups[count - 1]?.delete(object);
    if (this.#groups.length === count) this.#groups.push(new Set());
    this.#groups[count]?.add(object);
    this.#countOf.set(object, count);
    this.#total += 1;
    if (this.#total <= this.#maxKept) return null;
    const largest = this.#groups.at(-1) as Set<T>;
    const [first] = largest;
    const forgetting = largest.has(object) ? object : (first as T);
    this.remove(forgetting);
    return forgetting;
  }

  /** Stops counting an object that has dropped its operations. */
  remove(object: T): void {
    const count = this.#countOf.get(object);
    if (count === undefined) return;
    this.#countOf.delete(object);
    this.#groups[count]?.delete(object);
    this.#total -= count;
    while (this.#groups.length > 1 && this.#groups.at(-1)?.size === 0) this.#groups.pop();
  }
}
