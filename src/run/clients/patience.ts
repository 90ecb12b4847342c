import { NS_PER_MS } from '../../base/time.ts';
import type { Clock } from '../../contract/system.ts';
import type { NemesisNote } from '../../nemesis/fault-record.ts';

/** A client, as far as its patience matters. */
export interface Waiter {
  /** Equal for clients that the scenario gives the same work at the moment. Null if it has none. */
  readonly job: string | null;
}

/** What patience needs from its run. */
interface PatienceOptions {
  readonly clock: Pick<Clock, 'nowNs'>;
  /** How long a failover and a store's own timeouts may take after a fault. */
  readonly aftermathMs: number;
  /** How many clients may begin to wait now. */
  countPlaces(): number;
}

/**
 * Lets some clients wait past their timeout, until the faults of that moment have healed and a
 * failover has passed. A store's own timeouts and retries begin late, and only such a client hears
 * what they answer.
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

  /** Asked when the operation of a client has timed out, and again and again while it waits. */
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

  /** Another client must keep up its part of the load. */
  #canSpare({ job }: Waiter): boolean {
    return (
      job === null ||
      this.#clients.some((client) => client.job === job && !this.#waiting.has(client))
    );
  }
}
