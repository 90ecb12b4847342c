import type { Configuration } from './configuration.ts';
import type { Insertions } from './insertions.ts';
import { NONE, type Timeline } from './timeline.ts';

/** The value of `Frame.#next` that means "try the operation that returns next". */
const REQUIRED = -1;

/** A stack frame of the search: a configuration, and which candidates have been tried from it. */
export class Frame {
  readonly state: number;
  /** The length of the trail (the search's undo log) at this configuration. */
  readonly trail: number;
  /**
   * The next read of a list or string, as an index into `Timeline.operations`. The state must stay
   * a prefix of that read's result. NONE if no read constrains the state.
   */
  readonly answer: number;
  /** The crashed operations to try from this configuration. Only a hard search uses this. */
  insertions: Insertions | null = null;
  /**
   * A cursor over the operations to try, in this order: the one that returns next, the other
   * pending ones, the crashed ones.
   */
  #next = REQUIRED;

  constructor(state: number, trail: number, answer: number) {
    this.state = state;
    this.trail = trail;
    this.answer = answer;
  }

  /**
   * Returns the position of the next operation to try, or NONE.
   *
   * @param withCrashed false to skip crashed operations
   */
  nextCandidate(
    current: Configuration,
    { pureSlots, slots, crashed }: Timeline,
    withCrashed: boolean,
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
    if (!withCrashed) return NONE;
    for (let number = this.#next - slots; number < crashed.length; number++) {
      if (!current.hasCrashed(number)) break;
      this.#next = slots + number + 1;
      const position = current.crashedCandidate(number);
      if (position !== NONE) return position;
    }
    return NONE;
  }
}
