import { jsonKey } from '../../history/json.ts';
import { LOCK_OPERATIONS, nameLockOperation, objectionToLock } from '../lock/interpret.ts';
import { type Model, REFUSED } from '../model.ts';
import { explainRegister } from '../register/explain.ts';
import { firstWrongOnRegister } from '../register/reference.ts';
import { casRegister } from '../register/registers.ts';
import { operation } from '../state-operations.ts';

/**
 * The register of the Knossos tests. It differs from `cas-register`: it is initially 0; a failed
 * cas did not happen, so it constrains nothing; and a read that returned nil has no answer, so it
 * constrains nothing.
 */
export const knossosCasRegister: Model = {
  ...casRegister,
  name: 'knossos-cas-register',
  describe: 'cas-register as in Knossos: initially 0; failed cas and reads of nil are ignored',
  init: (value = 0) => value,
  interpret: (operation) => {
    const { f, outcome, output } = operation;
    if (outcome === 'mismatch') return { outcome: 'fail', output: undefined };
    const hasNoAnswer = f === 'read' && outcome === 'ok' && (output ?? null) === null;
    return hasNoAnswer ? { outcome: 'info', output: undefined } : operation;
  },
  interpretsOnlyErrors: false,
  firstWrong: (order, value = 0) => firstWrongOnRegister(order, value),
  explain: (violation) => explainRegister({ initialValue: 0, ...violation }),
};

/** A mutex as in Knossos: any process may release it, not only the one that acquired it. */
export const knossosMutex: Model = {
  name: 'knossos-mutex',
  describe: 'mutex as in Knossos: acquire and release by any process, initially free',
  perKey: true,
  onlyValuesCount: true,
  init: () => false,
  step: (isHeld, { f }) => (isHeld === (f === 'acquire') ? REFUSED : !isHeld),
  keyOf: jsonKey,
  isPure: () => false,
  interpret: nameLockOperation,
  states: {
    reach: (isHeld) => (isHeld === true ? [operation('acquire')] : []),
    confirm: (isHeld) => [operation(isHeld === true ? 'release' : 'acquire')],
  },
  operationNames: LOCK_OPERATIONS,
  objection: objectionToLock,
  firstWrong: (order) => {
    let expected = 'acquire';
    for (const operation of order) {
      if (operation.f !== expected) return operation;
      expected = expected === 'acquire' ? 'release' : 'acquire';
    }
    return null;
  },
};
