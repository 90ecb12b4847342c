import type { Random } from '../../../base/random.ts';

/**
 * Events that a paused process has not seen yet. When it continues, it reads everything that has
 * arrived on one connection, then on the next, in no certain order. So it may answer a client
 * before it reads an older message from its successor.
 */
export class PostponedEvents {
  #bySource = new Map<string, (() => void)[]>();

  /** @param source the connection, the disk or the timers: their own events stay in order */
  add(source: string, event: () => void): void {
    const events = this.#bySource.get(source);
    if (events === undefined) this.#bySource.set(source, [event]);
    else events.push(event);
  }

  /** Removes and returns all events, those of each source in a list of their own. */
  takeAll(random: Random): readonly (readonly (() => void)[])[] {
    const sources = [...this.#bySource.values()];
    this.#bySource = new Map();
    return random.shuffle(sources);
  }
}
