import type { Paired } from '../../../checker/history/paired.ts';
import { partOf } from '../../../checker/history/visible.ts';
import { modelOf } from '../../../checker/models/index.ts';
import { interpret } from '../../../checker/models/interpret.ts';
import { type Model, REFUSED } from '../../../checker/models/model.ts';
import type { ReportedOperation } from './operations.ts';

const MAX_LENGTH = 300;

/**
 * Adds what the model says about each operation, and about the state that it leads to.
 *
 * @param orders for each object, the ids in the order that explains most answers
 */
export function addModelWords(
  operations: readonly ReportedOperation[],
  { table }: Paired,
  orders: readonly (readonly number[])[],
  given: Model,
): readonly ReportedOperation[] {
  if (given.describeOperation === undefined && given.describeState === undefined) return operations;
  const model = modelOf(given);
  const byId = new Map(table.list.map((one) => [one.id, interpret(model, one)]));
  const states = new Map<number, string>();
  for (const order of model.describeState === undefined ? [] : orders) {
    let state = model.init();
    for (const id of order) {
      const operation = byId.get(id);
      const next = operation === undefined ? REFUSED : model.step(state, operation);
      // The order of a counterexample may cover only a part of the history.
      if (next === REFUSED) break;
      state = next;
      states.set(id, callSafely(() => model.describeState?.(next)) ?? '');
    }
  }
  return operations.map((one) => {
    const operation = byId.get(one.index);
    const text = operation && callSafely(() => model.describeOperation?.(operation));
    return { ...one, text, state: states.get(one.index) };
  });
}

/** A mistake in the wording must not cost the user the page. */
function callSafely(describe: () => string | undefined): string | undefined {
  try {
    const text = describe();
    return text === undefined ? undefined : shorten(String(text));
  } catch (error) {
    return shorten(`(the model failed to describe this: ${(error as Error | null)?.message})`);
  }
}

function shorten(text: string): string {
  return text.length > MAX_LENGTH ? `${partOf(text, 0, MAX_LENGTH)}…` : text;
}
