import { type DeclaredOperations, declareOperations, READ } from '../operation-table.ts';

export const REVISION_OPERATIONS: DeclaredOperations = declareOperations({
  get: READ,
  put: { arguments: 2, isReadOnly: false, answer: 'value' },
  delete: { arguments: 0, isReadOnly: false, answer: 'changed' },
});
