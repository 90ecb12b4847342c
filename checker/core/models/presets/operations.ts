import { type DeclaredOperations, declareOperations, READ, WRITE } from '../operation-table.ts';

export const TEXT_OPERATIONS: DeclaredOperations = declareOperations({
  get: READ,
  put: WRITE,
  append: { arguments: 1, isReadOnly: false, answer: 'none', accumulates: true },
  'get-and-append': {
    arguments: 1,
    isReadOnly: false,
    answer: 'before',
    formOf: 'append',
    accumulates: true,
    isTranslated: true,
  },
});
