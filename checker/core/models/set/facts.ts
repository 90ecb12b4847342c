import type { Operation } from '../../history/operation.ts';
import { reportsChange } from '../operation-table.ts';

/** True for an add or remove that says that it changed the set. */
export function isCountedChange(operation: Operation): boolean {
  return reportsChange(operation) && (operation.f === 'add' || operation.f === 'remove');
}
