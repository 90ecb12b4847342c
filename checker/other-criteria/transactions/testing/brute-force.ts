import type { Json } from '../../../core/history/event.ts';
import type { Operation } from '../../../core/history/operation.ts';
import type { TransactionStep } from '../../../core/history/steps.ts';
import type { Consistency } from '../consistency.ts';

/** An operation with the steps that count if it commits. `not` is a read of any other value. */
interface Transaction
  extends Pick<Operation, 'id' | 'process' | 'outcome' | 'callAt' | 'returnAt'> {
  readonly steps: readonly TransactionStep[];
}

type Order = readonly Transaction[];
type IsRegister = (key: Json) => boolean;
type Precedes = (a: Transaction, b: Transaction) => boolean;

const never: Precedes = () => false;
const inSession: Precedes = (a, b) => a.process === b.process && a.id < b.id;
const inRealTime: Precedes = (a, b) => inSession(a, b) || a.returnAt < b.callAt;

/**
 * Tries every commit order, and everything that a transaction may see in it. It shares no code with
 * the checker, and follows the definitions:
 *
 * - Crooks et al., "Seeing is Believing" (2017), for read committed, snapshots and serializability
 * - Cerone et al. (2015), for read atomic
 * - Adya (1999), for read uncommitted
 */
export function hasExecution(
  operations: readonly Operation[],
  consistency: Consistency,
  isRegister: IsRegister,
): boolean {
  const isTimed = ['strict-serializable', 'strong-snapshot-isolation'].includes(consistency);
  const all = operations.map((operation) => toTransaction(operation, isTimed));
  if (consistency === 'read-uncommitted') return hasNoDirtyWrites(all, isRegister);
  const possible = all.filter(({ outcome }) => outcome !== 'fail');
  const sees = (transaction: Transaction, visible: Order) =>
    transaction.steps.every((_, at) => fits(transaction, at, visible, isRegister));
  const readsCommitted = (transaction: Transaction, done: Order) =>
    transaction.steps.every((_, at) =>
      somePrefix(done, (state) => fits(transaction, at, state, isRegister)),
    );
  const hasSnapshot = (precedes: Precedes) =>
    hasOrder(possible, precedes, (transaction, done) =>
      somePrefix(
        done,
        (state) =>
          done
            .slice(state.length)
            .every((it) => !precedes(it, transaction) && !conflicts(it, transaction)) &&
          sees(transaction, state),
      ),
    );
  /** Like `fits`, but a list may have the appends of the visible transactions in any order. */
  const fitsAnyOrder = (transaction: Transaction, at: number, visible: Order) => {
    const [, key, result] = transaction.steps[at] as TransactionStep;
    const findPlace = ({ steps }: Transaction) =>
      [result].flat().findIndex((value) => steps.some((step) => writes(step, key, value)));
    const order = isRegister(key)
      ? visible
      : visible.toSorted((a, b) => findPlace(a) - findPlace(b));
    return fits(transaction, at, order, isRegister);
  };
  const isAtomic = () =>
    hasOrder(possible, never, (transaction, done) =>
      consistency === 'causal'
        ? someSubset(done, (some) =>
            transaction.steps.every((_, at) => fitsAnyOrder(transaction, at, some)),
          )
        : readsCommitted(transaction, done) && someSubset(done, (some) => sees(transaction, some)),
    );
  const isCausal = (causes: Precedes) =>
    [...new Set(possible.map(({ process }) => process))].every((process) =>
      hasOrder(possible, causes, (transaction, done) => {
        const past = done.filter((other) => causes(other, transaction));
        if (transaction.process === process) return sees(transaction, past);
        // Another process has its own order. In this one, its reads only need their writers.
        return transaction.steps.every((_, at) =>
          someSubset(done, (some) => fitsAnyOrder(transaction, at, some)),
        );
      }),
    );
  switch (consistency) {
    case 'strict-serializable':
      return hasOrder(possible, inRealTime, sees);
    case 'strong-session-serializable':
    case 'sequential':
      return hasOrder(possible, inSession, sees);
    case 'serializable':
      return hasOrder(possible, never, sees);
    case 'strong-snapshot-isolation':
      return hasSnapshot(inRealTime);
    case 'strong-session-snapshot-isolation':
      return hasSnapshot(inSession);
    case 'snapshot-isolation':
      return hasSnapshot(never);
    case 'causal':
      return isAtomic() && listCausalOrders(possible, isRegister).some(isCausal);
    case 'read-atomic':
      return isAtomic();
    case 'read-committed':
      return hasOrder(possible, never, readsCommitted);
  }
}

