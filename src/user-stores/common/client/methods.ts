/**
 * The methods of a connection. Their names, arguments and answers come from the tables of the
 * models.
 */
import { QUEUE_OPERATIONS } from '../../../../checker/core/models/fifo-queue/operations.ts';
import { KNOWN_OPERATIONS } from '../../../../checker/core/models/known-operations.ts';
import type { OperationSpec } from '../../../../checker/core/models/operation-table.ts';
import { CAS_REGISTER_OPERATIONS } from '../../../../checker/core/models/register/operations.ts';
import type { Invocation } from '../../../../workloads/workload.ts';
import type { Connection } from './user-client.ts';

type Method = (...args: readonly unknown[]) => unknown;

/** The methods that take a key, and then the arguments of their operation. */
export const KEYED_METHODS: readonly string[] = [...KNOWN_OPERATIONS.keys()];

/** Undefined if the connection has none of this name, or is no object. */
export function findMethod(connection: Connection, name: string): Method | undefined {
  const method: unknown = Reflect.get(Object(connection), name);
  return typeof method === 'function'
    ? (...args) => Reflect.apply(method, connection, args)
    : undefined;
}

/** Whether this name means what it does for a register, whatever the model is. */
export function isBasic(f: string): boolean {
  const spec = CAS_REGISTER_OPERATIONS.get(f);
  return spec !== undefined && spec.formOf === undefined;
}

/** How an operation is called and answered. Undefined if only the user's model knows it. */
export function findSpec({ f, spec, method }: Invocation): OperationSpec | undefined {
  if (method !== undefined || isBasic(f)) return KNOWN_OPERATIONS.get(method ?? f);
  return spec ?? QUEUE_OPERATIONS.get(f);
}
