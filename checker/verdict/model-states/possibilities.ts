import type { Json } from '../../core/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { partIndex, recordedId } from '../../core/history/sub-operations.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { possibleStarts } from '../../core/models/unknown-start.ts';
import { hasAnswer } from '../../replay.ts';
import type { Candidate, Possibilities, StateSpan } from '../../states.ts';
import { createValueLookup } from '../counterexample/values-used.ts';
import type { ModelObject } from './orders.ts';
import { chooseStateWords, revealsState, UNKNOWN_STATE } from './state-words.ts';

const MAX_CULPRITS = 12;
/** With the parts of operations such as a drain. Sets of them must fit into a bit mask. */
const MAX_PARTS = 30;
const MAX_STEPS = 100_000;
const MAX_CANDIDATES = 8;

/** The culprits as a history of their own. */
interface SmallHistory {
  readonly operations: readonly Operation[];
  readonly starts: readonly Json[];
  /** False if `starts` only stand for the states that the object may have had. */
  readonly isStartKnown: boolean;
  /** Set if its states lack elements of the real ones. */
  readonly isPartial?: true;
  readonly describe: (state: Json) => string;
}

/** Where an order of some culprits has led. */
interface Configuration {
  /** One bit for each operation that has taken effect. */
  readonly done: number;
  readonly order: readonly number[];
  readonly state: Json;
  readonly isKnown: boolean;
}

/**
 * Tries all orders of the culprits.
 *
 * @returns null if they are too many, or do not contradict each other without other operations,
 *   or if time runs out
 */
export function findPossibilities(
  object: ModelObject,
  culprits: readonly number[],
  violatingOperation: number,
  hasTime: () => boolean,
): Possibilities | null {
  if (culprits.length > MAX_CULPRITS || !culprits.includes(violatingOperation)) return null;
  for (const history of isolateCulprits(object, new Set(culprits), violatingOperation)) {
    if (history.operations.length > MAX_PARTS) return null;
    const found = new AllOrders(history, object.model, violatingOperation, hasTime).explore();
    if (found !== null) return found;
  }
  return null;
}

/** Lists the ways to read the culprits as a history, the one that assumes least first. */
function isolateCulprits(
  { candidates, model }: ModelObject,
  ids: ReadonlySet<number>,
  violatingOperation: number,
): SmallHistory[] {
  const operations = candidates.list.filter((operation) => ids.has(recordedId(operation)));
  const endAt = operations.find(({ id }) => id === violatingOperation)?.returnAt ?? Infinity;
  const starts = possibleStarts(model, operations);
  if (endAt === Infinity || starts === null) return [];
  const omitted = candidates.list.filter(
    (operation) =>
      operation.callAt <= endAt && !ids.has(recordedId(operation)) && !model.isPure(operation),
  );
  const describe = chooseStateWords(model);
  const whole = { operations, starts, isStartKnown: !model.isInitialUnknown, describe };
  if (model.restrict && omitted.length > 0) return [leaveOutValues(whole, omitted, model)];
  if (!omitted.some((operation) => hasAnswer(operation) && operation.returnAt < endAt))
    return [whole];
  // No answer shows how often a reentrant lock was acquired before.
  if (!isBuiltIn(model) || model.name === 'reentrant-lock') return [];
  if (model.name === 'fifo-queue') return [mentionOthers(whole)];
  // The culprits come from the middle of the history, where the state is not the initial one.
  const any =
    model.startsFor?.(operations) ??
    model.growth?.startsFor(operations) ??
    model.possibleInitialValues?.(operations, MAX_STEPS);
  const lists = [any, createValueLookup(model, candidates.list) && starts];
  return lists.flatMap((list) => (list ? { ...whole, starts: list, isStartKnown: false } : []));
}

/** For a collection that also holds elements which no culprit touches. */
function mentionOthers(history: SmallHistory): SmallHistory {
  const describe = (state: Json) => `${history.describe(state)} + any others`;
  return { ...history, describe, isPartial: true };
}

