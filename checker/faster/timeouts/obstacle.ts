import type { Operation } from '../../core/history/operation.ts';
import type { Regression } from './schedule.ts';

/** The first answer that a search could not explain. */
export interface Obstacle {
  readonly operation: Operation;
  /** An order that explains the answers before it, as ids. */
  readonly order: readonly number[];
  /**
   * It is proven that no order explains the answer if info operations take effect at most this
   * long after their timeouts. Null if nothing is proven.
   */
  readonly lateness: number | null;
}

/** A violation that a strategy for timeouts found. */
export type TimeoutViolation =
  | (Obstacle & { readonly kind: 'no order'; readonly lateness: number })
  | (Regression & {
      readonly kind: 'regression';
      /** Explains all answers before `lower`. Null if no such order was found. */
      readonly order: readonly number[] | null;
    });
