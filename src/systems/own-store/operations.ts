import { OWN_WORKLOAD } from '../../../workloads/own/own-operations.ts';
import type { System } from '../../contract/system.ts';
import { type StoreDefinition, usesTransactions } from './definition.ts';
import { loadOperations } from './operations/load-operations.ts';

const BUILT_IN = [
  'register',
  'counter',
  'lock',
  'set-full',
  'unordered-queue',
  'transactions',
  'bank',
];

export async function loadWorkloads(
  definition: StoreDefinition,
): Promise<Pick<System, 'workloads' | 'workloadsOnRequest' | 'ownOperations'>> {
  const { operations, consistency } = definition;
  const usual = usesTransactions(definition) ? 'transactions' : 'register';
  if (operations === undefined) return { workloads: [usual], workloadsOnRequest: BUILT_IN };
  return {
    // A model is checked for linearizability, so it cannot test another consistency.
    workloads: [consistency === undefined ? OWN_WORKLOAD : usual],
    workloadsOnRequest: [OWN_WORKLOAD, ...BUILT_IN],
    ownOperations: await loadOperations(operations),
  };
}
