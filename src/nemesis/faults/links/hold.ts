import { z } from 'zod';
import { listStreams } from '../../targets/links.ts';
import { drawLeaderOrNode, type FaultType, type Timed } from '../fault-type.ts';
import { type Return, returnFields } from '../fields.ts';
import { chooseLinks, type LinkChoice, linkChoice, silencesLeader, stopProblem } from './choice.ts';
import { stoppedEffect } from './effect.ts';

/**
 * Old messages arrive when the cluster has moved on: requests of a leader that was replaced, votes
 * of an old term.
 */
export interface HoldFault extends Timed, LinkChoice, Return {
  readonly kind: 'hold';
}

export const hold: FaultType<HoldFault> = {
  describe: 'Messages between nodes are held back, and arrive later in order.',
  fields: z.strictObject({ ...linkChoice, ...returnFields }),
  abilities: ['hold'],
  evidence: [],
  takes: null,
  problem: stopProblem,
  plan: (fault, scene, changes) => {
    const { links, nodes, phrase } = chooseLinks(fault, scene);
    const quietFromNs = changes.links.quietFromNs(listStreams(links));
    return {
      what: `held messages ${phrase}`,
      nodes,
      unseatsLeader: silencesLeader(fault),
      apply: () =>
        changes.links.apply(fault.id, links, { kind: 'hold', returnJitterMs: fault.jitter }),
      heal: () => changes.links.end(fault.id, fault.lag),
      effect: ({ during }) =>
        stoppedEffect(listStreams(links), during, quietFromNs, 'held', scene.nodeNames),
    };
  },
  drawing: {
    schedule: 'outages',
    nodesMin: 2,
    begin:
      (_, { nodes, electionTimeoutMs }) =>
      (random, aim) => {
        const target = drawLeaderOrNode(random, aim, nodes);
        const sides =
          aim === 'leader' ? (['target', 'from'] as const) : (['target', 'from', 'to'] as const);
        const lag = random.chance(50) ? { lag: random.between(1, electionTimeoutMs / 4) } : {};
        return { kind: 'hold', [random.pick(sides)]: target, ...lag };
      },
  },
};
