/**
 * Makes the steps of a failure prove its name. The checker stops at the first contradiction on a
 * key, and leaves out what it does not need. The name rests on all answers.
 */
import type { HistoryEvent } from '../../../../checker/core/history/event.ts';
import { keyText, valueText } from '../../../../checker/core/history/text.ts';
import { READ_NAMES } from '../../../../checker/core/models/known-operations.ts';
import {
  FAILED_WRITE_TOOK_EFFECT,
  UNWRITTEN_VALUE,
  VALUE_MODELS,
} from '../../../run/findings/answers/anomaly.ts';
import { findKeyProblems } from '../../../run/findings/answers/misses.ts';
import type { CheckSummary, CounterexampleSummary } from '../../../run/findings/check-summary.ts';
import { MAX_KEYS, pairNear } from '../history-anomaly.ts';
import type { Operations } from './answers.ts';

/** A check whose first counterexample is the one to show. */
export interface ShownCheck {
  readonly check: CheckSummary;
  /** Whether that counterexample has other operations than the checker's states explain. */
  readonly isReplaced: boolean;
}

/** The names that the first contradiction may not prove. */
const PROOFS: ReadonlyMap<string | undefined, typeof proveFailedWrite> = new Map([
  [FAILED_WRITE_TOOK_EFFECT, proveFailedWrite],
  [UNWRITTEN_VALUE.kind, proveUnwrittenValue],
]);

/** @param name what the wrong answers of the whole history are called */
export function completeProof(
  check: CheckSummary,
  operations: Operations,
  name: string | undefined,
): ShownCheck {
  const { counterexamples: all, model } = check;
  const [first, ...others] = all;
  if (first === undefined || !VALUE_MODELS.includes(model)) return { check, isReplaced: false };
  const prove = PROOFS.get(name);
  for (const counterexample of prove ? all.slice(0, MAX_KEYS) : []) {
    const proof = prove?.(counterexample, operations);
    if (!proof) continue;
    const counterexamples = [proof, ...all.filter((other) => other !== counterexample)];
    return { check: { ...check, counterexamples }, isReplaced: proof !== first };
  }
  // No write has a part in the proof that nobody wrote a value.
  if (name === UNWRITTEN_VALUE.kind) return { check, isReplaced: false };
  const counterexamples = [addMissedWrite(first, operations), ...others];
  return { check: { ...check, counterexamples }, isReplaced: false };
}

/**
 * The same for a history. Its output and its JSON name the operation that the checker blames, so
 * the steps must blame it too. Null if the key of that operation does not prove the name.
 */
export function completeOwnProof(
  check: CheckSummary,
  operations: Operations,
  name: string,
): ShownCheck | null {
  const [first, ...others] = check.counterexamples;
  if (first === undefined || name !== FAILED_WRITE_TOOK_EFFECT)
    return completeProof(check, operations, name);
  const proof = proveFailedWrite(first, operations);
  if (proof === null) return null;
  const namedOperations = [...(first.namedOperations ?? []), ...(proof.namedOperations ?? [])];
  const shown =
    proof.violatingOperation === first.violatingOperation ? proof : { ...first, namedOperations };
  return { check: { ...check, counterexamples: [shown, ...others] }, isReplaced: true };
}

/** What is wrong on the key of a counterexample, and the id of the operation of each call. */
function examineKey(counterexample: CounterexampleSummary, operations: Operations) {
  const { pairs, isWhole } = pairNear(operations, counterexample);
  const ids = new Map([...pairs].map(([id, { call }]) => [call, id]));
  const findId = (call: HistoryEvent) => ids.get(call) as number;
  return { problems: findKeyProblems([...pairs.values()], READ_NAMES), findId, isWhole };
}

/** A write that has failed, and the first answer that shows its value. Null if there is none. */
function proveFailedWrite(
  counterexample: CounterexampleSummary,
  operations: Operations,
): CounterexampleSummary | null {
  const { problems, findId } = examineKey(counterexample, operations);
  const [write] = problems.failed;
  const [seen] = write?.sightings ?? [];
  if (write === undefined || seen === undefined) return null;
  const { key } = counterexample;
  const [failed, wrong] = [findId(write.call), findId(seen.call)];
  const claim = `process ${seen.call.process} saw ${valueText(write.value)}${key === null ? '' : ` in ${keyText(key)}`}`;
  const proof = `only the ${write.call.f} of process ${write.call.process} wrote that value, and the client was told that the operation had failed`;
  return {
    ...counterexample,
    violatingOperation: wrong,
    conflictingOperations: [wrong],
    namedOperations: [failed, wrong],
    failedOperations: [failed],
    atNs: seen.answer.time ?? counterexample.atNs,
    explanation: `${claim}, but ${proof}.`,
    statement: { claim, proof },
  };
}

/** The first answer on a key with a value that nobody wrote. Null if there is none. */
function proveUnwrittenValue(
  counterexample: CounterexampleSummary,
  operations: Operations,
): CounterexampleSummary | null {
  const { problems, findId, isWhole } = examineKey(counterexample, operations);
  const seen = problems.unwritten;
  if (seen === undefined) return null;
  const wrong = findId(seen.call);
  if (wrong === counterexample.violatingOperation) return counterexample;
  // The write may be among the operations that were not compared.
  if (!isWhole) return null;
  const { key } = counterexample;
  const claim = `the ${seen.call.f} of process ${seen.call.process} saw a value${key === null ? '' : ` in ${keyText(key)}`}`;
  const proof = 'no operation wrote that value';
  return {
    ...counterexample,
    violatingOperation: wrong,
    conflictingOperations: [wrong],
    namedOperations: [wrong],
    failedOperations: [],
    atNs: seen.answer.time ?? counterexample.atNs,
    explanation: `${claim}, but ${proof}.`,
    statement: { claim, proof },
  };
}

/** A proof of one operation does not show what that operation should have seen. */
function addMissedWrite(
  counterexample: CounterexampleSummary,
  operations: Operations,
): CounterexampleSummary {
  const { violatingOperation: wrong, conflictingOperations = [] } = counterexample;
  const { namedOperations = [], failedOperations = [] } = counterexample;
  const shown = [...conflictingOperations, ...namedOperations, ...failedOperations];
  if (shown.some((id) => id !== wrong)) return counterexample;
  const { problems, findId } = examineKey(counterexample, operations);
  const miss = problems.misses.find(({ sighting }) => findId(sighting.call) === wrong);
  const missed = miss?.missed.findLast(({ answer }) => answer?.type === 'ok');
  if (missed === undefined) return counterexample;
  return { ...counterexample, namedOperations: [findId(missed.call), wrong] };
}
