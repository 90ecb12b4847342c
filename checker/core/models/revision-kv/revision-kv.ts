import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { toJsonText } from '../json-text.ts';
import { type Model, REFUSED } from '../model.ts';
import { describeWrongType, rejectUnknownOperation } from '../objections.ts';
import { reportsChange } from '../operation-table.ts';
import { explainWith } from '../phrase.ts';
import { isCountedDelete } from '../register/facts.ts';
import { interpretVersions, validateVersionOperation } from '../versioned-kv/versioned-kv.ts';
import { explainRevision } from './explain.ts';
import { REVISION_OPERATIONS } from './operations.ts';

/**
 * A key in a store such as etcd, where every change to any key gets the next global revision. A get
 * returns `[value, revision]`, or null if the key is absent. A put of `[value, revision]` succeeds
 * only if the key has this revision; a put of `[value, null]` always succeeds. A put returns the
 * new revision, which must exceed all earlier revisions of the key, even after a delete.
 *
 *     {"index":0,"process":1,"type":"invoke","f":"put","key":"x","value":["a",null]}
 *     {"index":1,"process":1,"type":"ok","f":"put","key":"x","value":7}
 *     {"index":2,"process":1,"type":"invoke","f":"get","key":"x"}
 *     {"index":3,"process":1,"type":"ok","f":"get","key":"x","value":["a",7]}
 */
export const revisionKv: Model<Json> = {
  name: 'revision-kv',
  describe: 'a value and its revision per key, as in etcd, with get, put and delete',
  perKey: true,
  onlyValuesCount: true,
  init: () => null,
  step: stepRevisionKv,
  keyOf: jsonKey,
  // A get can change the model's state, so it is not pure. After an info put, the state may say
  // "revision 5 or higher". A get that saw revision 8 changes that to "revision 8".
  isPure: ({ outcome }) => outcome === 'mismatch',
  interpret: interpretVersions,
  interpretsOnlyErrors: true,
  operations: REVISION_OPERATIONS,
  objection: validateRevisionOperation,
  relevant: dropUnseenInfos,
  firstWrong: verifyRevisionOrder,
  explain: explainWith(explainRevision),
  monotonic: {
    name: 'revision',
    inState: (state) => Number((isList(state) ? state[1] : state) ?? 0),
    inAnswer: ({ f, output, outcome }) => {
      const revision = f === 'get' && isList(output) ? output[1] : f === 'put' ? output : null;
      // Revision 0 stands for an absent key, also after a delete.
      return outcome === 'ok' && typeof revision === 'number' && revision > 0
        ? revision
        : undefined;
    },
  },
};

/**
 * The state has one of four forms:
 *
 * - `[value, revision, true]`: the revision is known
 * - `[value, revision, false]`: the revision is only a lower bound
 * - a number: the key was deleted, and its last revision was at least this number
 * - null: the key never existed
 */
function stepRevisionKv(state: Json, operation: Operation): Json | typeof REFUSED {
  const { f, input, output, outcome } = operation;
  const [held = null, revision = 0, isKnown = true] = isList(state) ? state : [];
  const last = isList(state) ? Number(revision) : Number(state ?? 0);
  if (f === 'delete') return isList(state) ? last : reportsChange(operation) ? REFUSED : state;
  const fits = (other: Json) =>
    isKnown === true ? other === revision : Number(other) >= Number(revision);
  if (f === 'get') {
    if (output === undefined) return state;
    const [value = null, seen = 0] = isList(output) ? output : [];
    if (!fits(seen) || !sameJson(value, held)) return REFUSED;
    return isList(state) ? [held, seen, true] : state;
  }
  const [value = null, expected = null] = isList(input) ? input : [];
  if (outcome === 'mismatch') {
    return expected === null || (isKnown === true && fits(expected)) ? REFUSED : state;
  }
  if (expected !== null && !fits(expected)) return REFUSED;
  const min = Math.max(last, Number(expected ?? 0)) + 1;
  if (typeof output !== 'number') return [value, min, false];
  return output >= min ? [value, output, true] : REFUSED;
}

/**
 * Drops unanswered gets, and info puts whose value no get returned. If any put expects a
 * specific revision, all info puts are kept, because one of them may have created that revision.
 * Likewise, one of them may have written the value that a delete found.
 */
function dropUnseenInfos(operations: readonly Operation[]): readonly Operation[] {
  if (!operations.some(({ outcome }) => outcome === 'info')) return operations;
  const seen = new Set<JsonKey>();
  let hasConditions = operations.some(isCountedDelete);
  for (const { f, input, output } of operations) {
    if (f === 'get' && isList(output)) seen.add(jsonKey(output[0] ?? null));
    hasConditions ||= f === 'put' && isList(input) && input[1] !== null;
  }
  return operations.filter(({ f, outcome, input, output }) => {
    if (outcome !== 'info' || f === 'delete') return true;
    if (f === 'get') return output !== undefined;
    return hasConditions || seen.has(jsonKey(isList(input) ? (input[0] ?? null) : null));
  });
}

function validateRevisionOperation(operation: Operation): string | null {
  const { f, input, output, outcome } = operation;
  if (f !== 'put')
    return (
      rejectUnknownOperation(operation, REVISION_OPERATIONS) ?? validateVersionOperation(operation)
    );
  const expected = isList(input) && input.length === 2 ? input[1] : undefined;
  if (expected !== null && !Number.isSafeInteger(expected)) {
    return describeWrongType('the value of a put', '[value, revision], or [value, null]', input);
  }
  if (outcome !== 'ok' || output === undefined || output === null) return null;
  if (Number.isSafeInteger(output) || sameJson(output, input ?? null)) return null;
  return describeWrongType('the value of an ok put', 'the new revision', output);
}

/**
 * A second implementation of the model, to verify orders. It tracks:
 *
 * - `held`: the key's value as JSON text
 * - `min` and `max`: the bounds of the key's current revision
 * - `last`: a revision that the next put must exceed, even after a delete
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
function verifyRevisionOrder(order: Iterable<Operation>): Operation | null {
  let held = 'null';
  let min = 0;
  let max = 0;
  let last = 0;
  for (const operation of order) {
    const { f, input, output, outcome } = operation;
    if (f === 'delete') {
      if (reportsChange(operation) && max === 0) return operation;
      held = 'null';
      min = 0;
      max = 0;
      continue;
    }
    if (f === 'get' && output === undefined) continue;
    const [value, at] = (f === 'get' ? (output ?? [null, 0]) : input) as [unknown, number | null];
    const isPossible = at === null || (at >= min && at <= max);
    if (outcome === 'mismatch') {
      if (at === null || (at === min && at === max)) return operation;
      continue;
    }
    if (!isPossible || (f === 'get' && toJsonText(value) !== held)) return operation;
    if (f === 'get') {
      min = at ?? min;
      max = at ?? max;
      last = Math.max(last, min);
      continue;
    }
    held = toJsonText(value);
    min = Math.max(last, at ?? 0) + 1;
    last = min;
    max = Number.POSITIVE_INFINITY;
    if (typeof output !== 'number') continue;
    if (output < min) return operation;
    min = output;
    max = output;
    last = output;
  }
  return null;
}
