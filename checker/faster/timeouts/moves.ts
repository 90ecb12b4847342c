import type { Json } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { hasPosition, removePosition, type TimeoutSearchConfiguration } from './configurations.ts';
import type { Schedule } from './schedule.ts';

/** A configuration that is still being built. */
type Draft = {
  -readonly [Name in keyof TimeoutSearchConfiguration]: TimeoutSearchConfiguration[Name];
} & {
  pending: number[];
};

/** Leads from one configuration to the next. It knows which moves are legal, not which are good. */
export class Moves {
  /** How often the model was asked. */
  steps = 0;
  readonly #schedule: Schedule;
  readonly #model: Model;

  constructor(schedule: Schedule, model: Model) {
    this.#schedule = schedule;
    this.#model = model;
  }

  begin(state: Json): TimeoutSearchConfiguration {
    return this.#settle(
      { mark: 0, state, pending: [], unused: null, order: null, earlyReads: 0 },
      0,
    );
  }

  /** Lets a pending or unused operation take effect. Returns null if it cannot do so now. */
  apply(from: TimeoutSearchConfiguration, position: number): TimeoutSearchConfiguration | null {
    const { operations, called, numbers } = this.#schedule;
    const { mark, state, pending, unused } = from;
    const operation = operations[position] as Operation;
    const lowest = this.#findLowestNumber(from);
    if ((numbers[position] as number) > lowest) return null;
    if (this.#waitsForPart(position, pending)) return null;
    this.steps += 1;
    const next = this.#model.step(state, operation);
    if (next === REFUSED) return null;
    if (!this.#fitsNumbers(position, state, next, lowest)) return null;
    const isInfo = operation.outcome === 'info';
    const draft = {
      mark,
      state: next,
      pending: pending.filter((other) => other !== position),
      unused: isInfo ? removePosition(unused, position) : unused,
      order: { first: position, rest: from.order },
      earlyReads: from.earlyReads,
    };
    return this.#settle(draft, called[mark] as number);
  }

  /** Decides that the info operation whose deadline has come never takes effect. */
  expire({
    mark,
    state,
    pending,
    unused,
    order,
    earlyReads,
  }: TimeoutSearchConfiguration): TimeoutSearchConfiguration {
    const { due, called } = this.#schedule;
    const left = removePosition(unused, due[mark] as number);
    const draft = { mark, state, pending: [...pending], unused: left, order, earlyReads };
    return this.#settle(draft, called[mark] as number);
  }

  /**
   * In a model that numbers its changes: the position of the unused info operation that is known to
   * have made the next change, or -1. If the state has revision 6, that is the write whose value a
   * read showed at revision 7.
   */
  findNextCause({ state, unused }: TimeoutSearchConfiguration): number {
    const { causes } = this.#schedule;
    if (causes.size === 0) return -1;
    const position = causes.get((this.#model.monotonic?.inState(state) ?? 0) + 1) ?? -1;
    return position >= 0 && hasPosition(unused, position) ? position : -1;
  }

  /** Whether a step leaves room for the numbers that other operations show or have caused. */
  #fitsNumbers(position: number, state: Json, next: Json, lowest: number): boolean {
    const { monotonic } = this.#model;
    if (monotonic === undefined) return true;
    const { caused, causes } = this.#schedule;
    const number = monotonic.inState(next);
    if (number > lowest || (caused.get(position) ?? number) !== number) return false;
    return (causes.get(number) ?? position) === position || monotonic.inState(state) === number;
  }

  /** The lowest number that an answer still has to show. No state may exceed it. */
  #findLowestNumber({ mark, pending }: TimeoutSearchConfiguration): number {
    if (this.#model.monotonic === undefined) return Number.POSITIVE_INFINITY;
    const { called, numbers, lowestFrom } = this.#schedule;
    let lowest = lowestFrom[called[mark] as number] as number;
    for (const position of pending) {
      if ((numbers[position] as number) < lowest) lowest = numbers[position] as number;
    }
    return lowest;
  }

  /** Whether this is a sub-operation, and the one before it has not taken effect. */
  #waitsForPart(position: number, pending: readonly number[]): boolean {
    const index = this.#schedule.operations[position]?.partOf?.index ?? 0;
    return index > 0 && pending.includes(position - 1);
  }

  /**
   * Makes all moves that need no choice: reads take effect as soon as their answers fit, and marks
   * whose operations have taken effect are passed.
   *
   * @param seen how many operations had been called before
   */
  #settle(draft: Draft, seen: number): TimeoutSearchConfiguration {
    const { operations, due, called, isPure } = this.#schedule;
    const { pending, state } = draft;
    for (let next = seen, tested = 0; draft.mark < due.length; draft.mark++) {
      for (; next < (called[draft.mark] as number); next++) {
        if (operations[next]?.outcome !== 'info') pending.push(next);
        else draft.unused = { first: next, rest: draft.unused };
      }
      while (tested < pending.length) {
        const position = pending[tested] as number;
        if (this.#fits(position, state) && !this.#waitsForPart(position, pending)) {
          draft.order = { first: position, rest: draft.order };
          draft.earlyReads += 1;
          pending.splice(tested, 1);
        } else tested += 1;
      }
      const position = due[draft.mark] as number;
      const isInfo = operations[position]?.outcome === 'info';
      if (isInfo ? hasPosition(draft.unused, position) : pending.includes(position)) break;
      draft.earlyReads -= isPure[position] as number;
    }
    return draft;
  }

  /** Whether the operation is a read whose answer fits the state. */
  #fits(position: number, state: Json): boolean {
    const { operations, isPure, numbers } = this.#schedule;
    if (isPure[position] === 0) return false;
    const number = numbers[position] as number;
    if (!Number.isNaN(number) && number !== this.#model.monotonic?.inState(state)) return false;
    this.steps += 1;
    return this.#model.step(state, operations[position] as Operation) !== REFUSED;
  }
}
