import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../history/json.ts';
import type { Meaning, Operation } from '../../history/operation.ts';
import { interpretFailure } from '../failures.ts';
import { toJsonText } from '../json-text.ts';
import { type Model, REFUSED } from '../model.ts';
import {
  describeWrongType,
  rejectDifferentAnswer,
  rejectMissingAnswer,
  rejectMissingArgument,
  rejectReadArgument,
  rejectUnknownOperation,
} from '../objections.ts';
import { explainWith } from '../phrase.ts';
import { restrictToValues } from '../restrict-to-values.ts';
import { operation } from '../state-operations.ts';
import { explainCountedChange } from './counted-change.ts';
import { isCountedChange } from './facts.ts';
import { SET_OPERATIONS } from './operations.ts';

/**
 * A set per key, initially empty. `add` and `remove` always succeed, whether or not the set
 * contained the value. `contains` returns true or false. `read` returns all elements as a list in
 * any order, or `null` for the empty set. An add that failed with `exists`, or a remove that failed
 * with `not-found`, counts as a `contains`. So does one that answered 0. One that answered 1
 * must have changed the set.
 *
 *     {"index":0,"process":1,"type":"invoke","f":"add","key":"x","value":5}
 *     {"index":1,"process":1,"type":"ok","f":"add","key":"x","value":5}
 *     {"index":2,"process":1,"type":"invoke","f":"contains","key":"x","value":5}
 *     {"index":3,"process":1,"type":"ok","f":"contains","key":"x","value":true}
 *     {"index":4,"process":2,"type":"invoke","f":"read","key":"x"}
 *     {"index":5,"process":2,"type":"ok","f":"read","key":"x","value":[5]}
 */
export const set: Model<Json> = {
  name: 'set',
  describe: 'a set per key with add, remove, contains and read of the whole set, initially empty',
  perKey: true,
  onlyValuesCount: true,
  init: () => [],
  step: stepSet,
  keyOf: (state) => jsonKey(state),
  isPure: ({ f }) => f === 'read' || f === 'contains',
  interpret: interpretSet,
  interpretsOnlyErrors: true,
  operations: SET_OPERATIONS,
  objection: validateSetOperation,
  relevant: dropUnseenAdds,
  restrict: restrictToValues,
  firstWrong: verifySetOrder,
  explain: explainWith(explainCountedChange),
  states: {
    reach: (state) => decodeElements(state).map((value) => operation('add', value)),
    confirm: (state) => [operation('read', undefined, decodeElements(state))],
  },
};

function interpretSet(operation: Operation): Meaning {
  const finding = interpretFailure(operation);
  if (finding === 'exists' && operation.f === 'add') {
    return { f: 'contains', outcome: 'ok', output: true };
  }
  if (finding !== 'not found' || operation.f === 'add') return operation;
  if (operation.f === 'read') return { outcome: 'ok', output: null };
  return { f: 'contains', outcome: 'ok', output: false };
}

/** The state is a sorted list of the set's elements, each encoded as a string. */
function stepSet(state: Json, operation: Operation): Json | typeof REFUSED {
  const { f, input, output } = operation;
  const elements = isList(state) ? state : [];
  if (f === 'read')
    return hasSameElements(elements, isList(output) ? output : []) ? state : REFUSED;
  const element = encodeElement(input ?? null);
  const isIn = elements.includes(element);
  if (f === 'contains') return isIn === output ? state : REFUSED;
  if (isCountedChange(operation) && isIn === (f === 'add')) return REFUSED;
  if (f === 'add') return isIn ? state : [...elements, element].sort();
  return isIn ? elements.filter((other) => other !== element) : state;
}

function hasSameElements(elements: readonly Json[], seen: readonly Json[]): boolean {
  // Comparing lengths also rejects a read that returned an element twice.
  const texts = new Set<Json>(seen.map(encodeElement));
  return seen.length === elements.length && elements.every((element) => texts.has(element));
}

/** Encodes an element as a string, so that the number 1 differs from the string "1". */
function encodeElement(value: Json): string {
  const key = jsonKey(value);
  return typeof key === 'string' ? key : `=${key}`;
}

/** Returns the set's elements as JSON values. The state stores them as `encodeElement` strings. */
export function decodeElements(state: Json): Json[] {
  return (isList(state) ? state : []).map((element) => {
    const text = String(element);
    if (text.startsWith('"')) return text.slice(1);
    return JSON.parse(text.startsWith('=') ? text.slice(1) : text) as Json;
  });
}

function validateSetOperation(operation: Operation): string | null {
  const { f, output, outcome } = operation;
  const unknown = rejectUnknownOperation(operation, SET_OPERATIONS);
  if (unknown !== null) return unknown;
  if (f === 'read') {
    if (output === undefined || output === null || isList(output)) {
      return rejectMissingAnswer(operation) ?? rejectReadArgument(operation);
    }
    return describeWrongType(
      'the value of a read',
      'a list of the members, or null for none',
      output,
    );
  }
  const missing = rejectMissingArgument(operation);
  if (missing !== null) return missing;
  if (f !== 'contains') return rejectDifferentAnswer(operation, true);
  if (outcome !== 'ok' || typeof output === 'boolean') return null;
  return (
    rejectMissingAnswer(operation) ??
    describeWrongType('the value of an ok contains', 'true or false', output)
  );
}

/**
 * Drops info adds of values that were never seen in the set. No operation observed such an add,
 * so any valid order is also valid without it.
 */
function dropUnseenAdds(operations: readonly Operation[]): readonly Operation[] {
  if (!operations.some(({ f, outcome }) => f === 'add' && outcome === 'info')) return operations;
  const seen = new Set<JsonKey>();
  for (const candidate of operations) {
    const { f, input, output } = candidate;
    const isFound =
      f === 'contains' ? output === true : f === 'remove' && isCountedChange(candidate);
    if (isFound) seen.add(jsonKey(input ?? null));
    if (f === 'read' && isList(output)) for (const value of output) seen.add(jsonKey(value));
  }
  return operations.filter(
    ({ f, outcome, input }) =>
      f !== 'add' || outcome !== 'info' || seen.has(jsonKey(input ?? null)),
  );
}

/**
 * A second implementation of the set, to verify orders.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
function verifySetOrder(order: Iterable<Operation>): Operation | null {
  // The keys are the elements of the set. Reads are numbered, and each read stamps its number on
  // the elements that it returned. A read that finds its own stamp has returned an element twice.
  const elements = new Map<string | number, number>();
  let reads = 0;
  for (const operation of order) {
    const { f, input, output } = operation;
    if (isCountedChange(operation) && elements.has(toReferenceKey(input)) !== (f === 'remove'))
      return operation;
    if (f === 'add') elements.set(toReferenceKey(input), reads);
    else if (f === 'remove') elements.delete(toReferenceKey(input));
    else if (f === 'contains') {
      if (elements.has(toReferenceKey(input)) !== output) return operation;
    } else {
      const list = (output ?? []) as readonly unknown[];
      if (list.length !== elements.size) return operation;
      reads += 1;
      for (const value of list) {
        const element = toReferenceKey(value);
        const lastRead = elements.get(element);
        // The element is not in the set, or the read returned it twice.
        if (lastRead === undefined || lastRead === reads) return operation;
        elements.set(element, reads);
      }
    }
  }
  return null;
}

/** Returns a `Map` key for an element. Numbers are not converted to JSON text, for speed. */
function toReferenceKey(value: unknown): string | number {
  return typeof value === 'number' ? value : toJsonText(value);
}
