import { plural } from '../../../plural.ts';
import type { Operation } from '../../history/operation.ts';
import { callText, readText } from '../../history/text.ts';
import type { Violation } from '../model.ts';
import { aside, asProof, type Phrase, phrase } from '../phrase.ts';
import { nameProcess, type Wording, wordViolation } from '../wording.ts';
import { getSumAfter, getSumBefore, isAdd, showsSum, startAtZero } from './facts.ts';
import { computeSumRanges, findCommonDivisor } from './possible-sums.ts';
import { findHardShortage } from './shortage.ts';

const NOUN = 'the counter';

/**
 * Explains why a read of a counter is impossible, using only the operations' values and times.
 * An add that shows the sum counts as a read of the sum before it.
 *
 * @returns null if the values and times do not prove the violation
 */
export function explainCounter(violation: Violation): Phrase | null {
  const { operations, violatingOperation: read, initialValue = 0 } = violation;
  if (!showsSum(read) || read.outcome !== 'ok') return null;
  const sum = getSumBefore(read) - Number(initialValue);
  const adds = operations.filter(
    (operation) => isAdd(operation.f) && operation.outcome !== 'fail' && operation !== read,
  );
  const every = read.f === 'read' ? 'every add' : 'any other add';
  const called = adds.filter(({ callAt }) => callAt <= read.returnAt);
  const why =
    explainAmounts(sum, adds, every) ??
    explainRange(read, sum, adds) ??
    explainAmounts(sum, called, `${every} called by then`);
  if (why !== null)
    return phrase`${describeRead(read, wordViolation(violation, NOUN))}, but ${why}`;
  return (
    explainOverlap(violation, called) ??
    explainEarlierRead(violation, adds, 'no add') ??
    explainEarlierRead(violation, called, 'no add called by then') ??
    explainShortage(violation)
  );
}

/** Explains a counter that changed more often than its adds allow. */
function explainShortage(violation: Violation): Phrase | null {
  const { operations, violatingOperation: read, initialValue } = violation;
  const happened = operations.filter(({ outcome }) => outcome !== 'fail');
  const shortage = findHardShortage(startAtZero(happened, initialValue));
  if (shortage === null || shortage.reads.at(-1)?.id !== read.id) return null;
  const { reads, changes, sign, needed, available } = shortage;
  const kind = sign === 0 ? 'add' : `${sign > 0 ? 'positive' : 'negative'} add`;
  const why = `${plural(reads.length, 'read')} in a row show ${plural(changes, 'change')} that take at least ${plural(needed, kind)}, and only ${available} can have made them`;
  return phrase`${describeRead(read, wordViolation(violation, NOUN))}, but it changed too often${asProof(': ', why)}`;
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
    : `all ${read.f === 'read' ? '' : 'other '}adds that had been called by then sum to ${max}`;
}

/** 1 if no add is negative, -1 if none is positive, and 0 if there are both. */
function findSign(adds: readonly Operation[]): number {
  if (!adds.some(({ input }) => Number(input) < 0)) return 1;
  return adds.some(({ input }) => Number(input) > 0) ? 0 : -1;
}

/**
 * Explains two answers that claim the same part of the counter's way, such as two increments that
 * both returned 2. A counter that moves in one direction passes each sum only once.
 */
function explainOverlap(violation: Violation, adds: readonly Operation[]): Phrase | null {
  const { operations, violatingOperation: wrong } = violation;
  const isUntil = (operation: Operation) =>
    operation.outcome === 'ok' && operation.returnAt <= wrong.returnAt;
  const sign = findSign(isAdd(wrong.f) ? [...adds, wrong] : adds);
  const isPast = (operation: Operation, other: Operation) =>
    (getSumAfter(operation) - getSumBefore(other)) * sign > 0;
  const other = operations.find(
    (operation) =>
      operation !== wrong &&
      isUntil(operation) &&
      showsSum(operation) &&
      isPast(operation, wrong) &&
      isPast(wrong, operation),
  );
  if (other === undefined) return null;
  const say = wordViolation(violation, NOUN, other);
  const isSame =
    other.f === wrong.f && other.input === wrong.input && other.output === wrong.output;
  const also = isSame
    ? phrase`so did ${nameProcess(other)}'s`
    : describeRead(other, { ...say, where: 'it' });
  const when = isSame ? phrase` ${say.when(other)}` : '';
  return phrase`${describeRead(wrong, say)}, but ${also}${when}${asProof(', and ', `no add called by then is ${sign > 0 ? 'negative' : 'positive'}`)}`;
}

/**
 * Explains a read that contradicts an earlier read. For example, if one read saw 5 and then an add
 * of 2 completed, a later read must see at least 7. This works only if all adds have the same sign.
 */
function explainEarlierRead(
  violation: Violation,
  adds: readonly Operation[],
  noAdd: string,
): Phrase | null {
  const { operations, violatingOperation: read } = violation;
  const sign = findSign(isAdd(read.f) ? [...adds, read] : adds);
  if (sign === 0) return null;
  const isBefore = ({ outcome, returnAt }: Operation) => outcome === 'ok' && returnAt < read.callAt;
  const earlier = operations.filter((operation) => showsSum(operation) && isBefore(operation));
  const progressSince = (operation: Operation) =>
    (getSumBefore(read) - getSumAfter(operation)) * sign;

  const further = earlier.find((operation) => progressSince(operation) < 0);
  if (further !== undefined) {
    const say = wordViolation(violation, NOUN, further.returnAt);
    const did = further.f === 'read' ? readText(further) : `changed it to ${getSumAfter(further)}`;
    const had = phrase`${nameProcess(further)} had already ${did} ${aside(`at ${say.at(further.returnAt)}`)}`;
    return phrase`${describeRead(read, say)}, but ${had}${asProof(', and ', `${noAdd} is ${sign > 0 ? 'negative' : 'positive'}`)}`;
  }

  // Compare `read` with each earlier read, latest first. `added` is the sum of the adds that began
  // and finished between the two reads.
  const finished = adds.filter(isBefore);
  let count = 0;
  let added = 0;
  for (const operation of earlier.sort((a, b) => b.returnAt - a.returnAt)) {
    while ((finished.at(-1)?.callAt ?? Number.NEGATIVE_INFINITY) > operation.returnAt) {
      added += Number(finished.pop()?.input);
      count += 1;
    }
    if (progressSince(operation) >= added * sign) continue;
    const say = wordViolation(violation, NOUN, operation);
    const between = `${plural(count, 'add')} began and finished between the two, and added ${added}`;
    return phrase`${describeRead(operation, say)}, then ${describeRead(read, say)}${asProof(', although ', between)}`;
  }
  return null;
}

function describeRead(read: Operation, say: Wording): Phrase {
  if (read.f !== 'read') {
    const change = `from ${getSumBefore(read)} to ${getSumAfter(read)}`;
    return phrase`${nameProcess(read)}'s ${callText(read)} changed ${say.where} ${change} ${say.when(read)}`;
  }
  return phrase`${nameProcess(read)} ${readText(read)} from ${say.where} ${say.when(read)}`;
}
