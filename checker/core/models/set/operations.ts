import { type DeclaredOperations, declareOperations, READ } from '../operation-table.ts';

export const SET_OPERATIONS: DeclaredOperations = declareOperations({
  add: { arguments: 1, isReadOnly: false, answer: 'changed' },
  remove: { arguments: 1, isReadOnly: false, answer: 'changed' },
  contains: { arguments: 1, isReadOnly: true, answer: 'present' },
  read: READ,
});
