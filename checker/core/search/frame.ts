import type { SearchConfiguration } from './configuration.ts';
import { NONE, type PreparedOperations } from './prepared-operations.ts';
import type { Insertions } from './pruning/insertions.ts';

/** The value of `Frame.#next` that means "try the operation that returns next". */
const REQUIRED = -1;

/** A stack frame of the depth-first search. It remembers which operations were tried from here. */
export class Frame {
  readonly state: number;
  /** The length of the search's undo log when this frame was pushed. */
  readonly trailLength: number;
  /**
   * Only for lists and strings: the next read, as an index into `PreparedOperations.operations`. If
   * that read returned [1, 2], the state must stay [], [1] or [1, 2]. NONE if no read limits the
   * state.
   */
  readonly nextRead: number;
  /** The info operations to try from here. Used only after the search restarts with pruning. */
  insertions: Insertions | null = null;
  /**
   * A cursor over the operations to try, in this order: the one that returns next, the other
   * pending ones, the info ones.
   */
  #next = REQUIRED;

  constructor(state: number, trailLength: number, nextRead: number) {
    this.state = state;
    this.trailLength = trailLength;
    this.nextRead = nextRead;
  }

  /**
   * Returns the position of the next operation to try, or NONE.
   *
   * @param withInfo false to skip info operations
   */
  nextCandidate(
    current: SearchConfiguration,
    { pureSlots, slots, infos }: PreparedOperations,
    withInfo: boolean,
  ): number {
    const { required } = current;
    if (this.#next === REQUIRED) {
      this.#next = pureSlots;
      if (current.isOpen(required)) return required;
    }
    while (this.#next < slots) {
      const slot = current.nextOpen(this.#next);
      this.#next = Math.min(slot + 1, slots);
      const position = slot < slots ? current.openIn(slot) : required;
      if (position !== required) return position;
    }
    if (!withInfo) return NONE;
    for (let number = this.#next - slots; number < infos.length; number++) {
      if (!current.hasInfo(number)) break;
      this.#next = slots + number + 1;
      const position = current.infoCandidate(number);
      if (position !== NONE) return position;
    }
    return NONE;
  }
}
