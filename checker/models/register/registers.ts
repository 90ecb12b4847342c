import type { Json } from '../../history/event.ts';
import { isList, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { untilValueIsKnown, valuesBefore } from '../growing-states.ts';
import { type Model, REFUSED } from '../model.ts';
import {
  isConfirmation,
  missingAnswer,
  otherAnswer,
  severalAtOnce,
  unexpectedArgument,
  unknownOperation,
} from '../objections.ts';
import { singleValue } from '../state-operations.ts';
import { explainRegister } from './explain.ts';
import { neverChangesRegister } from './facts.ts';
import { interpretFailures } from './failures.ts';
import { registerHolding } from './holding.ts';
import { firstWrongOnRegister } from './reference.ts';
import { relevantOnRegister } from './relevance.ts';

const WITHOUT_CAS = ['read', 'write'];
const WITH_CAS = [...WITHOUT_CAS, 'cas'];

/** The parts that both registers share; they differ in the operations that they accept. */
const common: Omit<Model<Json>, 'name' | 'describe' | 'objection'> = {
  perKey: true,
  onlyValuesCount: true,
  init: (value = null) => value,
  objectionToInitial: () => null,
  possibleInitialValues: (operations) => valuesBefore(untilValueIsKnown(operations)),
  step: stepRegister,
  keyOf: jsonKey,
  isPure: neverChangesRegister,
  relevant: relevantOnRegister,
  holding: () => registerHolding,
  firstWrong: firstWrongOnRegister,
  states: singleValue('write', 'read'),
  explain: explainRegister,
  interpretsOnlyErrors: true,
};

/** A register with read and write; initially null. */
export const register: Model<Json> = {
  ...common,
  name: 'register',
  describe: 'a register per key with read and write, initially null',
  interpret: interpretFailures('read', false),
  operationNames: WITHOUT_CAS,
  objection: (operation) => objectionTo(operation, WITHOUT_CAS),
};

/** A register with read, write and compare-and-set; initially null. */
export const casRegister: Model<Json> = {
  ...common,
  name: 'cas-register',
  describe: 'a register per key with read, write and cas, initially null',
  interpret: interpretFailures('read', true),
  operationNames: WITH_CAS,
  objection: (operation) => objectionTo(operation, WITH_CAS),
};

function stepRegister(
  state: Json,
  { f, input, output, outcome }: Operation,
): Json | typeof REFUSED {
  if (f === 'read') return sameJson(state, output ?? null) ? state : REFUSED;
  if (f === 'write') return input ?? null;
  const [from, to] = isList(input) ? input : [];
  const matches = sameJson(state, from ?? null);
  if (outcome === 'mismatch') return matches ? REFUSED : state;
  return matches ? (to ?? null) : REFUSED;
}

function objectionTo(operation: Operation, known: readonly string[]): string | null {
  const { f, input, output, outcome } = operation;
  // A fast path, because this is called for every operation of a history.
  const isKnown = f === 'read' || f === 'write' || (f === 'cas' && known.length > 2);
  if (!isKnown) return unknownOperation(operation, known);
  if (f === 'read') {
    if (outcome === 'ok' && output === undefined) return missingAnswer(operation);
    return input === undefined || input === null ? null : unexpectedArgument(operation);
  }
  if (input === undefined) return `expected the invoke of a ${f} to carry a value, got none`;
  if (f === 'cas' && !(isList(input) && input.length === 2)) {
    return `expected the value of a cas to be [from, to], got ${JSON.stringify(input)}`;
  }
  if (isList(input) && f === 'write') {
    const several = severalAtOnce(operation);
    if (several !== null) return several;
  }
  if (output === undefined || output === null || sameJson(output, input)) return null;
  if (isConfirmation(output)) return null;
  const [got, sent] = [JSON.stringify(output), JSON.stringify(input)];
  return `expected the ok of a ${f} to carry what its invoke carried, ${sent}, got ${got}; ${otherAnswer(output)}`;
}
