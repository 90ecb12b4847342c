import type { Json } from '../history/event.ts';
import type { Operation } from '../history/operation.ts';
import { fixesValue } from './growing-states.ts';
import type { Model, Violation } from './model.ts';
import { operation } from './state-operations.ts';

/** More initial values than this are left to the search, which has a limit of memory for them. */
const MAX_STARTS = 1_000;

/**
 * The states from which an order of these operations may begin: the model's first state, or several if that is unknown.
 *
 * @returns null if there are more than `max`
 */
export function possibleStarts(
  model: Model,
  operations: readonly Operation[],
  max: number = MAX_STARTS,
): readonly Json[] | null {
  if (model.isInitialUnknown !== true) return [model.init()];
  return model.possibleInitialValues?.(operations, max) ?? null;
}

/** @param model a built-in one with `possibleInitialValues` */
export function startAnywhere(model: Model): Model {
  // These depend on one first state.
  const { states: _, simplify: __, ...rest } = model;
  return {
    ...rest,
    isInitialUnknown: true,
    firstWrong: (order) => {
      const isRight = findInitialValue(model, order) !== undefined;
      return isRight ? null : (model.firstWrong?.(order) ?? null);
    },
    explain: (violation) => explainFromAnyValue(model, violation),
  };
}

/** An initial value with which every answer in this order is right; undefined if there is none. */
export function findInitialValue(model: Model, order: Iterable<Operation>): Json | undefined {
  const first: Operation[] = [];
  for (const { f, input, output, outcome } of order) {
    const at = first.length;
    // In an order, nothing overlaps, and everything has happened.
    const happened = outcome === 'info' ? 'ok' : outcome;
    const one: Operation = {
      ...operation(f, input, output),
      outcome: happened,
      callAt: at,
      returnAt: at,
    };
    first.push(one);
    if (fixesValue(one)) break;
  }
  const values = model.possibleInitialValues?.(first, MAX_STARTS) ?? [];
  return values.find((value) => model.firstWrong?.(order, value) === null);
}

/** A proof for a single value holds for all others, if that value suits the wrong answer best. */
function explainFromAnyValue(model: Model, violation: Violation): string | null {
  const { operations, violatingOperation } = violation;
  const holding = model.holding?.(operations) ?? null;
  if (holding === null) return null;
  const asked = holding.asksFor(violatingOperation);
  // A cas that failed its comparison is suited by any other value.
  const initialValue = asked === undefined ? [violatingOperation.input ?? null] : asked;
  return model.explain?.({ ...violation, initialValue }) ?? null;
}
