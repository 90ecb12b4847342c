import type { StoreSource } from '../contract/store-choice.ts';
import type { System } from '../contract/system.ts';
import { bundledSystem } from '../systems/index.ts';
import type { ComposeEngine } from './compose/engine.ts';
import { loadSystem } from './load-system.ts';

/**
 * Loads the store of a night or of `repeat`, in the main thread or in a worker.
 *
 * @throws UsageError if its files have a mistake, or its nodes do not start
 */
export async function loadSource(
  { definition, node, program }: StoreSource,
  engine?: ComposeEngine,
): Promise<System> {
  if (definition !== null) return await loadSystem(definition, program?.workload, engine);
  if (node === undefined) return bundledSystem('sim');
  const { loadProgram } = await import('./programs/index.ts');
  return await loadProgram(node, program?.nodes, program?.workload, program?.latencyMs);
}
