import type { Operation } from '../../core/history/operation.ts';
import type { Model } from '../../core/models/model.ts';
import { countLeading } from '../../count-leading.ts';
import { toPending } from '../../verdict/counterexample/history-until.ts';

/** Extracts windows (short runs of operations) from a history without scanning all of it. */
export class WindowPicker {
  readonly #operations: readonly Operation[];
  readonly #model: Model;
  /** The positions of the operations that never returned. */
  readonly #infos: readonly number[];
  /** Entry i is the latest return time of operations 0 to i, ignoring those that never returned. */
  readonly #latestReturn: Float64Array;

  /** @param operations in the order of their calls */
  constructor(operations: readonly Operation[], model: Model) {
    this.#operations = operations;
    this.#model = model;
    this.#latestReturn = new Float64Array(operations.length);
    const infos: number[] = [];
    let latest = Number.NEGATIVE_INFINITY;
    for (const [position, { returnAt }] of operations.entries()) {
      if (returnAt === Number.POSITIVE_INFINITY) infos.push(position);
      else latest = Math.max(latest, returnAt);
      this.#latestReturn[position] = latest;
    }
    this.#infos = infos;
  }

  /**
   * Returns a short stretch of the history: the last `size` operations that have returned by the
   * time `until`, plus all writes that overlap them. Those extra writes are marked as `info`,
   * because they may have taken effect before or after the stretch.
   */
  until(until: number, size: number): readonly Operation[] {
    const isOver = ({ returnAt }: Operation) => returnAt <= until;
    const end = this.#countCalledUntil(until);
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
    for (const position of this.#infos) {
      if (position >= first) break;
      window.push(this.#operations[position] as Operation);
    }
    for (let position = first; position < end; position++) {
      const operation = this.#operations[position] as Operation;
      const { callAt, returnAt, outcome } = operation;
      if (returnAt < since) continue;
      const isCertain = callAt >= since && isOver(operation);
      if (outcome === 'info' || isCertain) window.push(operation);
      else if (outcome === 'ok' && !this.#model.isPure(operation)) {
        window.push(toPending(operation));
      }
    }
    return window;
  }

  /** Returns the number of operations that were called at or before `moment`. */
  #countCalledUntil(moment: number): number {
    const all = this.#operations;
    return countLeading(all.length, (at) => (all[at] as Operation).callAt <= moment);
  }
}
