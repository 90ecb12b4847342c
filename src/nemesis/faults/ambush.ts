import { z } from 'zod';
import type { NodeId } from '../../contract/system.ts';
import { endpointNames } from '../targets/links.ts';
import { nodesPhrase, resolve, type Target } from '../targets/target.ts';
import type { FaultType, Timed } from './fault-type.ts';
import { target } from './fields.ts';

/** Kills nodes at rare moments, such as right after an election. @internal */
export interface AmbushFault extends Timed {
  readonly kind: 'ambush';
  readonly target: Target;
}

/**
 * Some bugs need a crash within a window of a few milliseconds, which opens only after other
 * faults. A crash at a random time rarely hits it.
 */
export const ambush: FaultType<AmbushFault> = {
  describe:
    'Nodes are killed at rare moments, such as right after winning an election, and restart at once.',
  fields: z.strictObject({ target }),
  abilities: ['ambush'],
  evidence: [],
  takes: null,
  restartsNodes: 'often',
  isAimedAtLeader: () => false,
  plan: (fault, scene, changes) => {
    const nodes = resolve(fault.target, scene);
    let hit: readonly NodeId[] = [];
    return {
      what: `waited for rare moments to crash ${nodesPhrase(nodes, fault.target, scene)}`,
      nodes,
      unseatsLeader: false,
      apply: () => changes.ambushes.begin(fault.id, nodes),
      heal: async () => {
        hit = await changes.ambushes.end(fault.id);
      },
      effect: () => ({
        hadEffect: hit.length > 0,
        evidence:
          hit.length === 0
            ? 'no node was hit'
            : `${endpointNames(hit, scene.nodeNames)} went down and started again`,
      }),
    };
  },
  drawing: {
    schedule: 'parallel',
    needsOthers: true,
    begin: () => () => ({ kind: 'ambush', target: 'all' }),
  },
};
