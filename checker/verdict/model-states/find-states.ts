import type { Paired } from '../../core/history/paired.ts';
import { listReadings } from '../../core/models/answer-readings.ts';
import { modelOfKey } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import type { ModelStates } from '../../states.ts';
import { splitIntoObjects } from '../partition/objects.ts';
import { type KnownOrder, type ModelObject, OrderFinder } from './orders.ts';
import { findPossibilities } from './possibilities.ts';

export const NO_STATES: ModelStates = { orders: [], possibilities: null };
/** In longer histories, nobody follows the order, and it would make a page much larger. */
export const MAX_ORDERED = 200_000;

/** A counterexample, as a verdict keeps it. */
export interface StoredViolation {
  readonly key: string | null;
  readonly violatingOperation: number;
  readonly partialLinearization: readonly number[];
  readonly conflictingOperations?: readonly number[];
}

/**
 * Finds the states that a page shows. Objects without a known order are checked again, within a
 * fixed number of steps and while there is time. Never throws: a page can do without states.
 *
 * @param model as `modelOf` returns it
 * @param known by key. Null leaves an object out
 * @param first the violation that the page leads with
 */
export function findStates(
  history: Paired,
  model: Model,
  known: ReadonlyMap<string | null, KnownOrder | null>,
  first: StoredViolation | undefined,
  hasTime: () => boolean,
): ModelStates {
  const hasOrders = history.table.length <= MAX_ORDERED;
  if (!hasOrders && first === undefined) return NO_STATES;
  const objects = attempt(() => listObjects(history, model)) ?? [];
  const broken = objects.find(({ key }) => key === first?.key);
  const finder = new OrderFinder(hasTime);
  const findOrder = (object: ModelObject) => {
    const facts = known.get(object.key);
    return hasOrders && facts !== null ? attempt(() => finder.find(object, facts ?? {})) : null;
  };
  // The object with the violation gets the budget first.
  const leading = broken && findOrder(broken);
  const orders = objects.flatMap(
    (object) => (object === broken ? leading : findOrder(object)) ?? [],
  );
  if (first === undefined || broken === undefined) return { orders, possibilities: null };
  const { conflictingOperations: culprits = [], violatingOperation } = first;
  const possibilities = attempt(() =>
    findPossibilities(broken, culprits, violatingOperation, hasTime),
  );
  return { orders, possibilities };
}

/** Like `findStates`, for a verdict, which keeps only the orders of its violations. */
export function findStoredStates(
  history: Paired,
  model: Model,
  violations: readonly StoredViolation[],
  hasTime = (): boolean => true,
): ModelStates {
  const known = violations.map(
    ({ key, partialLinearization: order, violatingOperation }) =>
      [key, { order, violatingOperation }] as const,
  );
  return findStates(history, model, new Map(known), violations[0], hasTime);
}

function listObjects(history: Paired, model: Model): ModelObject[] {
  const [reading, other] = listReadings(history, model);
  // A result does not say which of several readings it is about.
  if (reading === undefined || other !== undefined) return [];
  return splitIntoObjects(reading, model).map(({ key, candidates }) => {
    return { key, clock: history.clock, model: modelOfKey(model, key), candidates };
  });
}

/** A custom model may throw in a state that the check never reached. */
function attempt<T>(find: () => T): T | null {
  try {
    return find();
  } catch {
    return null;
  }
}
