import { z } from 'zod';
import { nodesPhrase, resolve, type Target } from '../../targets/target.ts';
import { drawLeaderOrNode, type FaultType, type Timed } from '../fault-type.ts';
import { target } from '../fields.ts';
import { measureDiskEffect } from './effect.ts';

/** Keeps a node's disk from answering. @internal */
export interface StalledDiskFault extends Timed {
  readonly kind: 'stalled-disk';
  readonly target: Target;
}

export const stalledDisk: FaultType<StalledDiskFault> = {
  describe: 'Disks stop answering, and later continue. The nodes keep running meanwhile.',
  leavesNodes: 'hidden',
  fields: z.strictObject({ target }),
  abilities: ['disk', 'crash-points'],
  evidence: [],
  // A node cannot start while its disk does not answer.
  takes: 'node',
  plan: (fault, scene, changes) => {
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
    schedule: 'outages',
    begin:
      (_, { nodes }) =>
      (random, aim) => ({ kind: 'stalled-disk', target: drawLeaderOrNode(random, aim, nodes) }),
  },
};
