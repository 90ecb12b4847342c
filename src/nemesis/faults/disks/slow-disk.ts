import { z } from 'zod';
import { minoritySize } from '../../changes/member-operator.ts';
import { nodesPhrase, resolve, type Target } from '../../targets/target.ts';
import type { FaultType, Timed } from '../fault-type.ts';
import { duration, target } from '../fields.ts';
import { measureDiskEffect } from './effect.ts';

/** Delays every call of a node's disk. @internal */
export interface SlowDiskFault extends Timed {
  readonly kind: 'slow-disk';
  readonly target: Target;
  /** How much longer each call takes, in ms. */
  readonly latency: number;
}

/**
 * Reveals servers that rely on a write before it is on disk. Fast disks almost always hide that
 * bug.
 */
export const slowDisk: FaultType<SlowDiskFault> = {
  describe: 'Writes and syncs slow down on some disks.',
  noun: 'a disk slowdown',
  group: 'disk',
  fields: z.strictObject({ target, latency: duration }),
  abilities: ['disk', 'crash-points'],
  evidence: [],
  takes: 'disk',
  plan: (fault, scene, changes) => {
    const nodes = resolve(fault.target, scene);
    const { latency: latencyMs } = fault;
    return {
      what: `slowed the disks of ${nodesPhrase(nodes, fault.target, scene)} by ${latencyMs} ms`,
      nodes,
      delayMs: latencyMs,
      unseatsLeader: false,
      apply: () => changes.disks.apply(fault.id, nodes, { latencyMs }),
      heal: () => changes.disks.end(fault.id),
      effect: (seen) => measureDiskEffect(nodes, seen, 'took longer', scene.nodeNames),
    };
  },
  drawing: {
    schedule: 'parallel',
    /**
     * Slows the disks of the leader or of a minority of the nodes. With any more latency, the
     * leader would lose its followers.
     */
    begin:
      (_, { nodes, electionTimeoutMs }) =>
      (random, aim) => {
        const some = random.shuffle(nodes).slice(0, random.between(1, minoritySize(nodes.length)));
        const isLeader = aim === 'leader' || random.chance(50);
        return {
          kind: 'slow-disk',
          target: isLeader ? 'leader' : { nodes: some.sort((a, b) => a - b) },
          latency: random.between(1, Math.ceil(electionTimeoutMs / 10)),
        };
      },
  },
};
