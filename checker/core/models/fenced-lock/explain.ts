import { explainHolding } from '../lock/explain.ts';
import type { Violation } from '../model.ts';
import { aside, asProof, type Phrase, phrase } from '../phrase.ts';
import { canProve, nameProcess, wordViolation } from '../wording.ts';
import { readToken } from './token.ts';

/**
 * Explains a token that did not increase, or an impossible acquire or release. Returns null if it
 * finds no explanation.
 */
export function explainFencedLock(violation: Violation): Phrase | null {
  return explainToken(violation) ?? explainHolding(violation);
}

/** Explains an acquire whose token is not larger than the token of an acquire that precedes it. */
function explainToken(violation: Violation): Phrase | null {
  const { operations, violatingOperation: acquire } = violation;
  const token = readToken(acquire);
  if (token === null) return null;
  const earlier = operations.find(
    (operation) =>
      operation.outcome === 'ok' &&
      canProve(violation, operation) &&
      operation.returnAt < acquire.callAt &&
      (readToken(operation) ?? token - 1) >= token,
  );
  if (earlier === undefined) return null;
  const say = wordViolation(violation, 'the lock', earlier.returnAt);
  return phrase`${nameProcess(acquire)} got the fencing token ${token} ${say.when(acquire)}, but ${nameProcess(earlier)} had already got ${readToken(earlier)} ${aside(`at ${say.at(earlier.returnAt)}`)}${asProof(', and ', 'tokens must grow')}`;
}
