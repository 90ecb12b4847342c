import type { Json } from '../../../core/history/event.ts';
import type { Operation } from '../../../core/history/operation.ts';
import type { StreamContext } from '../context.ts';
import { findSegmentProblem, type SegmentStart } from '../segment/segment.ts';
import type { ReturnResult, StreamEngine } from '../stream-engine.ts';
import { type FrontierConfiguration, listStepIds } from './configuration.ts';
import { Expansion } from './expansion.ts';
import { LiveStates } from './live-states.ts';
import { flip, isSet, PendingOperations } from './pending-operations.ts';

/**
 * Verifying the orders so far (`#cut`) is postponed while there are more candidate orders than
 * this, because each of them has to be replayed.
 */
const MAX_CONFIGURATIONS_AT_CUT = 4;
/** Verifying the orders so far is postponed for at most `POSTPONE_FACTOR * cutEvery` returns. */
const POSTPONE_FACTOR = 16;

/**
 * The streaming engine that works for every model. It tracks all ways in which the history so far
 * can be linearized, and updates them at each return. Each way is a `FrontierConfiguration`: a
 * state, plus the pending operations that have taken effect. Memory use depends only on the number
 * of pending and info operations, and on the size of a state.
 *
 * From time to time it makes a checkpoint, called a "cut". It verifies each configuration's order
 * since the previous cut, and then discards those orders.
 */
export class Frontier implements StreamEngine {
  readonly name = 'streaming frontier';
  readonly #context: StreamContext;
  readonly #pending: PendingOperations;
  readonly #states: LiveStates;
  #configurations: FrontierConfiguration[];
  #bytes = 0;
  #starts: SegmentStart[];
  #window: Operation[] = [];
  #returnsSinceCut = 0;

  /** @param state the object's state before the first operation. Default: the initial state. */
  constructor(context: StreamContext, state: Json = context.model.init()) {
    this.#context = context;
    this.#pending = new PendingOperations(context.model.onlyValuesCount !== true);
    this.#states = new LiveStates(context.model, context.memory, state);
    const mask = new Int32Array(1);
    this.#configurations = [{ state: 0, mask, used: 0, steps: null, from: 0 }];
    this.#starts = [{ state, linearized: new Set() }];
  }

