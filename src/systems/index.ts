import type { Evidence, System } from '../contract/system.ts';
import { raftKv } from './raft-kv/raft-kv.ts';

export { loadSystem } from './load-system.ts';

/** The store that comes with splitbrain. */
export function bundledSystem(cluster: 'sim' | 'docker'): System {
  return raftKv(cluster);
}

/** Whether an earlier run tested the bundled store. A user's store may have the same name, but it has no traces. */
export function isBundledStore(record: {
  readonly name: string;
  readonly evidence: readonly Evidence[];
}): boolean {
  return record.evidence.includes('traces') && record.name === bundledSystem('sim').name;
}
