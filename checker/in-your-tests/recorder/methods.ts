import type { Json, RecordedEvent } from '../../core/history/event.ts';
import { isPlainObject, jsonKey } from '../../core/history/json.ts';
import { areSteps, TXN } from '../../core/history/steps.ts';
import { parseFlag } from '../../core/models/answer-meanings.ts';
import { KNOWN_OPERATIONS } from '../../core/models/known-operations.ts';
import type { OperationSpec } from '../../core/models/operation-table.ts';

/** Describes how calls of a client's method are recorded. */
export interface Method extends Pick<OperationSpec, 'answer' | 'isReadOnly'> {
  /** The name of the operation. */
  readonly f: string;
  /** How many arguments after the key are recorded as the input. Later arguments are ignored. */
  readonly arguments: number;
  /** True if the user named the method, for a custom model. */
  readonly isOwn?: boolean;
}

const transact: Method = { f: TXN, arguments: 1, answer: 'value', isReadOnly: false };

/** The operations of the built-in models, also in camel case, and transactions. */
export const DEFAULT_METHODS: ReadonlyMap<string, Method> = listDefaultMethods();

function listDefaultMethods(): Map<string, Method> {
  const methods = new Map([['transact', transact]]);
  for (const [f, spec] of KNOWN_OPERATIONS) {
    const camelCase = f.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    for (const name of [f, camelCase]) methods.set(name, { ...spec, f });
  }
  return methods;
}

/** For a custom model's methods, all arguments and the result are recorded. */
export function describeOwnMethod(f: string): Method {
  return {
    f,
    arguments: Number.POSITIVE_INFINITY,
    answer: 'value',
    isReadOnly: false,
    isOwn: true,
  };
}

/**
 * Whether the operation is another name or form of a basic one, as `lock` and `drain` are. Clients
 * use such names for other purposes too, so the call counts only if the model has the operation.
 */
export function isVariant({ f, isOwn }: Method): boolean {
  const spec = isOwn === true ? undefined : KNOWN_OPERATIONS.get(f);
  return (spec?.aliasOf ?? spec?.formOf ?? spec?.isTranslated) !== undefined;
}

/**
 * Whether the method may return anything, as a `put` may. The whole history decides what that
 * means.
 */
export function hasOptionalAnswer({ answer }: Method): boolean {
  return answer === 'none' || answer === 'changed' || answer === 'granted';
}

/** The fields that the invocation and the completion of a call share. */
export type Call = Pick<RecordedEvent, 'f' | 'key' | 'value'>;

/** How a call ended. */
export type CallEnding = Pick<RecordedEvent, 'type' | 'value' | 'error'>;

/**
 * Converts the arguments of a call to event fields. The first argument is the key, as in
 * `enqueue('q', 5)`. A built-in method may be called without the key, as in `enqueue(5)`.
 *
 * @returns null if the call is not to be recorded, like a `transact` that takes a function
 */
export function toCall(method: Method, args: readonly unknown[]): Call | null {
  const { f } = method;
  if (method === transact) return areSteps(args[0]) ? { f, value: copyAsJson(args[0]) } : null;
  const hasKey = method.isOwn === true || args.length > method.arguments;
  const [key, ...others] = hasKey ? args : [undefined, ...args];
  const values = others.slice(0, method.arguments).map(copyAsJson);
  const [value] = values;
  return {
    f,
    ...(key !== undefined && { key: formatKey(key) }),
    ...(value !== undefined && { value: values.length === 1 ? value : values }),
  };
}

/**
 * Returns the completion of a call that returned `answer`.
 *
 * @throws TypeError if the answer is not JSON, or if a cas returned neither yes nor no
 */
export function toCompletion(method: Method, answer: unknown): CallEnding {
  const isPlainLock = method.answer === 'granted' && !KNOWN_OPERATIONS.get(method.f)?.isTranslated;
  // Unlike a try, an acquire may give up for any reason, so its failure says nothing about the
  // lock.
  if (isPlainLock && answer === false) return { type: 'fail' };
  if (hasOptionalAnswer(method)) return { type: 'ok' };
  if (method.answer !== 'swapped') {
    const value = isVariant(method) ? tryCopy(answer) : copyAsJson(answer);
    return value === undefined ? { type: 'info' } : { type: 'ok', value };
  }
  const hasSwapped = parseFlag(answer);
  if (hasSwapped === undefined) {
    const expected = 'true if the value was swapped, or false if another value was found';
    throw new TypeError(`expected cas to return ${expected}, got ${String(answer)}`);
  }
  return hasSwapped ? { type: 'ok' } : { type: 'fail', error: 'mismatch' };
}

/**
 * Returns the completion of a call that threw. The outcome is unknown (`info`), unless the method
 * is read-only or the error has `definite: true`.
 */
export function toFailure({ isReadOnly }: Method, error: unknown): CallEnding {
  const isDefinite =
    (error as { readonly definite?: unknown } | null | undefined)?.definite === true;
  const text = error instanceof Error ? error.message : String(error);
  return { type: isDefinite || isReadOnly ? 'fail' : 'info', error: text };
}

/** Converts a key to a string. Different lists and objects give different strings. */
function formatKey(key: unknown): string {
  const hasParts = typeof key === 'object' && key !== null;
  const isJson = hasParts && (Array.isArray(key) || isPlainObject(key));
  return isJson ? String(jsonKey(copyAsJson(key))) : String(key);
}

/**
 * Copies an optional answer. Returns undefined for what is no plain data, such as a driver's
 * result.
 */
export function copyOptionalAnswer(answer: unknown): Json | undefined {
  const isInstance =
    typeof answer === 'object' &&
    answer !== null &&
    !Array.isArray(answer) &&
    !isPlainObject(answer);
  return isInstance ? undefined : tryCopy(answer);
}

/** Returns undefined if the value is not JSON. */
function tryCopy(value: unknown): Json | undefined {
  try {
    return copyAsJson(value);
  } catch {
    return undefined;
  }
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
