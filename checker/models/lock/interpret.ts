import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Meaning, Operation } from '../../history/operation.ts';
import { findingOf } from '../failures.ts';
import { isZero, unknownOperation } from '../objections.ts';

export const LOCK_OPERATIONS: readonly string[] = ['acquire', 'release'];

const ALIASES: ReadonlyMap<string, string> = new Map([
  ['lock', 'acquire'],
  ['unlock', 'release'],
]);

/** `lock` and `unlock` are other names for `acquire` and `release`. */
export function nameLockOperation(operation: Operation): Meaning {
  const f = ALIASES.get(operation.f);
  return f === undefined ? operation : { f, outcome: operation.outcome, output: operation.output };
}

/**
 * What an operation on a lock means. An acquire that failed because somebody held the lock, and a
 * release that failed because the process did not hold it, become `mismatch`: they say something
 * about the lock.
 */
export function interpretLock(operation: Operation): Meaning {
  const meaning = nameLockOperation(operation);
  const f = meaning.f ?? operation.f;
  const isRefused = findingOf(operation) === (f === 'acquire' ? 'locked' : 'not held');
  return isRefused ? { f, outcome: 'mismatch', output: undefined } : meaning;
}

/**
 * Objects to what the models of locks do not know. The answer may have any value, such as a token.
 * The call may have one only if the answer says more: `"a1"`, then `{"uid":"a1","fence":3}`.
 * Otherwise it could name a lock.
 */
export function objectionToLock(operation: Operation): string | null {
  const { f, input, output, outcome } = operation;
  const unknown = unknownOperation(operation, LOCK_OPERATIONS);
  if (unknown !== null || outcome !== 'ok') return unknown;
  if (output === false) {
    return `expected the ok of ${f} to mean that it succeeded, got false; write fail if it did not`;
  }
  if (isZero(input) || isMap(output)) return null;
  return `expected the invoke of ${f} to carry no value, got ${JSON.stringify(input)}; if it names the lock, write it as key`;
}

function isMap(value: Json | undefined): boolean {
  return typeof value === 'object' && value !== null && !isList(value);
}
