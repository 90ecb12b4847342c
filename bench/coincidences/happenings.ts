/**
 * Records what the nodes of a virtual store go through. It sees only the store, and nothing of how
 * faults are chosen.
 */
import type { VirtualCluster } from '../../src/testing/virtual/cluster.ts';
import type { Replica } from '../../src/testing/virtual/replica.ts';
import { LOG_SYNC } from '../../src/testing/virtual/replica-set.ts';

/** What a store does by itself, and where its rare code is. */
export const ACTIVITIES = [
  'starts',
  'catches up',
  'catches up from far behind',
  'becomes the leader',
  'saves a snapshot',
  'compacts',
] as const;
/** What is done to it. */
export const BLOWS = [
  'is killed',
  'loses power',
  'shuts down',
  'is paused',
  'is cut off',
  'fails to sync',
  'has its clock changed',
  'compacts',
] as const;

export type What = (typeof ACTIVITIES)[number] | (typeof BLOWS)[number];

export interface Happening {
  readonly what: What;
  readonly node: number;
  readonly fromMs: number;
  /**
   * An activity lasts until the node's disk has done its next call, so a slow disk makes it longer.
   */
  toMs: number;
}

const FAR_BEHIND = 200;
const LOOK_MS = 20;
const COMMANDS = {
  crash: ['is killed'],
  powerCut: ['is killed', 'loses power'],
  tornPowerCut: ['is killed', 'loses power'],
  shutDown: ['shuts down'],
  pause: ['is paused'],
} as const;

/**
 * Call it before the cluster starts. The list grows until it stops. The first start and election
 * are left out.
 */
export function recordHappenings(
  cluster: VirtualCluster,
  onNew?: (all: readonly Happening[]) => void,
): readonly Happening[] {
  const { set } = cluster;
  const { machine } = set;
  const all: Happening[] = [];
  const add = (what: What, node: number) => {
    const happening = { what, node, fromMs: machine.nowMs(), toMs: machine.nowMs() };
    if (set.changes.length > 0) all.push(happening);
    onNew?.(all);
    return happening;
  };
  for (const [method, blows] of Object.entries(COMMANDS)) {
    const command = cluster[method as 'crash'].bind(cluster);
    Object.assign(cluster, {
      [method]: (...args: [node: number]) => {
        if (set.get(args[0]).state !== 'down') for (const blow of blows) add(blow, args[0]);
        return command(...args);
      },
    });
  }
  const watchers = set.replicas.map((replica) => watchReplica(cluster, replica, add));
  const timer = machine.beat(LOOK_MS, () => {
    for (const look of watchers) look();
  });
  const stop = cluster.stop.bind(cluster);
  cluster.stop = () => stop().finally(() => timer.cancel());
  return all;
}

/** Returns a function that notes what has changed since its last call. */
function watchReplica(
  { set }: VirtualCluster,
  replica: Replica,
  add: (what: What, node: number) => Happening,
): () => void {
  const { node, disk } = replica;
  const calls = new Set<Promise<boolean>>();
  let open: { readonly happening: Happening; awaited?: Promise<boolean> | undefined }[] = [];
  const begin = (what: What) => open.push({ happening: add(what, node) });
  const call = disk.call.bind(disk);
  disk.call = (point) => {
    const done = call(point).finally(() => calls.delete(done));
    calls.add(done);
    if (point !== LOG_SYNC && replica.state === 'serving')
      open.push({ happening: add('saves a snapshot', node), awaited: done });
    return done;
  };
  const read = () => {
    const { wallOffsetMs } = replica.readClocks();
    return {
      starts: replica.starts,
      leads: set.leader === replica,
      follows: set.findLeader(replica) !== null,
      isCutOff: set.replicas.every(
        (peer) => peer === replica || !set.links.isOpen(peer.node, node),
      ),
      missed: set.changes.length - (replica.applied ?? 0),
      compactions: replica.compactions,
      hasFailedSync: disk.hasFailedSync,
      wallOffsetMs,
    };
  };
  let before = read();
  return () => {
    const now = read();
    if (now.starts > before.starts) begin('starts');
    if (now.leads && !before.leads) begin('becomes the leader');
    if (now.follows && !before.follows && before.missed > 0) begin('catches up');
    if (now.follows && !before.follows && before.missed >= FAR_BEHIND)
      begin('catches up from far behind');
    if (now.compactions > before.compactions) begin('compacts');
    if (now.isCutOff && !before.isCutOff) add('is cut off', node);
    if (now.hasFailedSync && !before.hasFailedSync) add('fails to sync', node);
    if (Math.abs(now.wallOffsetMs - before.wallOffsetMs) > LOOK_MS)
      add('has its clock changed', node);
    before = now;
    const nowMs = set.machine.nowMs();
    open = open.filter((pending) => {
      pending.awaited ??= [...calls].at(-1);
      if (replica.state === 'down') return false;
      // A follower makes its next call at the next heartbeat.
      if (pending.awaited === undefined) return nowMs - pending.happening.fromMs <= 100;
      if (calls.has(pending.awaited)) pending.happening.toMs = nowMs;
      return calls.has(pending.awaited);
    });
  };
}
