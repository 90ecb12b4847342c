import { takePrefix } from '../counterexample/history-until.ts';
import { runSearch } from '../counterexample/refute.ts';
import { askEngines, engines } from '../engines/index.ts';
import type { Json } from '../history/event.ts';
import type { Paired } from '../history/paired.ts';
import { namedModels, withInitialValues } from '../models/index.ts';
import { findInitialValue } from '../models/unknown-start.ts';
import type { Counterexample } from '../result.ts';
import { splitIntoObjects } from './objects.ts';

/** The step limit for `findExplainingValue`. This many steps take far less than a second. */
const MAX_STEPS = 200_000;
const MEMORY_BYTES = 64 * 1024 ** 2;

/**
 * Returns an initial value that would make the violation disappear. Only the history up to the
 * violating operation's return is checked.
 *
 * @param name the name of the model that found the violation
 * @returns undefined if there is no such value, or if the search runs out of steps
 */
export function findExplainingValue(
  history: Paired,
  name: string,
  { key, violatingOperation }: Pick<Counterexample, 'key' | 'violatingOperation'>,
): Json | undefined {
  const known = namedModels.find((one) => one.name === name);
  if (known?.possibleInitialValues === undefined) return undefined;
  const model = withInitialValues(known, 'any');
  const all =
    splitIntoObjects(history, model).find((one) => one.key === key)?.candidates.list ?? [];
  const wrong = all.find(({ id }) => id === violatingOperation);
  if (wrong === undefined) return undefined;
  const operations = takePrefix(all, wrong.returnAt, model);
  const subject = { key, operations, clock: history.clock };
  const decision = askEngines(subject, model, engines)?.decision;
  if (decision?.verdict === 'violation') return undefined;
  const context = {
    model,
    engines,
    subject,
    memoryLimitBytes: MEMORY_BYTES,
    canContinue: () => true,
  };
  const search = decision === undefined ? runSearch(operations, context, MAX_STEPS) : null;
  const order = decision?.order ?? (search?.status === 'found' ? search.order : null);
  if (order === null) return undefined;
  const byId = new Map(operations.map((one) => [one.id, one]));
  return findInitialValue(
    known,
    order.flatMap((id) => byId.get(id) ?? []),
  );
}
