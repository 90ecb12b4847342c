import type { Json } from '../../history/event.ts';
import { isList, jsonKey, sameJson } from '../../history/json.ts';
import type { Meaning, Operation } from '../../history/operation.ts';
import { interpretFailure } from '../failures.ts';
import { toJsonText } from '../json-text.ts';
import { type Model, REFUSED } from '../model.ts';
import { rejectUnknownOperation } from '../objections.ts';
import { declareOperations, READ } from '../operation-table.ts';
import { explainWith } from '../phrase.ts';
import { interpretVersions, validateVersionOperation } from '../versioned-kv/versioned-kv.ts';
import { explainMitKv } from './explain.ts';
import { MAYBE, MIT_KV, NO_KEY, readVersioned } from './facts.ts';

const ABSENT: Json = ['', 0];

const OPERATIONS = declareOperations({
  get: READ,
  put: { arguments: 2, isReadOnly: false, answer: 'none' },
});

/**
 * The store of lab 2 of MIT's course 6.5840, as the course's tester judges it. The state is
 * `[value, version]`. It differs from `versioned-kv` in these ways:
 *
 * - `ErrMaybe` is an answer, and no timeout: the put compared its version before it returned.
 * - A put may not fail with `ErrNoKey`.
 * - An absent key reads as the empty text.
 * - A get may return only the value. If it returns `[value, version]`, both are checked.
 */
export const mitKv: Model = {
  name: MIT_KV,
  describe: 'a value and its version per key with get and put, as in lab 2 of MIT’s course 6.5840',
  perKey: true,
  onlyValuesCount: true,
  init: () => ABSENT,
  step: stepMitKv,
  keyOf: jsonKey,
  isPure: ({ f, outcome }) => f === 'get' || outcome === 'mismatch',
  interpret: interpretMitKv,
  interpretsOnlyErrors: true,
  operations: OPERATIONS,
  objection: validateMitOperation,
  firstWrong: verifyMitOrder,
  explain: explainWith(explainMitKv),
};

function interpretMitKv(operation: Operation): Meaning {
  const finding = interpretFailure(operation);
  if (operation.f === 'get')
    return finding === 'not found' ? { outcome: 'ok', output: ABSENT } : operation;
  if (finding === 'maybe') return { outcome: 'ok', output: MAYBE };
  if (finding === 'not found') return { outcome: 'ok', output: NO_KEY };
  return interpretVersions(operation);
}

function stepMitKv(state: Json, operation: Operation): Json | typeof REFUSED {
  const { f, output, outcome } = operation;
  const [held = '', current] = isList(state) ? state : [];
  const { value, version } = readVersioned(operation);
  const matches = version === current;
  if (f === 'get') return sameJson(value, held) && (matches || version === null) ? state : REFUSED;
  if (outcome === 'mismatch') return matches ? REFUSED : state;
  if (!matches) return output === MAYBE ? state : REFUSED;
  return output === NO_KEY ? REFUSED : [value, Number(version) + 1];
}

function validateMitOperation(operation: Operation): string | null {
  const { f, input, output, outcome } = operation;
  const isPlain =
    f === 'get' ? output !== undefined && !isList(output) : output === MAYBE || output === NO_KEY;
  return (
    rejectUnknownOperation(operation, OPERATIONS) ??
    validateVersionOperation(
      isPlain ? { ...operation, f, input, outcome, output: null } : operation,
    )
  );
}

/**
 * A second implementation of the model, to verify orders. It lists the values that were put, so the
 * key's version is their number.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
function verifyMitOrder(order: Iterable<Operation>): Operation | null {
  const values: string[] = [];
  for (const operation of order) {
    const { f, input, output, outcome } = operation;
    const given = f === 'get' ? output : input;
    const [value, version = values.length] = isList(given) ? given : [given];
    const isCurrent = version === values.length;
    if (f === 'get') {
      if (!isCurrent || toJsonText(value ?? '') !== (values.at(-1) ?? '""')) return operation;
    } else if (output === NO_KEY || (output !== MAYBE && isCurrent === (outcome === 'mismatch')))
      return operation;
    else if (isCurrent) values.push(toJsonText(value ?? ''));
  }
  return null;
}
