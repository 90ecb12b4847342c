import type { Json } from '../../core/history/event.ts';
import { isList, type JsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { possibleStarts } from '../../core/models/unknown-start.ts';
import { runSearch } from '../../core/search/budget.ts';
import { OperationKinds } from '../../core/search/operation-kinds.ts';
import { beginSearch, type Search } from '../../core/search/search.ts';
import { Memory } from '../../memory.ts';
import { acceptPendingAnswers, toPending } from '../../verdict/counterexample/history-until.ts';
import { repeatInfos } from './repeat-infos.ts';
import { WindowPicker } from './window-picker.ts';

/** A window (a short run of operations) that has no linearization from any start state. */
export interface RefutedWindow {
  readonly culprits: readonly Operation[];
  /**
   * `culprits`, plus the operations that may take effect between them. These extra operations are
   * marked as `info`.
   */
  readonly operations: readonly Operation[];
  /** The model to explain the violation with. Its initial state explains the most answers. */
  readonly model: Model;
  /** True if no operation can be removed from `culprits` without losing the violation. */
  readonly minimal: boolean;
  /**
   * True if `model.simplify` has rewritten `operations`. They then prove a violation only if the
   * object starts in its real initial state. `culprits` always holds original operations.
   */
  readonly isSimplified?: boolean;
}

type Found = Pick<RefutedWindow, 'operations' | 'model'> & { readonly isRough: boolean };

const MEMORY_BYTES = 16 * 1024 ** 2;
const SIZES = [1, 2, 4, 8, 16, 32];
/** How many operations `refuteAfter` checks at a time. Few, because it does so at every return. */
const SHORT_SIZES = [2, 4];
/** The step limit for a quick search of a few operations. Most need far fewer steps. */
const STEPS_FOR_SHORT = 1_000;
const STEPS_TO_PROVE_MINIMAL = 20_000;
const STEPS_TO_PREPARE = 50;
/** With so many infos before a window, their subsets may be too many to try. */
const MIN_INFOS_FOR_ROUGH = 12;
/** Long start states cost more to try: this many list elements or characters count as one step. */
const ELEMENTS_PER_STEP = 20;

/**
 * Looks for a violation in a "window": a few consecutive operations that have no linearization from
 * any start state. For example, write(1) followed by a read of 2 is wrong whatever came before,
 * unless another write may have come in between. This helps when the whole history is too hard to
 * search.
 *
 * All possible start states must be known. So this works for objects with few reachable states, and
 * for models that can tell from the operations which states matter.
 */
export class Windows {
  readonly #model: Model;
  readonly #operations: readonly Operation[];
  readonly #hasTime: () => boolean;
  readonly #picker: WindowPicker;
  readonly #startsFor: Model['startsFor'];
  /** All reachable states, if there is no `#startsFor`. */
  #states: readonly Json[] | null = null;
  /** The largest budget so far. Only with a larger one is `findReachableStates` tried again. */
  #lookedFor = 0;
  #stepsLeft = 0;
  /** All return times, in ascending order. `#lookedAt` is the index of the next one to scan. */
  #answers: readonly number[] | null = null;
  #lookedAt = 0;

  /** @param operations in the order of their calls */
  constructor(
    model: Model,
    operations: readonly Operation[],
    hasTime: () => boolean,
    startsFor: Model['startsFor'] = (isBuiltIn(model) && model.startsFor) ||
      model.growth?.startsFor,
  ) {
    this.#hasTime = hasTime;
    this.#startsFor = startsFor;
    this.#model = acceptPendingAnswers(model);
    this.#operations = operations;
    this.#picker = new WindowPicker(operations, this.#model);
  }

  /**
   * Looks for a violation among the last operations that returned by the time `until`. Tries the
   * last operation alone, then the last 2, the last 4, and so on up to 32.
   */
  refuteUntil(until: number, maxSteps: number): RefutedWindow | null {
    if (!this.#knowsStates(maxSteps)) return null;
    const windows = SIZES.map((size) => this.#picker.until(until, size));
    const hasManyInfos = windows.some((window) => countInfos(window) >= MIN_INFOS_FOR_ROUGH);
    for (const mayBeRough of hasManyInfos ? [true, false] : [false]) {
      this.#stepsLeft = maxSteps;
      for (const window of windows) {
        const found = this.#refute(window, mayBeRough);
        if (found !== null) return this.#minimize(found, maxSteps);
      }
    }
    return null;
  }

  /**
   * Scans the returns after the time `moment`. At each, it looks for a violation among the last 2
   * or 4 operations. If the steps run out, the next call continues the scan.
   */
  refuteAfter(moment: number, maxSteps: number): RefutedWindow | null {
    if (!this.#knowsStates(maxSteps)) return null;
    this.#answers ??= this.#operations
      .map(({ returnAt }) => returnAt)
      .filter(Number.isFinite)
      .sort((a, b) => a - b);
    this.#stepsLeft = maxSteps;
    for (; this.#canContinue(); this.#lookedAt++) {
      const until = this.#answers[this.#lookedAt];
      if (until === undefined) break;
      if (until <= moment) continue;
      for (const size of SHORT_SIZES) {
        const found = this.#refute(this.#picker.until(until, size), false, STEPS_FOR_SHORT);
        if (found !== null) return this.#minimize(found, maxSteps);
      }
    }
    return null;
  }

  #canContinue(): boolean {
    return this.#stepsLeft > 0 && this.#hasTime();
  }

  #knowsStates(maxSteps: number): boolean {
    if (this.#startsFor !== undefined) return true;
    if (maxSteps > this.#lookedFor) {
      this.#states ??= findReachableStates(this.#operations, this.#model, maxSteps, this.#hasTime);
      this.#lookedFor = maxSteps;
    }
    return this.#states !== null;
  }

  /**
   * Minimizes a violation by removing every answer that it does not depend on. An operation that
   * loses its answer is marked as `info`, or dropped if it is read-only.
   */
  #minimize(first: Found, maxSteps: number): RefutedWindow {
    let found = first;
    for (const mayBeRough of first.isRough ? [true, false] : [false]) {
      // After a rough pass, a short exact one may prove that the culprits are minimal.
      this.#stepsLeft =
        mayBeRough === first.isRough ? maxSteps : Math.min(maxSteps, STEPS_TO_PROVE_MINIMAL);
      for (const operation of found.operations.filter(({ outcome }) => outcome !== 'info')) {
        found = this.#refute(this.#withoutAnswer(found.operations, operation), mayBeRough) ?? found;
      }
    }
    const { operations, isRough } = found;
    const culprits = operations.filter(({ outcome }) => outcome !== 'info');
    const minimal = this.#canContinue();
    const model = (isRough ? null : this.#findModelBeforeLast(operations)) ?? found.model;
    return { culprits, operations, model, minimal };
  }

  #withoutAnswer(operations: readonly Operation[], operation: Operation): readonly Operation[] {
    return operations.flatMap((other) => {
      return other !== operation
        ? other
        : this.#model.isPure(operation)
          ? []
          : toPending(operation);
    });
  }

  /**
   * Looks for a start state that explains every answer but the last, so that the explanation blames
   * the last one.
   *
   * @returns a copy of the model that starts in that state, or null if none is found
   */
  #findModelBeforeLast(operations: readonly Operation[]): Model | null {
    const last = operations.reduce((latest, other) =>
      answeredAt(other) > answeredAt(latest) ? other : latest,
    );
    const others = this.#withoutAnswer(operations, last);
    for (const state of this.#listStarts(operations) ?? []) {
      if (!this.#hasTime()) break;
      if (this.#search(this.#model, others, [state], STEPS_FOR_SHORT).status === 'found') {
        return this.#startModelAt(state);
      }
    }
    return null;
  }

  /**
   * Tries to prove that the operations have no linearization from any start state.
   *
   * @param mayBeRough if true, many infos before the window may take effect again and again
   * @returns null if a linearization exists, or if the steps run out
   */
  #refute(window: readonly Operation[], mayBeRough: boolean, maxSteps = Infinity): Found | null {
    const operations = this.#model.relevant?.(window) ?? window;
    const infos = countInfos(operations);
    const isRough = mayBeRough && infos >= MIN_INFOS_FOR_ROUGH;
    const starts = this.#canContinue() ? this.#listStarts(operations) : null;
    if (starts === null) return null;
    this.#stepsLeft -= STEPS_TO_PREPARE + operations.length + starts.length;
    if (isRough) {
      const model = repeatInfos(this.#model, operations.slice(0, infos), starts, (steps) => {
        this.#stepsLeft -= steps;
      });
      const rest = operations.slice(infos);
      const { status } = this.#search(model, rest, [starts], maxSteps);
      return status === 'refuted' ? { operations, model, isRough } : null;
    }
    const search = this.#search(this.#model, operations, starts, maxSteps);
    if (search.status !== 'refuted') return null;
    return {
      operations,
      model: this.#startModelAt(starts[search.furthest.start] as Json),
      isRough,
    };
  }

  #search(
    model: Model,
    operations: readonly Operation[],
    starts: readonly Json[],
    maxSteps: number,
  ): Search {
    const search = beginSearch(operations, model, new Memory(MEMORY_BYTES), { starts });
    const endAt = Math.max(0, this.#stepsLeft - maxSteps);
    return runSearch(search, (steps) => {
      this.#stepsLeft -= steps;
      return this.#stepsLeft > endAt && this.#hasTime();
    });
  }

  #startModelAt(state: Json): Model {
    // Drop the model's own order check, `firstWrong`: it would ignore the new initial state.
    const { firstWrong: _, ...model } = this.#model;
    return { ...model, init: () => state, isInitialUnknown: false };
  }

  /** Returns null if there are too many. */
  #listStarts(operations: readonly Operation[]): readonly Json[] | null {
    if (this.#states !== null) {
      const steps = this.#states.length * operations.length;
      this.#stepsLeft -= steps;
      return steps > this.#lookedFor
        ? null
        : pickDistinctStates(this.#states, operations, this.#model, this.#hasTime);
    }
    const starts = this.#startsFor?.(operations) ?? null;
    for (const state of starts ?? []) this.#stepsLeft -= measureState(state) / ELEMENTS_PER_STEP;
    return starts;
  }
}

