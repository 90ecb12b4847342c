import type { Operation } from '../history/operation.ts';

/** What the error of a failed operation says about the object. */
export type Finding =
  /** There was nothing to dequeue. */
  | 'empty'
  /** There was no such key or element. */
  | 'not found'
  /** There already was one. */
  | 'exists'
  /** The key had another version than expected. */
  | 'other version'
  /** A cas found another value than expected. */
  | 'other value'
  /** It may have happened, although it failed. */
  | 'maybe'
  /** Somebody held the lock, or no permit was left. */
  | 'locked'
  /** The process did not hold the lock. */
  | 'not held';

/** As clients and Jepsen's tests write them, in lower case and with hyphens. `KeyNotFound` is read alike. */
const FINDINGS: ReadonlyMap<string, Finding> = new Map<string, Finding>([
  ['empty', 'empty'],
  ['queue-empty', 'empty'],
  ['queue-is-empty', 'empty'],
  ['exhausted', 'empty'],
  ['not-found', 'not found'],
  ['key-not-found', 'not found'],
  ['no-such-key', 'not found'],
  ['errnokey', 'not found'],
  ['key-does-not-exist', 'not found'],
  // In HTTP.
  ['404', 'not found'],
  ['mismatch', 'other value'],
  // In HTTP, and as S3, DynamoDB and Azure call it.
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

/** Libraries put these into a sentence: `Request failed with status code 412`. */
const FAILED_CONDITION =
  /precondition.?failed|conditional.?check.?failed|\b(?:http|status|code)\W{1,3}412\b/i;

const BY_LETTERS = new Map([...FINDINGS].map(([text, finding]) => [lettersOf(text), finding]));

/**
 * What a failed operation says about the object, or one whose answer is `false` or 0: that it changed nothing. Null if
 * it only says that it did not happen, as after a lost connection.
 */
export function findingOf(operation: Operation): Finding | null {
  const { outcome, output, error } = operation;
  if (outcome === 'ok') return output === false || output === 0 ? findingInAnswer(operation) : null;
  return outcome !== 'fail' || error === undefined ? null : findingInFailure(error);
}

/**
 * What the error of a `fail` says about the object. Maelstrom ignores a `precondition-failed`, so a node that passes its
 * tests may send one without having compared anything.
 */
export function findingInFailure(error: string): Finding | null {
  return headOfError(error) === 'precondition-failed' ? null : findingIn(error);
}

function findingInAnswer({ f, input, output }: Operation): Finding | null {
  // It may repeat the value of the call.
  if (input === output) return null;
  if (f === 'delete' || f === 'remove') return 'not found';
  if (f === 'add') return 'exists';
  return f === 'cas' && output === false ? 'other value' : null;
}

/** What an error says about the object; null if it says nothing. */
export function findingIn(error: string): Finding | null {
  const letters = lettersOf(headOfError(error));
  // Languages add what it is: `ErrKeyNotFound`, `KeyNotFoundException`.
  const bare = letters.replace(/^err(?:or)?|(?:error|exception)$/g, '');
  return (
    BY_LETTERS.get(letters) ??
    BY_LETTERS.get(bare) ??
    (FAILED_CONDITION.test(error) ? 'other value' : null)
  );
}

/** The word that says what an error is, without its details. */
export function headOfError(error: string): string {
  // Jepsen often writes a list of a keyword and details: `[:not-found "x"]`.
  // gRPC writes `rpc error: code = NotFound desc = …`.
  const match = /^\[":?([^"]+)"|^\[:([^\s\]]+)|\bcode = (\w+)/.exec(error);
  return match?.[1] ?? match?.[2] ?? match?.[3] ?? error;
}

function lettersOf(text: string): string {
  return text.toLowerCase().replaceAll(/[\s_-]+/g, '');
}
