import type { Invocation } from './invocations.ts';

interface QueuedEvent {
  readonly kind: 'call' | 'return';
  readonly invocation: Invocation;
}

/**
 * Puts the calls and returns of one object in the order in which an engine needs them. A call and a
 * return with the same time are concurrent, so the call must come first.
 *
 * A call is held back until its completion is known, because an engine needs the answer in advance.
 * All later events wait behind that call. So the queue grows while an operation stays pending.
 */
export class EventQueue {
  readonly #events: QueuedEvent[] = [];
  #head = 0;
  /** The returns at the current time. They are held back in case a call has the same time. */
  #returns: Invocation[] = [];
  #time = Number.NEGATIVE_INFINITY;

  get size(): number {
    return this.#events.length - this.#head + this.#returns.length;
  }

  get hasReturns(): boolean {
    return this.#returns.length > 0;
  }

  addCall(invocation: Invocation): void {
    this.advanceTo(invocation.operation.callAt);
    this.#events.push({ kind: 'call', invocation });
  }

  addReturn(invocation: Invocation): void {
    this.advanceTo(invocation.operation.returnAt);
    this.#returns.push(invocation);
  }

  advanceTo(time: number): void {
    if (time <= this.#time) return;
    this.#time = time;
    for (const invocation of this.#returns) this.#events.push({ kind: 'return', invocation });
    this.#returns.length = 0;
  }

  next(): QueuedEvent | null {
    const event = this.#events[this.#head];
    if (event === undefined || !event.invocation.isCompleted) return null;
    this.#head += 1;
    if (this.#head * 2 > this.#events.length) {
      this.#events.splice(0, this.#head);
      this.#head = 0;
    }
    return event;
  }

  clear(): void {
    this.#events.length = 0;
    this.#head = 0;
    this.#returns.length = 0;
  }
}
