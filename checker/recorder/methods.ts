import type { Json, RecordedEvent } from '../history/event.ts';
import { isPlainObject, jsonKey } from '../history/json.ts';
import { areSteps, TXN } from '../history/steps.ts';

/** What a method of a client means. */
export interface Method {
  /** How many arguments after the key belong to the operation; later ones are options of the client. */
  readonly values: number;
  /** What it returns: nothing about the object, what it saw, or whether it swapped the value. */
  readonly returns: 'nothing' | 'value' | 'swapped';
  /** Whether it only looks: then it had no effect if it failed. */
  readonly isPure: boolean;
}

const look = (values: number): Method => ({ values, returns: 'value', isPure: true });
const change = (values: number): Method => ({ values, returns: 'nothing', isPure: false });
const transact: Method = { values: 1, returns: 'value', isPure: false };

/** The operations of the built-in models, and transactions. */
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

/** An operation of a user's own model, which may mean anything, whatever its name. */
export const ownMethod: Method = {
  values: Number.POSITIVE_INFINITY,
  returns: 'value',
  isPure: false,
};

/** What invocation and completion of a call have in common. */
export type Call = Pick<RecordedEvent, 'f' | 'key' | 'value'>;

/** How a call ended. */
export type End = Pick<RecordedEvent, 'type' | 'value' | 'error'>;

/**
 * Describes the call of a method with these arguments: the key, then the values. The key is missing if there are only
 * enough arguments for the values, as in `enqueue(5)`.
 *
 * @returns null if the method only has a known name, like a `transact` that takes a function
 */
export function callOf(f: string, method: Method, args: readonly unknown[]): Call | null {
  if (method === transact) return areSteps(args[0]) ? { f: TXN, value: jsonOf(args[0]) } : null;
  const hasKey = method === ownMethod || args.length > method.values;
  const [key, ...others] = hasKey ? args : [undefined, ...args];
  const values = others.slice(0, method.values).map(jsonOf);
  const [value] = values;
  return {
    f,
    ...(key === undefined ? {} : { key: keyOf(key) }),
    ...(value === undefined ? {} : { value: values.length === 1 ? value : values }),
  };
}

/**
 * How a call ended that was answered.
 *
 * @throws TypeError if the answer is no JSON value, or that of a cas is not a boolean
 */
export function endOf({ returns }: Method, answer: unknown): End {
  if (returns === 'nothing') return { type: 'ok' };
  if (returns === 'value') return { type: 'ok', value: jsonOf(answer) };
  if (typeof answer !== 'boolean') {
    const expected = 'true if the value was swapped, or false if another value was found';
    throw new TypeError(`expected cas to return ${expected}, got ${String(answer)}`);
  }
  return answer ? { type: 'ok' } : { type: 'fail', error: 'mismatch' };
}

/** How a call ended that threw. Nobody knows whether a change happened, unless the error says that it did not. */
export function failureOf({ isPure }: Method, error: unknown): End {
  const isDefinite =
    (error as { readonly definite?: unknown } | null | undefined)?.definite === true;
  const text = error instanceof Error ? error.message : String(error);
  return { type: isDefinite || isPure ? 'fail' : 'info', error: text };
}

/** The text of a key. Different lists and objects have different texts. */
function keyOf(key: unknown): string {
  const hasParts = typeof key === 'object' && key !== null;
  const isJson = hasParts && (Array.isArray(key) || isPlainObject(key));
  return isJson ? String(jsonKey(jsonOf(key))) : String(key);
}

/** A copy, because the client or the store may change an object later. */
function jsonOf(value: unknown): Json {
  if (value === undefined || value === null) return null;
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return value;
  return JSON.parse(JSON.stringify(value, asJson)) as Json;
}

/** JSON has no large integers, and would turn every `Map` and `Set` into `{}`. Their order has no meaning. */
function asJson(_name: string, value: unknown): unknown {
  if (typeof value === 'bigint') {
    const number = Number(value);
    return Number.isSafeInteger(number) ? number : String(value);
  }
  if (!(value instanceof Map || value instanceof Set)) return value;
  const members = [...value].map((member) => [String(jsonKey(jsonOf(member))), member] as const);
  return members.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, member]) => member);
}
