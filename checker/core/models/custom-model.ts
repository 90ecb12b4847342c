import type { Json } from '../history/event.ts';
import { isList, isPlainObject } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { recordedId } from '../history/sub-operations.ts';
import { callText, valueText } from '../history/text.ts';
import { type Model, type Monotonic, REFUSED } from './model.ts';

/**
 * Thrown if a custom model throws an error, or breaks a rule on which verdicts depend. The message
 * says how to fix the model. `cause` is the error that the model threw, if any.
 */
export class ModelError extends Error {
  override readonly name = 'ModelError';

  constructor(model: string, problem: string, options?: ErrorOptions) {
    super(`model '${model}': ${problem}`, options);
  }
}

/**
 * Wraps a custom model in runtime checks. They throw a `ModelError` if the model:
 *
 * - mutates a state
 * - returns a state that is not a JSON value
 * - changes the state in an operation that `isPure` declares read-only
 * - contradicts its `monotonic`
 * - throws in a function on which the verdict depends
 *
 * To detect mutation, `step` gets a copy of the state, which is then compared with the original.
 * `Object.freeze` would be slower (20 times for `slice` in V8), and sloppy-mode code ignores writes
 * to frozen objects without an error.
 */
export function addRuntimeChecks(model: Model): Model {
  const parts = copyProperties(model);
  const { name, init, step } = parts;
  const isPure = blameErrors(name, 'isPure', parts.isPure);
  const keyOf = blameErrors(name, 'keyOf', parts.keyOf);
  const monotonic = parts.monotonic && checkNumbers(name, parts.monotonic);
  // A search tries several operations on one state in a row, and they can share its copy.
  let last: { readonly state: Json; readonly copy: Json } | null = null;
  return {
    ...parts,
    isPure,
    keyOf,
    objection: blameErrors(name, 'objection', parts.objection),
    ...(parts.interpret && { interpret: blameErrors(name, 'interpret', parts.interpret) }),
    ...(monotonic && { monotonic }),
    init: () =>
      copyResult(
        name,
        () => 'init',
        attempt(name, () => 'init', init),
      ),
    step: (state, operation) => {
      const from = () => `step for ${callText(operation)} of event ${recordedId(operation)}`;
      if (last?.state !== state) last = { state, copy: copyState(state) };
      const { copy } = last;
      const next = attempt(name, from, () => step(copy, operation));
      if (!isUnchanged(copy, state)) throw createMutationError(name, from());
      if (next === REFUSED) return next;
      const after = next === copy ? state : copyResult(name, from, next);
      if (after !== state && isPure(operation) && keyOf(after) !== keyOf(state))
        throw createImpurityError(name, operation);
      const problem = monotonic && findNumberProblem(monotonic, state, after, operation);
      if (problem) throw new ModelError(name, `${from()} ${problem}`);
      return after;
    },
  };
}

/** Makes the functions of `monotonic` throw a `ModelError` unless they return numbers. */
function checkNumbers(model: string, monotonic: Monotonic): Monotonic {
  const expectNumber = (
    from: () => string,
    read: () => number | undefined,
    isOptional: boolean,
  ) => {
    const value = attempt(model, from, read);
    if (Number.isFinite(value) || (isOptional && value === undefined)) return value;
    throw new ModelError(model, `${from()} returned ${valueText(value)}. It must return a number.`);
  };
  return {
    name: monotonic.name ?? 'number',
    inLaterAnswers: (operations) =>
      attempt(
        model,
        () => 'monotonic.inLaterAnswers',
        () => monotonic.inLaterAnswers?.(operations) ?? new Map(),
      ),
    inState: (state) =>
      expectNumber(
        () => 'monotonic.inState',
        () => monotonic.inState(state),
        false,
      ) as number,
    inAnswer: (operation) => {
      const from = () =>
        `monotonic.inAnswer for ${callText(operation)} of event ${recordedId(operation)}`;
      return expectNumber(from, () => monotonic.inAnswer(operation), true);
    },
  };
}

/** Says how a step contradicts what `monotonic` promises; null if it does not. */
function findNumberProblem(
  monotonic: Monotonic,
  state: Json,
  next: Json,
  operation: Operation,
): string | null {
  const { name } = monotonic;
  const before = monotonic.inState(state);
  const after = monotonic.inState(next);
  if (after < before)
    return `lowered the ${name} from ${before} to ${after}. Fix step or monotonic.`;
  const shown = operation.outcome === 'info' ? after : (monotonic.inAnswer(operation) ?? after);
  if (shown === after) return null;
  return `accepted an answer with the ${name} ${shown}, but its new state has ${after}. Refuse such an answer, or fix monotonic.`;
}

/**
 * Runs a call to the custom model, and rethrows any error as a `ModelError`.
 *
 * @param from describes the call, for the error message
 */
function attempt<T>(model: string, from: () => string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw createFailure(model, from(), error);
  }
}