/** Counts the info operations before the first answered one. */
function countInfos(window: readonly Operation[]): number {
  return window.findIndex(({ outcome }) => outcome !== 'info');
}

/** Returns the operation's return time, or -Infinity if it has no answer. */
function answeredAt({ outcome, returnAt }: Operation): number {
  return outcome === 'info' ? Number.NEGATIVE_INFINITY : returnAt;
}

function measureState(state: Json): number {
  return typeof state === 'string' || isList(state) ? state.length : 1;
}

/**
 * Returns one state from each group of states that the operations cannot tell apart. For example,
 * to write(1) and a read of 1, the states 2 and 3 look the same. Two states are in one group if,
 * for every operation, one of these holds:
 *
 * - The model refuses the operation in both states.
 * - The operation leaves both states unchanged.
 * - The operation leads from both states to the same new state.
 *
 * @returns null if time runs out
 */
function pickDistinctStates(
  states: readonly Json[],
  operations: readonly Operation[],
  model: Model,
  hasTime: () => boolean,
): readonly Json[] | null {
  const numbers = new Map<JsonKey, number>();
  const intern = (key: JsonKey) => {
    const number = numbers.get(key) ?? numbers.size;
    numbers.set(key, number);
    return number;
  };
  const groups = new Map<string, Json>();
  for (const state of states) {
    if (!hasTime()) return null;
    const own = model.keyOf(state);
    const changes = operations.map((operation) => {
      const next = model.step(state, operation);
      if (next === REFUSED) return 'refused';
      const key = model.keyOf(next);
      return key === own ? 'same' : intern(key);
    });
    const group = changes.join();
    if (!groups.has(group)) groups.set(group, state);
  }
  return [...groups.values()];
}

/**
 * Returns every state that is reachable if the operations may run in any order, and repeatedly.
 *
 * @returns null if finding them takes more than `maxSteps` steps, or time runs out
 */
function findReachableStates(
  operations: readonly Operation[],
  model: Model,
  maxSteps: number,
  hasTime: () => boolean,
): Json[] | null {
  const kinds = new OperationKinds(model.onlyValuesCount !== true);
  for (const operation of operations) if (!model.isPure(operation)) kinds.of(operation);
  const { examples } = kinds;
  const starts = possibleStarts(model, operations);
  if (starts === null) return null;
  const states = [...starts];
  const known = new Set<JsonKey>(starts.map((state) => model.keyOf(state)));
  let steps = 0;
  // This is a breadth-first search: `states` is the queue, and grows during the loop.
  for (const state of states) {
    // Long states count more, or a queue that only grows would fill the memory.
    steps += examples.length * (1 + Math.floor(measureState(state) / ELEMENTS_PER_STEP));
    if (steps > maxSteps || !hasTime()) return null;
    for (const operation of examples) {
      const next = model.step(state, operation);
      if (next === REFUSED || known.has(model.keyOf(next))) continue;
      known.add(model.keyOf(next));
      states.push(next);
    }
  }
  return states;
}
