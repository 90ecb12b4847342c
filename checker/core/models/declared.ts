import { namedModels } from './index.ts';
import type { OperationTable } from './operation-table.ts';

export { KNOWN_OPERATIONS } from './known-operations.ts';

/** Returns the operations of the built-in model with this name. */
export function findOperations(modelName: string | undefined): OperationTable | undefined {
  return namedModels.find(({ name }) => name === modelName)?.operations;
}
