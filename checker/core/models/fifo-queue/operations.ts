import { type DeclaredOperations, declareOperations, WRITE } from '../operation-table.ts';

export const QUEUE_OPERATIONS: DeclaredOperations = declareOperations({
  enqueue: WRITE,
  dequeue: { arguments: 0, isReadOnly: false, answer: 'value' },
  drain: { arguments: 0, isReadOnly: false, answer: 'value', isTranslated: true },
});
