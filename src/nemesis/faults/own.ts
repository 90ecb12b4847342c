import { z } from 'zod';
import type { OwnFaultResult } from '../../contract/own-faults.ts';
import { endpointName } from '../targets/links.ts';
import { nodesPhrase, resolve, type Target } from '../targets/target.ts';
import { drawLeaderOrNode, type FaultType, type Timed } from './fault-type.ts';
import { target } from './fields.ts';

/** A fault that the user's client offers, such as a compaction. @internal */
export interface OwnFault extends Timed {
  readonly kind: 'own';
  /** The kind that users see in `--faults`, records and reports. */
  readonly name: string;
  readonly target: Target;
}

/** The type of all kinds that a client offers. */
export const own: FaultType<OwnFault> = {
  describe: "A fault defined by the store's client. You can also use its name as the step's key.",
  noun: "a fault of the store's client",
  group: 'process',
  fields: z.strictObject({ name: z.string(), target }),
  abilities: ['own-faults'],
  evidence: [],
  isRequest: true,
  takes: null,
  plan: ({ name, target }, scene, { ownFaults }) => {
    const nodes = resolve(target, scene);
    let results: readonly (OwnFaultResult | undefined)[] = [];
    return {
      what: `ran ${name} on ${nodesPhrase(nodes, target, scene)}`,
      nodes,
      unseatsLeader: false,
      apply: async () => {
        results = await Promise.all(nodes.map((node) => ownFaults?.inject(name, node)));
      },
      heal: async () => {
        await Promise.all(nodes.map((node) => ownFaults?.heal(name, node)));
      },
      isInstant: () => !results.some((result) => result?.isLasting),
      effect: () => {
        const effects = results.map((result) => result?.hadEffect ?? null);
        const phrases = nodes.map((node, i) => {
          const who = nodes.length > 1 ? `${endpointName(node, scene.nodeNames)}: ` : '';
          return `${who}${results[i]?.evidence}`;
        });
        const hadEffect = effects.includes(true) || (effects.includes(null) ? null : false);
        return { hadEffect, evidence: phrases.join('; ') };
      },
    };
  },
  drawing: {
    schedule: 'parallel',
    needsReplicas: true,
    span: ({ faultMs, leaderFaultMs }) => ({ minMs: faultMs, maxMs: leaderFaultMs }),
    begin:
      (_, { nodes, kind: name = '' }) =>
      (random, aim) => ({ kind: 'own', name, target: drawLeaderOrNode(random, aim, nodes) }),
  },
};
