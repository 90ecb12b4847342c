import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { interpretFailure } from '../failures.ts';
import { toJsonText } from '../json-text.ts';
import { type Model, REFUSED } from '../model.ts';
import {
  describeWrongType,
  rejectArgument,
  rejectDifferentAnswer,
  rejectMissingAnswer,
  rejectMissingArgument,
  rejectUnknownOperation,
} from '../objections.ts';
import { operation } from '../state-operations.ts';
import { foundEmpty } from './facts.ts';
import { QUEUE_OPERATIONS } from './operations.ts';
import { createQueueOutlook } from './outlook.ts';

/**
 * A FIFO queue per key, initially empty. A dequeue returns the value that it took, or `null` if the
 * queue was empty, so null cannot be enqueued. A `fail` with the error `empty` also means an empty
 * queue. An info dequeue may have taken whichever value was at the head. A `drain` dequeues until
 * the queue is empty, and returns the values as a list.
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
    ['dequeue', 'drain'].includes(operation.f) && interpretFailure(operation) === 'empty'
      ? { f: 'dequeue', outcome: 'ok', output: null }
      : operation,
  interpretsOnlyErrors: true,
  expand: expandDrain,
  operations: QUEUE_OPERATIONS,
  objection: (operation) =>
    operation.f === 'drain' && operation.outcome === 'info'
      ? 'expected drain to be answered, because it may have taken any number of values; record each of its dequeues instead'
      : validateQueueOperation(operation),
  relevant: dropUnseenEnqueues,
  firstWrong: verifyQueueOrder,
  states: {
    reach: (state) => (isList(state) ? state : []).map((value) => operation('enqueue', value)),
    confirm: (state) =>
      [...(isList(state) ? state : []), null].map((value) =>
        operation('dequeue', undefined, value),
      ),
  },
  outlook: createQueueOutlook,
};

function stepQueue(state: Json, operation: Operation): Json | typeof REFUSED {
  const queue = isList(state) ? state : [];
  if (operation.f === 'enqueue') return [...queue, operation.input ?? null];
  if (foundEmpty(operation)) return queue.length === 0 ? state : REFUSED;
  const [first, ...rest] = queue;
  if (first === undefined) return REFUSED;
  // A dequeue without an output may take any value. An `info` dequeue can have an output: when
  // `takePrefix` cuts a history short, a running dequeue becomes `info` but keeps its output.
  const isTaken = operation.output === undefined || sameJson(first, operation.output);
  return isTaken ? rest : REFUSED;
}

/**
 * Expands a drain into one dequeue per value, plus a last one that finds the queue empty. A drain
 * is not atomic: other clients can use the queue between these dequeues.
 */
function expandDrain(operation: Operation): readonly Operation[] | null {
  const { f, outcome, output } = operation;
  if (f !== 'drain' || outcome !== 'ok') return null;
  const taken = [...(isList(output) ? output : []), null];
  return taken.map((value) => ({ ...operation, f: 'dequeue', output: value }));
}

/** Validates the operations of any queue, whatever its order. */
export function validateQueueOperation(operation: Operation): string | null {
  const { f, input, output = null } = operation;
  if (f === 'enqueue' && input === null)
    return 'expected the value of an enqueue not to be null, which is how an empty queue answers';
  if (f === 'enqueue') return rejectMissingArgument(operation) ?? rejectDifferentAnswer(operation);
  if (f === 'dequeue') return rejectArgument(operation) ?? rejectMissingAnswer(operation);
  if (f !== 'drain') return rejectUnknownOperation(operation, QUEUE_OPERATIONS);
  if (output === null || isList(output)) return rejectArgument(operation);
  return describeWrongType(
    'the value of an ok drain',
    'the list of the values that it took',
    output,
  );
}

/**
 * Drops each info enqueue whose value no dequeue returned. Such an enqueue may simply never have
 * happened.
 */
function dropUnseenEnqueues(operations: readonly Operation[]): readonly Operation[] {
  if (!operations.some(({ outcome }) => outcome === 'info')) return operations;
  const taken = new Set<JsonKey>();
  for (const { f, outcome, output } of operations) {
    // An `info` dequeue has an output if it was running where `takePrefix` cut the history short.
    if (f === 'dequeue' && (outcome === 'ok' || output !== undefined))
      taken.add(jsonKey(output ?? null));
  }
  return operations.filter(
    ({ f, outcome, input }) =>
      f !== 'enqueue' || outcome !== 'info' || taken.has(jsonKey(input ?? null)),
  );
}

/**
 * A second implementation of the queue, to verify orders. It keeps the JSON text of every enqueued
 * value, and the number of values dequeued so far.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
function verifyQueueOrder(order: Iterable<Operation>): Operation | null {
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
