import type { Json } from '../../history/event.ts';
import { isList, jsonKey, sameJson } from '../../history/json.ts';
import type { Meaning, Operation } from '../../history/operation.ts';
import { interpretFailure } from '../failures.ts';
import { listStartValues, takeUntilValueIsKnown } from '../growing-states.ts';
import { toJsonText } from '../json-text.ts';
import { type Model, REFUSED } from '../model.ts';
import {
  adviseOnAnswer,
  isConfirmation,
  rejectMissingAnswer,
  rejectReadArgument,
  rejectTransaction,
  rejectUnknownOperation,
} from '../objections.ts';
import type { DeclaredOperations } from '../operation-table.ts';
import { explainWith } from '../phrase.ts';
import { createSingleValueStates } from '../state-operations.ts';
import { explainRegister } from './explain.ts';
import { isRead, neverChangesRegister, registerHolding, writtenValue } from './facts.ts';
import { CAS_REGISTER_OPERATIONS, REGISTER_OPERATIONS } from './operations.ts';
import { dropUnobservedWrites } from './relevance.ts';

const common: Omit<Model<Json>, 'name' | 'describe' | 'objection'> = {
  perKey: true,
  isRegister: true,
  onlyValuesCount: true,
  init: (value = null) => value,
  objectionToInitial: () => null,
  possibleInitialValues: (operations) => listStartValues(takeUntilValueIsKnown(operations)),
  step: stepRegister,
  keyOf: jsonKey,
  isPure: neverChangesRegister,
  relevant: dropUnobservedWrites,
  holding: () => registerHolding,
  firstWrong: verifyRegisterOrder,
  states: createSingleValueStates('write', 'read'),
  explain: explainWith(explainRegister),
  interpretsOnlyErrors: true,
};

/** A register, initially null, with read, write, and `get-and-put`, which returns the old value. */
export const register: Model<Json> = {
  ...common,
  name: 'register',
  describe: 'a register per key with read and write, initially null',
  interpret: createRegisterInterpreter('read', false),
  operations: REGISTER_OPERATIONS,
  objection: (operation) => validateRegisterOperation(operation, REGISTER_OPERATIONS),
};

/** A register with read, write and compare-and-set; initially null. */
export const casRegister: Model<Json> = {
  ...common,
  name: 'cas-register',
  describe: 'a register per key with read, write and cas, initially null',
  interpret: createRegisterInterpreter('read', true),
  operations: CAS_REGISTER_OPERATIONS,
  objection: (operation) => validateRegisterOperation(operation, CAS_REGISTER_OPERATIONS),
};

function stepRegister(
  state: Json,
  { f, input, output, outcome }: Operation,
): Json | typeof REFUSED {
  if (f === 'read') return sameJson(state, output ?? null) ? state : REFUSED;
  if (f === 'write') return input ?? null;
  if (f === 'get-and-put') return stepExchange(state, output, input ?? null);
  const [from, to] = isList(input) ? input : [];
  const matches = sameJson(state, from ?? null);
  if (outcome === 'mismatch') return matches ? REFUSED : state;
  return matches ? (to ?? null) : REFUSED;
}

/** Returns `next`, unless the exchange has an answer that differs from the state. */
export function stepExchange(
  state: Json,
  answer: Json | undefined,
  next: Json,
): Json | typeof REFUSED {
  return answer === undefined || sameJson(state, answer) ? next : REFUSED;
}

function validateRegisterOperation(operation: Operation, known: DeclaredOperations): string | null {
  const { f, input, output, outcome } = operation;
  // This runs for every operation, and comparing names is faster than searching `known`.
  const isKnown =
    f === 'read' || f === 'write' || (f === 'cas' && known === CAS_REGISTER_OPERATIONS);
  if (!isKnown && f !== 'get-and-put') return rejectUnknownOperation(operation, known);
  if (f === 'read') {
    if (outcome === 'ok' && output === undefined) return rejectMissingAnswer(operation);
    return input === undefined || input === null ? null : rejectReadArgument(operation);
  }
  if (input === undefined) return `expected the invoke of a ${f} to carry a value, got none`;
  if (f === 'get-and-put') return rejectTransaction(operation) ?? rejectMissingAnswer(operation);
  if (f === 'cas' && !(isList(input) && input.length === 2)) {
    return `expected the value of a cas to be [from, to], got ${JSON.stringify(input)}`;
  }
  if (isList(input) && f === 'write') {
    const several = rejectTransaction(operation);
    if (several !== null) return several;
  }
  if (output === undefined || output === null || sameJson(output, input)) return null;
  if (isConfirmation(output)) return null;
  const got = JSON.stringify(output);
  const sent = JSON.stringify(input);
  return `expected the ok of a ${f} to carry what its invoke carried, ${sent}, got ${got}; ${adviseOnAnswer(output)}`;
}

/**
 * Creates a register's `interpret`, which turns a failed operation into what it observed:
 *
 * - The error `not-found` shows that the value was null. The operation becomes a read of null.
 * - The error `exists` shows that the value was not null. The operation becomes a `cas(null, …)`
 *   whose comparison failed.
 *
 * @param read the name of the model's read operation: `read` or `get`
 * @param hasCas true if the model supports `cas`
 */
export function createRegisterInterpreter(
  read: string,
  hasCas: boolean,
): (operation: Operation) => Meaning {
  return (operation) => {
    const finding = interpretFailure(operation);
    if (finding === 'not found') return { f: read, input: null, outcome: 'ok', output: null };
    const isCas = hasCas && operation.f === 'cas';
    if (finding === 'other value' && isCas) return { outcome: 'mismatch', output: undefined };
    if (finding !== 'exists' || !hasCas || isRead(operation.f)) return operation;
    return {
      f: 'cas',
      input: [null, writtenValue(operation)],
      outcome: 'mismatch',
      output: undefined,
    };
  };
}

/**
 * A second implementation of the register, with its own equality test. It verifies the orders that
 * were found with `step`, so that a bug in `step` cannot go unnoticed.
 *
 * @param initial the register's initial value
 * @returns the first operation of the order whose answer is impossible, or null
 */
export function verifyRegisterOrder(
  order: Iterable<Operation>,
  initial: unknown = null,
): Operation | null {
  let held = initial;
  for (const operation of order) {
    const { f, outcome } = operation;
    switch (f) {
      case 'write':
        held = operation.input;
        break;
      case 'read':
        if (!isSame(operation.output, held)) return operation;
        break;
      case 'get-and-put':
        if (operation.output !== undefined && !isSame(operation.output, held)) return operation;
        held = operation.input;
        break;
      default: {
        const [from, to] = operation.input as readonly unknown[];
        if (isSame(from, held) !== (outcome !== 'mismatch')) return operation;
        if (outcome !== 'mismatch') held = to;
      }
    }
  }
  return null;
}

function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object') return false;
  // Sorting the properties is slow, and equal objects usually have them in the same order.
  return JSON.stringify(a) === JSON.stringify(b) || toJsonText(a) === toJsonText(b);
}
