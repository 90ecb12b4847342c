/**
 * An info operation can always wait until an answer needs it. This file says which ones the pending
 * answers may need.
 */
import type { Json } from '../../../core/history/event.ts';
import { type JsonKey, jsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { getAmount, getSumBefore, showsSum } from '../../../core/models/counter/facts.ts';
import { isBuiltIn } from '../../../core/models/index.ts';
import type { Model } from '../../../core/models/model.ts';
import { isCountedDelete, registerHolding } from '../../../core/models/register/facts.ts';
import type { PendingOperations } from './pending-operations.ts';

/** Info operations, in groups of identical ones. */
type Classes = readonly (readonly Operation[])[];

/** Returns the info operations that are worth trying in a state. */
export type InfoFinder = (state: Json) => Classes;

/** Creates the `InfoFinder` for the orders that must end with `returning`. */
export function createInfoFinder(
  pending: PendingOperations,
  returning: Operation,
  model: Model,
): InfoFinder {
  const all = [...pending.classes];
  if (all.length === 0 || !isBuiltIn(model)) return () => all;
  const answered = pending.slots.filter((slot) => slot !== null);
  if (model.name === 'counter') return findForCounter(all, answered, returning);
  return model.isRegister === true ? findForRegister(all, answered) : () => all;
}

/**
 * An info write(3) is worth trying only if a pending operation expects 3, such as a read of 3 or
 * cas(3, 4). But any write may explain a failed cas, or a delete that found a value.
 */
function findForRegister(all: Classes, answered: readonly Operation[]): InfoFinder {
  const candidates = [...answered, ...all.map(getExample)];
  if (candidates.some(({ f, outcome }) => f === 'append' || outcome === 'mismatch'))
    return () => all;
  const needed = new Set<JsonKey>();
  for (const candidate of candidates) {
    const value = registerHolding.asksFor(candidate);
    if (value !== undefined) needed.add(jsonKey(value));
  }
  const some = all.filter((same) =>
    needed.has(jsonKey(registerHolding.sets(getExample(same)) ?? null)),
  );
  return answered.some(isCountedDelete) ? (state) => (state === null ? all : some) : () => some;
}

/** If all adds have the same sign, an info add must not pass the sum that an answer shows. */
function findForCounter(
  all: Classes,
  answered: readonly Operation[],
  returning: Operation,
): InfoFinder {
  const amounts = [...answered, ...all.map(getExample)].map(getAmount);
  const sign = amounts.some((amount) => amount < 0) ? -1 : 1;
  if (amounts.some((amount) => amount * sign < 0)) return () => all;
  const limit = (showsSum(returning) ? [returning] : answered.filter(showsSum)).reduce(
    (max, operation) => Math.max(max, getSumBefore(operation) * sign),
    Number.NEGATIVE_INFINITY,
  );
  return (sum) => all.filter((same) => (Number(sum) + getAmount(getExample(same))) * sign <= limit);
}

function getExample(same: readonly Operation[]): Operation {
  return same[0] as Operation;
}
