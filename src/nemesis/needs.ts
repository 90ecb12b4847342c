import { UsageError } from '../base/errors.ts';
import { isVolatile } from '../base/roles.ts';
import { suggest } from '../base/suggest.ts';
import { getTraits, RUNTIME_PHRASES } from '../contract/runtime.ts';
import type { Ability } from '../contract/system.ts';
import type { SystemTraits } from './faults/fault-type.ts';
import {
  type FaultBody,
  type FaultKind,
  getFaultType,
  getKind,
  isKill,
  toKind,
} from './faults/list.ts';
import { faultKinds } from './kinds.ts';
import { isAimedAtLeader, listTargets } from './targets/fault-aim.ts';
import { isRole } from './targets/target.ts';

/** The fix for a store that does not show its leader, as the beginning of a sentence. */
export const SHOW_LEADER = "Let its client or its program answer 'leads'";

/** The kinds of fault that a system supports. */
export function possibleFaults({
  abilities,
  evidence,
  ownFaults = [],
}: Omit<SystemTraits, 'cluster'>): readonly FaultKind[] {
  return [...faultKinds, ...ownFaults.map(toKind)].filter((kind) => {
    const needs = getFaultType({ kind });
    return (
      needs.abilities.some((each) => abilities.has(each)) &&
      needs.evidence.every((each) => evidence.has(each))
    );
  });
}

/**
 * The kinds of fault that the seed can choose: those that the user has listed, or all that are
 * safe.
 */
export function drawableFaults(system: SystemTraits): readonly FaultKind[] {
  const { uncertainAbilities = [], abilitiesOnRequest = [], faultList } = system;
  const allowed =
    faultList === undefined
      ? possibleWithout(system, new Set([...uncertainAbilities, ...abilitiesOnRequest]))
      : possibleFaults(system).filter((kind) => faultList.kinds.includes(kind));
  return allowed.filter((kind) => !isOnlyOnRequest(kind) && !erasesStore(kind, system));
}

/** Whether this kind of fault may kill a container whose memory holds the only copy of the data. */
function erasesStore(kind: FaultKind, system: SystemTraits): boolean {
  const nodes = Array.from({ length: system.nodeCount ?? 0 }, (_, i) => i + 1);
  return (
    isKill({ kind }) &&
    nodes.some((node) => isVolatile(system, nodes, [node])) &&
    getTraits(system).usesContainers
  );
}

function isOnlyOnRequest(kind: FaultKind): boolean {
  return getFaultType({ kind }).drawing.schedule === 'last';
}

/**
 * For each kind of fault that the runtime supports but the seed does not draw, the reason as a
 * phrase.
 */
export function explainUndrawn(system: SystemTraits): Readonly<Record<string, string>> {
  const { faultList, uncertainAbilities = new Set(), nodeCount = Infinity } = system;
  const expected =
    faultList === undefined
      ? possibleWithout(system, uncertainAbilities)
      : faultList.kinds.map(toKind);
  // No user expects packet loss in a run that did not ask for it.
  const undrawn = possibleWithout(system, new Set(['packet-loss'])).filter(
    (kind) =>
      !expected.includes(kind) &&
      !isOnlyOnRequest(kind) &&
      (getFaultType({ kind }).drawing.nodesMin ?? 1) <= nodeCount,
  );
  const reason =
    faultList === undefined
      ? "not every store allows this, so you must request it, or list it under 'faults' in splitbrain.yaml"
      : "not listed under 'faults' in splitbrain.yaml";
  const erasing = expected.filter((kind) => erasesStore(kind, system));
  return {
    ...Object.fromEntries(undrawn.map((kind) => [kind, reason])),
    ...Object.fromEntries(erasing.map((kind) => [kind, 'the only replica has no disk'])),
    ...system.obstacles,
  };
}

/**
 * Rejects names of fault kinds that are unknown or ambiguous.
 *
 * @param reserved the other keys of a scenario's step
 * @throws UsageError that names the kind and the fix
 */
export function checkKindNames(system: SystemTraits, reserved: readonly string[]): void {
  const { name, ownFaults = [], faultList } = system;
  const taken = ownFaults.find((kind) => [...reserved, 'none', 'all'].includes(kind));
  if (taken !== undefined) {
    throw new UsageError(
      `the client of ${name} has a fault '${taken}', but splitbrain uses that word itself. Rename it.`,
    );
  }
  const known = [...faultKinds, ...ownFaults];
  for (const [i, kind] of faultList?.kinds.entries() ?? []) {
    const problem = !known.includes(kind)
      ? `there is no fault '${kind}'.${suggest(kind, known)} Choose from ${known.join(', ')}.`
      : isOnlyOnRequest(toKind(kind)) &&
        `no run uses '${kind}' by default. Request it with --faults, or in a claim.`;
    if (problem) throw faultList?.error(i, `faults: ${problem}`);
  }
}

/** A copy of the system without some abilities. Its `obstacles` explain each lost fault kind. */
export function withoutAbilities<S extends SystemTraits>(
  system: S,
  reasons: ReadonlyMap<Ability, string>,
): S {
  const abilities = new Set([...system.abilities].filter((ability) => !reasons.has(ability)));
  const left = possibleFaults({ ...system, abilities });
  const lost = possibleFaults(system).filter((kind) => !left.includes(kind));
  const findReason = (kind: FaultKind) =>
    getFaultType({ kind }).abilities.flatMap((ability) => reasons.get(ability) ?? [])[0] ?? '';
  const obstacles = Object.fromEntries(lost.map((kind) => [kind, findReason(kind)]));
  return { ...system, abilities, obstacles: { ...system.obstacles, ...obstacles } };
}

/** Whether a fault uses an ability when the system has that ability. */
export function usesAbility(fault: FaultBody, ability: Ability): boolean {
  const { abilities, variantsOf } = getFaultType(fault);
  return (
    abilities.includes(ability) ||
    (variantsOf?.(fault) ?? []).some((variant) => variant.ability === ability)
  );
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
export function whyUnsupported(fault: FaultBody, system: SystemTraits): string | null {
  const { name, cluster, abilities, evidence } = system;
  const where = `${name} ${RUNTIME_PHRASES[cluster]}`;
  const kind = getKind(fault);
  if (!possibleFaults(system).includes(kind)) {
    return `does not work with ${where}${describeObstacle(system, kind)}. These faults do: ${possibleFaultsText(system)}.`;
  }
  const variant = getFaultType(fault)
    .variantsOf?.(fault)
    .find(({ ability }) => !abilities.has(ability));
  if (variant !== undefined) {
    return `with '${variant.field}' does not work with ${where}. ${variant.fix}`;
  }
  const depends = isAimedAtLeader(fault) || listTargets(fault).some(isRole);
  if (!depends || evidence.has('leader')) return null;
  return `depends on which node leads, but ${name} cannot tell. ${SHOW_LEADER}, or choose a node by its number.`;
}
