import { sameJson } from '../../history/json.ts';
import { timesText, valueText } from '../../history/text.ts';
import type { Violation } from '../model.ts';
import { aside, asProof, type Phrase, phrase } from '../phrase.ts';
import { canProve, describeCall, nameProcess, type Wording, wordViolation } from '../wording.ts';
import { isCountedChange } from './facts.ts';

const NOUN = 'the set';

/**
 * Explains why an add or remove cannot have changed the set, although it answered yes.
 *
 * @returns null for other violations, or if the operations' times and their number do not prove it
 */
export function explainCountedChange(violation: Violation): Phrase | null {
  const { operations, violatingOperation: wrong } = violation;
  if (!isCountedChange(wrong)) return null;
  const isAdd = wrong.f === 'add';
  const value = valueText(wrong.input);
  const undone = isAdd ? 'removed' : 'added';
  const describe = (say: Wording) => {
    const did = isAdd
      ? `added ${value} to ${say.where} as a new element`
      : `found and removed ${value} from ${say.where}`;
    return phrase`${nameProcess(wrong)} ${did} ${say.when(wrong)}`;
  };
  const called = operations.filter(
    (operation) =>
      operation !== wrong &&
      operation.outcome !== 'fail' &&
      operation.callAt <= wrong.returnAt &&
      sameJson(operation.input ?? null, wrong.input ?? null),
  );
  const opposites = called.filter(({ f }) => f === (isAdd ? 'remove' : 'add'));
  if (!isAdd && opposites.length === 0) {
    return phrase`${describe(wordViolation(violation, NOUN))}, but nothing had added ${value}`;
  }
  const lastOppositeAt = opposites.reduce((at, { returnAt }) => Math.max(at, returnAt), -Infinity);
  const same = called.filter(
    (operation) => operation.f === wrong.f && canProve(violation, operation),
  );
  const proof = same.find(
    (operation) => lastOppositeAt < operation.callAt && operation.returnAt < wrong.callAt,
  );
  if (proof !== undefined) {
    const say = wordViolation(violation, NOUN, proof.returnAt);
    const since = asProof(', and ', `nothing ${undone} ${value} after that`);
    return phrase`${describe(say)}, but ${describeCall(proof)} had finished ${aside(`at ${say.at(proof.returnAt)}`)}${since}`;
  }
  const others = same.filter(
    (operation) => isCountedChange(operation) && operation.returnAt <= wrong.returnAt,
  );
  const [other] = others;
  if (other === undefined || others.length < opposites.length + (isAdd ? 1 : 0)) return null;
  const also = others.length === 1 ? nameProcess(other) : `${others.length} other operations`;
  const often =
    opposites.length === 0 ? `never ${undone}` : `${undone} at most ${timesText(opposites.length)}`;
  return phrase`${describe(wordViolation(violation, NOUN))}, but so did ${also}${asProof(', and ', `${value} was ${often}`)}`;
}
