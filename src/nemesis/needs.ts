import { RUNTIME_PHRASES } from '../contract/runtime.ts';
import type { Ability } from '../contract/system.ts';
import type { SystemTraits } from './faults/fault-type.ts';
import { type Body, FAULT_TYPES, type FaultKind, getFaultType } from './faults/list.ts';
import { faultKinds } from './kinds.ts';
import { isAimedAtLeader, listTargets } from './targets/fault-aim.ts';

/** The kinds of fault that a system supports. */
export function possibleFaults({
  abilities,
  evidence,
}: Omit<SystemTraits, 'cluster'>): readonly FaultKind[] {
  return faultKinds.filter((kind) => {
    const needs = FAULT_TYPES[kind];
    return (
      needs.abilities.some((each) => abilities.has(each)) &&
      needs.evidence.every((each) => evidence.has(each))
    );
  });
}

/** The kinds of fault that the seed can choose. */
export function drawableFaults(system: SystemTraits): readonly FaultKind[] {
  const { uncertainAbilities = new Set(), abilitiesOnRequest = new Set() } = system;
  const possible = possibleWithout(system, new Set([...uncertainAbilities, ...abilitiesOnRequest]));
  return possible.filter((kind) => FAULT_TYPES[kind].drawing.schedule !== 'last');
}

/** Why the seed does not draw kinds of fault that the system's runtime has, as a phrase for each. */
export function explainUndrawn(system: SystemTraits): Readonly<Record<string, string>> {
  const certain = possibleWithout(system, system.uncertainAbilities ?? new Set());
  const uncertain = possibleFaults(system).filter((kind) => !certain.includes(kind));
  const reason = 'not every store allows this, so you must ask for it';
  return { ...Object.fromEntries(uncertain.map((kind) => [kind, reason])), ...system.obstacles };
}

function possibleWithout(system: SystemTraits, others: ReadonlySet<Ability>): readonly FaultKind[] {
  const abilities = [...system.abilities].filter((ability) => !others.has(ability));
  return possibleFaults({ ...system, abilities: new Set(abilities) });
}

/** The kinds of fault that a system supports: `crash, pause, and perhaps skew (…)`. */
export function possibleFaultsText(system: SystemTraits): string {
  const certain = possibleWithout(system, system.uncertainAbilities ?? new Set());
  const uncertain = possibleFaults(system).filter((kind) => !certain.includes(kind));
  if (uncertain.length === 0) return certain.join(', ') || 'none';
  return `${certain.join(', ')}, and perhaps ${uncertain.join(', ')} (a run finds out when the nodes have started)`;
}

/** Why a system lacks a kind of fault, as the end of a sentence. Empty if no reason is known. */
export function describeObstacle({ obstacles }: SystemTraits, kind: FaultKind): string {
  return obstacles?.[kind] === undefined ? '' : `, because ${obstacles[kind]}`;
}

/** Why a system does not support a fault, in a sentence with the fix; null if it does. */
export function whyUnsupported(fault: Body, system: SystemTraits): string | null {
  const { name, cluster, abilities, evidence } = system;
  const where = `${name} ${RUNTIME_PHRASES[cluster]}`;
  if (!possibleFaults(system).includes(fault.kind)) {
    return `does not work with ${where}${describeObstacle(system, fault.kind)}. These faults do: ${possibleFaultsText(system)}.`;
  }
  const variant = getFaultType(fault).variantOf?.(fault);
  if (variant !== undefined && !abilities.has(variant.ability)) {
    return `with '${variant.field}' does not work with ${where}. ${variant.fix}`;
  }
  const depends =
    isAimedAtLeader(fault) ||
    listTargets(fault).some((target) => target === 'follower' || target === 'old-leader');
  if (!depends || evidence.has('leader')) return null;
  return `depends on which node leads, but ${name} cannot tell. Choose a node by its number.`;
}
