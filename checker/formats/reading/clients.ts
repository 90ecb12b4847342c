import type { RecordedEvent } from '../../core/history/event.ts';
import { NameCache } from '../values/name-cache.ts';
import { ACQUIRES, LOCKS } from './vocabulary.ts';

type Process = RecordedEvent['process'];

const PROCESS_MASK = 0xffff;

/**
 * Renames a client after a timeout: `0` becomes `0.1`. As in Jepsen, a timed-out operation stays
 * open forever, so its client must continue as a new process. Most test programs keep the old
 * process name, so the reader renames it for them.
 */
export class ClientRenamer {
  /** The first name given to a renamed client, such as `0.1`, to show the user as an example. */
  renamed: string | null = null;
  readonly #timeouts = new Map<Process, number>();
  /** The number of locks that each client holds; null for a client that timed out holding one. */
  readonly #held = new Map<Process, number | null>();
  readonly #isLock = new NameCache((f) => LOCKS.includes(f));
  /** Has a 1 at the last bits of each numbered process that timed out. It saves most lookups. */
  readonly #hasTimedOut = new Uint8Array(PROCESS_MASK + 1);
  readonly #hasOwners: boolean;

  /** @param hasOwners whether only the holder of a lock may release it */
  constructor(hasOwners: boolean) {
    this.#hasOwners = hasOwners;
  }

  /**
   * Renames the event's process if it timed out earlier: after two timeouts, `0` becomes `0.2`.
   *
   * @throws SyntaxError if the client may have held a lock when it timed out. The model would not
   *   let `0.1` release a lock that `0` acquired.
   */
  rename(event: RecordedEvent): void {
    const { process, type, f } = event;
    const slot = typeof process === 'number' ? process & PROCESS_MASK : 0;
    const timeouts = this.#hasTimedOut[slot] === 0 ? undefined : this.#timeouts.get(process);
    if (timeouts !== undefined) {
      (event as { process: Process }).process = `${process}.${timeouts}`;
      this.renamed ??= String(event.process);
    }
    if (process === 'nemesis') return;
    if (type === 'info') {
      this.#timeouts.set(process, (timeouts ?? 0) + 1);
      this.#hasTimedOut[slot] = 1;
    }
    if (this.#hasOwners && this.#isLock.get(f))
      this.#followLock(process, event, timeouts !== undefined);
  }

  #followLock(process: Process, { type, f }: RecordedEvent, isRenamed: boolean): void {
    const held = this.#held.has(process) ? (this.#held.get(process) ?? null) : 0;
    const change = ACQUIRES.includes(f) ? 1 : -1;
    if (held === null || (isRenamed && type === 'ok' && held + change < 0)) {
      const problem = `process ${process} is used again after a timeout, and may still hold a lock`;
      const fix =
        'continue as a new process after a timeout, or pass --model knossos-mutex if any client may release a lock';
      throw new SyntaxError(`${problem}; ${fix}`);
    }
    if (type === 'ok') this.#held.set(process, held + change);
    else if (type === 'info') this.#held.set(process, held + Math.min(0, change) > 0 ? null : 0);
  }
}
