import { declareOperations, type OperationTable, READ } from '../operation-table.ts';

export const SET_OPERATIONS: OperationTable = declareOperations({
  add: { arguments: 1, isReadOnly: false, answer: 'changed' },
  remove: { arguments: 1, isReadOnly: false, answer: 'changed' },
  contains: { arguments: 1, isReadOnly: true, answer: 'present' },
  read: READ,
});
