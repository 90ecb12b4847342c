import { nodeName } from '../../base/network.ts';
import type { VerdictFile } from '../../run/records/results.ts';

// A stored fault has only its description to say which of its nodes led: `crashed n2 (leader)`.
// This is the only file that reads that mark.

/** Adds `(leader)` to the description of faults that hit the leader by chance. */
export function nameLeaders(
  { faults, leaders }: VerdictFile,
  nodeNames?: readonly string[],
): VerdictFile['faults'] {
  return faults.map((fault) => {
    const { startNs, nodes, what } = fault;
    const [node] = nodes;
    if (startNs === null || nodes.length !== 1 || what.includes('leader)')) return fault;
    const isLeader = leaders.findLast(({ atNs }) => atNs <= startNs)?.node === node;
    if (!isLeader || node === undefined) return fault;
    const name = nodeName(node, nodeNames);
    return { ...fault, what: what.replace(name, () => `${name} (leader)`) };
  });
}

/** The description of a fault, for a moment when another node may lead. */
export function describeEarlierFault({ id, what }: VerdictFile['faults'][number]): string {
  return `${id} ${what.replace('(leader)', '(leader when it began)')}`;
}