  get size(): { configurations: number; states: number; operations: number } {
    const { length: operations } = this.#window;
    return { configurations: this.#configurations.length, states: this.#states.size, operations };
  }

  get window(): readonly Operation[] {
    return this.#window;
  }

  get starts(): readonly SegmentStart[] {
    return this.#starts;
  }

  /**
   * Returns a frontier that continues independently from here; null if the memory does not suffice.
   */
  copy(): Frontier | null {
    const copy = new Frontier(this.#context);
    copy.#pending.copyFrom(this.#pending);
    copy.#configurations = this.#configurations.map(({ state, mask, used, steps, from }) => {
      return {
        state: copy.#states.add(this.#states.at(state)),
        mask: mask.slice(),
        used,
        steps,
        from,
      };
    });
    copy.#starts = this.#starts;
    copy.#window = [...this.#window];
    copy.#returnsSinceCut = this.#returnsSinceCut;
    if (!copy.#states.isFull) return copy;
    copy.clear();
    return null;
  }

  call(operation: Operation): true {
    const { slotWords: oldSlotWords, infoWords: oldInfoWords } = this.#pending;
    this.#window.push(operation);
    if (Number.isFinite(operation.returnAt)) {
      this.#pending.add(operation, this.#context.model.isPure(operation));
    } else this.#pending.addInfo(operation);
    const { slotWords, infoWords } = this.#pending;
    if (slotWords === oldSlotWords && infoWords === oldInfoWords) return true;
    for (const configuration of this.#configurations) {
      const mask = new Int32Array(slotWords + infoWords);
      mask.set(configuration.mask.subarray(0, oldSlotWords));
      mask.set(configuration.mask.subarray(oldSlotWords), slotWords);
      configuration.mask = mask;
    }
    return true;
  }

  passReturn(operation: Operation): Exclude<ReturnResult, 'undecidable'> {
    const expansion = new Expansion(this.#context, this.#pending, this.#states, operation);
    const after = expansion.run(this.#configurations);
    if (typeof after === 'string') return after;
    if (after.length === 0) return 'refuted';
    this.#context.memory.giveBack(this.#bytes);
    this.#bytes = expansion.bytes;
    this.#configurations = after;
    this.#pending.remove(operation);
    this.#returnsSinceCut += 1;
    const { cutEvery } = this.#context;
    const dueAfter =
      after.length <= MAX_CONFIGURATIONS_AT_CUT ? cutEvery : cutEvery * POSTPONE_FACTOR;
    if (this.#returnsSinceCut >= dueAfter) this.#cut();
    return 'explained';
  }

  finish(): true {
    this.#cut();
    return true;
  }

  clear(): void {
    this.#states.clear();
    this.#context.memory.giveBack(this.#bytes);
    this.#bytes = 0;
    this.#configurations = [];
    this.#starts = [];
    this.#window = [];
  }

  /**
   * Makes a checkpoint: verifies the unverified part of each candidate order, and discards that
   * part.
   *
   * @throws Error if an order is wrong, which is a bug of this checker and never a verdict
   */
  #cut(): void {
    const starts = this.#configurations.map((configuration) => this.#verify(configuration));
    for (const [number, configuration] of this.#configurations.entries()) {
      configuration.steps = null;
      configuration.from = number;
    }
    this.#starts = starts;
    this.#forgetUsedInfos();
    this.#window = this.#window.filter((operation) => this.#pending.has(operation));
    this.#forgetUnusedStates();
    this.#returnsSinceCut = 0;
  }

  /**
   * Replays one candidate order from the last checkpoint. Returns where that order ends: the
   * object's state, and the pending operations that have taken effect.
   */
  #verify(configuration: FrontierConfiguration): SegmentStart {
    const start = this.#starts[configuration.from] as SegmentStart;
    const order = listStepIds(configuration.steps);
    const end = this.#states.at(configuration.state);
    const segment = { start, operations: this.#window, order, end };
    const isPending = (operation: Operation) => this.#pending.has(operation);
    const problem = findSegmentProblem(segment, this.#context.model, (o) => !isPending(o));
    if (problem !== null) throw new Error(`internal error: an order does not replay: ${problem}`);
    const inOrder = new Set(order);
    const linearized = new Set<number>();
    for (const operation of this.#window) {
      if (!isPending(operation)) continue;
      const isLinearized = start.linearized.has(operation.id) || inOrder.has(operation.id);
      if (isLinearized !== isSet(configuration.mask, this.#pending.getBit(operation))) {
        throw new Error(`internal error: the mask is wrong about operation ${operation.id}`);
      }
      if (isLinearized) linearized.add(operation.id);
    }
    return { state: end, linearized };
  }

  /** Stops tracking the info operations that have taken effect in every candidate order. */
  #forgetUsedInfos(): void {
    const pending = this.#pending;
    const isUsedUp = (operation: Operation) =>
      this.#configurations.every(({ mask }) => isSet(mask, pending.getBit(operation)));
    const usedUp = new Set(pending.infos.filter(isUsedUp));
    if (usedUp.size === 0) return;
    const used = this.#configurations.map(({ mask }) =>
      pending.infos.filter((info) => !usedUp.has(info) && isSet(mask, pending.getBit(info))),
    );
    pending.keepInfo((operation) => !usedUp.has(operation));
    for (const [number, configuration] of this.#configurations.entries()) {
      const mask = new Int32Array(pending.slotWords + pending.infoWords);
      mask.set(configuration.mask.subarray(0, pending.slotWords));
      for (const operation of used[number] ?? []) flip(mask, pending.getBit(operation));
      this.#configurations[number] = { ...configuration, mask, used: used[number]?.length ?? 0 };
    }
  }

  #forgetUnusedStates(): void {
    const live = this.#configurations.map(({ state }) => state);
    const numbers = this.#states.forgetUnused(live, live.length);
    if (numbers === null) return;
    for (const configuration of this.#configurations)
      configuration.state = numbers.get(configuration.state) ?? 0;
  }
}
