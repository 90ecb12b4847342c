import type { RecordedEvent } from '../../history/event.ts';

type Process = RecordedEvent['process'];

/** For a lock it matters who releases it, so its clients keep their names. */
const OF_LOCKS = /^(?:acquire|release|lock|unlock)$/;

/**
 * Gives a client another name after an operation in doubt, which may still take effect: `0`, then `0.1`. Programs that
 * do not know our events go on with the old one.
 */
export class Clients {
  /** Whether there are operations and none of them names its client; null if there are no operations. */
  areUnnamed: boolean | null = null;
  readonly #doubts = new Map<Process, number>();

  nameOf(process: Process): Process {
    const doubts = this.#doubts.size === 0 ? undefined : this.#doubts.get(process);
    return doubts === undefined ? process : `${process}.${doubts}`;
  }

  /** Takes the end of an operation, with the old name of its client. */
  end(process: Process, { type, f }: Pick<RecordedEvent, 'type' | 'f'>): void {
    if (type !== 'info' || process === 'nemesis' || OF_LOCKS.test(f)) return;
    this.#doubts.set(process, (this.#doubts.get(process) ?? 0) + 1);
  }
}
