import type { RecordedEvent } from '../../history/event.ts';
import { ACQUIRES, LOCKS } from './vocabulary.ts';

type Process = RecordedEvent['process'];

/**
 * Gives a client another name after an operation in doubt: `0`, then `0.1`. That operation may still take effect while
 * the client does the next one, which a process cannot. Most programs go on with the old name.
 */
export class Clients {
  /** The first name that was made up. */
  renamed: string | null = null;
  readonly #doubts = new Map<Process, number>();
  /** How many locks a client holds under its present name; null if it held one under an earlier name. */
  readonly #held = new Map<Process, number | null>();
  readonly #hasOwners: boolean;

  /** @param hasOwners whether it matters who releases a lock */
  constructor(hasOwners: boolean) {
    this.#hasOwners = hasOwners;
  }

  /** @throws SyntaxError if another name would make the client a stranger to a lock that it may hold */
  rename(event: RecordedEvent): void {
    const { process, type, f } = event;
    const doubts = this.#doubts.size === 0 ? undefined : this.#doubts.get(process);
    if (doubts !== undefined) {
      (event as { process: Process }).process = `${process}.${doubts}`;
      this.renamed ??= String(event.process);
    }
    if (process === 'nemesis') return;
    if (type === 'info') this.#doubts.set(process, (doubts ?? 0) + 1);
    if (this.#hasOwners && LOCKS.includes(f))
      this.#followLock(process, event, doubts !== undefined);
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
