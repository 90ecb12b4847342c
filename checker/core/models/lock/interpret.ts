import type { Json } from '../../history/event.ts';
import { isMap } from '../../history/json.ts';
import type { Meaning, Operation } from '../../history/operation.ts';
import { parseYesNo } from '../answer-meanings.ts';
import { findingIn, interpretFailure } from '../failures.ts';
import { isZeroValue, rejectUnknownOperation } from '../objections.ts';
import { LOCK_OPERATIONS } from './operations.ts';

/** Turns every operation into an `acquire` or a `release`. A try that answered no has failed. */
export function nameLockOperation(operation: Operation): Meaning {
  const { outcome, output } = operation;
  const f = LOCK_OPERATIONS.get(operation.f)?.aliasOf ?? operation.f;
  if (f !== 'try-acquire') return f === operation.f ? operation : { f, outcome, output };
  return parseYesNo(output) === false
    ? { f: 'acquire', outcome: 'fail', output: undefined }
    : { f: 'acquire', outcome, output };
}

/**
 * Interprets lock errors. An acquire that failed with `locked`, or a release that failed with
 * `not-held`, reveals the lock's state. The operation gets the outcome `mismatch`, like a failed
 * cas: it changed nothing, but the checker must explain its answer. So does a `try-acquire` that
 * answered no.
 */
export function interpretLock(operation: Operation): Meaning {
  const meaning = nameLockOperation(operation);
  const f = meaning.f ?? operation.f;
  const answeredNo = meaning.outcome !== operation.outcome;
  const isRefused =
    answeredNo || interpretFailure(operation) === (f === 'acquire' ? 'locked' : 'not held');
  return isRefused ? { f, outcome: 'mismatch', output: undefined } : meaning;
}

/**
 * Returns an error message if a lock operation is malformed, or else null. An acquire or a release
 * takes no value. If it has one, that is probably the lock's name, which belongs in `key`.
 */
export function validateLockOperation(operation: Operation): string | null {
  const { f, input, output, outcome } = operation;
  const unknown = rejectUnknownOperation(operation, LOCK_OPERATIONS);
  if (unknown !== null || outcome !== 'ok') return unknown;
  if (isDenial(output)) {
    return `expected the ok of ${f} to mean that it succeeded, got ${JSON.stringify(output)}; write fail if it did not`;
  }
  if (isZeroValue(input) || isMap(output)) return null;
  return `expected the invoke of ${f} to carry no value, got ${JSON.stringify(input)}; if it names the lock, write it as key`;
}

/** True for `false`, and for the name of an error such as `not-owner`. */
function isDenial(answer: Json | undefined): boolean {
  if (typeof answer !== 'string') return answer === false;
  // These words can also describe the lock after the operation has succeeded.
  return !/^:?(?:locked|held|not.?locked|not.?held)$/i.test(answer) && findingIn(answer) !== null;
}