/** Makes a function of the custom model throw a `ModelError` in place of any other. */
function blameErrors<A, R>(model: string, name: string, call: (argument: A) => R) {
  return (argument: A): R => {
    try {
      return call(argument);
    } catch (error) {
      throw createFailure(model, name, error);
    }
  };
}

function createFailure(model: string, from: string, error: unknown): ModelError {
  const message = error instanceof Error ? error.message : String(error);
  return new ModelError(model, `${from} failed: ${message}`, { cause: error });
}

/** Copies the state that the model returned, so that the model cannot change it later. */
function copyResult(model: string, from: () => string, state: Json): Json {
  try {
    return copyState(state);
  } catch (error) {
    if (!(error instanceof NotJson)) throw error;
    throw new ModelError(model, `${from()} returned ${describeNonJsonState(state, error)}`);
  }
}

function describeNonJsonState(state: unknown, { value, what, instead }: NotJson): string {
  if (state === undefined) return 'nothing. It must return a state.';
  const found = Object.is(value, state) ? what : `a state that contains ${what}`;
  const why = 'states must be JSON values, or different states look equal to the checker';
  return `${found}. Use ${instead}: ${why}.`;
}

function createMutationError(model: string, from: string): ModelError {
  const instead =
    'Return a new state instead, like [...state, value] or { ...state, [key]: value }.';
  return new ModelError(model, `${from} changed the state that it was given. ${instead}`);
}

function createImpurityError(model: string, operation: Operation): ModelError {
  const what = `isPure returned true for ${callText(operation)} of event ${recordedId(operation)}, but step changed the state`;
  return new ModelError(model, `${what}. Return false for operations that can change a state.`);
}

/** Copies a model's properties into a plain object, including methods inherited from a class. */
export function copyProperties(model: Model): Model {
  const parts: Record<string, unknown> = {};
  for (let at: object = model; Object.getPrototypeOf(at) !== null; at = Object.getPrototypeOf(at)) {
    for (const name of Object.getOwnPropertyNames(at)) {
      if (name in parts) continue;
      const part: unknown = Reflect.get(model, name);
      parts[name] = typeof part === 'function' ? part.bind(model) : part;
    }
  }
  return parts as unknown as Model;
}

/** Thrown for a part of a state that is not a JSON value. */
class NotJson {
  readonly value: unknown;
  /** The kind of value, such as `a Map`. */
  readonly what: string;
  /** The suggested replacement, such as `a sorted list` for a `Set`. */
  readonly instead: string;

  constructor(value: unknown) {
    this.value = value;
    [this.what, this.instead] = describeNonJson(value);
  }
}

/**
 * Copies a state deeply.
 *
 * @throws NotJson if a part of it is not a JSON value
 */
function copyState(state: unknown): Json {
  // Allow a state of ±Infinity: a model that tracks a maximum often starts at -Infinity. Inside a
  // list or object, Infinity is rejected, because `jsonKey` would turn it into null.
  if (state === Number.POSITIVE_INFINITY || state === Number.NEGATIVE_INFINITY) return state;
  return copyValue(state);
}

function copyValue(value: unknown): Json {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value;
  // JSON has no negative zero; adding 0 turns it into 0.
  if (typeof value === 'number' && Number.isFinite(value)) return value + 0;
  if (Array.isArray(value)) {
    const list = value.slice() as Json[];
    for (let index = 0; index < list.length; index++) list[index] = copyValue(list[index]);
    return list;
  }
  if (typeof value !== 'object' || !isPlainObject(value)) throw new NotJson(value);
  const properties = { ...value } as { [name: string]: Json };
  for (const name of Object.keys(properties)) properties[name] = copyValue(properties[name]);
  return properties;
}

/** True if the copy still deeply equals the state. Much faster than comparing with `keyOf`. */
function isUnchanged(copy: unknown, state: Json): boolean {
  if (typeof state !== 'object' || state === null) return copy === state;
  if (typeof copy !== 'object' || copy === null) return false;
  if (isList(state)) {
    if (!Array.isArray(copy) || copy.length !== state.length) return false;
    for (let index = 0; index < state.length; index++) {
      if (!isUnchanged(copy[index], state[index] as Json)) return false;
    }
    return true;
  }
  const names = Object.keys(state);
  const properties = copy as Readonly<Record<string, unknown>>;
  if (Object.keys(properties).length !== names.length) return false;
  return names.every((name) => isUnchanged(properties[name], state[name] as Json));
}

function describeNonJson(value: unknown): readonly [what: string, instead: string] {
  if (value instanceof Map) return ['a Map', 'an object, or a sorted list of entries'];
  if (value instanceof Set) return ['a Set', 'a sorted list'];
  if (value === undefined) return ['undefined', 'null, or leave it out'];
  if (typeof value === 'number') return [String(value), 'null or a finite number'];
  if (typeof value === 'bigint') return ['a bigint', 'a number or a string'];
  if (typeof value !== 'object') return [`a ${typeof value}`, 'plain data'];
  return [`an instance of ${value?.constructor?.name || 'a class'}`, 'a plain object'];
}
