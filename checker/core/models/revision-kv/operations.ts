import { declareOperations, type OperationTable, READ } from '../operation-table.ts';

export const REVISION_OPERATIONS: OperationTable = declareOperations({
  get: READ,
  put: { arguments: 2, isReadOnly: false, answer: 'value' },
  delete: { arguments: 0, isReadOnly: false, answer: 'changed' },
});
