import type { Operation } from '../history/operation.ts';

/** What the error of a failed operation says about the object. */
export type FailureMeaning =
  /** The queue was empty. */
  | 'empty'
  /** There was no such key or element. */
  | 'not found'
  /** The key or element already existed. */
  | 'exists'
  /** The key's version was not the expected one. */
  | 'other version'
  /** A cas did not find the expected value. */
  | 'other value'
  /** The operation may have taken effect despite the error. */
  | 'maybe'
  /** Somebody held the lock, or no permit was left. */
  | 'locked'
  /** The process did not hold the lock. */
  | 'not held';

/**
 * Error names that clients and Jepsen tests use. Matching ignores case, spaces, hyphens and
 * underscores, so `KeyNotFound` matches `key-not-found`.
 */
const FINDINGS: ReadonlyMap<string, FailureMeaning> = new Map<string, FailureMeaning>([
  ['empty', 'empty'],
  ['queue-empty', 'empty'],
  ['queue-is-empty', 'empty'],
  ['exhausted', 'empty'],
  ['not-found', 'not found'],
  ['key-not-found', 'not found'],
  ['no-such-key', 'not found'],
  ['errnokey', 'not found'],
  ['key-does-not-exist', 'not found'],
  // HTTP 404 Not Found.
  ['404', 'not found'],
  ['mismatch', 'other value'],
  // HTTP 412 Precondition Failed, and its names in S3, DynamoDB and Azure.
  ['412', 'other value'],
  ['precondition-failed', 'other value'],
  ['conditional-check-failed', 'other value'],
  ['condition-not-met', 'other value'],
  ['errversion', 'other version'],
  ['version-mismatch', 'other version'],
  ['wrong-version', 'other version'],
  ['errmaybe', 'maybe'],
  ['exists', 'exists'],
  ['already-exists', 'exists'],
  ['key-exists', 'exists'],
  ['key-already-exists', 'exists'],
  ['locked', 'locked'],
  ['already-locked', 'locked'],
  ['held', 'locked'],
  ['already-held', 'locked'],
  ['no-permits', 'locked'],
  ['not-held', 'not held'],
  ['not-locked', 'not held'],
  ['not-owner', 'not held'],
  ['not-lock-owner', 'not held'],
]);

/** Matches a failed precondition inside a longer message: `Request failed with status code 412`. */
const FAILED_CONDITION =
  /precondition.?failed|conditional.?check.?failed|\b(?:http|status|code)\W{1,3}412\b/i;

const FINDINGS_BY_NAME = new Map(
  [...FINDINGS].map(([text, finding]) => [normalizeErrorName(text), finding]),
);

/**
 * Returns what an operation reveals about the object by failing, or by returning `false` or 0.
 *
 * @returns null if it reveals nothing, for example if the connection was lost
 */
export function interpretFailure(operation: Operation): FailureMeaning | null {
  const { outcome, output, error } = operation;
  if (outcome === 'ok')
    return output === false || output === 0 ? interpretFalsyAnswer(operation) : null;
  return outcome !== 'fail' || error === undefined ? null : findingInFailure(error);
}

/**
 * Returns what the error of a failed operation reveals about the object, or null. The error
 * `precondition-failed` reveals nothing: a Maelstrom server may send it without comparing values.
 */
export function findingInFailure(error: string): FailureMeaning | null {
  return headOfError(error) === 'precondition-failed' ? null : findingIn(error);
}

function interpretFalsyAnswer({ f, input, output }: Operation): FailureMeaning | null {
  // The answer may simply echo the argument, as in `add(0)` returning 0.
  if (input === output) return null;
  if (f === 'delete' || f === 'remove') return 'not found';
  if (f === 'add') return 'exists';
  return f === 'cas' && output === false ? 'other value' : null;
}

/** Returns what an error message reveals about the object; null if it reveals nothing. */
export function findingIn(error: string): FailureMeaning | null {
  const letters = normalizeErrorName(headOfError(error));
  // Strip the usual prefixes and suffixes, as in `ErrKeyNotFound` and `KeyNotFoundException`.
  const bare = letters.replace(/^err(?:or)?|(?:error|exception)$/g, '');
  return (
    FINDINGS_BY_NAME.get(letters) ??
    FINDINGS_BY_NAME.get(bare) ??
    (FAILED_CONDITION.test(error) ? 'other value' : null)
  );
}

/** Extracts the error's name from a message that also has details. */
export function headOfError(error: string): string {
  // Jepsen often writes a list of a keyword and details: `[:not-found "x"]`.
  // gRPC writes `rpc error: code = NotFound desc = …`.
  const match = /^\[":?([^"]+)"|^\[:([^\s\]]+)|\bcode = (\w+)/.exec(error);
  return match?.[1] ?? match?.[2] ?? match?.[3] ?? error;
}

function normalizeErrorName(text: string): string {
  return text.toLowerCase().replaceAll(/[\s_-]+/g, '');
}
