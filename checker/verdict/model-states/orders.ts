import type { Json } from '../../core/history/event.ts';
import { isList } from '../../core/history/json.ts';
import type { ClockKind, Operation } from '../../core/history/operation.ts';
import { isRecordedId, recordedId } from '../../core/history/sub-operations.ts';
import { indexById } from '../../core/history/table/positions-by-id.ts';
import type { Rows } from '../../core/history/table/rows.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { findInitialValue } from '../../core/models/unknown-start.ts';
import { limitSteps } from '../../core/search/budget.ts';
import { engines } from '../../faster/engines/index.ts';
import { Memory } from '../../memory.ts';
import { isAnswered, type MustContain, replay } from '../../replay.ts';
import type { ObjectOrder } from '../../states.ts';
import { acceptPendingAnswers, takePrefix } from '../counterexample/history-until.ts';
import { decidePart } from '../strategies/searches.ts';
import { chooseStateWords, revealsState, UNKNOWN_STATE } from './state-words.ts';

/** The steps to find one object's order again. A million take under a second. */
const STEPS = { each: 2_000, perOperation: 30, forViolation: 100_000, forAll: 1_000_000 };
const MEMORY_BYTES = 64 * 1024 ** 2;
/** A step copies its state, so states that grow would cost quadratic time without this limit. */
const MAX_COPIED_ELEMENTS = 2_000_000;

/** One object of a history, as its model sees it. */
export interface ModelObject {
  readonly key: string | null;
  readonly clock: ClockKind;
  /** With the initial value of this key. */
  readonly model: Model;
  /** Without failed operations and unanswered reads. */
  readonly candidates: Rows;
}

/** What a check has found out about one object. */
export interface KnownOrder {
  /** Recorded ids. They may cover only a part of the object's history. */
  readonly order?: readonly number[] | undefined;
  /** Whether `order` is a linearization that was replayed on the same model. */
  readonly isVerified?: boolean;
  /** The first operation whose answer no order explains. */
  readonly violatingOperation?: number | undefined;
}

/** Finds the orders and states of a history's objects, which share one budget. */
export class OrderFinder {
  #steps = STEPS.forAll;
  #elements = MAX_COPIED_ELEMENTS;
  readonly #hasTime: () => boolean;

  constructor(hasTime: () => boolean) {
    this.#hasTime = hasTime;
  }

  /** Returns null if no order is found within the budget. */
  find(object: ModelObject, known: KnownOrder): ObjectOrder | null {
    const { candidates: rows } = object;
    const ids = rows.ids.subarray(0, rows.length);
    const findPosition = indexById(ids);
    const { order: given, isVerified, violatingOperation: wrong } = known;
    const endAt = wrong === undefined ? Infinity : rows.returnsAt[findPosition(wrong)];
    if (endAt === undefined) return null;
    const isNeeded: MustContain = (_, position) =>
      isAnswered(rows, position) && (rows.returnsAt[position] as number) < endAt;
    const holds = (order: readonly number[]) =>
      replay(rows, order, object.model, isNeeded) === null;
    // Recorded ids do not say where the parts of an operation took effect.
    const hasParts = !ids.every(isRecordedId);
    const hasWrong = wrong !== undefined && given?.includes(wrong);
    const isUsable = given && !hasParts && (isVerified || (!hasWrong && holds(given)));
    const found = isUsable ? given : this.#search(object, endAt, wrong);
    if (found === null || !(isUsable || holds(found)))
      return given && isVerified ? { operations: given, states: [] } : null;
    // Operations that were still running at the wrong answer explain nothing at the end of an
    // order.
    const last = found.findLastIndex((id) => isNeeded(rows, findPosition(id)));
    const order = wrong === undefined ? found : found.slice(0, last + 1);
    const positions = new Int32Array(order.length);
    for (let at = 0; at < order.length; at++) positions[at] = findPosition(order[at] as number);
    const states = this.#listStates(rows.inOrder(positions), object.model);
    return hasParts
      ? joinParts([...rows.inOrder(positions)], states)
      : { operations: order, states };
  }

  #search(object: ModelObject, endAt: number, wrong?: number): readonly number[] | null {
    const { key, clock, candidates } = object;
    const hasTime = this.#hasTime;
    if (this.#steps <= 0 || !hasTime()) return null;
    const model = acceptPendingAnswers(object.model);
    const others = candidates.list.filter(({ id }) => id !== wrong);
    const operations = takePrefix(others, endAt, model, ({ returnAt }) => returnAt < endAt);
    if (operations.length === 0) return [];
    const extra = wrong === undefined ? STEPS.each : STEPS.forViolation;
    const hasSteps = limitSteps(extra + STEPS.perOperation * operations.length, hasTime);
    const context = { model, engines, memory: new Memory(MEMORY_BYTES) };
    const outcome = decidePart(
      { subject: { key, clock, operations }, context, hasTime },
      operations,
      (steps) => {
        this.#steps -= steps;
        return this.#steps > 0 && hasSteps(steps);
      },
    );
    return outcome?.kind === 'order' ? outcome.order : null;
  }

  /** Returns no states if they are too large. */
  #listStates(order: Iterable<Operation>, model: Model): string[] {
    let isKnown = model.isInitialUnknown !== true;
    const start = isKnown ? model.init() : findInitialValue(model, order);
    if (start === undefined) return [];
    const describe = chooseStateWords(model);
    const measure = isBuiltIn(model) ? countElements : estimateElements;
    let state: Json = start;
    let words = isKnown ? describe(state) : UNKNOWN_STATE;
    const states = [words];
    for (const operation of order) {
      const next: Json | typeof REFUSED = model.isPure(operation)
        ? state
        : model.step(state, operation);
      if (next === REFUSED) return [];
      if (isKnown ? next !== state : revealsState(operation)) {
        isKnown = true;
        words = describe(next);
      }
      const size = next === state ? 0 : measure(next);
      this.#elements -= size;
      if (this.#elements < 0 && size > 0) return [];
      state = next;
      states.push(words);
    }
    return states;
  }
}

/** A few elements are free, so that small states never run out of budget. */
const FREE_ELEMENTS = 8;

function countElements(state: Json): number {
  const size = isList(state) ? state.length : typeof state === 'string' ? state.length >> 4 : 0;
  return size > FREE_ELEMENTS ? size : 0;
}

/** The runtime checks of a custom model copy and compare a state deeply. */
function estimateElements(state: Json): number {
  const size = JSON.stringify(state).length >> 2;
  return size > FREE_ELEMENTS ? size : 0;
}

/** Puts an operation with several parts, such as a drain, where its last part took effect. */
function joinParts(order: readonly Operation[], states: readonly string[]): ObjectOrder {
  const lastParts = new Map(order.map((operation, at) => [recordedId(operation), at]));
  const kept = [...lastParts].sort((a, b) => a[1] - b[1]);
  return {
    operations: kept.map(([id]) => id),
    states: [0, ...kept.map(([, at]) => at + 1)].flatMap((at) => states[at] ?? []),
  };
}
