/**
 * Generates flaws of the virtual store that one fault at one target triggers. They see only what is
 * done to the cluster.
 */
import type { DiskProblem, Link } from '../../contract/system.ts';
import type { VirtualCluster } from '../../testing/virtual/cluster.ts';

const AT_NODES = { crash: 'crash', powerCut: 'power-cut', pause: 'pause', skew: 'skew' } as const;
const AT_LINKS = { block: 'partition', hold: 'hold' } as const;
const AT_DISKS = {
  latencyMs: 'slow-disk',
  isStalled: 'stalled-disk',
  failsNextSync: 'disk-error',
} as const;
const AT_ONCE_MS = 50;

/** Such as `pause: follower`. */
export const CELL_FLAWS: readonly string[] = [AT_NODES, AT_DISKS, AT_LINKS].flatMap((kinds) =>
  Object.values(kinds).flatMap((kind) =>
    ['leader', 'follower', ...(kinds === AT_LINKS ? [] : ['all nodes'])].map(
      (target) => `${kind}: ${target}`,
    ),
  ),
);

/** Reports each of those that happens to a cluster while it takes writes. */
export function watchCellFlaws(cluster: VirtualCluster, onFlaw: (name: string) => void): void {
  const { set } = cluster;
  const open = new Map<string, Set<number>>();
  const hit = (kind: string, node: number) => {
    if (open.get(kind)?.add(node) || set.machine.nowMs() - (set.changes.at(-1)?.atMs ?? 0) > 1000)
      return;
    const nodes = new Set([node]);
    const role = set.leader?.node === node ? 'leader' : 'follower';
    open.set(kind, nodes);
    set.machine.setTimer(AT_ONCE_MS, () => {
      open.delete(kind);
      if (nodes.size === 1) onFlaw(`${kind}: ${role}`);
      if (nodes.size === cluster.nodes.length) onFlaw(`${kind}: all nodes`);
    });
  };
  const spy = (method: string, look: (...args: never[]) => void) => {
    const command = Object(cluster)[method].bind(cluster);
    Object(cluster)[method] = (...args: never[]) => {
      look(...args);
      return command(...args);
    };
  };
  for (const [method, kind] of Object.entries(AT_NODES))
    spy(method, (node: number) => hit(kind, node));
  for (const [method, kind] of Object.entries(AT_LINKS))
    spy(method, (links: readonly Link[]) => {
      for (const node of cluster.nodes)
        if (links.every(({ from, to }) => from === node || to === node)) hit(kind, node);
    });
  spy('setDiskProblem', (node: number, problem: DiskProblem) => {
    for (const [field, kind] of Object.entries(AT_DISKS))
      if (Object(problem)[field]) hit(kind, node);
  });
}
