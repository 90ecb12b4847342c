import { type DeclaredOperations, declareOperations, READ } from '../operation-table.ts';

export const VERSIONED_OPERATIONS: DeclaredOperations = declareOperations({
  get: READ,
  put: { arguments: 2, isReadOnly: false, answer: 'none' },
  delete: { arguments: 0, isReadOnly: false, answer: 'changed' },
});
