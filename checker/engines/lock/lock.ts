import type { Operation } from '../../history/operation.ts';
import type { Decision, Engine, Subject } from '../engine.ts';
import { findCriticalSections } from './critical-sections.ts';
import { culpritsAround, firstNotAlternating, operationsAround } from './culprits.ts';
import { findHolds } from './hold.ts';
import { linearizationOf } from './linearization.ts';
import { orderSections } from './order-sections.ts';
import { RefusedOperations } from './refused.ts';

/**
 * Decides locks, in O(n log n). Only refused operations can happen between an acquire and its release, so the
 * critical sections are ordered first. Then the times at which they begin and end are chosen so that they explain
 * the refused operations.
 */
export const lockEngine: Engine = { name: 'lock', models: ['lock'], decide };

function decide({ operations }: Subject): Decision | null {
  const found = findCriticalSections(operations);
  if (found === null) return null;
  if ('notAlternating' in found) {
    return violation(firstNotAlternating(found.notAlternating) ?? found.notAlternating);
  }
  const early = found.sections.find(
    ({ acquire, release }) => release !== null && release.returnAt < acquire.callAt,
  );
  if (early !== undefined) {
    // Only all operations of the process show which release belongs to which acquire.
    const { process } = early.acquire;
    const own = operations.filter((one) => one.process === process && one.outcome !== 'mismatch');
    return violation(own);
  }
  const ordered = orderSections(found.sections);
  if ('conflict' in ordered) {
    return violation(
      ordered.conflict.flatMap(({ section }) => operationsAround(operations, section)),
    );
  }
  const refused = new RefusedOperations(operations);
  const result = findHolds(ordered.order, refused, found.spare);
  if ('unexplained' in result) {
    return violation(culpritsAround(operations, refused, result));
  }
  const order = linearizationOf(result.holds, refused.all);
  return { verdict: 'valid', order: order.map(({ id }) => id) };
}

function violation(culprits: readonly Operation[]): Decision {
  return { verdict: 'violation', culprits: culprits.map(({ id }) => id), explanation: null };
}
