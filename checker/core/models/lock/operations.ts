import { type DeclaredOperations, declareOperations } from '../operation-table.ts';

export const LOCK_OPERATIONS: DeclaredOperations = declareOperations({
  acquire: { arguments: 0, isReadOnly: false, answer: 'granted' },
  release: { arguments: 0, isReadOnly: false, answer: 'granted' },
  lock: { arguments: 0, isReadOnly: false, answer: 'granted', aliasOf: 'acquire' },
  unlock: { arguments: 0, isReadOnly: false, answer: 'granted', aliasOf: 'release' },
  'try-acquire': {
    arguments: 0,
    isReadOnly: false,
    answer: 'granted',
    isTranslated: true,
    refusal: 'locked',
  },
  'try-lock': {
    arguments: 0,
    isReadOnly: false,
    answer: 'granted',
    aliasOf: 'try-acquire',
    isTranslated: true,
    refusal: 'locked',
  },
});
