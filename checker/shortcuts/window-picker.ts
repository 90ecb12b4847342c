import { unfinished } from '../counterexample/history-until.ts';
import { countLeading } from '../engines/count-leading.ts';
import type { Operation } from '../history/operation.ts';
import type { Model } from '../models/model.ts';

/** Picks short windows of a history without looking at all of its operations. */
export class WindowPicker {
  readonly #operations: readonly Operation[];
  readonly #model: Model;
  /** The places of the operations that never returned. */
  readonly #crashed: readonly number[];
  /** For each place, the latest return among the operations until there that returned. */
  readonly #latestReturn: Float64Array;

  /** @param operations in the order of their calls */
  constructor(operations: readonly Operation[], model: Model) {
    this.#operations = operations;
    this.#model = model;
    this.#latestReturn = new Float64Array(operations.length);
    const crashed: number[] = [];
    let latest = Number.NEGATIVE_INFINITY;
    for (const [place, { returnAt }] of operations.entries()) {
      if (returnAt === Number.POSITIVE_INFINITY) crashed.push(place);
      else latest = Math.max(latest, returnAt);
      this.#latestReturn[place] = latest;
    }
    this.#crashed = crashed;
  }

  /**
   * The last answered operations until a moment, and every other operation that may take effect
   * between them. Of those it is unknown whether they do, so they become `info`.
   *
   * @param until the return of the last operation in the window
   * @param size how many answered operations are certain to happen within the window
   */
  until(until: number, size: number): readonly Operation[] {
    const isOver = ({ returnAt }: Operation) => returnAt <= until;
    const end = this.#calledUntil(until);
    let since = Number.POSITIVE_INFINITY;
    let first = end;
    for (let left = size; first > 0 && left > 0; first--) {
      const operation = this.#operations[first - 1] as Operation;
      if (!isOver(operation)) continue;
      since = operation.callAt;
      left -= 1;
    }
    while (first > 0 && (this.#latestReturn[first - 1] as number) >= since) first -= 1;
    const window: Operation[] = [];
    for (const place of this.#crashed) {
      if (place >= first) break;
      window.push(this.#operations[place] as Operation);
    }
    for (let place = first; place < end; place++) {
      const operation = this.#operations[place] as Operation;
      const { callAt, returnAt, outcome } = operation;
      if (returnAt < since) continue;
      const isCertain = callAt >= since && isOver(operation);
      if (outcome === 'info' || isCertain) window.push(operation);
      else if (outcome === 'ok' && !this.#model.isPure(operation)) {
        window.push(unfinished(operation));
      }
    }
    return window;
  }

  /** How many operations were called until a moment. */
  #calledUntil(moment: number): number {
    const all = this.#operations;
    return countLeading(all.length, (at) => (all[at] as Operation).callAt <= moment);
  }
}
