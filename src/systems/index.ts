import type { EvidenceKind, RuntimeName, System } from '../contract/system.ts';
import { raftKv } from './raft-kv/raft-kv.ts';

/** The store that comes with splitbrain. */
export function bundledSystem(cluster: 'sim' | 'docker'): System {
  return raftKv(cluster);
}

/**
 * The bundled store, if an earlier run tested it. A user's store may have its name, but no traces.
 */
export function findBundledStore(config: {
  readonly cluster: RuntimeName;
  readonly system: { readonly name: string; readonly evidence: readonly EvidenceKind[] };
}): System | null {
  const { cluster, system } = config;
  if ((cluster !== 'sim' && cluster !== 'docker') || !system.evidence.includes('traces'))
    return null;
  const store = bundledSystem(cluster);
  return store.name === system.name ? store : null;
}
