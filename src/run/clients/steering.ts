import type { Random } from '../../base/random.ts';
import type { Clock, NodeId } from '../../contract/system.ts';
import type { ClientOrders } from '../../nemesis/nemesis.ts';
import { type StopSignal, sleepUntil } from '../../nemesis/wait.ts';

/** The load that clients generate until a scenario changes it. */
export interface SteeringOptions {
  readonly clock: Clock;
  readonly concurrency: number;
  /** Operations per second, of all clients together, unless the scenario changes it. */
  readonly rate: number;
  /** As in `ClientOrders`, unless the scenario changes it. Default: 0 */
  readonly patient?: number;
  /**
   * The end of the fault phase. The scenario's orders end with it, even if a round is not over yet.
   */
  readonly getOrdersEndNs: () => number;
}

/** What the scenario wants the clients to do. Each client checks this before its next operation. */
export class Steering {
  /** Set while the final reads leave the store alone. */
  isResting = false;
  readonly #options: SteeringOptions;
  #lastOrders: ClientOrders = {};

  constructor(options: SteeringOptions) {
    this.#options = options;
  }

  steer(orders: ClientOrders): void {
    this.#lastOrders = orders;
  }

  /** Waits until a client's next operation is due. False if `untilNs` or a stop comes first. */
  async waitForNext(random: Random, untilNs: number, stop: StopSignal): Promise<boolean> {
    const { clock } = this.#options;
    while (!stop.stopped) {
      const intervalMs = this.#intervalMs;
      const nextNs = clock.nowNs() + drawPauseNs(random, intervalMs);
      if (nextNs >= untilNs && this.#orders.rate === undefined) return false;
      // With a new rate, a pause that was drawn for the old one may be far too long.
      const hasNewRate = () => this.#intervalMs !== intervalMs;
      await sleepUntil(clock, Math.min(nextNs, untilNs), new StopWhen(stop, hasNewRate));
      if (!hasNewRate()) return !stop.stopped && nextNs < untilNs;
    }
    return false;
  }

  get #orders(): ClientOrders {
    const { clock, getOrdersEndNs } = this.#options;
    return clock.nowNs() < getOrdersEndNs() ? this.#lastOrders : {};
  }

  /** The mean pause between two operations of one client. Infinite if the clients must stop. */
  get #intervalMs(): number {
    return (1000 * this.workers) / (this.#orders.rate ?? this.#options.rate);
  }

  get habits(): Pick<ClientOrders, 'deletes' | 'rewind' | 'fill'> {
    return this.#orders;
  }

  /** Whether the scenario or the final reads have stopped all clients. */
  get isIdle(): boolean {
    return this.isResting || this.#orders.rate === 0;
  }

  /** How many clients do their usual work. Those with higher numbers are scouts. */
  get workers(): number {
    const { concurrency } = this.#options;
    return concurrency - Math.min(this.#orders.scouts ?? 0, Math.floor(concurrency / 2));
  }

  /** What a client must do now. Undefined if it reads and writes. */
  workOf(index: number): 'reads' | 'writes' | undefined {
    const { writers = 0, readers = 0 } = this.#orders;
    const { workers } = this;
    if (index < Math.round((workers * writers) / 100)) return 'writes';
    return index >= workers - Math.round((workers * readers) / 100) ? 'reads' : undefined;
  }

  /** How many clients at a time may wait past their timeout. */
  countPatient(): number {
    const { patient = this.#options.patient ?? 0 } = this.#orders;
    return Math.floor((this.workers * patient) / 100);
  }

  /** Whether a client may read through this node now. Null stands for its usual node. */
  mayRead(index: number, node: NodeId | null): boolean {
    const isReader = index < this.workers && this.workOf(index) !== 'writes';
    return isReader && !this.isIdle && this.nodeFor(index, node) !== null;
  }

  /**
   * The node that a client must use now. Undefined if it can choose, null if it must pause.
   *
   * @param pinnedTo the only node that this client ever uses
   */
  nodeFor(index: number, pinnedTo: NodeId | null): NodeId | null | undefined {
    const { nodes } = this.#orders;
    if (nodes === undefined) return undefined;
    if (pinnedTo !== null) return nodes.includes(pinnedTo) ? pinnedTo : null;
    return nodes[index % nodes.length] ?? null;
  }
}

/**
 * Adds a condition to a signal. A class, because an object literal with a getter is slow to create.
 */
class StopWhen implements StopSignal {
  readonly #stop: StopSignal;
  readonly #isMet: () => boolean;

  constructor(stop: StopSignal, isMet: () => boolean) {
    this.#stop = stop;
    this.#isMet = isMet;
  }

  get stopped(): boolean {
    return this.#stop.stopped || this.#isMet();
  }
}

function drawPauseNs(random: Random, meanMs: number): number {
  return meanMs === Infinity ? Infinity : 1000 * random.between(0, Math.round(2000 * meanMs));
}
