import { sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { valueText } from '../../history/text.ts';
import type { Violation } from '../model.ts';
import { aside, type Phrase, phrase } from '../phrase.ts';
import { canProve, nameProcess, type Wording, wordViolation } from '../wording.ts';
import { MAYBE, NO_KEY, readVersioned } from './facts.ts';

/**
 * Explains an answer by the versions that the key can have had at its time. It tries no orders.
 *
 * @returns null if that is not enough to prove the violation
 */
export function explainMitKv(violation: Violation): Phrase | null {
  const { operations, violatingOperation: wrong } = violation;
  const { value, version } = readVersioned(wrong);
  if (version === null) return null;
  const puts = operations.filter((other) => other.id !== wrong.id && mayWrite(other));
  const lowest = findLowestVersion(violation, wrong.callAt);
  const highest = findHighestVersion(puts, wrong.returnAt);
  const say = wordViolation(violation, 'the key', lowest.proof?.returnAt ?? wrong);
  const but = (reason: Phrase | string) => phrase`${describeAnswer(wrong, say)}, but ${reason}`;
  if (wrong.output === NO_KEY) {
    return but(
      "the course's tester accepts only OK, ErrVersion and ErrMaybe from a put. To allow ErrNoKey, use the model versioned-kv",
    );
  }
  if (wrong.outcome === 'mismatch') {
    if (lowest.version !== version || highest !== version) return null;
    const start = lowest.proof ? describeProof(lowest.proof, say) : 'every key begins at version 0';
    return but(phrase`no other put can have replaced version ${version} by then, and ${start}`);
  }
  if (lowest.proof !== undefined && lowest.version > version)
    return but(describeProof(lowest.proof, say));
  const rival = puts.find(
    (put) => isAccepted(put) && readVersioned(put).version === version && canProve(violation, put),
  );
  if (isAccepted(wrong) && rival !== undefined)
    return but(phrase`a put by ${nameProcess(rival)} also replaced that version, and only one can`);
  const follows = (put: Operation) => readVersioned(put).version === version - 1;
  const sources = puts.filter(
    (put) =>
      follows(put) && put.callAt <= wrong.returnAt && sameJson(readVersioned(put).value, value),
  );
  const [source] = sources;
  if (wrong.f === 'get' && version > 0 && source === undefined)
    return but(`nothing had put ${valueText(value)} as the successor of version ${version - 1}`);
  if (highest < version) return but(`no put can have replaced version ${highest} by then`);
  const isTooEarly =
    source?.output === MAYBE && findHighestVersion(puts, source.returnAt) < version - 1;
  if (wrong.f !== 'get' || sources.length > 1 || !isTooEarly) return null;
  const at = wordViolation(violation, 'the key', source).at(source.returnAt);
  return but(
    phrase`the put of that value by ${nameProcess(source)} had ended with ErrMaybe ${aside(`at ${at}`)} before the key could reach version ${version - 1}. A put cannot take effect after it has returned`,
  );
}

function mayWrite({ f, outcome, output }: Operation): boolean {
  return f === 'put' && (outcome === 'info' || (outcome === 'ok' && output !== NO_KEY));
}

function isAccepted(operation: Operation): boolean {
  return mayWrite(operation) && operation.outcome === 'ok' && operation.output !== MAYBE;
}

/** The version that the key has certainly reached before a moment, and the answer that shows it. */
function findLowestVersion(
  violation: Violation,
  moment: number,
): { readonly version: number; readonly proof: Operation | undefined } {
  const answered = violation.operations
    .filter((other) => other.outcome === 'ok' && other.output !== NO_KEY)
    .filter((other) => other.returnAt < moment && canProve(violation, other))
    .sort((a, b) => a.returnAt - b.returnAt);
  let version = 0;
  let proof: Operation | undefined;
  for (const operation of answered) {
    const named = readVersioned(operation).version ?? 0;
    // ErrMaybe proves something only if the put cannot have found an older version.
    const wasReached = named === version && (proof?.returnAt ?? -1) < operation.callAt;
    const after = named + Number(operation.f === 'put');
    if (after > version && (operation.output !== MAYBE || wasReached))
      [version, proof] = [after, operation];
  }
  return { version, proof };
}

/** The key cannot pass a version before a put that expects this version has been called. */
function findHighestVersion(puts: readonly Operation[], moment: number): number {
  const called = puts.filter(({ callAt }) => callAt <= moment);
  const expected = new Set(called.map((put) => readVersioned(put).version));
  let version = 0;
  while (expected.has(version)) version += 1;
  return version;
}

function describeAnswer(operation: Operation, say: Wording): Phrase {
  const { f, outcome, output } = operation;
  const { value, version } = readVersioned(operation);
  const put = `${valueText(value)} into ${say.where} as the successor of version ${version}`;
  const error = outcome === 'mismatch' ? 'ErrVersion' : output === NO_KEY ? NO_KEY : null;
  const read =
    version === 0 && value === ''
      ? `found no value in ${say.where}`
      : `read ${valueText(value)} with version ${version} from ${say.where}`;
  const did =
    f === 'get' ? read : error === null ? `put ${put}` : `got ${error} for putting ${put}`;
  return phrase`${nameProcess(operation)} ${did} ${say.when(operation)}`;
}

function describeProof(proof: Operation, say: Wording): Phrase {
  const version = readVersioned(proof).version ?? 0;
  const at = aside(`at ${say.at(proof.returnAt)}`);
  if (proof.f === 'get')
    return phrase`${nameProcess(proof)} had already read version ${version} ${at}`;
  if (proof.output !== MAYBE)
    return phrase`${nameProcess(proof)} had already put version ${version + 1} ${at}`;
  return phrase`the key had already reached version ${version + 1}: a put by ${nameProcess(proof)} that expected version ${version} had ended with ErrMaybe ${at}, so it had either succeeded or found a newer version`;
}
