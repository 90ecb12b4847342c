import type { Operation } from '../../../core/history/operation.ts';
import { ConfigurationSet } from '../../../core/search/configuration-set.ts';
import type { StreamContext } from '../context.ts';
import type { ExhaustedBudget } from '../stream-engine.ts';
import type { FrontierConfiguration } from './configuration.ts';
import type { LiveStates } from './live-states.ts';
import { flip, isSet, type PendingOperations } from './pending-operations.ts';
import { createInfoFinder, type InfoFinder } from './usable-infos.ts';

/** The approximate size of a configuration, including its list of linearized operations. */
const CONFIGURATION_BYTES = 200;
/** The time and work limits are checked after every this many candidate orders. */
const CHECK_EVERY = 256;

/**
 * Advances all candidate orders (`FrontierConfiguration`) past the return of one operation (Lowe,
 * "Testing for Linearizability", 2017).
 *
 * - The returning operation must be linearized. Any other pending operation may go before it.
 * - A read-only operation is linearized as soon as its answer fits.
 * - If two orders have the same result, the one that uses extra info operations is dropped.
 */
export class Expansion {
  readonly #context: StreamContext;
  readonly #pending: PendingOperations;
  readonly #states: LiveStates;
  readonly #findInfos: InfoFinder;
  readonly #returningSlot: number;
  readonly #expanded: ConfigurationSet;
  readonly #kept: ConfigurationSet;
  /** The candidate orders to examine. `#todo[n]` has those that use n info operations. */
  readonly #todo: FrontierConfiguration[][] = [];
  readonly #after: FrontierConfiguration[] = [];
  #bytesTaken = 0;
  #isFull = false;

  constructor(
    context: StreamContext,
    pending: PendingOperations,
    states: LiveStates,
    returning: Operation,
  ) {
    const { model, memory } = context;
    const { slotWords, infoWords } = pending;
    this.#context = context;
    this.#pending = pending;
    this.#states = states;
    this.#returningSlot = pending.getBit(returning);
    this.#findInfos = createInfoFinder(pending, returning, model);
    this.#expanded = new ConfigurationSet(slotWords, infoWords, memory);
    this.#kept = new ConfigurationSet(slotWords, infoWords, memory);
  }

  /** The memory that the resulting configurations take, in bytes. */
  get bytes(): number {
    return this.#after.length * CONFIGURATION_BYTES;
  }

  /**
   * Extends the candidate orders in `before` so that they include the returning operation. The
   * result is empty if no order explains that operation's answer.
   */
  run(before: readonly FrontierConfiguration[]): FrontierConfiguration[] | ExhaustedBudget {
    for (const configuration of before) this.#add(configuration);
    const exhausted = this.#examineAll();
    this.#expanded.clear();
    this.#kept.clear();
    const { memory } = this.#context;
    memory.giveBack(this.#bytesTaken - (exhausted === null ? this.bytes : 0));
    return exhausted ?? this.#after;
  }

  #examineAll(): ExhaustedBudget | null {
    const { allowance, hasTime } = this.#context;
    let examined = 0;
    for (let used = 0; used < this.#todo.length; used++) {
      const todo = this.#todo[used] ?? [];
      for (
        let configuration = todo.pop();
        configuration !== undefined;
        configuration = todo.pop()
      ) {
        examined += 1;
        if (examined === CHECK_EVERY) {
          examined = 0;
          if (!allowance.spend(CHECK_EVERY)) return 'allowance';
          if (!hasTime()) return 'time';
        }
        this.#linearizePure(configuration);
        if (isSet(configuration.mask, this.#returningSlot)) this.#passReturn(configuration);
        else if (this.#expanded.add(0, configuration.state, configuration.mask))
          this.#expand(configuration);
        if (this.#isFull || this.#states.isFull) return 'memory';
      }
    }
    allowance.spend(examined);
    return null;
  }

  /** Linearizes every pending read-only operation whose answer fits the configuration's state. */
  #linearizePure(configuration: FrontierConfiguration): void {
    const { slots, isPure } = this.#pending;
    for (let slot = 0; slot < slots.length; slot++) {
      const operation = slots[slot] ?? null;
      if (operation === null || isPure[slot] !== true) continue;
      if (!this.#pending.isOpen(slot, configuration.mask)) continue;
      if (this.#states.after(configuration.state, operation) !== configuration.state) continue;
      flip(configuration.mask, slot);
      configuration.steps = { operation, before: configuration.steps };
      // Restart the loop: the next sub-operation may now be ready, and we may have passed it.
      if (this.#pending.hasSequences) slot = -1;
    }
  }

  /** Extends an order by each possible state-changing operation, and queues the results. */
  #expand(configuration: FrontierConfiguration): void {
    const { slots, isPure } = this.#pending;
    for (const [slot, operation] of slots.entries()) {
      if (operation === null || isPure[slot] === true) continue;
      if (!this.#pending.isOpen(slot, configuration.mask)) continue;
      this.#try(configuration, operation, slot, 0);
    }
    for (const infoClass of this.#findInfos(this.#states.at(configuration.state))) {
      const operation = this.#pending.findFirstUnused(infoClass, configuration.mask);
      if (operation !== null)
        this.#try(configuration, operation, this.#pending.getBit(operation), 1);
    }
  }

  #try(
    configuration: FrontierConfiguration,
    operation: Operation,
    bit: number,
    isInfo: 0 | 1,
  ): void {
    const state = this.#states.after(configuration.state, operation);
    // Do not use up an info operation where it has no effect: it may be needed later.
    if (state === -1 || (isInfo === 1 && state === configuration.state)) return;
    const mask = configuration.mask.slice();
    flip(mask, bit);
    const steps = { operation, before: configuration.steps };
    this.#add({ state, mask, used: configuration.used + isInfo, steps, from: configuration.from });
  }

  #add(configuration: FrontierConfiguration): void {
    if (!this.#context.memory.take(CONFIGURATION_BYTES)) {
      this.#isFull = true;
      return;
    }
    this.#bytesTaken += CONFIGURATION_BYTES;
    while (this.#todo.length <= configuration.used) this.#todo.push([]);
    this.#todo[configuration.used]?.push(configuration);
  }

  /**
   * Adds an order to the results. Clears the returning operation's bit, so that it can be reused.
   */
  #passReturn(configuration: FrontierConfiguration): void {
    const mask = configuration.mask.slice();
    flip(mask, this.#returningSlot);
    if (!this.#kept.add(0, configuration.state, mask)) return;
    this.#after.push({ ...configuration, mask });
  }
}
