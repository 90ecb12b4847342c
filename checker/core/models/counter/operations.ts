import { type DeclaredOperations, declareOperations, READ } from '../operation-table.ts';

export const COUNTER_OPERATIONS: DeclaredOperations = declareOperations({
  add: { arguments: 1, isReadOnly: false, answer: 'none', accumulates: true },
  read: READ,
  'add-and-get': {
    arguments: 1,
    isReadOnly: false,
    answer: 'after',
    formOf: 'add',
    accumulates: true,
  },
  'get-and-add': {
    arguments: 1,
    isReadOnly: false,
    answer: 'before',
    formOf: 'add',
    accumulates: true,
  },
});
