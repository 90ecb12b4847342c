import { type DeclaredOperations, declareOperations, READ } from '../operation-table.ts';

export const LIST_OPERATIONS: DeclaredOperations = declareOperations({
  append: { arguments: 1, isReadOnly: false, answer: 'none', accumulates: true },
  read: READ,
});
