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
 * writes only if it has a key and the connection has `write`. Its result is whether it wrote.
 */
export const PROBE = 'splitbrain:probe';

const METHODS = new Map<string, keyof Connection>([
  ['read', 'read'],
  ['write', 'write'],
  ['cas', 'cas'],
  [TXN, 'transact'],
]);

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
  checkConnection(client, connection, f);
  if (f === PROBE) {
    const writes = key !== undefined && typeof connection.write === 'function';
    if (writes) await connection.write(key, value);
    return { type: 'ok', value: writes };
  }
  const method = METHODS.get(f);
  if (connection.perform === undefined || (method && connection[method])) {
    return await callMethod(client, connection, operation);
  }
  const result = await connection.perform(structuredClone(operation));
  return { type: 'ok', value: result === undefined ? value : copyJson(client, f, result) };
}

/** The history must hold what the checker sees, whatever the client does with its result later. */
function copyJson(client: UserClient, f: string, result: unknown): Json {
  try {
    return JSON.parse(JSON.stringify(result));
  } catch {
    throw new UsageError(
      `${client.name}: perform returned ${show(result)} for '${f}'. Return a value that JSON can hold.`,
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
  const methods = f === TXN ? (['transact'] as const) : (['read', 'write'] as const);
  const missing = methods.find((name) => typeof connection?.[name] !== 'function');
  if (missing === undefined) return;
  const fix =
    typeof connection?.transact === 'function'
      ? "To test transactions instead, add 'consistency: serializable' to splitbrain.yaml"
      : `It needs ${methods.join(' and ')}, or perform for your own operations`;
  throw new UsageError(
    `${client.name}: connect returned no object with a method '${missing}'. ${fix}.`,
  );
}
