import { sameJson } from '../../history/json.ts';
import { timesText, valueText } from '../../history/text.ts';
import type { Violation } from '../model.ts';
import { canProve, describeCall, nameProcess, type Wording, wordViolation } from '../wording.ts';
import { isCountedChange } from './facts.ts';

const NOUN = 'the set';

/**
 * Explains why an add or remove cannot have changed the set, although it answered yes.
 *
 * @returns null for other violations, or if the operations' times and their number do not prove it
 */
export function explainCountedChange(violation: Violation): string | null {
  const { operations, violatingOperation: wrong } = violation;
  if (!isCountedChange(wrong)) return null;
  const isAdd = wrong.f === 'add';
  const value = valueText(wrong.input);
  const undone = isAdd ? 'removed' : 'added';
  const describe = (say: Wording) => {
    const did = isAdd
      ? `added ${value} to ${say.where} as a new element`
      : `found and removed ${value} from ${say.where}`;
    return `${nameProcess(wrong)} ${did} ${say.when(wrong)}`;
  };
  const called = operations.filter(
    (one) =>
      one !== wrong &&
      one.outcome !== 'fail' &&
      one.callAt <= wrong.returnAt &&
      sameJson(one.input ?? null, wrong.input ?? null),
  );
  const opposites = called.filter(({ f }) => f === (isAdd ? 'remove' : 'add'));
  if (!isAdd && opposites.length === 0) {
    return `${describe(wordViolation(violation, NOUN))}, but nothing had added ${value}`;
  }
  const lastOppositeAt = opposites.reduce((at, { returnAt }) => Math.max(at, returnAt), -Infinity);
  const same = called.filter((one) => one.f === wrong.f && canProve(violation, one));
  const proof = same.find((one) => lastOppositeAt < one.callAt && one.returnAt < wrong.callAt);
  if (proof !== undefined) {
    const say = wordViolation(violation, NOUN, proof.returnAt);
    return `${describe(say)}, but ${describeCall(proof)} had finished at ${say.at(proof.returnAt)}, and nothing ${undone} ${value} after that`;
  }
  const others = same.filter((one) => isCountedChange(one) && one.returnAt <= wrong.returnAt);
  const [other] = others;
  if (other === undefined || others.length < opposites.length + (isAdd ? 1 : 0)) return null;
  const also = others.length === 1 ? nameProcess(other) : `${others.length} other operations`;
  const often =
    opposites.length === 0 ? `never ${undone}` : `${undone} at most ${timesText(opposites.length)}`;
  return `${describe(wordViolation(violation, NOUN))}, but so did ${also}, and ${value} was ${often}`;
}
