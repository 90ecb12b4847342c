import { z } from 'zod';
import { plural } from '../../../../checker/plural.ts';
import { drawLeaderOrNode, type FaultType, type Timed } from '../fault-type.ts';
import { choiceProblem, chooseLinks, type LinkChoice, linkChoice } from './choice.ts';

/** Breaks the connections that are open on some links. @internal */
export interface ConnectionResetFault extends Timed, LinkChoice {
  readonly kind: 'connection-reset';
}

/** Forces a store or its clients to retry without knowing which messages arrived. */
export const connectionReset: FaultType<ConnectionResetFault> = {
  describe: 'Open connections between nodes, or from clients to a node, break. New ones work.',
  noun: 'a connection reset',
  group: 'network',
  label: 'connections reset',
  fields: z.strictObject(linkChoice),
  abilities: ['connection-reset'],
  evidence: [],
  takes: null,
  isMomentary: true,
  mayFindNothing: true,
  problem: choiceProblem,
  plan: (fault, scene, changes) => {
    const { links, nodes, phrase } = chooseLinks(fault, scene);
    let count = 0;
    return {
      what: `reset the connections ${phrase}`,
      nodes,
      unseatsLeader: false,
      apply: async () => {
        count = await changes.links.reset(links);
      },
      heal: async () => {},
      effect: () => ({
        hadEffect: count > 0,
        evidence: count > 0 ? `${plural(count, 'connection')} closed` : 'no connection was open',
      }),
    };
  },
  drawing: {
    schedule: 'parallel',
    // Few requests are in flight at any moment, so a run needs many resets.
    span: ({ shortestDisruptionMs, blackoutMs }) => ({
      minMs: shortestDisruptionMs,
      maxMs: blackoutMs,
    }),
    begin:
      (_, { nodes }) =>
      (random, aim) => {
        const target = drawLeaderOrNode(random, aim, nodes);
        return nodes.length > 1 && random.chance(67)
          ? { kind: 'connection-reset', target }
          : { kind: 'connection-reset', from: 'clients', to: target };
      },
  },
};
