import type { Json } from '../../history/event.ts';
import type { Operation } from '../../history/operation.ts';
import { interpretFailure } from '../failures.ts';
import { type Model, REFUSED } from '../model.ts';
import {
  describeWrongType,
  rejectDifferentAnswer,
  rejectMissingAnswer,
  rejectMissingArgument,
  rejectUnknownOperation,
} from '../objections.ts';
import { explainWith } from '../phrase.ts';
import { createSingleValueStates } from '../state-operations.ts';
import { explainCounter } from './explain.ts';
import { getAmount, getSumAfter, getSumBefore, isAdd, showsSum, startAtZero } from './facts.ts';
import { COUNTER_OPERATIONS } from './operations.ts';
import { findImpossibleRead } from './possible-sums.ts';
import { findHardShortage } from './shortage.ts';

const MAX_AMOUNT = 2 ** 32;

/**
 * A counter per key, initially 0, with `read` and `add`. An add takes a whole number between -2^32
 * and 2^32. This limit keeps the sum of two million adds exact. A read that failed with the error
 * `not-found`, or returned null, counts as a read of 0. `add-and-get` is an add that returns the
 * new sum, and `get-and-add` one that returns the old sum.
 *
 *     {"index":0,"process":1,"type":"invoke","f":"add","key":"x","value":1}
 *     {"index":1,"process":1,"type":"ok","f":"add","key":"x","value":1}
 *     {"index":2,"process":2,"type":"invoke","f":"read","key":"x"}
 *     {"index":3,"process":2,"type":"ok","f":"read","key":"x","value":1}
 */
export const counter: Model<Json> = {
  name: 'counter',
  describe: 'a counter per key with add of a whole number and read, initially 0',
  perKey: true,
  onlyValuesCount: true,
  init: (value = 0) => value,
  objectionToInitial: (value) =>
    Number.isSafeInteger(value)
      ? null
      : describeWrongType('the initial value', 'a whole number', value),
  possibleInitialValues: listInitialSums,
  startsFor: (operations) => listInitialSums(operations, 1_000),
  step: stepCounter,
  keyOf: (sum) => sum as number | string,
  isPure: ({ f, input }) => f === 'read' || input === 0,
  interpret: (operation) =>
    operation.f === 'read' && interpretFailure(operation) === 'not found'
      ? { outcome: 'ok', output: 0 }
      : operation,
  interpretsOnlyErrors: true,
  operations: COUNTER_OPERATIONS,
  objection: validateCounterOperation,
  relevant: dropLateInfoAdds,
  firstWrong: verifyCounterOrder,
  states: createSingleValueStates('add', 'read'),
  findImpossibleAnswer: (culprits, initial) => {
    const operations = startAtZero(culprits, initial);
    const id = (findImpossibleRead(operations) ?? findHardShortage(operations)?.reads.at(-1))?.id;
    return culprits.find((culprit) => culprit.id === id) ?? null;
  },
  explain: explainWith(explainCounter),
};

function stepCounter(sum: Json, operation: Operation): Json | typeof REFUSED {
  if (showsSum(operation) && sum !== getSumBefore(operation)) return REFUSED;
  const next = Number(sum) + getAmount(operation);
  if (typeof sum === 'number' && Number.isSafeInteger(next)) return next;
  // A sum beyond 2^53 is kept as text. A number would be rounded, and stay wrong on the way back.
  const exact = BigInt(sum as number | string) + BigInt(getAmount(operation));
  return Number.isSafeInteger(Number(exact)) ? Number(exact) : String(exact);
}

/**
 * Returns the values that the counter may have started with, or null if there are more than `max`.
 *
 * 1. Take the result of the read that returned first. An add that shows the sum counts as a read.
 * 2. Subtract the adds that returned before that read was called.
 * 3. Subtract any subset of the adds that overlap that read. Each subset gives one value.
 */
function listInitialSums(operations: readonly Operation[], max: number): number[] | null {
  const reads = operations.filter((operation) => showsSum(operation) && operation.outcome === 'ok');
  if (reads.length === 0) return [0];
  const first = reads.reduce((a, b) => (b.returnAt < a.returnAt ? b : a));
  const sums = new Set([0]);
  const isAlone = !operations.some((operation) => operation !== first && showsSum(operation));
  let left = getSumBefore(first);
  for (const operation of operations) {
    const { f, input, callAt, returnAt } = operation;
    if (!isAdd(f) || operation === first || callAt > first.returnAt) continue;
    if (returnAt < first.callAt) left -= Number(input);
    // This add overlaps the first read, so keep each sum with and without the add. A history with
    // only one read can skip that: any start value that explains the read will do.
    else if (!isAlone) for (const sum of [...sums]) sums.add(sum + Number(input));
    if (sums.size > max) return null;
  }
  return Array.from(sums, (sum) => left - sum);
}

function validateCounterOperation(operation: Operation): string | null {
  const { f, input, output, outcome } = operation;
  const unknown = rejectUnknownOperation(operation, COUNTER_OPERATIONS);
  if (unknown !== null) return unknown;
  if (f === 'read') {
    if (outcome !== 'ok' || output === null || Number.isSafeInteger(output)) return null;
    return (
      rejectMissingAnswer(operation) ??
      describeWrongType('the value of a read', 'a whole number', output)
    );
  }
  const missing = rejectMissingArgument(operation);
  if (missing !== null) return missing;
  if (!Number.isSafeInteger(input))
    return describeWrongType('the value of an add', 'a whole number', input);
  if (Math.abs(Number(input)) > MAX_AMOUNT) {
    return describeWrongType('the value of an add', 'a whole number of 2^32 at most', input);
  }
  if (f !== 'add') {
    // A counter that does not exist yet has no old sum.
    const isSum = Number.isSafeInteger(output) || (output === null && f === 'get-and-add');
    const isExact = [getSumBefore(operation), getSumAfter(operation)].every(Number.isSafeInteger);
    if (outcome !== 'ok' || (isSum && isExact)) return null;
    return describeWrongType(`the answer of ${f}`, 'the sum, a whole number', output);
  }
  return rejectDifferentAnswer(operation);
}

/** Drops the info adds that were called after the last answer that shows the sum. */
function dropLateInfoAdds(operations: readonly Operation[]): readonly Operation[] {
  const lastRead = operations.reduce(
    (last, operation) => (showsSum(operation) ? Math.max(last, operation.returnAt) : last),
    Number.NEGATIVE_INFINITY,
  );
  return operations.filter(({ outcome, callAt }) => outcome !== 'info' || callAt <= lastRead);
}

/**
 * Replays the operations in the given order, with BigInt so that no sum is rounded. Returns the
 * first operation whose answer is wrong, or null if all are right.
 *
 * @param initial the value before the first operation
 */
function verifyCounterOrder(order: Iterable<Operation>, initial: unknown = 0): Operation | null {
  let sum = BigInt(Number(initial));
  for (const operation of order) {
    const { f, input, output } = operation;
    const before = sum;
    if (f !== 'read') sum += BigInt(Number(input));
    if (f === 'add' || output === undefined) continue;
    if ((f === 'get-and-add' ? before : sum) !== BigInt(Number(output))) return operation;
  }
  return null;
}
