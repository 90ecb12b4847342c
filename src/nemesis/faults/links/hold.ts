import { z } from 'zod';
import { plural } from '../../../../checker/plural.ts';
import type { Changes } from '../../changes/changes.ts';
import { findCutClients, type LinkStream, listStreams } from '../../targets/links.ts';
import type { FaultScene } from '../../targets/target.ts';
import { drawLeaderOrNode, type FaultType, type Plan, type Timed } from '../fault-type.ts';
import { type Return, returnFields } from '../fields.ts';
import {
  choiceProblem,
  chooseLinks,
  type LinkChoice,
  linkChoice,
  silencesLeader,
} from './choice.ts';
import { stoppedEffect } from './effect.ts';

/**
 * Holds messages so that they arrive after the cluster has moved on, such as requests from a
 * replaced leader or votes from an old term.
 * @internal
 */
export interface HoldFault extends Timed, LinkChoice, Return {
  readonly kind: 'hold';
  /** Only messages of this type are held, and others overtake them. Default: all. */
  readonly type?: string | undefined;
}

export const hold: FaultType<HoldFault> = {
  describe: 'Messages between nodes are held back and delivered later, in order.',
  noun: 'a hold of messages',
  group: 'network',
  label: 'messages held',
  leavesNodes: 'hidden',
  fields: z.strictObject({ ...linkChoice, type: z.string().min(1).optional(), ...returnFields }),
  abilities: ['hold', 'hold-type'],
  evidence: [],
  takes: null,
  variantsOf: ({ type }) => [
    {
      ability: type === undefined ? 'hold' : 'hold-type',
      field: 'type',
      fix: 'Remove it, to hold all messages.',
    },
  ],
  problem: (fault) =>
    fault.type !== undefined && [fault.from, fault.to].includes('clients')
      ? "'type' is only for messages between nodes"
      : choiceProblem(fault),
  plan: (fault, scene, changes) => {
    if (fault.type !== undefined) return planHoldType(fault, fault.type, scene, changes);
    const { links, nodes, phrase } = chooseLinks(fault, scene);
    const streams = listStreams(links);
    const quietFromNs = changes.links.quietFromNs(streams);
    let older: readonly LinkStream[] = [];
    return {
      what: `held messages ${phrase}`,
      nodes,
      cutClients: findCutClients(links),
      unseatsLeader: silencesLeader(fault),
      apply: async () => {
        await changes.links.apply(fault.id, links, { kind: 'hold', returnJitterMs: fault.jitter });
        older = await changes.links.listBacklogs(streams);
      },
      heal: () => changes.links.end(fault.id, fault.lag),
      effect: ({ during }) =>
        stoppedEffect(streams, during, quietFromNs, 'held', scene.nodeNames, older),
    };
  },
  drawing: {
    schedule: 'disruptions',
    suitsRaft: true,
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

/** Nodes do not count messages by type, so the network says how many it has held. */
function planHoldType(fault: HoldFault, type: string, scene: FaultScene, changes: Changes): Plan {
  const { links, nodes, phrase } = chooseLinks(fault, scene);
  let before = 0;
  let held = 0;
  return {
    what: `held ${type} messages ${phrase}`,
    nodes,
    unseatsLeader: false,
    apply: async () => {
      before = await changes.links.countHeld(links, type);
      const effect = { kind: 'hold', type, returnJitterMs: fault.jitter } as const;
      await changes.links.apply(fault.id, links, effect);
    },
    heal: async () => {
      await changes.links.end(fault.id, fault.lag);
      held = (await changes.links.countHeld(links, type)) - before;
    },
    effect: () => ({
      hadEffect: held > 0,
      evidence:
        held === 0
          ? `no message of the type ${type} was sent`
          : `${plural(held, 'message')} held back until the fault ended`,
    }),
  };
}
