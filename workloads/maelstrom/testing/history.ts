import type { HistoryEvent, Json } from '../../../checker/core/history/event.ts';

const STEP_NS = 1e9;

/** Writes a history event by event, one each second. */
export class HistoryBuilder {
  readonly events: HistoryEvent[] = [];

  /**
   * An operation through a node, with the process of the same number. Returns the index of its
   * call.
   */
  do(
    node: number,
    f: string,
    value: Json,
    type: 'ok' | 'fail' | 'info' = 'ok',
    answer: Json = value,
  ): number {
    const call = this.#add({ process: node, type: 'invoke', f, value });
    const error = type === 'ok' ? {} : { error: 'no luck' };
    this.#add({ process: node, type, f, value: type === 'ok' ? answer : value, node, ...error });
    return call;
  }

  /** The clients have been silent, and the final reads begin. */
  settle(): void {
    this.#add({ process: 'nemesis', type: 'info', f: 'phase', value: 'final' });
  }

  #add(event: Omit<HistoryEvent, 'index' | 'time'>): number {
    const index = this.events.length;
    this.events.push({ index, time: index * STEP_NS, ...event });
    return index;
  }
}
