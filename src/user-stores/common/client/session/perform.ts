import { isList } from '../../../../../checker/core/history/json.ts';
import { TXN } from '../../../../../checker/core/history/steps.ts';
import { QUEUE_OPERATIONS } from '../../../../../checker/core/models/fifo-queue/operations.ts';
import type { AnswerKind } from '../../../../../checker/core/models/operation-table.ts';
import { answeredSteps } from '../../../../../workloads/transactions/answer.ts';
import {
  type Completion,
  type Invocation,
  NOT_SUPPORTED,
  OPTIONAL_METHODS,
} from '../../../../../workloads/workload.ts';
import { UsageError } from '../../../../base/errors.ts';
import { findMethod, findSpec, isBasic, KEYED_METHODS } from '../methods.ts';
import { type Connection, DefiniteError, type UserClient } from '../user-client.ts';
import { showAnswer, toValue } from './answers.ts';
import { openWatch } from './watch.ts';

/**
 * An operation for clients that may know nothing but the user's own operations. It connects, and
 * writes only if it has a key and the connection has `write` or `enqueue`. Its result is whether it
 * used `write`.
 */
export const PROBE = 'splitbrain:probe';

/**
 * An operation that only connects. Its result is the list of the optional methods that the
 * connection has.
 */
export const LIST_METHODS = 'splitbrain:methods';

/** What to do if a client has queues, but the run asks for something else. */
export const QUEUE_FIX = "To test a queue, add 'workload: total-queue' to splitbrain.yaml";

/**
 * Calls the method of the connection that does this operation.
 *
 * @throws UsageError if the client violates its contract
 */
export async function perform(
  client: UserClient,
  connection: Connection,
  operation: Invocation,
): Promise<Completion> {
  const { f, method, value } = operation;
  const has = (name: string) => findMethod(connection, name) !== undefined;
  if (f === LIST_METHODS) return { type: 'ok', value: OPTIONAL_METHODS.filter(has) };
  if (method !== undefined && !has(method)) throw new DefiniteError(NOT_SUPPORTED);
  if (method === 'watch')
    return { type: 'ok', value, stream: await openWatch(client, connection, operation) };
  if (!has('perform')) requireMethods(client, has, operation);
  if (f === PROBE) return await probe(connection, operation);
  if (f === TXN && has('transact')) return await transact(client, connection, operation);
  return await callMethod(client, connection, operation);
}

async function probe(connection: Connection, { key, value }: Invocation): Promise<Completion> {
  const writes = key !== undefined && typeof connection.write === 'function';
  if (writes) await connection.write(key, value);
  else if (key !== undefined && !connection.perform) await connection.enqueue?.(key, value);
  return { type: 'ok', value: writes };
}

async function transact(
  client: UserClient,
  connection: Connection,
  { value }: Invocation,
): Promise<Completion> {
  const answer = await connection.transact?.(structuredClone(value));
  const steps = answeredSteps(value, answer);
  if (steps !== undefined) return { type: 'ok', value: steps };
  throw new UsageError(
    `${client.name}: transact returned ${showAnswer(answer)}. Return all ` +
      "operations in their order, each read with its list of numbers: [['append', 'x', 3], ['r', 'y', [1, 2]]]",
  );
}

/** Does an operation with the method of its name, or else with `perform`. */
async function callMethod(
  client: UserClient,
  connection: Connection,
  operation: Invocation,
): Promise<Completion> {
  const { spec: _, isForQueue, method, ...call } = operation;
  const { f, key = '', value } = call;
  const spec = findSpec(operation);
  const own = findMethod(connection, method ?? f);
  const general = findMethod(connection, 'perform');
  // A client with `perform` may have a helper that happens to have the name of one of its
  // operations.
  const isMeant = isBasic(f) || isForQueue || method !== undefined || general === undefined;
  if (own && spec && isMeant) {
    const values = spec.arguments === 2 && isList(value) ? value : [value].slice(0, spec.arguments);
    const answer = await own(key, ...values.map(copyValue));
    const kind = method === undefined ? spec.answer : 'none';
    return readAnswer(operation, kind, answer, (shown) => `${client.name}: ${f} returned ${shown}`);
  }
  if (general === undefined) {
    if (isBasic(f)) throw new DefiniteError(NOT_SUPPORTED);
    throw new UsageError(
      `${client.name} has no operation '${f}'. Add a method to its connection: perform({ f, key, value })`,
    );
  }
  const tell = (shown: string) =>
    `${client.name}: ${isForQueue ? `${f} returned ${shown}` : `perform returned ${shown} for '${f}'`}`;
  return readAnswer(
    operation,
    isForQueue && spec?.answer,
    await general(structuredClone(call)),
    tell,
  );
}

/** A client may change its arguments. Cloning is slow, and most values cannot be changed. */
function copyValue<T>(value: T): T {
  return typeof value === 'object' && value !== null ? structuredClone(value) : value;
}

/** @param kind undefined if only the model knows what the answer means */
function readAnswer(
  { f, value }: Invocation,
  kind: AnswerKind | undefined,
  answer: unknown,
  tell: (shown: string) => string,
): Completion {
  const shown = () => (kind === 'swapped' ? String(answer) : showAnswer(answer));
  const refuse = (fix: string) => new UsageError(`${tell(shown())}. ${fix}.`);
  switch (kind) {
    case 'none':
      return { type: 'ok', value };
    case 'swapped':
      if (typeof answer !== 'boolean')
        throw refuse(
          'Return true if the value was swapped, and false if the key had another value',
        );
      return answer ? { type: 'ok', value } : { type: 'fail', value, error: 'mismatch' };
    case 'value':
    case 'before':
      if (f === 'drain' && !Array.isArray(answer))
        throw refuse('Return the list of all values that it took, or []');
      return { type: 'ok', value: toValue(answer ?? null, tell) };
    default:
      return { type: 'ok', value: answer === undefined ? value : toValue(answer, tell) };
  }
}

/** @throws UsageError if a connection without `perform` cannot do operations such as this one */
function requireMethods(
  client: UserClient,
  has: (name: string) => boolean,
  { f, spec, isForQueue }: Invocation,
): void {
  const need = (names: readonly string[], fix: string) => {
    const missing = names.find((name) => !has(name));
    if (missing === undefined) return;
    throw new UsageError(
      `${client.name}: connect returned no object with a method '${missing}'. ${fix}.`,
    );
  };
  const isForOwnModel =
    f === PROBE ? KEYED_METHODS.some((name) => has(name) && !isBasic(name)) : spec && has(f);
  if (isForOwnModel) return;
  if (QUEUE_OPERATIONS.has(f)) {
    // Without a drain, a run would fail only at its end.
    need(
      isForQueue ? [f, 'drain'] : [f],
      'A queue needs enqueue(key, value), dequeue(key) and drain(key), or perform({ f, key, value })',
    );
    return;
  }
  const names = f === TXN ? ['transact'] : spec && !has('write') ? [f] : ['read', 'write'];
  const usualFix = has('transact')
    ? "To test transactions instead, add 'consistency: serializable' to splitbrain.yaml"
    : `It needs ${names.join(' and ')}, or perform for your own operations`;
  need(names, has('enqueue') ? QUEUE_FIX : usualFix);
}
