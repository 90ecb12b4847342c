import type { Json } from '../../history/event.ts';
import { isList } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { explainHolding } from '../lock/explain.ts';
import { createOperationBy, LOCK_PARTS } from '../lock/lock.ts';
import { type Model, REFUSED } from '../model.ts';
import { describeWrongType } from '../objections.ts';
import { explainWith } from '../phrase.ts';

/**
 * A semaphore per key, with one permit unless `withInitialValue` sets another number. Only a
 * process that holds a permit can release one. An acquire may fail with the error `no-permits` only
 * while all permits are taken.
 */
export const semaphore: Model<Json> = {
  ...LOCK_PARTS,
  name: 'semaphore',
  describe: 'a semaphore per key with acquire and release, initially with one permit',
  init: (permits = 1) => [permits],
  objectionToInitial: (permits) =>
    Number.isSafeInteger(permits) && Number(permits) > 0
      ? null
      : describeWrongType('the initial value', 'a number of permits from 1', permits),
  step: stepSemaphore,
  firstWrong: verifySemaphoreOrder,
  states: {
    reach: (state) => listHolders(state).map((holder) => createOperationBy(holder, 'acquire')),
    confirm: (state) => {
      const holders = listHolders(state);
      if (holders.length === 0) return [createOperationBy(0, 'acquire')];
      return holders.map((holder) => createOperationBy(holder, 'release'));
    },
  },
  explain: explainWith((violation) =>
    explainHolding(violation, Number(violation.initialValue ?? 1)),
  ),
};

/** The state is `[free permits, ...holders]`. A process is listed once per permit that it holds. */
function stepSemaphore(state: Json, { f, process, outcome }: Operation): Json | typeof REFUSED {
  const [free, ...holders] = isList(state) ? state : [0];
  const at = holders.indexOf(process);
  const isPossible = f === 'acquire' ? Number(free) > 0 : at >= 0;
  if (outcome === 'mismatch') return isPossible ? REFUSED : state;
  if (!isPossible) return REFUSED;
  if (f === 'release') return [Number(free) + 1, ...holders.filter((_, index) => index !== at)];
  return [Number(free) - 1, ...[...holders, process].sort(compare)];
}

function listHolders(state: Json): readonly Json[] {
  return isList(state) ? state.slice(1) : [];
}

/** An arbitrary but fixed sort order, which distinguishes `1` from `"1"`. */
function compare(a: Json, b: Json): number {
  const firstText = JSON.stringify(a);
  const other = JSON.stringify(b);
  return firstText < other ? -1 : firstText > other ? 1 : 0;
}

/**
 * A second implementation of the semaphore, to verify orders. It counts each process's permits.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
function verifySemaphoreOrder(order: Iterable<Operation>, permits: unknown = 1): Operation | null {
  const held = new Map<Operation['process'], number>();
  let free = Number(permits);
  for (const operation of order) {
    const { f, outcome, process } = operation;
    const own = held.get(process) ?? 0;
    const isRefused = f === 'acquire' ? free === 0 : own === 0;
    if (isRefused !== (outcome === 'mismatch')) return operation;
    if (isRefused) continue;
    const change = f === 'acquire' ? 1 : -1;
    held.set(process, own + change);
    free -= change;
  }
  return null;
}
