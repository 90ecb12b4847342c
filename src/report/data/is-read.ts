import { READ_NAMES } from '../../../checker/core/models/known-operations.ts';

/** Whether an operation only reads, by its name in any workload. */
export function isRead(f: string): boolean {
  return READ_NAMES.includes(f) || f === 'poll' || f === 'list_committed_offsets';
}
