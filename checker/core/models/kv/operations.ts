import { type DeclaredOperations, declareOperations, READ, WRITE } from '../operation-table.ts';

export const KV_OPERATIONS: DeclaredOperations = declareOperations({
  get: READ,
  put: WRITE,
  cas: { arguments: 2, isReadOnly: false, answer: 'swapped' },
  delete: { arguments: 0, isReadOnly: false, answer: 'changed' },
  append: { arguments: 1, isReadOnly: false, answer: 'none', accumulates: true },
  'get-and-put': { arguments: 1, isReadOnly: false, answer: 'before', formOf: 'put' },
  'get-and-delete': { arguments: 0, isReadOnly: false, answer: 'before', formOf: 'delete' },
  'put-if-absent': {
    arguments: 1,
    isReadOnly: false,
    answer: 'before',
    isTranslated: true,
    refusal: 'exists',
  },
});
