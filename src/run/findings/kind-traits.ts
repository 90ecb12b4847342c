import { getFaultType } from '../../nemesis/faults/list.ts';
import { faultKinds } from '../../nemesis/kinds.ts';

/** What a page needs to know about a kind of fault. See `FaultType`. */
export interface KindTraits {
  /** Its class in the style sheet. */
  readonly style: string;
  readonly label: string;
  readonly leavesNodes?: 'down' | 'hidden' | undefined;
  readonly aftermath?: string | undefined;
  readonly isMomentary?: boolean | undefined;
}

export function describeKind(kind: string): KindTraits {
  if (!faultKinds.includes(kind)) return { style: 'own', label: kind };
  const type = getFaultType({ kind });
  const { label = kind.replace('-', ' '), leavesNodes, aftermath, isMomentary } = type;
  return { style: kind, label, leavesNodes, aftermath, isMomentary };
}
