import type { Json } from '../../history/event.ts';
import { type JsonKey, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { callText, readText, timesText, valueText } from '../../history/text.ts';
import type { Violation } from '../model.ts';
import { aside, asProof, joinPhrases, type Phrase, phrase } from '../phrase.ts';
import {
  canProve,
  createWording,
  describeCall,
  describeUnwritten,
  nameProcess,
  type Wording,
  wordViolation,
} from '../wording.ts';
import { comparedValue, isExchange, isRead, neverChangesRegister, writtenValue } from './facts.ts';

const NOUN = 'the register';
/** The maximum number of cas operations to name in one sentence. */
const MAX_NAMED_CAS = 3;

/** A write or cas, with the value that it sets if it happens. */
interface Change {
  readonly operation: Operation;
  readonly to: Json;
}

/**
 * Explains why a register cannot have given the violating operation's answer. It tries no orders:
 * it argues only from the operations' values and their call and return times.
 *
 * @returns null if that is not enough to prove the violation
 */
export function explainRegister(violation: Violation): Phrase | null {
  const { violatingOperation, initialValue = null } = violation;
  if (violatingOperation.outcome === 'mismatch') return explainMismatch(violation);
  const value = getObservedValue(violatingOperation);
  if (value === undefined) return null;
  const changes = listChanges(violation.operations);
  let written: ReadonlySet<JsonKey> | undefined;
  // A cas from a value that nobody wrote cannot have written anything, whatever its answer says.
  const isImpossible = (operation: Operation) => {
    const compared = comparedValue(operation);
    if (compared === undefined || canProve(violation, operation)) return false;
    written ??= new Set([initialValue, ...changes.map(({ to }) => to)].map(jsonKey));
    return !written.has(jsonKey(compared));
  };
  const writers = changes.filter(
    ({ operation, to }) =>
      operation !== violatingOperation && sameJson(to, value) && !isImpossible(operation),
  );
  const isInTime = ({ operation }: Change) => operation.callAt <= violatingOperation.returnAt;
  const sources = writers.filter(isInTime).map(({ operation }) => operation);
  const later = writers.find((writer) => !isInTime(writer))?.operation;
  if (sources.length === 0 && !sameJson(value, initialValue)) {
    return explainUnwritten(violation, value, later);
  }
  return (
    explainReplaced(violation, value, sources, later) ?? explainExcessCas(violation, value, sources)
  );
}

/** Describes an answer: `process 4 read 7 from x (called at 1.201 s, answered at 1.204 s)`. */
export function describeAnswer(operation: Operation, say: Wording): Phrase {
  const { f, outcome } = operation;
  const when = say.when(operation);
  if (isRead(f))
    return phrase`${nameProcess(operation)} ${readText(operation)} from ${say.where} ${when}`;
  if (isExchange(f)) {
    const answer = valueText(operation.output);
    return phrase`${nameProcess(operation)}'s ${callText(operation)} on ${say.where} returned ${answer} ${when}`;
  }
  const how = outcome === 'mismatch' ? 'was answered with a mismatch' : 'succeeded';
  return phrase`${nameProcess(operation)}'s ${callText(operation)} on ${say.where} ${how} ${when}`;
}

/** Explains an operation that observed a value before any write of that value was called. */
function explainUnwritten(violation: Violation, value: Json, later: Operation | undefined): Phrase {
  const { operations, violatingOperation } = violation;
  const say = wordViolation(violation, NOUN, (later ?? violatingOperation).callAt);
  const isOwn =
    isExchange(violatingOperation.f) && sameJson(writtenValue(violatingOperation), value);
  const never = isOwn
    ? `nothing else wrote ${valueText(value)}`
    : describeUnwritten(value, 'written', operations);
  const done = value === null ? `${say.where} was deleted` : `${valueText(value)} was written`;
  const why =
    later === undefined
      ? never
      : phrase`${done} only later${asProof(': ', phrase`${describeCall(later)} was called at ${say.at(later.callAt)}`)}`;
  return phrase`${describeAnswer(violatingOperation, say)}, but ${why}`;
}

/**
 * Explains a stale read or cas: it observed `value`, although `value` had been overwritten.
 *
 * The proof is an earlier operation that left a different value in the register. That operation
 * must have taken effect after every write of `value`. This is certain in two cases:
 *
 * - It was called after all writes of `value` had returned.
 * - It is a cas that replaced `value`, and `value` was written only once.
 *
 * @param sources the operations that may have set `value` before the violating operation returned
 */
function explainReplaced(
  violation: Violation,
  value: Json,
  sources: readonly Operation[],
  later: Operation | undefined,
): Phrase | null {
  const { operations, violatingOperation, initialValue = null } = violation;
  const lastSourceAt = findLastReturn(sources);
  const isOnlySource = sources.length === 1 && !sameJson(value, initialValue);
  const hadFound = (operation: Operation) => {
    const compared = isOnlySource ? comparedValue(operation) : undefined;
    return compared !== undefined && sameJson(compared, value);
  };
  const proofs = findOtherValues(operations, value).filter((operation) => {
    if (operation.returnAt >= violatingOperation.callAt) return false;
    if (!canProve(violation, operation)) return false;
    return lastSourceAt < operation.callAt || hadFound(operation);
  });
  const proof =
    findFirstReturned(proofs.filter(({ f }) => !isRead(f))) ?? findFirstReturned(proofs);
  if (proof === undefined) return null;
  const say = wordViolation(violation, NOUN, proof.returnAt);
  const what = valueText(value);
  const wrote = value === null ? `deleted ${say.where}` : `wrote ${what}`;
  const again = sources.length === 0 ? `set the value back to ${what}` : `${wrote} again`;
  const until = later === undefined ? '' : ' before the answer';
  const answer = describeAnswer(violatingOperation, say);
  const at = `at ${say.at(proof.returnAt)}`;
  const since = `nothing ${again}${until}`;
  if (sources.length > 0 && value !== null && !isRead(proof.f)) {
    const change = phrase`${describeCall(proof)} finished ${at}, and ${since}`;
    const how = getValueAfter(proof) === null ? 'deleted' : 'overwritten';
    return phrase`${answer}, but ${what} had already been ${how}${asProof(': ', change)}`;
  }
  const gone = isRead(proof.f)
    ? phrase`${nameProcess(proof)} had already ${readText(proof)}`
    : phrase`${describeCall(proof)} had finished`;
  return phrase`${answer}, but ${gone} ${aside(at)}${asProof(', and ', since)}`;
}

/**
 * Explains a violation in which too many cas operations succeeded on the same value. For example,
 * 1 was written once, but both `cas(1, 2)` and `cas(1, 3)` succeeded.
 */
function explainExcessCas(
  { operations, clock, violatingOperation, initialValue = null }: Violation,
  value: Json,
  sources: readonly Operation[],
): Phrase | null {
  const takers = listChanges(operations)
    .filter(({ operation, to }) => {
      const compared = comparedValue(operation);
      const isTaker = compared !== undefined && sameJson(compared, value) && !sameJson(to, value);
      return (
        isTaker && operation.outcome === 'ok' && operation.returnAt <= violatingOperation.returnAt
      );
    })
    .map(({ operation }) => operation);
  const timesSet = sources.length + (sameJson(value, initialValue) ? 1 : 0);
  if (isRead(violatingOperation.f) || takers.length <= timesSet) return null;
  const named = takers.slice(-MAX_NAMED_CAS);
  const moments = named.map(({ returnAt }) => returnAt);
  const { where, at } = createWording({ key: violatingOperation.key, clock }, NOUN, moments);
  const what = valueText(value);
  if (takers.some(({ f }) => isExchange(f))) {
    const last = violatingOperation;
    const others = takers.filter((taker) => taker !== last);
    const [other] = others;
    if (other === undefined || others.length === takers.length) return null;
    const say = wordViolation({ operations, clock, violatingOperation }, NOUN);
    const also = others.length === 1 ? describeCall(other) : `${others.length} other operations`;
    return phrase`${describeAnswer(last, say)}, but ${also} also replaced ${what}${asProof(', and ', `${where} was set to ${what} at most ${timesText(timesSet)}`)}`;
  }
  const list = named.map(
    (operation) => phrase`${describeCall(operation)}, answered at ${at(operation.returnAt)}`,
  );
  const only = takers.length > MAX_NAMED_CAS ? `, the last ${MAX_NAMED_CAS}` : '';
  return phrase`${takers.length} cas from ${what} on ${where} succeeded ${aside(phrase`(${joinPhrases(list, '; ')}${only})`)}, but ${where} was set to ${what} at most ${timesText(timesSet)}`;
}

/** Explains a cas that failed although the register held the expected value throughout. */
function explainMismatch(violation: Violation): Phrase | null {
  const { operations, violatingOperation: cas, initialValue = null } = violation;
  const value = comparedValue(cas);
  if (value === undefined) return null;
  const others = listChanges(operations)
    .filter(({ operation, to }) => operation.callAt <= cas.returnAt && !sameJson(to, value))
    .map(({ operation }) => operation);
  const what = valueText(value);
  if (sameJson(value, initialValue) && others.length === 0) {
    const say = wordViolation(violation, NOUN);
    return phrase`${describeAnswer(cas, say)}, but nothing had been written${asProof(': ', `${say.where} still held ${what}`)}`;
  }
  const lastOtherAt = findLastReturn(others);
  const proof = operations.findLast((operation) => {
    const held = getValueAfter(operation);
    if (held === undefined || !sameJson(held, value)) return false;
    if (!canProve(violation, operation)) return false;
    return lastOtherAt < operation.callAt && operation.returnAt < cas.callAt;
  });
  if (proof === undefined) return null;
  const say = wordViolation(violation, NOUN, proof.returnAt);
  const held = isRead(proof.f)
    ? phrase`${nameProcess(proof)}'s read of ${what}`
    : describeCall(proof);
  const why = phrase`${held} had finished at ${say.at(proof.returnAt)}, and nothing replaced ${what} before the answer`;
  return phrase`${describeAnswer(cas, say)}, but ${say.where} should have held ${what}${asProof(': ', why)}`;
}

/** Returns the writes and cas operations that may have taken effect. */
function listChanges(operations: readonly Operation[]): Change[] {
  return operations.flatMap((operation): Change[] => {
    if (operation.outcome === 'fail' || neverChangesRegister(operation)) return [];
    return operation.f === 'append' ? [] : [{ operation, to: writtenValue(operation) }];
  });
}

/** The value that an `ok` read or cas found in the register; undefined for other operations. */
function getObservedValue(operation: Operation): Json | undefined {
  if (operation.outcome !== 'ok') return undefined;
  return isRead(operation.f) ? (operation.output ?? null) : comparedValue(operation);
}

/** The register's value right after an `ok` operation; undefined for other outcomes. */
function getValueAfter(operation: Operation): Json | undefined {
  if (operation.outcome !== 'ok') return undefined;
  const [change] = listChanges([operation]);
  return change === undefined ? getObservedValue(operation) : change.to;
}

/** Returns the operations that certainly left the register with a value other than `value`. */
function findOtherValues(operations: readonly Operation[], value: Json): Operation[] {
  return operations.filter((operation) => {
    const held = getValueAfter(operation);
    return held !== undefined && !sameJson(held, value);
  });
}

function findFirstReturned(operations: readonly Operation[]): Operation | undefined {
  return operations.toSorted((a, b) => a.returnAt - b.returnAt)[0];
}

/** The time of the last return; -Infinity if there are no operations. */
function findLastReturn(operations: readonly Operation[]): number {
  return operations.reduce(
    (last, { returnAt }) => Math.max(last, returnAt),
    Number.NEGATIVE_INFINITY,
  );
}
