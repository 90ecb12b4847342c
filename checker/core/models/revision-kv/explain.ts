import type { Json } from '../../history/event.ts';
import { isList, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { valueText } from '../../history/text.ts';
import { explainCountedDelete } from '../kv/counted-delete.ts';
import type { Violation } from '../model.ts';
import { aside, type Phrase, phrase } from '../phrase.ts';
import { isCountedDelete } from '../register/facts.ts';
import { canProve, nameProcess, wordViolation } from '../wording.ts';

/**
 * Explains an impossible revision. Either a newer revision had already been seen, or the same
 * revision was also seen with a different value. This function tries no orders: it argues only from
 * the operations' values and their call and return times.
 *
 * @returns null if that is not enough to prove the violation
 */
export function explainRevision(violation: Violation): Phrase | null {
  const { operations, violatingOperation } = violation;
  if (isCountedDelete(violatingOperation)) return explainCountedDelete(violation);
  const known = readRevision(violatingOperation);
  if (known === null) return null;
  const { value, revision } = known;
  // A delete resets the revision to 0, so 0 may follow a higher revision.
  if (revision === 0 && operations.some((operation) => operation.f === 'delete')) return null;
  for (const operation of operations) {
    const other = operation === violatingOperation ? null : readRevision(operation);
    if (other === null || !canProve(violation, operation)) continue;
    const isSame = other.revision === revision && !sameJson(other.value, value);
    const isNewer = other.revision > revision && operation.returnAt < violatingOperation.callAt;
    if (!isSame && !isNewer) continue;
    const say = wordViolation(violation, 'the key', operation.returnAt);
    const where = `${violatingOperation.f === 'get' ? 'from' : 'into'} ${say.where}`;
    const what = phrase`${describe(violatingOperation, value)} with revision ${revision} ${where} ${say.when(violatingOperation)}`;
    const which = isSame
      ? 'the same revision'
      : phrase`revision ${other.revision} before${aside(`, at ${say.at(operation.returnAt)}`)}`;
    return phrase`${what}, but ${describe(operation, other.value)} with ${which}`;
  }
  return null;
}

function describe(operation: Operation, value: Json): Phrase {
  return phrase`${nameProcess(operation)} ${operation.f === 'get' ? 'read' : 'put'} ${valueText(value)}`;
}

/** Returns the value and revision that the operation observed or wrote; null if unknown. */
function readRevision({ f, input, output, outcome }: Operation): Revision | null {
  if (outcome !== 'ok' || f === 'delete') return null;
  const [value = null, revision] = isList(f === 'get' ? output : input)
    ? ((f === 'get' ? output : input) as readonly Json[])
    : [];
  const shown = f === 'get' ? revision : output;
  return typeof shown === 'number' ? { value, revision: shown } : null;
}

/** A value of a key, with the revision that wrote it. */
interface Revision {
  readonly value: Json;
  readonly revision: number;
}
