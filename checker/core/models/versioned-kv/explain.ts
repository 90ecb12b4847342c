import { isList, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { valueText } from '../../history/text.ts';
import { explainCountedDelete } from '../kv/counted-delete.ts';
import type { Violation } from '../model.ts';
import { aside, type Phrase, phrase } from '../phrase.ts';
import { isCountedDelete } from '../register/facts.ts';
import { canProve, nameProcess, type Wording, wordViolation } from '../wording.ts';

/**
 * Explains an answer with an impossible version, or with the wrong value for its version. It tries
 * no orders: it argues only from the operations' values and their call and return times.
 *
 * @returns null if that is not enough to prove the violation
 */
export function explainVersion(violation: Violation): Phrase | null {
  const { operations, violatingOperation } = violation;
  if (isCountedDelete(violatingOperation)) return explainCountedDelete(violation);
  const { f, callAt, returnAt, input, output, outcome } = violatingOperation;
  const [value = null, version] = splitVersion(f === 'get' ? output : input);
  if (outcome !== 'ok' || version === null) return null;
  const describe = (say: Wording) => {
    const did =
      f === 'get'
        ? `read ${valueText(value)} with version ${version} from ${say.where}`
        : `put ${valueText(value)} into ${say.where} as the successor of version ${version}`;
    return phrase`${nameProcess(violatingOperation)} ${did} ${say.when(violatingOperation)}`;
  };
  const happened = operations.filter(
    (operation) => operation.outcome === 'ok' || operation.outcome === 'info',
  );
  const isSource = (operation: Operation) => {
    const [other = null, expected] = splitVersion(operation.input);
    return (
      operation.f === 'put' &&
      operation.callAt <= returnAt &&
      sameJson(other, value) &&
      expected === version - 1
    );
  };
  if (f === 'get' && version > 0 && !happened.some(isSource)) {
    const text = describe(wordViolation(violation, 'the key'));
    return phrase`${text}, but nothing had put ${valueText(value)} as the successor of version ${version - 1}`;
  }
  // The check below assumes that versions only grow, but a delete resets the version to 0.
  if (happened.some((operation) => operation.f === 'delete')) return null;
  const newer = happened.find(
    (operation) =>
      operation.returnAt < callAt &&
      operation.outcome === 'ok' &&
      getVersionAfter(operation) > version &&
      canProve(violation, operation),
  );
  if (newer === undefined) return null;
  const say = wordViolation(violation, 'the key', newer.returnAt);
  const how = newer.f === 'get' ? 'had already read' : 'had already put';
  return phrase`${describe(say)}, but ${nameProcess(newer)} ${how} version ${getVersionAfter(newer)} ${aside(`at ${say.at(newer.returnAt)}`)}`;
}

/** The version that the key certainly had right after an operation with the outcome `ok`. */
function getVersionAfter({ f, input, output }: Operation): number {
  const [, version] = splitVersion(f === 'get' ? output : input);
  return (version ?? 0) + (f === 'put' ? 1 : 0);
}

function splitVersion(value: Operation['input']): readonly [Operation['input'], number | null] {
  return isList(value) ? [value[0], Number(value[1])] : [null, null];
}
