import type { Json } from '../../history/event.ts';
import { beginsWith, isList, type JsonKey, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { interpretFailure } from '../failures.ts';
import { listPrefixStates } from '../growing-states.ts';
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
import { restrictToValues } from '../restrict-to-values.ts';
import { operation } from '../state-operations.ts';
import { LIST_OPERATIONS } from './operations.ts';

/**
 * A list per key, initially empty, with append and read of the whole list. A read that returns
 * `null`, or failed with the error `not-found`, saw the empty list.
 *
 *     {"index":0,"process":1,"type":"invoke","f":"append","key":"x","value":5}
 *     {"index":1,"process":1,"type":"ok","f":"append","key":"x","value":5}
 *     {"index":2,"process":2,"type":"invoke","f":"read","key":"x"}
 *     {"index":3,"process":2,"type":"ok","f":"read","key":"x","value":[5]}
 */
export const listAppend: Model<Json> = {
  name: 'list-append',
  describe: 'a list per key with append and read of the whole list, initially empty',
  perKey: true,
  onlyValuesCount: true,
  init: () => [],
  step: stepList,
  keyOf: jsonKey,
  isPure: ({ f }) => f === 'read',
  interpret: (operation) =>
    operation.f === 'read' && interpretFailure(operation) === 'not found'
      ? { outcome: 'ok', output: null }
      : operation,
  interpretsOnlyErrors: true,
  operations: LIST_OPERATIONS,
  objection: validateListOperation,
  relevant: dropUnseenInfos,
  restrict: restrictToValues,
  firstWrong: verifyListOrder,
  states: {
    reach: (state) => (isList(state) ? state : []).map((value) => operation('append', value)),
    confirm: (state) => [operation('read', undefined, state)],
  },
  growth: {
    replaces: () => false,
    becomes: () => [],
    leadsTo: (state, seen) => beginsWith(getReadList(seen), state),
    staysOn: (state, { input }, seen) =>
      isList(state) && sameJson(getReadList(seen)[state.length] ?? null, input ?? null),
    startsFor(operations) {
      const reads = operations.filter(({ f }) => f === 'read');
      return listPrefixStates(reads.map(getReadList), operations.length - reads.length);
    },
  },
};

/** Returns the list that a read returned; null counts as the empty list. */
export function getReadList({ output }: Operation): readonly Json[] {
  return isList(output) ? output : [];
}

function stepList(state: Json, operation: Operation): Json | typeof REFUSED {
  const list = isList(state) ? state : [];
  if (operation.f === 'append') return [...list, operation.input ?? null];
  const seen = getReadList(operation);
  if (seen.length !== list.length) return REFUSED;
  // Compare from the end, where lists usually differ.
  for (let i = list.length - 1; i >= 0; i--) {
    if (!sameJson(list[i] ?? null, seen[i] ?? null)) return REFUSED;
  }
  return state;
}

function validateListOperation(operation: Operation): string | null {
  const { f, output } = operation;
  const unknown = rejectUnknownOperation(operation, LIST_OPERATIONS);
  if (unknown !== null) return unknown;
  if (f === 'append') return rejectMissingArgument(operation) ?? rejectDifferentAnswer(operation);
  if (output === undefined || output === null || isList(output)) {
    return rejectMissingAnswer(operation) ?? rejectReadArgument(operation);
  }
  return describeWrongType(
    'the value of a read',
    'the whole list, or null where it is empty',
    output,
  );
}

/** Drops each info append whose value no read saw. It may simply never have happened. */
function dropUnseenInfos(operations: readonly Operation[]): readonly Operation[] {
  if (!operations.some(({ outcome }) => outcome === 'info')) return operations;
  const seen = new Set<JsonKey>();
  for (const operation of operations) {
    if (operation.f === 'read')
      for (const value of getReadList(operation)) seen.add(jsonKey(value));
  }
  return operations.filter(
    ({ outcome, input }) => outcome !== 'info' || seen.has(jsonKey(input ?? null)),
  );
}

/**
 * A second implementation of the list, to verify orders: one array that only grows.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
function verifyListOrder(order: Iterable<Operation>): Operation | null {
  const held: unknown[] = [];
  for (const operation of order) {
    if (operation.f === 'append') {
      held.push(operation.input);
      continue;
    }
    const seen = (operation.output ?? []) as readonly unknown[];
    if (seen.length !== held.length) return operation;
    if (seen.some((value, index) => isDifferent(value, held[index]))) return operation;
  }
  return null;
}

function isDifferent(a: unknown, b: unknown): boolean {
  return a !== b && toJsonText(a) !== toJsonText(b);
}
