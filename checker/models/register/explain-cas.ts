import type { Json } from '../../history/event.ts';
import { sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { keyText, momentText, valueText } from '../../history/text.ts';
import type { Violation } from '../model.ts';
import {
  answerText,
  changesOf,
  comparedValue,
  isRead,
  lastReturn,
  operationText,
  valueAfter,
} from './facts.ts';

const MAX_SHOWN = 3;

/**
 * Explains a successful cas: more cas replaced the value than there were operations that set it.
 *
 * @param sources the operations that may have set the value before the violating operation was answered
 */
export function explainExcessCas(
  { operations, clock, violatingOperation, initialValue = null }: Violation,
  value: Json,
  sources: readonly Operation[],
): string | null {
  const takers = changesOf(operations)
    .filter(({ operation, to }) => {
      const compared = comparedValue(operation);
      const isTaker = compared !== undefined && sameJson(compared, value) && !sameJson(to, value);
      return (
        isTaker && operation.outcome === 'ok' && operation.returnAt <= violatingOperation.returnAt
      );
    })
    .map(({ operation }) => operation);
  const times = sources.length + (sameJson(value, initialValue) ? 1 : 0);
  if (violatingOperation.f !== 'cas' || takers.length <= times) return null;
  const shown = takers.slice(-MAX_SHOWN);
  const at = momentText(
    clock,
    shown.map(({ returnAt }) => returnAt),
  );
  const list = shown
    .map((one) => `${operationText(one)}, answered at ${at(one.returnAt)}`)
    .join('; ');
  const only = takers.length > MAX_SHOWN ? `, the last ${MAX_SHOWN}` : '';
  const [where, what] = [keyText(violatingOperation.key), valueText(value)];
  const most = times === 1 ? 'once' : `${times} times`;
  return `${takers.length} cas from ${what} on ${where} succeeded (${list}${only}), but ${where} was set to ${what} at most ${most}`;
}

/** Explains a failed cas: the register held the compared value during the whole operation. */
export function explainMismatch({
  operations,
  clock,
  violatingOperation,
  initialValue = null,
}: Violation): string | null {
  const value = comparedValue(violatingOperation);
  if (value === undefined) return null;
  const others = changesOf(operations)
    .filter(
      ({ operation, to }) =>
        operation.callAt <= violatingOperation.returnAt && !sameJson(to, value),
    )
    .map(({ operation }) => operation);
  const what = valueText(value);
  if (sameJson(value, initialValue) && others.length === 0) {
    const at = momentText(clock, [violatingOperation.callAt, violatingOperation.returnAt]);
    const where = keyText(violatingOperation.key);
    return `${answerText(violatingOperation, at)}, but nothing had been written: ${where} still held ${what}`;
  }
  const lastOtherAt = lastReturn(others);
  const proof = operations.findLast((operation) => {
    const held = valueAfter(operation);
    if (held === undefined || !sameJson(held, value)) return false;
    return lastOtherAt < operation.callAt && operation.returnAt < violatingOperation.callAt;
  });
  if (proof === undefined) return null;
  const at = momentText(clock, [
    violatingOperation.callAt,
    violatingOperation.returnAt,
    proof.returnAt,
  ]);
  const held = isRead(proof.f)
    ? `process ${proof.process}'s read of ${what}`
    : operationText(proof);
  const since = `${held} had finished at ${at(proof.returnAt)}`;
  return `${answerText(violatingOperation, at)}, but ${since}, and nothing replaced ${what} before the answer`;
}
