import type { SearchConfiguration } from '../configuration.ts';
import type { Frame } from '../frame.ts';
import { NONE, type PreparedOperations } from '../prepared-operations.ts';
import type { States } from '../states.ts';
import type { Steps } from '../steps.ts';
import { InfoClasses } from './info-classes.ts';
import { Insertions } from './insertions.ts';

/** Stands for a state: nothing was linearized, but the frame may have more to try. */
export const PAUSED = -2;

/** The cost, in search steps, of choosing which info operations to try next. */
const STEPS_PER_INSERTION = 100;

/**
 * Chooses the info operations of a hard search. It linearizes an info write(3) only right before an
 * operation that needs it, such as a read of 3. At first it tries one info operation at a time.
 */
export class InfoInserter {
  readonly #current: SearchConfiguration;
  readonly #prepared: PreparedOperations;
  readonly #steps: Steps;
  readonly #classes: InfoClasses;
  #insertsMany = false;
  /**
   * True if an order with several info operations in a row was skipped. If so, finding no
   * linearization does not prove a violation.
   */
  hasSkippedOrders = false;

  constructor(
    current: SearchConfiguration,
    prepared: PreparedOperations,
    states: States,
    steps: Steps,
  ) {
    this.#current = current;
    this.#prepared = prepared;
    this.#steps = steps;
    this.#classes = new InfoClasses(prepared, states);
  }

  /** From now on, also tries several info operations in a row. The search must start again. */
  allowMany(): void {
    this.#insertsMany = true;
    this.hasSkippedOrders = false;
  }

  /**
   * Linearizes the next info operation, or sequence of them, that a pending operation needs.
   *
   * @returns the new state, PAUSED, or NONE if the frame has nothing left to try
   */
  insertNext(frame: Frame): number {
    if (!this.#current.hasInfo(0) || this.#steps.isHopeless) return NONE;
    frame.insertions ??= new Insertions(this.#current, this.#prepared, this.#classes, frame.state);
    for (;;) {
      const positions = frame.insertions.next(this.#insertsMany);
      this.#steps.spent += STEPS_PER_INSERTION;
      if (positions === null || this.#classes.states.isFull) return PAUSED;
      if (positions === undefined) break;
      const state = this.#linearizeAll(frame, positions);
      if (state !== NONE) return state;
    }
    this.hasSkippedOrders ||= frame.insertions.hasSkippedOrders;
    return NONE;
  }

  #linearizeAll({ state, trailLength, nextRead }: Frame, positions: readonly number[]): number {
    let last = state;
    for (const position of positions) {
      last = this.#steps.take(last, position, nextRead);
      if (last !== NONE) continue;
      this.#current.undoTo(trailLength);
      return NONE;
    }
    return last;
  }
}
