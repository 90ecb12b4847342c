import type { Json } from '../../history/event.ts';
import { isList, jsonKey, sameJson } from '../../history/json.ts';
import type { Meaning, Operation } from '../../history/operation.ts';
import { interpretFailure } from '../failures.ts';
import { toJsonText } from '../json-text.ts';
import { type Model, REFUSED } from '../model.ts';
import {
  describeWrongType,
  isZeroValue,
  rejectArgument,
  rejectDifferentAnswer,
  rejectMissingAnswer,
  rejectReadArgument,
  rejectUnknownOperation,
} from '../objections.ts';
import { reportsChange } from '../operation-table.ts';
import { explainWith } from '../phrase.ts';
import { explainVersion } from './explain.ts';
import { VERSIONED_OPERATIONS } from './operations.ts';

/**
 * A key with a version, as in the key-value store of MIT's distributed systems labs, or etcd's
 * `version` field. A get returns `[value, version]`, or null if the key is absent. A put of
 * `[value, version]` succeeds only if the key has this version, and then increments it. An absent
 * key has version 0.
 *
 *     {"index":0,"process":1,"type":"invoke","f":"put","key":"x","value":["a",0]}
 *     {"index":1,"process":1,"type":"ok","f":"put","key":"x"}
 *     {"index":2,"process":1,"type":"invoke","f":"get","key":"x"}
 *     {"index":3,"process":1,"type":"ok","f":"get","key":"x","value":["a",1]}
 *
 * A put that found another version is `fail` with the error `ErrVersion`. With `ErrMaybe`, it may
 * have happened. A delete that answers 0 or 1 says whether the key was there.
 */
export const versionedKv: Model<Json> = {
  name: 'versioned-kv',
  describe: 'a value and its version per key with get, put of an expected version, and delete',
  perKey: true,
  onlyValuesCount: true,
  init: () => null,
  step: stepVersionedKv,
  startsFor: listStartVersions,
  keyOf: jsonKey,
  isPure: ({ f, outcome }) => f === 'get' || outcome === 'mismatch',
  interpret: interpretVersions,
  interpretsOnlyErrors: true,
  operations: VERSIONED_OPERATIONS,
  objection: (operation) => validateVersionOperation(operation) ?? rejectAbsentValue(operation),
  firstWrong: verifyVersionOrder,
  explain: explainWith(explainVersion),
};

/** Translates an operation of a store with versions into the one that the model checks. */
export function interpretVersions(operation: Operation): Meaning {
  const finding = interpretFailure(operation);
  if (finding === 'not found') return { f: 'get', input: null, outcome: 'ok', output: null };
  if (operation.f !== 'put') return operation;
  const isOther = finding === 'other version' || finding === 'other value';
  if (isOther) return { outcome: 'mismatch', output: undefined };
  return finding === 'maybe' ? { outcome: 'info', output: undefined } : operation;
}

/** The state is `[value, version]`, or null. */
function stepVersionedKv(state: Json, operation: Operation): Json | typeof REFUSED {
  const { f, input, output, outcome } = operation;
  if (f === 'delete') return reportsChange(operation) && state === null ? REFUSED : null;
  if (f === 'get')
    return sameJson(state, isAbsent(output) ? null : (output ?? null)) ? state : REFUSED;
  const [value = null, expected] = isList(input) ? input : [];
  const matches = expected === (isList(state) ? state[1] : 0);
  if (outcome === 'mismatch') return matches ? REFUSED : state;
  return matches ? [value, Number(expected) + 1] : REFUSED;
}

/** What the gets saw, the versions that the puts expect, no value, and -1 for any other version. */
function listStartVersions(operations: readonly Operation[]): Json[] {
  const named = operations.map(({ f, input, output }) => (f === 'get' ? output : input));
  return [null, [null, -1], ...named.filter(isList).filter((state) => !isAbsent(state))];
}

/** True if the answer has version 0, which is how some clients report an absent key. */
function isAbsent(answer: Json | undefined): boolean {
  return isList(answer) && answer[1] === 0;
}

/** Rejects an answer such as `["a", 0]`, whose value would otherwise go unchecked. */
function rejectAbsentValue({ f, output }: Operation): string | null {
  if (f !== 'get' || !isList(output) || !isAbsent(output) || isZeroValue(output[0])) return null;
  return `expected a get of version 0 to carry no value, got ${JSON.stringify(output)}; versions begin at 1, and null stands for an absent key`;
}

/** Returns what is wrong with an operation on a versioned key, or null. */
export function validateVersionOperation(operation: Operation): string | null {
  const { f, input, output, outcome } = operation;
  const unknown = rejectUnknownOperation(operation, VERSIONED_OPERATIONS);
  if (unknown !== null) return unknown;
  if (f === 'delete') return rejectArgument(operation) ?? rejectDifferentAnswer(operation, true);
  if (f === 'put') {
    if (!isVersioned(input))
      return describeWrongType('the value of a put', '[value, version]', input);
    return rejectDifferentAnswer(operation);
  }
  const objection = rejectMissingAnswer(operation) ?? rejectReadArgument(operation);
  if (objection !== null || outcome !== 'ok' || output === null || isVersioned(output)) {
    return objection;
  }
  return describeWrongType('the value of a get', '[value, version], or null for none', output);
}

function isVersioned(value: Json | undefined): boolean {
  const version = isList(value) && value.length === 2 ? value[1] : null;
  return Number.isSafeInteger(version) && Number(version) >= 0;
}

/**
 * A second implementation of the model, to verify orders. It tracks the key's version, and its
 * value as JSON text.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
function verifyVersionOrder(order: Iterable<Operation>): Operation | null {
  let held = 'null';
  let version = 0;
  for (const operation of order) {
    const { f, input, output, outcome } = operation;
    const [value, at] = (f === 'get' ? (output ?? [null, 0]) : (input ?? [])) as unknown[];
    if (f === 'delete') {
      if (reportsChange(operation) && version === 0) return operation;
      version = 0;
    } else if (f === 'get') {
      if (at !== version || (version > 0 && toJsonText(value) !== held)) return operation;
    } else {
      if ((at === version) === (outcome === 'mismatch')) return operation;
      if (outcome !== 'mismatch') {
        held = toJsonText(value);
        version = version + 1;
      }
    }
  }
  return null;
}
