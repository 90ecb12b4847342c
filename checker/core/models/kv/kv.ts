import type { Json } from '../../history/event.ts';
import { beginsWith, isList, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { listStartValues, takeUntilValueIsKnown } from '../growing-states.ts';
import type { Holding } from '../hints.ts';
import { toJsonText } from '../json-text.ts';
import { type Model, REFUSED } from '../model.ts';
import {
  describeWrongType,
  rejectArgument,
  rejectDifferentAnswer,
  rejectMissingAnswer,
  rejectMissingArgument,
  rejectReadArgument,
  rejectTransaction,
  rejectUnknownOperation,
} from '../objections.ts';
import { reportsChange } from '../operation-table.ts';
import { explainWith } from '../phrase.ts';
import {
  isCountedDelete,
  isExchange,
  neverChangesRegister,
  registerHolding,
} from '../register/facts.ts';
import { createRegisterInterpreter, stepExchange } from '../register/registers.ts';
import { createSingleValueStates } from '../state-operations.ts';
import {
  dropUnobservedKvWrites,
  hasAppend,
  listHolding,
  rewriteAppendsAsCas,
  UNREAD_APPEND,
} from './appends.ts';
import { explainKv } from './explain.ts';
import { KV_OPERATIONS } from './operations.ts';
import { createAppendsOutlook } from './outlook.ts';
import { translatePutIfAbsent } from './put-if-absent.ts';
import { mergeUnreadLists } from './unread-lists.ts';

const interpretErrors = createRegisterInterpreter('get', true);

/**
 * A key of a key-value store with get, put, cas, delete and append. A key without a value is
 * `null`: a get returns null, and a put of null is a delete. An append to null creates a list of
 * one element; an append to anything else that is not a list fails and changes nothing.
 *
 *     {"index":0,"process":1,"type":"invoke","f":"append","key":"x","value":5}
 *     {"index":1,"process":1,"type":"ok","f":"append","key":"x"}
 *     {"index":2,"process":1,"type":"invoke","f":"get","key":"x"}
 *     {"index":3,"process":1,"type":"ok","f":"get","key":"x","value":[5]}
 *
 * A cas carries `[from, to]`; one whose comparison failed is `fail` with the error `mismatch`. The
 * errors `not-found` and `exists` say whether there was a value, and so does a delete that answers
 * 0 or 1. `get-and-put` and `get-and-delete` return the value that they replaced. `put-if-absent`
 * returns the value that it found, or null if it stored its own.
 */
export const kv: Model<Json> = {
  name: 'kv',
  describe: 'a value per key with get, put, cas, delete and append, initially null',
  perKey: true,
  isRegister: true,
  onlyValuesCount: true,
  init: (value = null) => value,
  objectionToInitial: () => null,
  possibleInitialValues: (operations) => listStartValues(takeUntilValueIsKnown(operations)),
  step: stepKv,
  keyOf: jsonKey,
  isPure: neverChangesRegister,
  interpret: (operation) =>
    operation.f === 'put-if-absent' ? translatePutIfAbsent(operation) : interpretErrors(operation),
  interpretsOnlyErrors: true,
  operations: KV_OPERATIONS,
  objection: validateKvOperation,
  relevant: dropUnobservedKvWrites,
  simplify: rewriteAppendsAsCas,
  holding: chooseHolding,
  outlook: createAppendsOutlook,
  firstWrong: verifyKvOrder,
  states: createSingleValueStates('put', 'get'),
  growth: {
    replaces: ({ f }) => f !== 'append' && f !== 'get',
    becomes: (operation) => registerHolding.sets(operation) ?? null,
    // Only gets are compared with the state. A failed cas does not say which value it found.
    leadsTo: (state, { f, output = null }) =>
      f !== 'get' || sameJson(state, output) || (isList(output) && beginsWith(output, state ?? [])),
    staysOn: (state, { input = null }, { f, output = null }) => {
      const length = isList(state) ? state.length : 0;
      return f !== 'get' || (isList(output) && sameJson(output[length] ?? null, input));
    },
    startsFor: listStartValues,
    mergeUnread: mergeUnreadLists,
  },
  explain: explainWith(explainKv),
};

function chooseHolding(operations: readonly Operation[]): Holding | null {
  if (hasAppend(operations)) return null;
  // A delete that answered yes may have removed any value, also one that nobody read.
  return operations.some(isCountedDelete) ? { ...listHolding, isNeeded: () => true } : listHolding;
}

function stepKv(state: Json, operation: Operation): Json | typeof REFUSED {
  const { f, input, output, outcome } = operation;
  switch (f) {
    case 'get':
      return sameJson(state, output ?? null) ? state : REFUSED;
    case 'put':
      return input ?? null;
    case 'delete':
      return reportsChange(operation) && state === null ? REFUSED : null;
    case 'get-and-put':
      return stepExchange(state, output, input ?? null);
    case 'get-and-delete':
      return stepExchange(state, output, null);
    case 'append':
      if (state === null) return [input ?? null];
      return isList(state) ? [...state, input ?? null] : REFUSED;
    case UNREAD_APPEND:
      return state === null || isList(state) ? [] : REFUSED;
    default: {
      const [from, to] = isList(input) ? input : [];
      const matches = sameJson(state, from ?? null);
      if (outcome === 'mismatch') return matches ? REFUSED : state;
      return matches ? (to ?? null) : REFUSED;
    }
  }
}

function validateKvOperation(operation: Operation): string | null {
  const unknown = rejectUnknownOperation(operation, KV_OPERATIONS);
  if (unknown !== null) return unknown;
  const { f, input } = operation;
  if (f === 'get') return rejectMissingAnswer(operation) ?? rejectReadArgument(operation);
  if (f === 'delete') return rejectArgument(operation) ?? rejectDifferentAnswer(operation, true);
  if (f === 'get-and-delete') return rejectArgument(operation) ?? rejectMissingAnswer(operation);
  const missing = rejectMissingArgument(operation);
  if (missing !== null) return missing;
  if (f === 'get-and-put' || f === 'put-if-absent')
    return rejectTransaction(operation) ?? rejectMissingAnswer(operation);
  if (f === 'cas' && !(isList(input) && input.length === 2)) {
    return describeWrongType('the value of a cas', '[from, to]', input);
  }
  return rejectTransaction(operation) ?? rejectDifferentAnswer(operation);
}

/**
 * A second implementation of `kv`, to verify orders.
 *
 * @param initial the value before the first operation
 * @returns the first operation of the order whose answer is impossible, or null
 */
function verifyKvOrder(order: Iterable<Operation>, initial: unknown = null): Operation | null {
  let held: string | string[] = toJsonText(initial);
  for (const operation of order) {
    const { f, input, output, outcome } = operation;
    if (f === 'get') {
      if (!holds(held, output)) return operation;
    } else if (f === 'append') {
      const list: string[] | null = held === 'null' ? [] : toElementTexts(held);
      if (list === null) return operation;
      list.push(toJsonText(input));
      held = list;
    } else if (f === 'cas') {
      const [from, to] = input as readonly unknown[];
      if (holds(held, from) === (outcome === 'mismatch')) return operation;
      if (outcome !== 'mismatch') held = toJsonText(to);
    } else {
      if (f === 'delete' && reportsChange(operation) && held === 'null') return operation;
      if (isExchange(f) && output !== undefined && !holds(held, output)) return operation;
      held = f === 'delete' || f === 'get-and-delete' ? 'null' : toJsonText(input);
    }
  }
  return null;
}

function holds(held: string | readonly string[], value: unknown): boolean {
  if (typeof held === 'string') return held === toJsonText(value);
  if (!Array.isArray(value) || value.length !== held.length) return false;
  return held.every((text, index) => text === toJsonText(value[index]));
}

/**
 * Returns the elements of a list as JSON texts, or null if `held` is not a list. For example, the
 * text `[1,2]` gives the texts `1` and `2`. An array of texts is returned unchanged.
 */
function toElementTexts(held: string | string[]): string[] | null {
  if (typeof held !== 'string') return held;
  const value: unknown = JSON.parse(held);
  return Array.isArray(value) ? value.map(toJsonText) : null;
}
