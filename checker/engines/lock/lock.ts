import type { Operation } from '../../history/operation.ts';
import type { Decision, Engine, Subject } from '../engine.ts';
import { findCriticalSections, orderSections } from './critical-sections.ts';
import { collectRefusalCulprits, expandToCutPoints, findNonAlternatingRun } from './culprits.ts';
import { findHolds, type Hold, RefusedOperations } from './hold.ts';

/**
 * Decides locks, in O(n log n). Critical sections cannot overlap, so the engine first orders them.
 * Then it chooses their start and end times to fit the refused operations. A refused acquire must
 * find the lock held, and a refused release must come while its process is not the holder.
 */
export const lockEngine: Engine = { name: 'lock', models: ['lock'], decide };

function decide({ operations }: Subject): Decision | null {
  const found = findCriticalSections(operations);
  if (found === null) return null;
  if ('notAlternating' in found) {
    return violation(findNonAlternatingRun(found.notAlternating) ?? found.notAlternating);
  }
  const early = found.sections.find(
    ({ acquire, release }) => release !== null && release.returnAt < acquire.callAt,
  );
  if (early !== undefined) {
    // A release returned before its acquire was called. Blame all operations of the process,
    // because the pairing of releases with acquires depends on all of them.
    const { process } = early.acquire;
    const own = operations.filter((one) => one.process === process && one.outcome !== 'mismatch');
    return violation(own);
  }
  const ordered = orderSections(found.sections);
  if ('conflict' in ordered) {
    return violation(
      ordered.conflict.flatMap(({ section }) => expandToCutPoints(operations, section)),
    );
  }
  const refused = new RefusedOperations(operations);
  const result = findHolds(ordered.order, refused, found.spare);
  if ('unexplained' in result) {
    return violation(collectRefusalCulprits(operations, refused, result));
  }
  const order = buildLinearization(result.holds, refused.all);
  return { verdict: 'valid', order: order.map(({ id }) => id) };
}

function violation(culprits: readonly Operation[]): Decision {
  return { verdict: 'violation', culprits: culprits.map(({ id }) => id), explanation: null };
}

/**
 * Builds the linearization. Each refused acquire or release goes to the earliest position at which
 * the lock would refuse it.
 *
 * @param refused in call order
 */
function buildLinearization(
  holds: readonly Hold[],
  refused: readonly Operation[],
): readonly Operation[] {
  const order: Operation[] = [];
  let next = 0;
  for (const { section, from, until } of holds) {
    const { acquire, release } = section;
    const [during, after]: [Operation[], Operation[]] = [[], []];
    for (; next < refused.length; next++) {
      const one = refused[next] as Operation;
      if (one.callAt > until) break;
      if (one.f === 'acquire') during.push(one);
      else if (one.callAt <= from) order.push(one);
      else (one.process === acquire.process ? after : during).push(one);
    }
    order.push(acquire);
    for (const one of during) order.push(one);
    if (release !== null) order.push(release);
    for (const one of after) order.push(one);
  }
  return order.concat(refused.slice(next));
}
