import { recordedId } from '../history/sub-operations.ts';
import { visible } from '../history/visible.ts';
import type { Counterexample } from '../result.ts';
import type { Confirmed } from './confirm.ts';
import type { FirstViolation } from './first-violation.ts';

/** A counterexample that writes its explanation when it is first read or copied. */
export class LazyCounterexample implements Counterexample {
  /**
   * All counterexamples share one getter. With a getter in an object literal, V8 keeps each getter and its
   * operations in the object's hidden class until a full garbage collection, which made checks of many short
   * histories twice as slow.
   */
  static readonly #EXPLANATION: PropertyDescriptor & ThisType<LazyCounterexample> = {
    configurable: true,
    enumerable: true,
    get() {
      return this.#writeExplanation();
    },
  };

  declare readonly key: string | null;
  declare readonly explanation: string;
  declare readonly linearizedPrefix: readonly number[];
  declare readonly violatingOperation: number;
  declare readonly culprits: readonly number[];
  declare readonly earliest: boolean;
  declare readonly minimal: boolean;
  declare readonly refutedBy: string;
  #explain: (() => string) | null;
  #text = '';

  constructor(
    key: string | null,
    { violatingOperation, prefix, earliest }: FirstViolation & { readonly earliest: boolean },
    { operations, minimal, refutedBy }: Confirmed,
    explain: () => string,
  ) {
    this.#explain = explain;
    this.key = key;
    Object.defineProperty(this, 'explanation', LazyCounterexample.#EXPLANATION);
    this.linearizedPrefix = prefix;
    this.violatingOperation = recordedId(violatingOperation);
    this.earliest = earliest;
    this.culprits = [...new Set(operations.map(recordedId))];
    this.minimal = minimal;
    this.refutedBy = refutedBy;
  }

  #writeExplanation(): string {
    if (this.#explain !== null) this.#text = visible(this.#explain());
    this.#explain = null;
    return this.#text;
  }
}