function toTransaction(operation: Operation, isTimed: boolean): Transaction {
  const { id, process, callAt, returnAt, f, key, input = null, output, outcome } = operation;
  const isMismatch = outcome === 'mismatch';
  const [from = null, to = null] = f === 'cas' ? (input as readonly Json[]) : [];
  const steps: Record<string, readonly TransactionStep[]> = {
    txn: (output ?? input) as readonly TransactionStep[],
    read: [['r', key, output ?? null]],
    write: [['w', key, input]],
    cas: isMismatch
      ? [['not', key, from]]
      : [
          ['r', key, from],
          ['w', key, to],
        ],
  };
  return {
    id,
    process,
    callAt,
    returnAt,
    outcome: isMismatch ? (isTimed ? 'ok' : 'fail') : outcome,
    steps: (steps[f] ?? []).filter(([kind]) => kind !== 'r' || outcome === 'ok' || f === 'cas'),
  };
}

/** Whether the answered transactions, and some of the info ones, can run one after another. */
function hasOrder(
  left: Order,
  precedes: Precedes,
  canRun: (next: Transaction, done: Order) => boolean,
  done: Order = [],
): boolean {
  if (left.every(({ outcome }) => outcome !== 'ok')) return true;
  return left.some((next) => {
    if (left.some((other) => other.outcome === 'ok' && precedes(other, next))) return false;
    if (!canRun(next, done)) return false;
    const rest = left.filter((other) => other !== next && !precedes(other, next));
    return hasOrder(rest, precedes, canRun, [...done, next]);
  });
}

function somePrefix(order: Order, test: (prefix: Order) => boolean): boolean {
  return test(order) || (order.length > 0 && somePrefix(order.slice(0, -1), test));
}

function someSubset(order: Order, test: (subset: Order) => boolean): boolean {
  for (let bits = 2 ** order.length - 1; bits >= 0; bits--)
    if (test(order.filter((_, at) => bits & (1 << at)))) return true;
  return false;
}

function isWrite([kind]: TransactionStep): boolean {
  return kind === 'w' || kind === 'append';
}

function conflicts(a: Transaction, b: Transaction): boolean {
  return a.steps.some((x) => isWrite(x) && b.steps.some((y) => isWrite(y) && x[1] === y[1]));
}

/** Whether a step gets its result from the visible transactions, followed by its own writes. */
function fits({ steps }: Transaction, at: number, visible: Order, isRegister: IsRegister): boolean {
  const step = steps[at] as TransactionStep;
  if (isWrite(step)) return true;
  const [kind, key, result] = step;
  const values: Json[] = [];
  const apply = (change: TransactionStep) =>
    change[1] === key && isWrite(change) && values.push(change[2]);
  for (const other of visible) other.steps.forEach(apply);
  steps.slice(0, at).forEach(apply);
  if (isRegister(key)) return (result === (values.at(-1) ?? null)) === (kind === 'r');
  const list = (result ?? []) as readonly Json[];
  return list.length === values.length && list.every((element, index) => element === values[index]);
}

function listElements([, key, value]: TransactionStep, isRegister: IsRegister): readonly Json[] {
  if (value === null) return [];
  return isRegister(key) ? [value] : (value as readonly Json[]);
}

