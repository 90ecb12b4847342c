import { namedModels } from './index.ts';
import type { DeclaredOperations } from './operation-table.ts';

export { KNOWN_OPERATIONS } from './known-operations.ts';

/** Returns the operations of the built-in model with this name. */
export function findOperations(modelName: string | undefined): DeclaredOperations | undefined {
  return namedModels.find(({ name }) => name === modelName)?.operations;
}
