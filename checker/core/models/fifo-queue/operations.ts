import { declareOperations, type OperationTable, WRITE } from '../operation-table.ts';

export const QUEUE_OPERATIONS: OperationTable = declareOperations({
  enqueue: WRITE,
  dequeue: { arguments: 0, isReadOnly: false, answer: 'value' },
  drain: { arguments: 0, isReadOnly: false, answer: 'value', isTranslated: true },
});