function writes(step: TransactionStep, key: Json, value: Json): boolean {
  return isWrite(step) && step[1] === key && step[2] === value;
}

/** The transitive closure of sessions and reads, for each choice of who wrote the values. */
function listCausalOrders(all: Order, isRegister: IsRegister): Precedes[] {
  let choices = [all.flatMap((a) => all.filter((b) => inSession(a, b)).map((b) => [a, b]))];
  for (const reader of all) {
    for (const step of reader.steps.filter(([kind]) => kind === 'r')) {
      for (const value of listElements(step, isRegister)) {
        const writers = all.filter(
          (transaction) =>
            transaction !== reader && transaction.steps.some((it) => writes(it, step[1], value)),
        );
        if (writers.length === 0) continue;
        const options = writers.map((writer) => [[writer, reader]]);
        // An info cas may never have run, and then it has read nothing.
        if (reader.outcome !== 'ok') options.push([]);
        choices = choices.flatMap((pairs) => options.map((more) => [...pairs, ...more]));
      }
    }
  }
  return choices.map((pairs) => {
    const causes = new Map(all.map((transaction) => [transaction, new Set<Transaction>()]));
    for (const [transaction, found] of causes) {
      const add = (effect: Transaction) => {
        for (const [a, b] of pairs) if (b === effect) found.add(a as Transaction);
      };
      add(transaction);
      for (const cause of found) add(cause);
    }
    return (a, b) => causes.get(b)?.has(a) === true;
  });
}

/** Whether some order of the committed transactions agrees with what reads show about writes. */
function hasNoDirtyWrites(all: Order, isRegister: IsRegister): boolean {
  const committed = all.filter(({ outcome }) => outcome === 'ok');
  const others = all.filter(({ outcome }) => outcome !== 'ok').flatMap(({ steps }) => steps);
  const allSteps = all.flatMap(({ steps }) => steps);
  const reads = committed.flatMap((reader) =>
    reader.steps.flatMap((step, at) => {
      if (step[0] !== 'r') return [];
      const key = step[1];
      const elements = listElements(step, isRegister);
      const isOverwritten = reader.steps.slice(at).some((it) => isWrite(it) && it[1] === key);
      const ordered = elements.filter((element) => !others.some((it) => writes(it, key, element)));
      return [{ reader, key, elements, ordered, isOverwritten }];
    }),
  );
  const areWritten = reads.every(({ key, elements }) =>
    elements.every(
      (value) =>
        elements.filter((element) => element === value).length <=
        allSteps.filter((step) => writes(step, key, value)).length,
    ),
  );
  // An append that no read shows follows what the longest read has from other transactions.
  const isTooEarly = (
    [kind, key, value]: TransactionStep,
    steps: readonly TransactionStep[],
    next: Transaction,
  ) => {
    const ofKey = reads.filter((read) => read.key === key);
    const [longest] = ofKey.toSorted((a, b) => b.elements.length - a.elements.length);
    if (kind !== 'append' || ofKey.some(({ elements }) => elements.includes(value))) return false;
    const isMissing = (element: Json) =>
      ![...steps, ...(longest?.reader ?? next).steps].some((step) => writes(step, key, element));
    return longest?.ordered.some(isMissing);
  };
  const canRun = (next: Transaction, done: Order) => {
    const steps = [...done, next].flatMap((transaction) => transaction.steps);
    if (next.steps.some((step) => isTooEarly(step, steps, next))) return false;
    return reads.every(({ reader, key, ordered, isOverwritten }) => {
      const times = ordered.map((value) => steps.findIndex((step) => writes(step, key, value)));
      if (isRegister(key)) return reader !== next || !isOverwritten || !times.includes(-1);
      // An element that is not written yet must not come before one that is.
      return times.every((time, at) => {
        const before = times[at - 1];
        return time < 0 || before === undefined || (before >= 0 && before < time);
      });
    });
  };
  return areWritten && hasOrder(committed, never, canRun);
}
