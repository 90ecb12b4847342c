import type { Operation } from '../../history/operation.ts';
import type { Growth } from '../../models/hints.ts';
import type { SearchConfiguration } from '../configuration.ts';
import { NONE, type PreparedOperations } from '../prepared-operations.ts';
import type { States } from '../states.ts';

/**
 * Prunes the search when the object grows by appending, as a list does. If the next read returned
 * [1, 2], an order that has produced [2] is a dead end: the state must be a prefix of the read's
 * result. This rule does not apply if an operation can overwrite the state before that read.
 */
export class LookAhead {
  readonly #growth: Growth;
  readonly #prepared: PreparedOperations;
  readonly #states: States;
  readonly #isRead: readonly boolean[];
  readonly #replaces: readonly boolean[];
  /**
   * Entry i counts the overwrites (such as puts) before index i in `PreparedOperations.operations`.
   */
  readonly #replacingBefore: Int32Array;
  /** The latest return time of any read that has ruled out a step of the search. */
  refusedForAt: number = Number.NEGATIVE_INFINITY;
  /** A cache for `canReach`: for each state, the last read for which it returned true. */
  readonly #reachable: number[] = [];

  constructor(
    growth: Growth,
    isPure: (o: Operation) => boolean,
    prepared: PreparedOperations,
    s: States,
  ) {
    this.#growth = growth;
    this.#prepared = prepared;
    this.#states = s;
    const { examples } = prepared.kinds;
    // A failed cas does not say which value it found, so the look-ahead goes on to the next read.
    this.#isRead = examples.map((example) => isPure(example) && example.outcome !== 'mismatch');
    this.#replaces = examples.map((operation) => growth.replaces(operation));
    this.#replacingBefore = new Int32Array(prepared.kindOf.length + 1);
    for (const [position, kind] of prepared.kindOf.entries()) {
      const increment = this.#replaces[kind] === true ? 1 : 0;
      this.#replacingBefore[position + 1] = (this.#replacingBefore[position] ?? 0) + increment;
    }
  }

  /**
   * Returns the position of the next read, whose result has to begin with the current state.
   * Returns NONE if no read is left, or if an operation may overwrite the state first.
   */
  nextRead(current: SearchConfiguration): number {
    const { returnOrder, kindOf, calledBefore } = this.#prepared;
    const calledNow = calledBefore[current.event] ?? 0;
    for (let event = current.event; event < returnOrder.length; event++) {
      const calledThen = this.#replacingBefore[calledBefore[event] ?? 0] ?? 0;
      if (calledThen > (this.#replacingBefore[calledNow] ?? 0)) return NONE;
      const position = returnOrder[event] ?? NONE;
      if (this.#isRead[kindOf[position] ?? NONE] !== true) continue;
      if (position < calledNow && current.isLinearized(position)) continue;
      return this.#canReplace(current, this.#operation(position)) ? NONE : position;
    }
    return NONE;
  }

  /**
   * True if `state` is a prefix of a read's result.
   *
   * @param answer the read's index in `PreparedOperations.operations`; NONE accepts every state
   */
  canReach(state: number, answer: number): boolean {
    if (answer === NONE || this.#reachable[state] === answer) return true;
    const read = this.#operation(answer);
    if (!this.#growth.leadsTo(this.#states.at(state), read)) return this.#refuse(read);
    this.#reachable[state] = answer;
    return true;
  }

  /**
   * True if the state is still a prefix of a read's result after one more operation. For example,
   * appending 2 to [1] fits a read of [1, 2, 3].
   *
   * @param position the operation's index in `PreparedOperations.operations`
   * @param answer the read's index in `PreparedOperations.operations`; NONE accepts every operation
   */
  canReachAfter(state: number, position: number, answer: number): boolean {
    if (answer === NONE) return true;
    const operation = this.#operation(position);
    const read = this.#operation(answer);
    const isOnWay = this.#isReplacing(position)
      ? this.#growth.leadsTo(this.#growth.becomes(operation), read)
      : this.#growth.staysOn(this.#states.at(state), operation, read);
    return isOnWay || this.#refuse(read);
  }

  #refuse({ returnAt }: Operation): false {
    this.refusedForAt = Math.max(this.refusedForAt, returnAt);
    return false;
  }

  /** True if `read` may have seen a pending overwrite: put("a") fits a read of "ab". */
  #canReplace(current: SearchConfiguration, read: Operation): boolean {
    const leadsThere = (position: number) =>
      this.#isReplacing(position) &&
      this.#growth.leadsTo(this.#growth.becomes(this.#operation(position)), read);
    const { pureSlots, slots, infos } = this.#prepared;
    for (let slot = current.nextOpen(pureSlots); slot < slots; slot = current.nextOpen(slot + 1)) {
      if (leadsThere(current.openIn(slot))) return true;
    }
    return infos.some((_, number) => leadsThere(current.infoCandidate(number)));
  }

  #isReplacing(position: number): boolean {
    return position !== NONE && this.#replaces[this.#prepared.kindOf[position] ?? NONE] === true;
  }

  #operation(position: number): Operation {
    return this.#prepared.operations[position] as Operation;
  }
}
