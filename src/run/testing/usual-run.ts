import { bundledSystem } from '../../systems/index.ts';
import type { PlanOptions, RunOptions } from '../plan/plan.ts';

/** Sets everything that the seed would decide otherwise, except for the faults themselves. */
export function usualRun<T extends Partial<RunOptions>>(options: T): T & Omit<PlanOptions, 'seed'> {
  const { faults, scenario } = options;
  const settings = { reads: 'index', snapshotEvery: 250, sessionTimeoutMs: 3_600_000 };
  return {
    nodes: 5,
    workload: 'register',
    concurrency: 10,
    rate: 200,
    keys: 10,
    ...(faults === undefined && scenario === undefined && { faults: ['partition', 'crash'] }),
    ...options,
    system: options.system ?? bundledSystem('sim'),
    settings: { ...settings, ...options.settings },
  };
}