/** Reduces the reads of a set or a list to the elements that no other operation explains. */
function leaveOutValues(
  history: SmallHistory,
  omitted: readonly Operation[],
  model: Model,
): SmallHistory {
  const others = new Set(omitted.map(({ input = null }) => jsonKey(input)));
  const values = new Set<JsonKey>();
  for (const { f, input = null, output } of history.operations) {
    if (f !== 'read') values.add(jsonKey(input));
    else if (isList(output))
      for (const value of output.map(jsonKey)) if (!others.has(value)) values.add(value);
  }
  const operations = history.operations.flatMap(
    (operation) => model.restrict?.(operation, values) ?? [],
  );
  if ([...others].every((value) => values.has(value))) return { ...history, operations };
  return mentionOthers({ ...history, operations });
}

/**
 * Follows every order of a few operations through time, until the violating operation is answered.
 */
class AllOrders {
  readonly #history: SmallHistory;
  readonly #model: Model;
  readonly #wrong: number;
  /** For each operation, the bits of those that must take effect before it. */
  readonly #before: readonly number[];
  /** The results of `#findRefused`. */
  readonly #refused = new Map<string, Operation | null>();
  readonly #hasTime: () => boolean;
  #steps = 0;

  constructor(
    history: SmallHistory,
    model: Model,
    violatingOperation: number,
    hasTime: () => boolean,
  ) {
    this.#hasTime = hasTime;
    this.#history = history;
    this.#model = model;
    this.#wrong = violatingOperation;
    this.#before = history.operations.map((operation) =>
      this.#select((other) => precedes(other, operation)),
    );
  }

  explore(): Possibilities | null {
    const { starts, isStartKnown: isKnown } = this.#history;
    let possible = starts.map((state): Configuration => ({ done: 0, order: [], state, isKnown }));
    const spans: StateSpan[] = [{ states: this.#listStates(possible) }];
    const atViolation = new Set<Configuration>();
    let called = 0;
    let isOpen = false;
    for (const since of this.#listEvents()) {
      const parts = this.#select((operation) => recordedId(operation) === since.operation);
      if (since.operation === this.#wrong) {
        if (since.event === 'answer') break;
        isOpen = true;
      } else if (since.event === 'call') {
        called |= parts;
        possible = this.#extend(possible, called);
      } else possible = possible.filter(({ done }) => (done & parts) === parts);
      if (possible.length === 0) return null;
      if (isOpen) for (const configuration of possible) atViolation.add(configuration);
      const states = this.#listStates(possible);
      if (states.join('\n') !== spans.at(-1)?.states.join('\n')) spans.push({ since, states });
    }
    const candidates = this.#listCandidates([...atViolation]);
    return candidates && this.#canContinue() ? { spans, candidates } : null;
  }

  #canContinue(): boolean {
    return this.#steps <= MAX_STEPS && this.#hasTime();
  }

  /** A call and an answer at the same time are concurrent, so the call comes first. */
  #listEvents(): NonNullable<StateSpan['since']>[] {
    const recorded = this.#history.operations.filter((operation) => partIndex(operation) === 0);
    const isWrong = ({ id }: Operation) => Number(id === this.#wrong);
    return [
      ...recorded.map((operation) => ({ operation, at: operation.callAt, event: 'call' as const })),
      ...recorded
        .filter(hasAnswer)
        .sort((a, b) => isWrong(a) - isWrong(b))
        .map((operation) => ({ operation, at: operation.returnAt, event: 'answer' as const })),
    ]
      .sort((a, b) => a.at - b.at)
      .map(({ operation, event }) => ({ operation: operation.id, event }));
  }

  /** Adds all that can follow if any of the `called` operations take effect. */
  #extend(possible: readonly Configuration[], called: number): Configuration[] {
    const all = new Map(
      possible.map((configuration) => [this.#identify(configuration), configuration]),
    );
    // The loop also visits configurations that are added meanwhile.
    for (const from of all.values()) {
      for (const next of this.#listNext(from, called)) {
        const key = this.#identify(next);
        if (!all.has(key)) all.set(key, next);
      }
    }
    return [...all.values()];
  }

  /** Returns null if the violating operation fits somewhere, or may fit. */
  #listCandidates(possible: readonly Configuration[]): Candidate[] | null {
    const wrong = this.#select(({ id }) => id === this.#wrong);
    const candidates = new Map<string, Candidate>();
    for (const from of possible.toSorted((a, b) => a.order.length - b.order.length)) {
      const [next] = this.#listNext(from, wrong);
      const last = next && this.#findRefused(next);
      if (last === null) return null;
      const refused = last === undefined ? this.#wrong : recordedId(last);
      // An unknown state does not tell the reader why the operation is refused.
      if (!from.isKnown && last === undefined) return null;
      const state = this.#describe(from);
      const answer = last === undefined ? this.#findAnswer(from.state) : undefined;
      const key = `${refused} ${state} ${JSON.stringify(answer)}`;
      if (candidates.has(key)) continue;
      candidates.set(key, {
        order: from.order,
        state,
        refused,
        ...(answer !== undefined && { answer }),
      });
    }
    return [...candidates.values()].slice(0, MAX_CANDIDATES);
  }

  /** A model only judges answers, so this offers it the usual ones for the violating operation. */
  #findAnswer(state: Json): Json | undefined {
    const wrong = this.#history.operations.find(({ id }) => id === this.#wrong);
    if (wrong?.output === undefined || wrong.partOf || this.#history.isPartial) return undefined;
    const { input } = wrong;
    const sum = typeof state === 'number' && typeof input === 'number' ? [state + input] : [];
    const first = isList(state) ? state.slice(0, 1) : [];
    return [state, ...first, ...sum, null, true, false].find((output) => {
      try {
        return this.#model.step(state, { ...wrong, output }) !== REFUSED;
      } catch {
        // A custom model need not expect such an answer.
        return false;
      }
    });
  }

  /** The answer at which the longest continuation fails. Null if one explains all answers. */
  #findRefused(from: Configuration): Operation | null {
    const key = this.#identify(from);
    const known = this.#refused.get(key);
    if (known !== undefined) return known;
    const left = this.#history.operations.filter(
      (operation, at) => hasAnswer(operation) && !(from.done & (1 << at)),
    );
    let refused = left.sort((a, b) => a.returnAt - b.returnAt)[0] ?? null;
    for (const next of refused === null ? [] : this.#listNext(from, ~0)) {
      const other = this.#findRefused(next);
      if (refused !== null && (other === null || other.returnAt > refused.returnAt))
        refused = other;
    }
    this.#refused.set(key, refused);
    return refused;
  }

  /** Lets each of the `allowed` operations take effect next. */
  #listNext({ done, order, state, isKnown }: Configuration, allowed: number): Configuration[] {
    return this.#history.operations.flatMap((operation, at) => {
      const bit = 1 << at;
      if (!(allowed & bit & ~done) || (this.#before[at] as number) & ~done) return [];
      this.#steps += 1;
      const next = this.#canContinue() ? this.#model.step(state, operation) : REFUSED;
      if (next === REFUSED) return [];
      const id = recordedId(operation);
      const longer = [...order.filter((other) => other !== id), id];
      return {
        done: done | bit,
        order: longer,
        state: next,
        isKnown: isKnown || revealsState(operation),
      };
    });
  }

  #listStates(possible: readonly Configuration[]): string[] {
    const words = new Set(possible.map((configuration) => this.#describe(configuration)));
    return [...words].sort();
  }

  #describe({ state, isKnown }: Configuration): string {
    return isKnown ? this.#history.describe(state) : UNKNOWN_STATE;
  }

  #identify({ done, state, isKnown }: Configuration): string {
    const key = this.#model.keyOf(state);
    return `${done} ${isKnown} ${typeof key} ${key}`;
  }

  #select(isWanted: (operation: Operation) => boolean): number {
    return this.#history.operations.reduce(
      (bits, operation, at) => (isWanted(operation) ? bits | (1 << at) : bits),
      0,
    );
  }
}

function precedes(a: Operation, b: Operation): boolean {
  return a.returnAt < b.callAt || (recordedId(a) === recordedId(b) && partIndex(a) < partIndex(b));
}
