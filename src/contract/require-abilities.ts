import { UsageError } from '../base/errors.ts';
import type { Ability, Cluster, System } from './system.ts';

/** The methods through which faults use each ability. */
const METHODS: Readonly<Record<Ability, readonly (keyof Cluster)[]>> = {
  block: ['block', 'unblock'],
  slow: ['slow', 'unslow'],
  hold: ['hold', 'release'],
  'hold-type': ['holdType', 'releaseType', 'countHeld'],
  lossy: ['disturb'],
  'packet-loss': ['disturb'],
  'connection-reset': ['resetConnections'],
  crash: ['crash', 'restart'],
  restart: ['shutDown', 'restart'],
  pause: ['pause', 'resume'],
  'power-cut': ['powerCut', 'restart'],
  ambush: ['ambush', 'endAmbush'],
  disk: ['setDiskProblem'],
  'crash-points': ['getCrashPoints', 'setDiskProblem'],
  damage: ['getDisk', 'describeExit'],
  'skew-wall': ['skew'],
  'skew-rate': ['skew'],
  transfer: ['order'],
  membership: ['order'],
  replace: ['replaceNode', 'crash', 'restart'],
  upgrade: ['setRelease', 'shutDown', 'restart'],
  'own-faults': [],
};

/**
 * Refuses a system that declares an ability which its cluster does not have. A fault that needs it
 * would do nothing, and still be recorded as done.
 *
 * @throws UsageError that names the ability and the methods that are missing
 */
export function requireAbilities({ name, abilities }: System, cluster: Cluster): void {
  for (const ability of abilities) {
    const missing = (METHODS[ability] ?? []).filter(
      (method) => typeof cluster[method] !== 'function',
    );
    if (missing.length === 0) continue;
    const methods = missing.map((method) => `${method}()`).join(' and ');
    throw new UsageError(
      `${name} declares the ability '${ability}', but its cluster lacks ${methods}. Implement that, or remove the ability from the system.`,
    );
  }
}
