import type { Json } from '../../core/history/event.ts';
import type { Paired } from '../../core/history/paired.ts';
import { listReadings } from '../../core/models/answer-readings.ts';
import { namedModels, withInitialValues } from '../../core/models/index.ts';
import { findInitialValue } from '../../core/models/unknown-start.ts';
import { limitSteps } from '../../core/search/budget.ts';
import { recallDeadline } from '../../core/search/deadline.ts';
import { engines } from '../../faster/engines/index.ts';
import { Memory } from '../../memory.ts';
import type { Counterexample } from '../../result.ts';
import { takePrefix } from '../counterexample/history-until.ts';
import { hasNoOrder, MAX_FOR_ALL_ORDERS } from '../counterexample/try-all-orders.ts';
import { decidePart } from '../strategies/searches.ts';
import { indexObjects, splitIntoObjects } from './objects.ts';

/** This many steps take far less than a second. */
const MAX_STEPS = 200_000;
const MEMORY_BYTES = 64 * 1024 ** 2;

/** A violation, with its culprits if they are known. */
type WrongAnswer = Pick<Counterexample, 'key' | 'violatingOperation'> &
  Partial<Pick<Counterexample, 'culprits'>>;

/**
 * Returns an initial value that would make the violation disappear. Only the history up to the
 * violating operation's return is checked.
 *
 * @param name the name of the model that found the violation
 * @returns undefined if there is no such value, or if the search runs out of steps or time
 */
export function findExplainingValue(
  history: Paired,
  name: string,
  violation: WrongAnswer,
): Json | undefined {
  const { key, violatingOperation, culprits = [] } = violation;
  const deadline = recallDeadline(violation);
  const known = namedModels.find((candidate) => candidate.name === name);
  if (known?.possibleInitialValues === undefined || !deadline.hasTime()) return undefined;
  const model = withInitialValues(known, 'any');
  const reading = listReadings(history, model)[0] ?? history;
  if (culprits.length <= MAX_FOR_ALL_ORDERS) {
    // The culprits usually contradict each other whatever the key began with.
    const { table } = reading;
    const few = table.pick(Int32Array.from(culprits, (id) => table.ids.indexOf(id)).sort());
    const [object] = splitIntoObjects({ ...reading, table: few }, model);
    if (object !== undefined && hasNoOrder(object.candidates.list, model)) return undefined;
  }
  const { keys, getObject } = indexObjects(reading, model);
  if (!keys.includes(key)) return undefined;
  const rows = getObject(keys.indexOf(key)).candidates;
  const position = rows.ids.subarray(0, rows.length).indexOf(violatingOperation);
  // Each operation before the wrong answer takes at least one step.
  if (position < 0 || position > MAX_STEPS) return undefined;
  const operations = takePrefix(rows.list, rows.at(position).returnAt, model);
  const subject = { key, operations, clock: history.clock };
  const context = { model, engines, memory: new Memory(MEMORY_BYTES) };
  const outcome = deadline.spend((hasTime) =>
    decidePart({ subject, context, hasTime }, operations, limitSteps(MAX_STEPS, hasTime)),
  );
  if (outcome?.kind !== 'order') return undefined;
  const byId = new Map(operations.map((operation) => [operation.id, operation]));
  return findInitialValue(
    known,
    outcome.order.flatMap((id) => byId.get(id) ?? []),
  );
}
