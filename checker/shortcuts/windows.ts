import { keepingAnswers, unfinished } from '../counterexample/history-until.ts';
import type { Json } from '../history/event.ts';
import { isList, type JsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { type Model, REFUSED } from '../models/model.ts';
import { possibleStarts } from '../models/unknown-start.ts';
import { Kinds } from '../search/operation-kinds.ts';
import { searchPart } from './search-part.ts';
import { WindowPicker } from './window-picker.ts';

/** A few answered operations that have no order, whatever else happened. */
export interface RefutedWindow {
  readonly culprits: readonly Operation[];
  /** The culprits, and as `info` all others that may have happened between them. */
  readonly operations: readonly Operation[];
  /** The model, from the state with which an order comes the furthest. */
  readonly model: Model;
  /** Whether every culprit is necessary. */
  readonly minimal: boolean;
  /**
   * Whether the operations are in a form that depends on later answers. Then the culprits are as
   * they were recorded, and have no order from the beginning.
   */
  readonly isSimplified?: boolean;
}

const SIZES = [1, 2, 4, 8, 16, 32];
/** The sizes of the windows that end with an answer which the search has not reached. */
const SHORT_SIZES = [2, 4];
/** The steps for each of those, and for each state before a violation. Most need far fewer. */
const STEPS_FOR_SHORT = 1_000;
/** Building a start state costs one step per this many elements or characters. */
const ELEMENTS_PER_STEP = 20;

/**
 * Looks for a violation in a short window of a history that is hard to search as a whole: a few
 * operations that have no order, whichever state the object was in before them. This works for
 * objects that can only have a limited number of states, and for those that grow: an answer shows
 * what they can have been.
 */
export class Windows {
  readonly #model: Model;
  readonly #operations: readonly Operation[];
  readonly #picker: WindowPicker;
  #states: readonly Json[] | null;
  /** With how many steps all states were looked for. */
  #lookedFor = 0;
  #stepsLeft = 0;
  /** When the answers were given, in their order, and how many of them have been looked at. */
  #answers: readonly number[] | null = null;
  #lookedAt = 0;

  /**
   * @param operations in the order of their calls
   * @param states all that they may lead to, if these are known
   */
  constructor(
    model: Model,
    operations: readonly Operation[],
    states: readonly Json[] | null = null,
  ) {
    this.#states = states;
    this.#model = keepingAnswers(model);
    this.#operations = operations;
    this.#picker = new WindowPicker(operations, this.#model);
  }

  /** @param until when the last operation of the window returned */
  refuteUntil(until: number, maxSteps: number): RefutedWindow | null {
    if (!this.#knowsStates(maxSteps)) return null;
    this.#stepsLeft = maxSteps;
    for (const size of SIZES) {
      const window = this.#picker.until(until, size);
      const model = this.#refute(window);
      if (model !== null) return this.#minimize(window, model);
    }
    return null;
  }

  /**
   * Looks at a short window before each later answer. The next call goes on where this one has
   * stopped.
   *
   * @param moment there is an order of everything that had returned before
   */
  refuteAfter(moment: number, maxSteps: number): RefutedWindow | null {
    if (!this.#knowsStates(maxSteps)) return null;
    this.#answers ??= this.#operations
      .map(({ returnAt }) => returnAt)
      .filter(Number.isFinite)
      .sort((a, b) => a - b);
    this.#stepsLeft = maxSteps;
    for (; this.#stepsLeft > 0; this.#lookedAt++) {
      const until = this.#answers[this.#lookedAt];
      if (until === undefined) break;
      if (until <= moment) continue;
      for (const size of SHORT_SIZES) {
        const window = this.#picker.until(until, size);
        const model = this.#refute(window, STEPS_FOR_SHORT);
        if (model === null) continue;
        this.#stepsLeft = maxSteps;
        return this.#minimize(window, model);
      }
    }
    return null;
  }

  #knowsStates(maxSteps: number): boolean {
    if (this.#states !== null || this.#model.growth !== undefined) return true;
    if (maxSteps <= this.#lookedFor) return false;
    this.#states = reachableStates(this.#operations, this.#model, maxSteps);
    this.#lookedFor = maxSteps;
    return this.#states !== null;
  }

  /** Leaves out every answer that is not needed. */
  #minimize(window: readonly Operation[], found: Model): RefutedWindow {
    let [operations, model] = [window, found];
    for (const one of window) {
      if (one.outcome === 'info') continue;
      const left = this.#withoutAnswer(operations, one);
      const refuting = this.#refute(left);
      if (refuting !== null) [operations, model] = [left, refuting];
    }
    const culprits = operations.filter(({ outcome }) => outcome !== 'info');
    const minimal = this.#stepsLeft > 0;
    return { culprits, operations, model: this.#modelBeforeLast(operations) ?? model, minimal };
  }

  #withoutAnswer(operations: readonly Operation[], one: Operation): readonly Operation[] {
    return operations.flatMap((other) => {
      return other !== one ? other : this.#model.isPure(one) ? [] : unfinished(one);
    });
  }

  /**
   * The model from a state that explains all answers but the last one. From other states, an
   * earlier answer seems to be wrong. Null if it was not found in few steps.
   */
  #modelBeforeLast(operations: readonly Operation[]): Model | null {
    const last = operations.reduce((one, other) =>
      answeredAt(other) > answeredAt(one) ? other : one,
    );
    const others = this.#withoutAnswer(operations, last);
    for (const state of this.#startsFor(operations)) {
      const { search } = searchPart(others, this.#model, STEPS_FOR_SHORT, [state]);
      if (search.status === 'found') return this.#modelFrom(state);
    }
    return null;
  }

  /**
   * @returns the model from the state with which an order comes the furthest; null if there is an order from
   *   some state, or the steps are used up
   */
  #refute(operations: readonly Operation[], maxSteps = Number.POSITIVE_INFINITY): Model | null {
    if (this.#states !== null) {
      this.#stepsLeft -= this.#states.length * operations.length;
      if (this.#stepsLeft <= 0) return null;
    }
    const starts = this.#startsFor(operations);
    const most = Math.min(maxSteps, this.#stepsLeft);
    const { search, steps } = searchPart(operations, this.#model, most, starts);
    this.#stepsLeft -= steps;
    if (search.status !== 'refuted') return null;
    return this.#modelFrom(starts[search.furthest.start] as Json);
  }

  #modelFrom(state: Json): Model {
    // The second implementation begins with the first state.
    const { firstWrong: _, ...model } = this.#model;
    return { ...model, init: () => state, isInitialUnknown: false };
  }

  #startsFor(operations: readonly Operation[]): readonly Json[] {
    if (this.#states !== null) {
      return distinctStates(this.#states, operations, this.#model);
    }
    const starts = this.#model.growth?.startsFor(operations) ?? [];
    this.#stepsLeft -= starts.reduce<number>(
      (sum, state) => sum + measureState(state) / ELEMENTS_PER_STEP,
      0,
    );
    return starts;
  }
}

/** When an operation was answered, if it was. */
function answeredAt({ outcome, returnAt }: Operation): number {
  return outcome === 'info' ? Number.NEGATIVE_INFINITY : returnAt;
}

function measureState(state: Json): number {
  return typeof state === 'string' || isList(state) ? state.length : 1;
}

/**
 * One state of each group that the operations cannot tell apart: each of them is refused by all
 * states of the group, or changes none of them, or leads from all of them to the same state.
 */
function distinctStates(
  states: readonly Json[],
  operations: readonly Operation[],
  model: Model,
): readonly Json[] {
  const numbers = new Map<JsonKey, number>();
  const numberOf = (key: JsonKey) => {
    const number = numbers.get(key) ?? numbers.size;
    numbers.set(key, number);
    return number;
  };
  const groups = new Map<string, Json>();
  for (const state of states) {
    const own = model.keyOf(state);
    const changes = operations.map((operation) => {
      const next = model.step(state, operation);
      if (next === REFUSED) return 'refused';
      const key = model.keyOf(next);
      return key === own ? 'same' : numberOf(key);
    });
    const group = changes.join();
    if (!groups.has(group)) groups.set(group, state);
  }
  return [...groups.values()];
}

/**
 * Every state that the operations can lead to, in any order and any number of times.
 *
 * @returns null if that takes more steps
 */
function reachableStates(
  operations: readonly Operation[],
  model: Model,
  maxSteps: number,
): Json[] | null {
  const kinds = new Kinds(model.onlyValuesCount !== true);
  for (const operation of operations) if (!model.isPure(operation)) kinds.of(operation);
  const { examples } = kinds;
  const starts = possibleStarts(model, operations);
  if (starts === null) return null;
  const states = [...starts];
  const known = new Set<JsonKey>(starts.map((state) => model.keyOf(state)));
  let steps = 0;
  // The loop also visits the states that are added meanwhile.
  for (const state of states) {
    steps += examples.length;
    if (steps > maxSteps) return null;
    for (const operation of examples) {
      const next = model.step(state, operation);
      if (next === REFUSED || known.has(model.keyOf(next))) continue;
      known.add(model.keyOf(next));
      states.push(next);
    }
  }
  return states;
}
