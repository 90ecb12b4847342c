import { formatSeconds } from '../../base/time.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import { getFaultType } from '../../nemesis/faults/list.ts';
import type { VerdictFile } from '../records/results.ts';

const MAX_STOPS = 3;

/** Whether a fault of this kind ends its nodes, freezes them or cuts them off. */
export function isStop(fault: { readonly kind: FaultKind }): boolean {
  const { leavesNodes, restartsNodes } = getFaultType(fault);
  return (leavesNodes ?? restartsNodes) !== undefined;
}

/**
 * The last stops and strikes of the node that went wrong, or of all nodes if none is known, each as a
 * phrase. They are facts: only shrinking can tell which of them matter.
 */
export function describeLastStops({
  faults,
  sites: [site] = [],
}: Pick<VerdictFile, 'faults' | 'sites'>): readonly string[] {
  if (site === undefined) return [];
  const isGuilty = (node: number) => site.nodes.length === 0 || site.nodes.includes(node);
  return faults
    .filter(isStop)
    .flatMap(
      (fault) =>
        fault.strikes ??
        ((fault.kind === 'ambush'
          ? []
          : [{ ...fault, startNs: fault.startNs ?? Infinity }]) as readonly Stop[]),
    )
    .filter(({ nodes, startNs }) => startNs <= site.atNs && nodes.some(isGuilty))
    .sort((a, b) => a.startNs - b.startNs)
    .slice(-MAX_STOPS)
    .map(({ what, startNs }) => `at ${formatSeconds(startNs, 1)}, ${what}`);
}

interface Stop {
  readonly what: string;
  readonly nodes: readonly number[];
  readonly startNs: number;
}
