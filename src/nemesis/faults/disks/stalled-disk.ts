import { z } from 'zod';
import type { NodeId } from '../../../base/network.ts';
import type { Trap } from '../../../contract/crash-points.ts';
import { CRASH_POINT } from '../../../contract/crash-points.ts';
import type { Changes } from '../../changes/changes.ts';
import { endpointName } from '../../targets/links.ts';
import type { FaultScene } from '../../targets/target.ts';
import { nodesPhrase, resolve, type Target } from '../../targets/target.ts';
import type { Plan } from '../fault-type.ts';
import { drawLeaderOrNode, type FaultType, type Timed } from '../fault-type.ts';
import { target } from '../fields.ts';
import { measureDiskEffect } from './effect.ts';

/** Keeps a node's disk from answering. @internal */
export interface StalledDiskFault extends Timed {
  readonly kind: 'stalled-disk';
  readonly target: Target;
  /** The crash point at which the stall begins, or `rare`. Default: the stall begins at once. */
  readonly point?: string | undefined;
  /** With a point: which calls wait. Default: `disk`. */
  readonly hold?: Trap['hold'] | undefined;
}

/** Stands for any crash point, the rare ones first. */
export const RARE_POINT = 'rare';

export const stalledDisk: FaultType<StalledDiskFault> = {
  describe: 'Disks hang for a while, but their nodes keep running.',
  noun: 'a disk stall',
  group: 'disk',
  leavesNodes: 'hidden',
  fields: z.strictObject({
    target,
    point: z
      .union([z.literal(RARE_POINT), z.string().regex(CRASH_POINT, { abort: true })], {
        error: 'rare, or a crash point as a report names it, such as sync:wal/#.log',
      })
      .optional(),
    hold: z.enum(['point', 'disk']).optional(),
  }),
  abilities: ['disk', 'crash-points'],
  evidence: [],
  // A node cannot start while its disk does not answer.
  takes: 'node',
  variantsOf: ({ point }) =>
    point === undefined ? [] : [{ ability: 'crash-points', field: 'point', fix: 'Remove it.' }],
  problem: ({ point, hold }) =>
    hold && !point ? "'hold' needs a 'point'. Add one, such as 'point: rare'." : null,
  plan: (fault, scene, changes) => {
    if (fault.point !== undefined) return planAtPoint(fault, scene, changes);
    const nodes = resolve(fault.target, scene);
    return {
      what: `stalled the disks of ${nodesPhrase(nodes, fault.target, scene)}`,
      nodes,
      // A leader can still send heartbeats, and its followers have disks of their own.
      unseatsLeader: false,
      apply: () => changes.disks.apply(fault.id, nodes, { isStalled: true }),
      heal: () => changes.disks.end(fault.id),
      effect: (seen) => measureDiskEffect(nodes, seen, 'had to wait', scene.nodeNames),
    };
  },
  drawing: {
    schedule: 'disruptions',
    begin:
      (_, { nodes }) =>
      (random, aim) => ({ kind: 'stalled-disk', target: drawLeaderOrNode(random, aim, nodes) }),
  },
};

/**
 * The fault is in force once the first of its nodes is held at a crash point, so the scenario's
 * next step runs at exactly that moment.
 */
function planAtPoint(fault: StalledDiskFault, scene: FaultScene, changes: Changes): Plan {
  const { id, hold = 'disk' } = fault;
  const point = fault.point === RARE_POINT ? undefined : fault.point;
  const aimed = resolve(fault.target, scene);
  const trap = changes.makePointTrap(
    { id, nodes: aimed, point, hold },
    point && !fault.isOpenEnded ? fault.forMs : 0,
  );
  let caught: { readonly node: NodeId; readonly point: string } | undefined;
  return {
    get what() {
      return caught
        ? `stalled the disk of ${endpointName(caught.node, scene.nodeNames)} at ${caught.point}`
        : `waited for ${point ?? 'a crash point'} to stall the disk of ${nodesPhrase(aimed, fault.target, scene)}`;
    },
    get nodes() {
      return caught ? [caught.node] : aimed;
    },
    get point() {
      return caught?.point;
    },
    get delayMs() {
      return caught ? Infinity : 0;
    },
    unseatsLeader: false,
    apply: async () => {
      await trap.arm();
      const node = trap.nodes.length > 0 ? await trap.waitForCatch() : undefined;
      if (node !== undefined) caught = { node, point: trap.countCatch(node) };
      await trap.set(
        trap.nodes.filter((other) => other !== node),
        null,
      );
    },
    heal: () => trap.remove(),
    isInstant: () => caught === undefined,
    effect: () => ({
      hadEffect: caught !== undefined,
      evidence: caught
        ? `${caught.point} had to wait`
        : `no node came to ${point ?? 'a crash point'}`,
    }),
  };
}
