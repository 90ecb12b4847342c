import type { Json } from '../history/event.ts';
import type { Operation } from '../history/operation.ts';
import { fixesValue } from './growing-states.ts';
import type { Model, Violation } from './model.ts';
import { askModel, explainWith, type Phrase } from './phrase.ts';
import { operation } from './state-operations.ts';

/**
 * How many initial values to try, by default, if the real one is unknown. The search may try more
 * if it has the memory.
 */
const MAX_INITIAL_VALUES = 1_000;

/**
 * Returns the states that a linearization may start from: the model's initial state, or several
 * candidates if the initial value is unknown.
 *
 * @returns null if there are more than `max`
 */
export function possibleStarts(
  model: Model,
  operations: readonly Operation[],
  max: number = MAX_INITIAL_VALUES,
): readonly Json[] | null {
  if (model.isInitialUnknown !== true) return [model.init()];
  return model.possibleInitialValues?.(operations, max) ?? null;
}

/** Returns a variant of a built-in model whose initial value is unknown. */
export function withUnknownInitialValue(model: Model): Model {
  // These hints assume a single known initial state.
  const { states: _, simplify: __, findImpossibleAnswer: ___, ...rest } = model;
  return {
    ...rest,
    isInitialUnknown: true,
    firstWrong: (order) => {
      const isRight = findInitialValue(model, order) !== undefined;
      return isRight ? null : (model.firstWrong?.(order) ?? null);
    },
    explain: explainWith((violation) => explainFromAnyValue(model, violation)),
  };
}

/** Finds an initial value that makes this order valid; undefined if there is none. */
export function findInitialValue(model: Model, order: Iterable<Operation>): Json | undefined {
  const first: Operation[] = [];
  for (const { f, input, output, outcome } of order) {
    const at = first.length;
    // An info operation that appears in the order did take effect, so treat it as `ok`.
    const happened = outcome === 'info' ? 'ok' : outcome;
    const sample: Operation = {
      ...operation(f, input, output),
      outcome: happened,
      callAt: at,
      returnAt: at,
    };
    first.push(sample);
    if (fixesValue(sample)) break;
  }
  const values = model.possibleInitialValues?.(first, MAX_INITIAL_VALUES) ?? [];
  return values.find((value) => model.firstWrong?.(order, value) === null);
}

/**
 * Explains a violation when the initial value is unknown. The explanation assumes the most
 * favorable case: if the violating operation read 7, it assumes that the object started as 7.
 */
function explainFromAnyValue(model: Model, violation: Violation): Phrase | null {
  const { operations, violatingOperation } = violation;
  const holding = model.holding?.(operations) ?? null;
  if (holding === null) return null;
  const asked = holding.asksFor(violatingOperation);
  // If `cas(1, 2)` failed, assume any initial value other than 1. The cas's own input in a list,
  // `[[1, 2]]`, always differs from the expected value.
  const initialValue = asked === undefined ? [violatingOperation.input ?? null] : asked;
  return askModel(model, { ...violation, initialValue });
}
