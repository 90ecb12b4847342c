import { NS_PER_MS } from '../base/time.ts';
import { poll } from '../base/waits.ts';
import type { Clock } from '../contract/system.ts';
import type { CatchUps } from './catch-ups.ts';
import type { ClientControl, WriteService } from './scenario/clients.ts';
import type { StopSignal } from './wait.ts';

/**
 * A recovered store is left to accept writes for this many election timeouts, so that the next
 * fault has something to lose.
 */
export const SERVICE_ELECTIONS = 0.5;

/**
 * The only definition of "recovered": a write that began after the faults has succeeded, and writes
 * have not stopped again.
 */
export function hasRecovered({ written, hasStoppedWriting }: WriteService): boolean {
  return written > 0 && !hasStoppedWriting;
}

/**
 * How long a store took to recover. A later record with the same `sinceNs` continues this
 * measurement.
 * @internal
 */
export interface RecoveryRecord {
  /**
   * When the store was first left alone, with all faults healed and all nodes started. On the run's
   * clock.
   */
  readonly sinceNs: number;
  /** The time until the first successful write. Null if the wait ended before recovery. */
  readonly tookNs: number | null;
  /** The length of a full wait. */
  readonly patienceMs: number;
  /** Set if the store answered no write during a full wait, and therefore got no further faults. */
  readonly hasGivenUp?: true;
}

/** What `Recovery` needs from the run. */
interface RecoveryOptions
  extends Pick<ClientControl, 'measureService'>,
    Pick<RecoveryRecord, 'patienceMs'> {
  readonly clock: Clock;
  readonly runStartNs: number;
  readonly catchUps: CatchUps;
  /** Grows whenever a fault begins or ends, or a node starts or stops. */
  countDisturbances(): number;
  record(recovery: RecoveryRecord): void;
}

/**
 * Measures the recoveries of a run's store: after each chain, in replays too, and after the last
 * fault.
 */
export class Recovery {
  readonly #options: RecoveryOptions;
  #sinceNs = 0;
  /** The number of disturbances at `#sinceNs`. Null once the store has recovered. */
  #disturbances: number | null = null;

  constructor(options: RecoveryOptions) {
    this.#options = options;
  }

  /**
   * Starts a measurement, or continues an unfinished one if the store has not been disturbed since
   * it began.
   */
  begin(): void {
    const { clock, catchUps, countDisturbances } = this.#options;
    if (this.#disturbances === countDisturbances()) return;
    this.#sinceNs = clock.nowNs();
    this.#disturbances = countDisturbances();
    catchUps.begin();
  }

  /**
   * How long the store has been failing to recover; 0 if it has recovered or no recovery is due.
   */
  get overdueMs(): number {
    if (this.#disturbances === null || this.isOver) return 0;
    return (this.#options.clock.nowNs() - this.#sinceNs) / NS_PER_MS;
  }

  /** The record of the measurement in progress. */
  get current(): RecoveryRecord {
    const { runStartNs, patienceMs } = this.#options;
    return { sinceNs: this.#sinceNs - runStartNs, tookNs: null, patienceMs };
  }

  /** The length of a full wait. */
  get patienceMs(): number {
    return this.#options.patienceMs;
  }

  get isOver(): boolean {
    return hasRecovered(this.#service);
  }

  /** Records the measurement, whether or not the store has recovered. */
  end(hasGivenUp = false): void {
    const { runStartNs, patienceMs, record } = this.#options;
    const sinceNs = this.#sinceNs - runStartNs;
    const service = this.#service;
    const tookNs = hasRecovered(service) ? (service.writtenNs ?? sinceNs) - sinceNs : null;
    if (tookNs !== null) this.#disturbances = null;
    record({ sinceNs, tookNs, patienceMs, ...(hasGivenUp && { hasGivenUp }) });
  }

  /**
   * Measures one recovery between faults, until `untilNs` at the latest.
   *
   * @returns false if the run must give up on its store
   */
  async wait(untilNs: number, stop: StopSignal): Promise<boolean> {
    const { clock, catchUps, patienceMs } = this.#options;
    const findLeftMs = () => (stop.stopped ? 0 : (untilNs - clock.nowNs()) / NS_PER_MS);
    const isOver = () => findLeftMs() <= 0;
    // Wait again after a disturbance: an upgrade continues between chains, and the store may need
    // the node that the upgrade has stopped.
    do {
      this.begin();
      const limitMs = Math.min(patienceMs, findLeftMs());
      const polling = { time: clock, limitMs, progress: catchUps, isOver };
      await poll(() => this.isOver, { ...polling, goal: 'the store to recover' });
    } while (!this.isOver && !isOver() && this.#disturbances !== this.#options.countDisturbances());
    // A store that answers writes is still working, even if every compare-and-set fails.
    const hasGivenUp = !isOver() && this.#service.answered === 0;
    if (this.isOver) catchUps.end();
    this.end(hasGivenUp);
    return !hasGivenUp;
  }

  get #service(): WriteService {
    return this.#options.measureService(this.#sinceNs);
  }
}
