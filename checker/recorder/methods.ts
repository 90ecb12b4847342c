import type { Json, RecordedEvent } from '../history/event.ts';
import { isPlainObject, jsonKey } from '../history/json.ts';
import { areSteps, TXN } from '../history/steps.ts';

/** Describes how calls of a client's method are recorded. */
export interface Method {
  /** How many arguments after the key are recorded as the input. Later arguments are ignored. */
  readonly values: number;
  /** What the method returns: nothing of interest, a value to record, or whether a cas swapped. */
  readonly returns: 'nothing' | 'value' | 'swapped';
  /** True if the method is read-only, so that a failed call certainly had no effect. */
  readonly isPure: boolean;
}

const look = (values: number): Method => ({ values, returns: 'value', isPure: true });
const change = (values: number): Method => ({ values, returns: 'nothing', isPure: false });
const transact: Method = { values: 1, returns: 'value', isPure: false };

/** The methods that are recorded by default: those of the built-in models, and transactions. */
export const builtInMethods: ReadonlyMap<string, Method> = new Map<string, Method>([
  ['read', look(0)],
  ['get', look(0)],
  ['contains', look(1)],
  ['write', change(1)],
  ['put', change(1)],
  ['delete', change(0)],
  ['cas', { values: 2, returns: 'swapped', isPure: false }],
  ['append', change(1)],
  ['add', change(1)],
  ['remove', change(1)],
  ['enqueue', change(1)],
  ['dequeue', { values: 0, returns: 'value', isPure: false }],
  ['acquire', change(0)],
  ['release', change(0)],
  ['transact', transact],
]);

/** For a custom model's methods, all arguments and the result are recorded. */
export const ownMethod: Method = {
  values: Number.POSITIVE_INFINITY,
  returns: 'value',
  isPure: false,
};

/** The fields that the invocation and the completion of a call share. */
export type Call = Pick<RecordedEvent, 'f' | 'key' | 'value'>;

/** How a call ended. */
export type Completion = Pick<RecordedEvent, 'type' | 'value' | 'error'>;

/**
 * Converts the arguments of a call to event fields. The first argument is the key, as in
 * `enqueue('q', 5)`. A built-in method may be called without the key, as in `enqueue(5)`.
 *
 * @returns null if the call is not to be recorded, like a `transact` that takes a function
 */
export function toCall(f: string, method: Method, args: readonly unknown[]): Call | null {
  if (method === transact) return areSteps(args[0]) ? { f: TXN, value: copyAsJson(args[0]) } : null;
  const hasKey = method === ownMethod || args.length > method.values;
  const [key, ...others] = hasKey ? args : [undefined, ...args];
  const values = others.slice(0, method.values).map(copyAsJson);
  const [value] = values;
  return {
    f,
    ...(key === undefined ? {} : { key: formatKey(key) }),
    ...(value === undefined ? {} : { value: values.length === 1 ? value : values }),
  };
}

/**
 * Returns the completion of a call that returned `answer`.
 *
 * @throws TypeError if the answer is not JSON, or if a cas did not return a boolean
 */
export function toCompletion({ returns }: Method, answer: unknown): Completion {
  if (returns === 'nothing') return { type: 'ok' };
  if (returns === 'value') return { type: 'ok', value: copyAsJson(answer) };
  if (typeof answer !== 'boolean') {
    const expected = 'true if the value was swapped, or false if another value was found';
    throw new TypeError(`expected cas to return ${expected}, got ${String(answer)}`);
  }
  return answer ? { type: 'ok' } : { type: 'fail', error: 'mismatch' };
}

/**
 * Returns the completion of a call that threw. The outcome is unknown (`info`), unless the method
 * is read-only or the error has `definite: true`.
 */
export function toFailure({ isPure }: Method, error: unknown): Completion {
  const isDefinite =
    (error as { readonly definite?: unknown } | null | undefined)?.definite === true;
  const text = error instanceof Error ? error.message : String(error);
  return { type: isDefinite || isPure ? 'fail' : 'info', error: text };
}

/** Converts a key to a string. Different lists and objects give different strings. */
function formatKey(key: unknown): string {
  const hasParts = typeof key === 'object' && key !== null;
  const isJson = hasParts && (Array.isArray(key) || isPlainObject(key));
  return isJson ? String(jsonKey(copyAsJson(key))) : String(key);
}

/** Copies a value as JSON, because the client or the store may mutate it later. */
function copyAsJson(value: unknown): Json {
  if (value === undefined || value === null) return null;
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return value;
  return JSON.parse(JSON.stringify(value, replaceNonJson)) as Json;
}

/**
 * A replacer for `JSON.stringify`. Converts a BigInt to a number or a string, and a `Map` or `Set`
 * to a sorted list.
 */
function replaceNonJson(_name: string, value: unknown): unknown {
  if (typeof value === 'bigint') {
    const number = Number(value);
    return Number.isSafeInteger(number) ? number : String(value);
  }
  if (!(value instanceof Map || value instanceof Set)) return value;
  const entries = [...value].map(
    (element) => [String(jsonKey(copyAsJson(element))), element] as const,
  );
  return entries.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, element]) => element);
}
