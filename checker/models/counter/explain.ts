import type { Operation } from '../../history/operation.ts';
import { readText } from '../../history/text.ts';
import { plural } from '../../plural.ts';
import type { Violation } from '../model.ts';
import { nameProcess, type Wording, wordViolation } from '../wording.ts';
import { computeSumRanges, findCommonDivisor } from './possible-sums.ts';

const NOUN = 'the counter';

/**
 * Explains why a read of a counter is impossible, using only the operations' values and times.
 *
 * @returns null if the values and times do not prove the violation
 */
export function explainCounter(violation: Violation): string | null {
  const { operations, violatingOperation: read, initialValue = 0 } = violation;
  if (read.f !== 'read' || read.outcome !== 'ok') return null;
  const sum = Number(read.output) - Number(initialValue);
  const adds = operations.filter(({ f, outcome }) => f === 'add' && outcome !== 'fail');
  const called = adds.filter(({ callAt }) => callAt <= read.returnAt);
  const why =
    explainAmounts(sum, adds, 'every add') ??
    explainRange(read, sum, adds) ??
    explainAmounts(sum, called, 'every add called by then');
  if (why !== null) return `${describeRead(read, wordViolation(violation, NOUN))}, but ${why}`;
  return (
    explainEarlierRead(violation, adds, 'no add') ??
    explainEarlierRead(violation, called, 'no add called by then')
  );
}

/**
 * Explains why the amounts of the adds cannot total `sum`: for example, adds of 2 and 4 cannot
 * total 5. Returns null if it finds no such reason.
 */
function explainAmounts(sum: number, adds: readonly Operation[], everyAdd: string): string | null {
  const divisor = findCommonDivisor(adds);
  if (divisor === 0) return null;
  const amount = Number(adds[0]?.input);
  const isMultiple = sum % divisor === 0;
  if (adds.every(({ input }) => input === amount)) {
    return isMultiple && sum / amount >= 0 ? null : `${everyAdd} adds ${amount}`;
  }
  return isMultiple ? null : `${everyAdd} adds a multiple of ${divisor}`;
}

/** Explains a read that is too low or too high. `sum` is its result minus the initial value. */
function explainRange(read: Operation, sum: number, adds: readonly Operation[]): string | null {
  const inCallOrder = [...adds, read].sort((a, b) => a.callAt - b.callAt);
  const [min, max] = computeSumRanges(inCallOrder).get(read.id) ?? [sum, sum];
  if (min <= sum && sum <= max) return null;
  if (adds.some(({ input }) => Number(input) < 0)) {
    const range = min === max ? min : `between ${min} and ${max}`;
    return `the adds that can have happened by then sum to ${range}`;
  }
  return sum < min
    ? `the adds that had finished before sum to ${min}`
    : `all adds that had been called by then sum to ${max}`;
}

/**
 * Explains a read that contradicts an earlier read. For example, if one read saw 5 and then an add
 * of 2 completed, a later read must see at least 7. This works only if all adds have the same sign.
 */
function explainEarlierRead(
  violation: Violation,
  adds: readonly Operation[],
  noAdd: string,
): string | null {
  const { operations, violatingOperation: read } = violation;
  const sign = adds.some(({ input }) => Number(input) < 0) ? -1 : 1;
  if (adds.some(({ input }) => Number(input) * sign < 0)) return null;
  const isBefore = ({ outcome, returnAt }: Operation) => outcome === 'ok' && returnAt < read.callAt;
  const earlier = operations.filter((one) => one.f === 'read' && isBefore(one));
  const progressSince = ({ output }: Operation) => (Number(read.output) - Number(output)) * sign;

  const further = earlier.find((one) => progressSince(one) < 0);
  if (further !== undefined) {
    const say = wordViolation(violation, NOUN, further.returnAt);
    const had = `${nameProcess(further)} had already ${readText(further)} at ${say.at(further.returnAt)}`;
    return `${describeRead(read, say)}, but ${had}, and ${noAdd} is ${sign > 0 ? 'negative' : 'positive'}`;
  }

  // Compare `read` with each earlier read, latest first. `added` is the sum of the adds that began
  // and finished between the two reads.
  const finished = adds.filter(isBefore);
  let count = 0;
  let added = 0;
  for (const one of earlier.sort((a, b) => b.returnAt - a.returnAt)) {
    while ((finished.at(-1)?.callAt ?? Number.NEGATIVE_INFINITY) > one.returnAt) {
      added += Number(finished.pop()?.input);
      count += 1;
    }
    if (progressSince(one) >= added * sign) continue;
    const say = wordViolation(violation, NOUN, one);
    const between = `${plural(count, 'add')} began and finished between the two, and added ${added}`;
    return `${describeRead(one, say)}, then ${describeRead(read, say)}, although ${between}`;
  }
  return null;
}

function describeRead(read: Operation, say: Wording): string {
  return `${nameProcess(read)} ${readText(read)} from ${say.where} ${say.when(read)}`;
}
