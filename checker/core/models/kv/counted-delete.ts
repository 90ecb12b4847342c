import type { Operation } from '../../history/operation.ts';
import { readText, timesText } from '../../history/text.ts';
import type { Violation } from '../model.ts';
import { aside, asProof, mention, type Phrase, phrase } from '../phrase.ts';
import { isCountedDelete, isRead, writtenValue } from '../register/facts.ts';
import { canProve, describeCall, nameProcess, type Wording, wordViolation } from '../wording.ts';

const NOUN = 'the key';

/**
 * Explains why a delete cannot have found a value, although it answered yes. It serves `kv` and the
 * models with versions.
 *
 * @returns null if the operations' times and their number do not prove it
 */
export function explainCountedDelete(violation: Violation): Phrase | null {
  const { operations, violatingOperation: wrong, initialValue = null } = violation;
  const describe = (say: Wording) =>
    phrase`${nameProcess(wrong)}'s delete removed a value from ${say.where} ${say.when(wrong)}`;
  const called = operations.filter(({ callAt }) => callAt <= wrong.returnAt);
  const writes = called.filter(mayLeaveValue);
  const values = writes.length + (initialValue === null ? 0 : 1);
  if (values === 0) {
    return phrase`${describe(wordViolation(violation, NOUN))}, but nothing had been written`;
  }
  const lastWriteAt = writes.reduce((last, { returnAt }) => Math.max(last, returnAt), -Infinity);
  const proof = called.find(
    (operation) =>
      leavesNoValue(operation) &&
      lastWriteAt < operation.callAt &&
      operation.returnAt < wrong.callAt &&
      canProve(violation, operation),
  );
  if (proof !== undefined) {
    const say = wordViolation(violation, NOUN, proof.returnAt);
    const gone = isRead(proof.f)
      ? phrase`${nameProcess(proof)} had already ${readText(proof)}`
      : phrase`there was none: ${describeCall(proof)} had finished`;
    return phrase`${describe(say)}, but ${gone} ${aside(`at ${say.at(proof.returnAt)}`)}${asProof(', and ', 'nothing was written after that')}`;
  }
  const others = called.filter(
    (operation) =>
      operation !== wrong && isCountedDelete(operation) && operation.returnAt <= wrong.returnAt,
  );
  const last = others.at(-1);
  if (last === undefined || others.length < values) return null;
  const say = wordViolation(violation, NOUN, last);
  const also =
    others.length === 1 ? describeCall(last) : mention(`${others.length} other deletes`, others);
  return phrase`${describe(say)}, but so did ${also}${asProof(', and ', `${say.where} got a value at most ${timesText(values)}`)}`;
}

function mayLeaveValue(operation: Operation): boolean {
  const { f, outcome } = operation;
  if (outcome === 'fail' || outcome === 'mismatch' || isRead(f)) return false;
  return f === 'append' || writtenValue(operation) !== null;
}

function leavesNoValue(operation: Operation): boolean {
  if (operation.outcome !== 'ok') return false;
  return isRead(operation.f) ? operation.output === null : !mayLeaveValue(operation);
}
