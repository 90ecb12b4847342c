import { type DeclaredOperations, declareOperations, READ, WRITE } from '../operation-table.ts';

export const CAS_REGISTER_OPERATIONS: DeclaredOperations = declareOperations({
  read: READ,
  write: WRITE,
  cas: { arguments: 2, isReadOnly: false, answer: 'swapped' },
  'get-and-put': { arguments: 1, isReadOnly: false, answer: 'before', formOf: 'write' },
});
export const REGISTER_OPERATIONS: DeclaredOperations = new Map(
  [...CAS_REGISTER_OPERATIONS].filter(([f]) => f !== 'cas'),
);
