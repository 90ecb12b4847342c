import { getFaultType, toKind } from '../../nemesis/faults/list.ts';
import { faultKinds } from '../../nemesis/kinds.ts';

/** What a page needs to know about a kind of fault. See `FaultType`. */
export interface KindTraits {
  readonly group: ReturnType<typeof getFaultType>['group'];
  readonly noun: string;
  readonly label: string;
  readonly leavesNodes?: 'down' | 'hidden' | undefined;
  readonly aftermath?: string | undefined;
  readonly failsDisks?: boolean | undefined;
  readonly isMomentary?: boolean | undefined;
}

export function describeKind(kind: string): KindTraits {
  const type = getFaultType({ kind: toKind(kind) });
  if (!isBuiltInKind(kind)) return { group: type.group, noun: `the fault ${kind}`, label: kind };
  const { group, noun, label = kind.replace('-', ' '), leavesNodes, aftermath } = type;
  const { failsDisks, isMomentary } = type;
  return { group, noun, label, leavesNodes, aftermath, failsDisks, isMomentary };
}

export function isBuiltInKind(kind: string): boolean {
  return faultKinds.includes(toKind(kind));
}
