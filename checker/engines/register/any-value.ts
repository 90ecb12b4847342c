import { hasNoOrder, MAX_FOR_ALL_ORDERS } from '../../counterexample/try-all-orders.ts';
import type { Model } from '../../models/model.ts';
import { possibleStarts } from '../../models/unknown-start.ts';
import type { Decision, Subject } from '../engine.ts';
import { zones } from './zones.ts';

/** Each value costs a pass over the history. */
const MAX_VALUES = 64;

/** Lets zones decide a register whose initial value is unknown, with each value that it may have had. */
export function decideFromAnyValue(subject: Subject, model: Model): Decision | null {
  const values = possibleStarts(model, subject.operations) ?? [];
  const violations: Decision[] = [];
  for (const value of values.slice(0, MAX_VALUES)) {
    const decision = zones.decide(subject, value);
    if (decision?.verdict === 'valid') return decision;
    if (decision !== null) violations.push(decision);
  }
  if (violations.length < values.length) return null;
  // The culprits for one value may have an order with another.
  const holdsForAll = (decision: Decision) => {
    const ids = new Set(decision.verdict === 'violation' ? decision.culprits : []);
    const culprits = subject.operations.filter(({ id }) => ids.has(id));
    return culprits.length <= MAX_FOR_ALL_ORDERS && hasNoOrder(culprits, model);
  };
  return violations.find(holdsForAll) ?? null;
}
