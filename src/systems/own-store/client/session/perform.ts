import { inspect } from 'node:util';
import type { Json } from '../../../../../checker/history/event.ts';
import { TXN } from '../../../../../checker/history/steps.ts';
import { answeredSteps } from '../../../../../workloads/transactions/answer.ts';
import {
  type Completion,
  type Invocation,
  NOT_SUPPORTED,
} from '../../../../../workloads/workload.ts';
import { UsageError } from '../../../../base/errors.ts';
import { type Connection, DefiniteError, type UserClient } from '../user-client.ts';

/**
 * An operation for clients that may know nothing but the user's own operations. It connects, and
 * writes only if it has a key and the connection has `write` or `enqueue`. Its result is whether it
 * used `write`.
 */
export const PROBE = 'splitbrain:probe';

const METHODS = new Map<string, keyof Connection>([
  ['read', 'read'],
  ['write', 'write'],
  ['cas', 'cas'],
  [TXN, 'transact'],
]);

const QUEUE_METHODS = ['enqueue', 'dequeue', 'drain'] as const;
type QueueMethod = (typeof QUEUE_METHODS)[number];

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
  const { f, key, value } = operation;
  const queueMethod = QUEUE_METHODS.find((name) => name === f);
  // In a model of the user's, these names may mean anything, so `perform` gets them if it exists.
  if (queueMethod && (operation.isForQueue || connection?.perform === undefined)) {
    return await useQueue(client, connection, queueMethod, operation);
  }
  checkConnection(client, connection, f);
  if (f === PROBE) {
    const writes = key !== undefined && typeof connection.write === 'function';
    if (writes) await connection.write(key, value);
    else if (key !== undefined && !connection.perform) await connection.enqueue?.(key, value);
    return { type: 'ok', value: writes };
  }
  const method = METHODS.get(f);
  if (connection.perform === undefined || (method && connection[method])) {
    return await callMethod(client, connection, operation);
  }
  const result = await connection.perform(structuredClone(operation));
  return {
    type: 'ok',
    value: result === undefined ? value : copyJson(client, 'perform', f, result),
  };
}

/** Does an operation of a queue with the method of its name, or else with `perform`. */
async function useQueue(
  client: UserClient,
  connection: Connection,
  f: QueueMethod,
  { key = '', value, isForQueue }: Invocation,
): Promise<Completion> {
  const hasMethod = (name: keyof Connection) => typeof connection?.[name] === 'function';
  // Without a drain, a run would fail only at its end.
  const needed = isForQueue ? ([f, 'drain'] as const) : [f];
  const missing = hasMethod('perform') ? undefined : needed.find((name) => !hasMethod(name));
  if (missing !== undefined) {
    throw new UsageError(
      `${client.name}: connect returned no object with a method '${missing}'. A queue needs enqueue(key, value), dequeue(key) and drain(key), or perform({ f, key, value }).`,
    );
  }
  const method = hasMethod(f) ? f : 'perform';
  const result = await (method === 'perform'
    ? connection.perform?.({ f, key, value: structuredClone(value) })
    : method === 'enqueue'
      ? connection.enqueue?.(key, structuredClone(value))
      : connection[method]?.(key));
  if (f === 'enqueue') return { type: 'ok', value };
  if (f === 'drain' && !Array.isArray(result)) {
    throw new UsageError(
      `${client.name}: drain returned ${show(result)}. Return the list of all values that it took, or [].`,
    );
  }
  return { type: 'ok', value: copyJson(client, method, f, result ?? null) };
}

/** The history must hold what the checker sees, whatever the client does with its result later. */
function copyJson(client: UserClient, method: string, f: string, result: unknown): Json {
  try {
    return JSON.parse(JSON.stringify(result));
  } catch {
    throw new UsageError(
      `${client.name}: ${method} returned ${show(result)}${method === f ? '' : ` for '${f}'`}. Return a value that JSON can hold.`,
    );
  }
}

const show = (value: unknown) => inspect(value, { breakLength: Infinity, compact: true });

async function callMethod(
  client: UserClient,
  connection: Connection,
  { f, key = '', value }: Invocation,
): Promise<Completion> {
  switch (f) {
    case 'read':
      return { type: 'ok', value: (await connection.read(key)) ?? null };
    case 'write':
      await connection.write(key, value);
      return { type: 'ok', value };
    case 'cas': {
      const [from, to] = value as readonly [Json, Json];
      if (connection.cas === undefined) throw new DefiniteError(NOT_SUPPORTED);
      const isSwapped: unknown = await connection.cas(key, from, to);
      if (isSwapped === true) return { type: 'ok', value };
      if (isSwapped === false) return { type: 'fail', value, error: 'mismatch' };
      throw new UsageError(
        `${client.name}: cas returned ${String(isSwapped)}. Return true if the value was swapped, and ` +
          'false if the key had another value.',
      );
    }
    case TXN: {
      const answer = await connection.transact?.(structuredClone(value));
      const steps = answeredSteps(value, answer);
      if (steps !== undefined) return { type: 'ok', value: steps };
      throw new UsageError(
        `${client.name}: transact returned ${show(answer)}. Return all ` +
          "operations in their order, each read with its list of numbers: [['append', 'x', 3], ['r', 'y', [1, 2]]]",
      );
    }
    default:
      throw new UsageError(
        `${client.name} has no operation '${f}'. Add a method to its connection: perform({ f, key, value })`,
      );
  }
}

/** @throws UsageError if what `connect` returned cannot do operations such as `f` */
function checkConnection(client: UserClient, connection: Connection, f: string): void {
  if (typeof connection?.perform === 'function') return;
  const hasQueues = typeof connection?.enqueue === 'function';
  if (hasQueues && f === PROBE) return;
  const methods = f === TXN ? (['transact'] as const) : (['read', 'write'] as const);
  const missing = methods.find((name) => typeof connection?.[name] !== 'function');
  if (missing === undefined) return;
  const fix = hasQueues
    ? QUEUE_FIX
    : typeof connection?.transact === 'function'
      ? "To test transactions instead, add 'consistency: serializable' to splitbrain.yaml"
      : `It needs ${methods.join(' and ')}, or perform for your own operations`;
  throw new UsageError(
    `${client.name}: connect returned no object with a method '${missing}'. ${fix}.`,
  );
}
