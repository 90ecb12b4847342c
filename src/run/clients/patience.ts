import { NS_PER_MS } from '../../base/time.ts';
import type { Clock } from '../../contract/system.ts';
import type { NemesisNote } from '../../nemesis/fault-record.ts';

/** The part of a client that `Patience` needs. */
export interface Waiter {
  /** Equal for clients to which the scenario currently gives the same work. Null without work. */
  readonly job: string | null;
}

/** What `Patience` needs from its run. */
interface PatienceOptions {
  readonly clock: Pick<Clock, 'nowNs'>;
  /** How long a failover and a store's own timeouts may take after a fault. */
  readonly aftermathMs: number;
  /** How many clients may currently wait at the same time. */
  countPlaces(): number;
}

/**
 * Lets some clients wait past their timeout, until the current faults have healed and there has
 * been time for a failover. A store's own timeouts and retries begin late, so only a client that
 * keeps waiting sees their result.
 */
export class Patience {
  readonly #options: PatienceOptions;
  readonly #clients: Waiter[] = [];
  /** When each recent fault has ended, by its id. */
  readonly #endsNs = new Map<string, number>();
  /** The ids of the faults for which each client waits. */
  readonly #waiting = new Map<Waiter, readonly string[]>();

  constructor(options: PatienceOptions) {
    this.#options = options;
  }

  enrol(client: Waiter): void {
    this.#clients.push(client);
  }

  noteFault({ id, phase }: NemesisNote['value']): void {
    if (phase === 'start') this.#endsNs.set(id, Infinity);
    if (phase === 'end') this.#endsNs.set(id, this.#options.clock.nowNs());
    for (const key of this.#endsNs.keys()) if (!this.#isRecent(key)) this.#endsNs.delete(key);
  }

  /** Called when a client's operation has timed out, and then repeatedly while the client waits. */
  keepsWaiting(client: Waiter): boolean {
    if (!this.#waiting.has(client)) {
      if (this.#waiting.size >= this.#options.countPlaces()) return false;
      this.#waiting.set(client, [...this.#endsNs.keys()]);
    }
    const isWorthIt = this.#waiting.get(client)?.some((id) => this.#isRecent(id)) === true;
    if (isWorthIt && this.#canSpare(client)) return true;
    this.release(client);
    return false;
  }

  /** The operation of a client has ended. */
  release(client: Waiter): void {
    this.#waiting.delete(client);
  }

  #isRecent(id: string): boolean {
    const { clock, aftermathMs } = this.#options;
    return clock.nowNs() < (this.#endsNs.get(id) ?? -Infinity) + aftermathMs * NS_PER_MS;
  }

  /** A client may wait only if another client with the same job keeps up the load. */
  #canSpare({ job }: Waiter): boolean {
    return (
      job === null ||
      this.#clients.some((client) => client.job === job && !this.#waiting.has(client))
    );
  }
}
