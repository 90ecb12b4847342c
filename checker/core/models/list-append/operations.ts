import { declareOperations, type OperationTable, READ } from '../operation-table.ts';

export const LIST_OPERATIONS: OperationTable = declareOperations({
  append: { arguments: 1, isReadOnly: false, answer: 'none', accumulates: true },
  read: READ,
});
