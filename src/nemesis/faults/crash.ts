import { z } from 'zod';
import type { Target } from '../targets/target.ts';
import type { FaultType, Timed } from './fault-type.ts';
import { target } from './fields.ts';
import { planTakeDown } from './take-down.ts';

/** Kills the process of a node, and starts it again later. @internal */
export interface CrashFault extends Timed {
  readonly kind: 'crash';
  readonly target: Target;
}

export const crash: FaultType<CrashFault> = {
  describe: 'Nodes are killed and restarted. Everything they wrote survives.',
  noun: 'a crash',
  group: 'process',
  label: 'crashed',
  leavesNodes: 'down',
  aftermath: 'had restarted after a crash',
  fields: z.strictObject({ target }),
  abilities: ['crash'],
  evidence: [],
  killsNodes: true,
  takes: 'node',
  restartsNodes: 'once',
  plan: (fault, scene, changes) =>
    planTakeDown(fault, scene, changes, { how: 'crash', verb: 'crashed' }),
  drawing: {
    schedule: 'disruptions',
    /** One node, the leader, or sometimes all nodes. */
    begin:
      (_, { nodes }) =>
      (random, aim) => {
        if (aim === 'leader') return { kind: 'crash', target: 'leader' };
        const draw = random.int(10);
        if (draw === 0) return { kind: 'crash', target: 'all' };
        return { kind: 'crash', target: draw < 5 ? 'leader' : { node: random.pick(nodes) } };
      },
  },
};
