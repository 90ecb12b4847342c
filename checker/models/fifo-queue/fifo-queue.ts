import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { findingOf } from '../failures.ts';
import { toJsonText } from '../json-text.ts';
import { type Model, REFUSED } from '../model.ts';
import {
  differentAnswer,
  missingAnswer,
  missingValue,
  unexpectedValue,
  unknownOperation,
  wrongType,
} from '../objections.ts';
import { operation } from '../state-operations.ts';
import { foundEmpty } from './facts.ts';
import { queueOutlook } from './outlook.ts';

const OPERATIONS = ['enqueue', 'dequeue', 'drain'];

/**
 * A first-in-first-out queue per key, initially empty. The `ok` of a dequeue carries the value that
 * it took, or `null` if the queue was empty; so null cannot be enqueued. A `fail` with the error
 * `empty` says the same. A crashed dequeue may have taken the first value, whatever it was. A
 * `drain` dequeues until the queue is empty, and returns the list of what it took.
 *
 *     {"index":0,"process":1,"type":"invoke","f":"enqueue","key":"x","value":5}
 *     {"index":1,"process":1,"type":"ok","f":"enqueue","key":"x","value":5}
 *     {"index":2,"process":2,"type":"invoke","f":"dequeue","key":"x"}
 *     {"index":3,"process":2,"type":"ok","f":"dequeue","key":"x","value":5}
 *     {"index":4,"process":2,"type":"invoke","f":"dequeue","key":"x"}
 *     {"index":5,"process":2,"type":"ok","f":"dequeue","key":"x","value":null}
 */
export const fifoQueue: Model<Json> = {
  name: 'fifo-queue',
  describe: 'a queue per key with enqueue, dequeue and drain, initially empty',
  perKey: true,
  onlyValuesCount: true,
  init: () => [],
  step: stepQueue,
  keyOf: jsonKey,
  isPure: (operation) => foundEmpty(operation),
  interpret: (operation) =>
    ['dequeue', 'drain'].includes(operation.f) && findingOf(operation) === 'empty'
      ? { f: 'dequeue', outcome: 'ok', output: null }
      : operation,
  interpretsOnlyErrors: true,
  expand: expandDrain,
  operationNames: OPERATIONS,
  objection: objectionToQueue,
  relevant: withoutUnseenEnqueues,
  firstWrong: firstWrongOnQueue,
  states: {
    reach: (state) => (isList(state) ? state : []).map((value) => operation('enqueue', value)),
    confirm: (state) =>
      [...(isList(state) ? state : []), null].map((value) =>
        operation('dequeue', undefined, value),
      ),
  },
  outlook: queueOutlook,
};

function stepQueue(state: Json, operation: Operation): Json | typeof REFUSED {
  const queue = isList(state) ? state : [];
  if (operation.f === 'enqueue') return [...queue, operation.input ?? null];
  if (foundEmpty(operation)) return queue.length === 0 ? state : REFUSED;
  const [first, ...rest] = queue;
  if (first === undefined) return REFUSED;
  // An operation in doubt has no answer, unless only the beginning of a history is checked and its
  // answer came later.
  const isTaken = operation.output === undefined || sameJson(first, operation.output);
  return isTaken ? rest : REFUSED;
}

/**
 * A drain dequeues until the queue is empty. Others can use the queue meanwhile, so each of its
 * dequeues takes effect by itself between the call and the return, in the order in which the answer
 * lists them.
 */
function expandDrain(operation: Operation): readonly Operation[] | null {
  const { f, outcome, output } = operation;
  if (f !== 'drain' || outcome !== 'ok') return null;
  const taken = [...(isList(output) ? output : []), null];
  return taken.map((value) => ({ ...operation, f: 'dequeue', output: value }));
}

function objectionToQueue(operation: Operation): string | null {
  const unknown = unknownOperation(operation, OPERATIONS);
  if (unknown !== null) return unknown;
  if (operation.f === 'drain') return objectionToDrain(operation);
  if (operation.f === 'dequeue') return unexpectedValue(operation) ?? missingAnswer(operation);
  if (operation.input === null) {
    return 'expected the value of an enqueue not to be null, which is how an empty queue answers';
  }
  return missingValue(operation) ?? differentAnswer(operation);
}

function objectionToDrain(operation: Operation): string | null {
  const { outcome, output = null } = operation;
  if (outcome === 'info') {
    return 'expected drain to be answered, because it may have taken any number of values; record each of its dequeues instead';
  }
  if (outcome === 'ok' && output !== null && !isList(output)) {
    return wrongType('the value of an ok drain', 'the list of the values that it took', output);
  }
  return unexpectedValue(operation);
}

/**
 * Leaves out crashed enqueues of values that no dequeue returned. An order remains valid without
 * such an enqueue, if the crashed dequeue that took its value is removed with it.
 *
 * Crashed dequeues are kept, even if answered ones took every value. The violating operation is
 * searched in beginnings of the history, and before the last answered dequeue a crashed one may
 * have taken its value.
 */
function withoutUnseenEnqueues(operations: readonly Operation[]): readonly Operation[] {
  if (!operations.some(({ outcome }) => outcome === 'info')) return operations;
  const taken = new Set<JsonKey>();
  for (const { f, outcome, output } of operations) {
    // In a beginning of the history, a drain can have taken values before it was answered.
    if (f === 'dequeue' && (outcome === 'ok' || output !== undefined))
      taken.add(jsonKey(output ?? null));
  }
  return operations.filter(
    ({ f, outcome, input }) =>
      f !== 'enqueue' || outcome !== 'info' || taken.has(jsonKey(input ?? null)),
  );
}

/**
 * A second implementation of the queue, to verify orders: the JSON text of every value ever
 * enqueued, and how many of them have been dequeued.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
function firstWrongOnQueue(order: Iterable<Operation>): Operation | null {
  const texts: string[] = [];
  let dequeued = 0;
  for (const operation of order) {
    const { f, input, output, outcome } = operation;
    if (f === 'enqueue') {
      texts.push(toJsonText(input));
      continue;
    }
    const isEmpty = dequeued === texts.length;
    const saw = outcome === 'ok' ? toJsonText(output) : null;
    if (isEmpty !== (saw === 'null')) return operation;
    if (isEmpty) continue;
    if (saw !== null && saw !== texts[dequeued]) return operation;
    dequeued += 1;
  }
  return null;
}
