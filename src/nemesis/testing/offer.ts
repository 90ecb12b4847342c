import type { Ability, EvidenceKind } from '../../contract/system.ts';
import type { SystemTraits } from '../faults/fault-type.ts';
import { FAULT_TYPES, type FaultKind } from '../faults/list.ts';
import { faultKinds } from '../kinds.ts';

/** All that a seed may draw for the bundled store in the simulator. */
export const SIMULATED_KINDS: readonly FaultKind[] = faultKinds.filter(
  (kind) =>
    !['connection-reset', 'restart', 'damage', 'replace-node', 'upgrade-node'].includes(kind),
);

/** A system that supports everything, or only what is given. */
export function offerOf({
  abilities = Object.values(FAULT_TYPES).flatMap((each) => each.abilities),
  evidence = ['leader', 'clocks', 'members', 'progress', 'state', 'traces'],
}: {
  readonly abilities?: readonly Ability[];
  readonly evidence?: readonly EvidenceKind[];
} = {}): SystemTraits {
  return {
    name: 'teststore',
    cluster: 'docker',
    abilities: new Set(abilities),
    evidence: new Set(evidence),
  };
}
