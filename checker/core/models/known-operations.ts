import { COUNTER_OPERATIONS } from './counter/operations.ts';
import { QUEUE_OPERATIONS } from './fifo-queue/operations.ts';
import { KV_OPERATIONS } from './kv/operations.ts';
import { LIST_OPERATIONS } from './list-append/operations.ts';
import { LOCK_OPERATIONS } from './lock/operations.ts';
import type { DeclaredOperations, OperationSpec } from './operation-table.ts';
import { TEXT_OPERATIONS } from './presets/operations.ts';
import { CAS_REGISTER_OPERATIONS, REGISTER_OPERATIONS } from './register/operations.ts';
import { REVISION_OPERATIONS } from './revision-kv/operations.ts';
import { SET_OPERATIONS } from './set/operations.ts';
import { VERSIONED_OPERATIONS } from './versioned-kv/operations.ts';

/**
 * The operations of all built-in models, for when no model is known. The first model wins. This
 * file imports only the tables, so that the script of a page does not include the models.
 */
export const KNOWN_OPERATIONS: DeclaredOperations = mergeTables([
  REGISTER_OPERATIONS,
  CAS_REGISTER_OPERATIONS,
  KV_OPERATIONS,
  VERSIONED_OPERATIONS,
  REVISION_OPERATIONS,
  LIST_OPERATIONS,
  SET_OPERATIONS,
  QUEUE_OPERATIONS,
  LOCK_OPERATIONS,
  COUNTER_OPERATIONS,
  TEXT_OPERATIONS,
]);

function mergeTables(tables: readonly DeclaredOperations[]): DeclaredOperations {
  const merged = new Map<string, OperationSpec>();
  for (const table of tables) {
    for (const [f, spec] of table) if (!merged.has(f)) merged.set(f, spec);
  }
  return merged;
}

/** The names of the operations that return the whole value and change nothing, such as `get`. */
export const READ_NAMES: readonly string[] = [...KNOWN_OPERATIONS]
  .filter(([, { isReadOnly, answer }]) => isReadOnly && answer === 'value')
  .map(([f]) => f);
