import type { System } from '../../contract/system.ts';
import { type StoreDefinition, usesTransactions } from './definition.ts';

/** What the clients of a user's store can be asked to do. */
export async function loadWorkloads(
  definition: StoreDefinition,
): Promise<Pick<System, 'workloads' | 'workloadsOnRequest'>> {
  return {
    workloads: [usesTransactions(definition) ? 'transactions' : 'register'],
    workloadsOnRequest: [
      'register',
      'counter',
      'lock',
      'set-full',
      'unordered-queue',
      'transactions',
      'bank',
    ],
  };
}
