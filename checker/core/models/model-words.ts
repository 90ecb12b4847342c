import type { Operation } from '../history/operation.ts';
import type { Paired } from '../history/paired.ts';
import { partOf } from '../history/visible.ts';
import { modelOf } from './index.ts';
import { interpret } from './interpret.ts';
import { type Model, REFUSED } from './model.ts';
import { aside, askModel, explainWith, phrase } from './phrase.ts';
import { nameProcess, wordViolation } from './wording.ts';

const MAX_LENGTH = 300;

/** What a custom model says about an operation, and about the state that it leads to. */
export interface ModelWords {
  readonly text?: string | undefined;
  readonly state?: string | undefined;
}

/**
 * Asks a model for its words, by the id of the operation.
 *
 * @param orders for each object, the ids in the order that explains most answers
 */
export function collectModelWords(
  { table }: Paired,
  orders: readonly (readonly number[])[],
  given: Model,
): ReadonlyMap<number, ModelWords> {
  if (given.describeOperation === undefined && given.describeState === undefined) return new Map();
  const model = modelOf(given);
  const byId = new Map(table.list.map((operation) => [operation.id, interpret(model, operation)]));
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
  return new Map(
    [...byId].map(([id, operation]) => {
      const text = callSafely(() => model.describeOperation?.(operation));
      return [id, { text, state: states.get(id) }];
    }),
  );
}

/**
 * The same model, which explains a violation with its `describeOperation` if nothing better is
 * known.
 */
export function explainWithOwnWords(model: Model): Model {
  const { describeOperation } = model;
  if (describeOperation === undefined) return model;
  const quote = (operation: Operation) =>
    phrase`'${callSafely(() => describeOperation(operation)) ?? null}' by ${nameProcess(operation)}`;
  return {
    ...model,
    explain: explainWith((violation) => {
      const own = askModel(model, violation);
      if (own !== null) return own;
      const { operations, violatingOperation: wrong } = violation;
      const before = operations
        .filter(({ outcome, returnAt }) => outcome === 'ok' && returnAt < wrong.callAt)
        .sort((a, b) => a.returnAt - b.returnAt)
        .at(-1);
      const say = wordViolation(violation, 'the object', before ?? wrong);
      const text = phrase`no order of the operations on ${say.where} explains ${quote(wrong)} ${say.when(wrong)}`;
      if (before === undefined) return aside(text);
      return aside(
        phrase`${text}. The last answer before its call was ${quote(before)}, at ${say.at(before.returnAt)}`,
      );
    }),
  };
}

/** A mistake in the wording must not cost the user the page. */
export function callSafely(describe: () => string | undefined): string | undefined {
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
