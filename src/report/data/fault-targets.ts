import { nodeName } from '../../base/network.ts';
import type { VerdictFile } from '../../run/records/results.ts';

/** Adds to the description of a fault that it hit the leader, if it did so by chance. */
export function nameLeaders(
  { faults, leaders }: VerdictFile,
  nodeNames?: readonly string[],
): VerdictFile['faults'] {
  return faults.map((fault) => {
    const { startNs, nodes, what, aimedAtLeader } = fault;
    const [node] = nodes;
    if (startNs === null || node === undefined || nodes.length > 1 || aimedAtLeader) return fault;
    const isLeader = leaders.findLast(({ atNs }) => atNs <= startNs)?.node === node;
    return isLeader ? { ...fault, what: `${what}, while ${nodeName(node, nodeNames)} led` } : fault;
  });
}
