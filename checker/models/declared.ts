import { namedModels } from './index.ts';
import type { OperationSpec, OperationTable } from './operation-table.ts';

/** Returns the operations of the built-in model with this name. */
export function findOperations(modelName: string | undefined): OperationTable | undefined {
  return namedModels.find(({ name }) => name === modelName)?.operations;
}

/** The operations of all built-in models, for when no model is known. The first model wins. */
export const KNOWN_OPERATIONS: OperationTable = mergeTables();

function mergeTables(): OperationTable {
  const merged = new Map<string, OperationSpec>();
  for (const { operations = [] } of namedModels) {
    for (const [f, spec] of operations) if (!merged.has(f)) merged.set(f, spec);
  }
  return merged;
}
