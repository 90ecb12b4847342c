import type { Draft } from './fields.ts';

/** Follows each client from its call to its completion. */
export class OpenCalls {
  /** Whether any call so far had a key. */
  hasKeys = false;
  /** Every event needs this, and an array is faster than a `Map`. */
  readonly #numbered: (Draft | undefined)[] = [];
  readonly #named = new Map<unknown, Draft>();

  find(process: unknown): Draft | undefined {
    return typeof process === 'number' ? this.#numbered[process] : this.#named.get(process);
  }

  follow(event: Draft): void {
    const { process } = event;
    const call = event.type === 'invoke' ? event : undefined;
    this.hasKeys ||= call?.key !== undefined;
    if (typeof process === 'number') this.#numbered[process] = call;
    else if (call === undefined) this.#named.delete(process);
    else this.#named.set(process, call);
  }
}
