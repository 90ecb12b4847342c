import { namedModels } from './index.ts';
import type { OperationTable } from './operation-table.ts';

export { KNOWN_OPERATIONS } from './known-operations.ts';

/** Returns the operations of the built-in model with this name. */
export function findOperations(modelName: string | undefined): OperationTable | undefined {
  return namedModels.find(({ name }) => name === modelName)?.operations;
}

/** Whether the built-in model with this name holds one value, which each write replaces. */
export function isRegisterModel(modelName: string): boolean {
  return namedModels.some(({ name, isRegister }) => name === modelName && isRegister === true);
}
