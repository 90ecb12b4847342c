import type { StoreSource } from '../contract/store-choice.ts';
import type { System } from '../contract/system.ts';
import type { Engine } from './compose/engine.ts';
import { bundledSystem, loadSystem } from './index.ts';

/**
 * Loads the store of a night or of `repeat`, in the main thread or in a worker.
 *
 * @throws UsageError if its files have a mistake, or its nodes do not start
 */
export async function loadSource(
  { definition, node, program }: StoreSource,
  engine?: Engine,
): Promise<System> {
  if (definition !== null) return await loadSystem(definition, program?.workload, engine);
  if (node === undefined) return bundledSystem('sim');
  const { loadProgram } = await import('./maelstrom/index.ts');
  return await loadProgram(node, program?.nodes, program?.workload, program?.latencyMs);
}
