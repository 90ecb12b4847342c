import { jsonKey } from '../../history/json.ts';
import { nameLockOperation, validateLockOperation } from '../lock/interpret.ts';
import { LOCK_OPERATIONS } from '../lock/operations.ts';
import { mitKv } from '../mit-kv/mit-kv.ts';
import { type Model, REFUSED } from '../model.ts';
import { explainWith } from '../phrase.ts';
import { explainRegister } from '../register/explain.ts';
import { casRegister, verifyRegisterOrder } from '../register/registers.ts';
import { operation } from '../state-operations.ts';
import { porcupineKv } from './porcupine-kv.ts';

/**
 * The register of Porcupine's etcd logs, which come from Jepsen's first tests of etcd. It is
 * `cas-register`, except that every failed cas counts as a failed comparison, whatever its error.
 */
const etcdLog: Model = {
  ...casRegister,
  name: 'etcd-log',
  describe: 'cas-register as in Porcupine’s etcd logs: every failed cas counts as a mismatch',
  interpret: (operation) => {
    const failed = operation.f === 'cas' && operation.outcome === 'fail';
    return failed ? { outcome: 'mismatch', output: undefined } : operation;
  },
};

/**
 * The register of the Knossos tests. It differs from `cas-register` in three ways:
 *
 * - It is initially 0.
 * - A failed cas is ignored.
 * - A read that returned nil counts as unanswered, and is ignored too.
 */
const knossosCasRegister: Model = {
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
  firstWrong: (order, value = 0) => verifyRegisterOrder(order, value),
  explain: explainWith((violation) => explainRegister({ initialValue: 0, ...violation })),
};

/** A mutex as in Knossos: any process may release it, not only the one that acquired it. */
const knossosMutex: Model = {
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
  operations: LOCK_OPERATIONS,
  objection: validateLockOperation,
  firstWrong: (order) => {
    let expected = 'acquire';
    for (const operation of order) {
      if (operation.f !== expected) return operation;
      expected = expected === 'acquire' ? 'release' : 'acquire';
    }
    return null;
  },
};

/** Models that interpret histories as other checkers do. */
export const presets: readonly Model[] = [
  etcdLog,
  knossosCasRegister,
  knossosMutex,
  porcupineKv,
  mitKv,
];
