import { z } from 'zod';
import type { Target } from '../targets/target.ts';
import type { FaultType, Timed } from './fault-type.ts';
import { target } from './fields.ts';
import { planOutage } from './outage.ts';

/** Kills a node, which also loses what it had not synced. @internal */
export interface PowerCutFault extends Timed {
  readonly kind: 'power-cut';
  readonly target: Target;
}

/** The only fault that shows whether a store syncs data before it confirms a write. */
export const powerCut: FaultType<PowerCutFault> = {
  describe: 'Nodes are killed and lose what was not synced to disk.',
  leavesNodes: 'down',
  aftermath: 'had restarted after a power cut',
  fields: z.strictObject({ target }),
  abilities: ['power-cut'],
  evidence: [],
  takes: 'node',
  restartsNodes: 'once',
  plan: (fault, scene, changes) =>
    planOutage(fault, scene, changes, { how: 'powerCut', verb: 'cut the power to' }),
  drawing: {
    schedule: 'outages',
    suitsRaft: true,
    needsReplicas: true,
    /**
     * Hits all nodes more often than a crash does. If only one node loses data, the others
     * replicate it back.
     */
    begin:
      (_, { nodes }) =>
      (random, aim) => {
        if (aim === 'leader') return { kind: 'power-cut', target: 'leader' };
        const draw = random.int(10);
        if (draw < 3) return { kind: 'power-cut', target: 'all' };
        return { kind: 'power-cut', target: draw < 7 ? 'leader' : { node: random.pick(nodes) } };
      },
  },
};
