import { explainHolding } from '../lock/explain.ts';
import type { Violation } from '../model.ts';
import { wordViolation } from '../wording.ts';
import { tokenOf } from './token.ts';

/** Explains a token that did not grow, or what any lock forbids. Null if there is no proof. */
export function explainFencedLock(violation: Violation): string | null {
  return explainToken(violation) ?? explainHolding(violation);
}

/** Before this acquire was called, another one had got a token that is not smaller. */
function explainToken(violation: Violation): string | null {
  const { operations, violatingOperation: acquire } = violation;
  const token = tokenOf(acquire);
  if (token === null) return null;
  const earlier = operations.find(
    (one) =>
      one.outcome === 'ok' && one.returnAt < acquire.callAt && (tokenOf(one) ?? token - 1) >= token,
  );
  if (earlier === undefined) return null;
  const say = wordViolation(violation, 'the lock', earlier.returnAt);
  return `process ${acquire.process} got the fencing token ${token} ${say.when(acquire)}, but process ${earlier.process} had already got ${tokenOf(earlier)} at ${say.at(earlier.returnAt)}, and tokens must grow`;
}
