import { z } from 'zod';
import type { Replacement } from '../../../contract/replacement.ts';
import { endpointName } from '../../targets/links.ts';
import { nodesPhrase, resolve, type Target } from '../../targets/target.ts';
import { drawLeaderOrNode, type Effect, type FaultType, type Timed } from '../fault-type.ts';
import { target } from '../fields.ts';

/** Replaces a node with an empty one. The fault lasts until the new node has joined. @internal */
export interface ReplaceNodeFault extends Timed {
  readonly kind: 'replace-node';
  readonly target: Target;
}

/** What an operator does about a broken machine. */
export const replaceNode: FaultType<ReplaceNodeFault> = {
  describe: 'A node leaves the cluster, loses its disk, and joins as a new member.',
  noun: 'the replacement of a node',
  group: 'process',
  label: 'replacement',
  aftermath: 'had been replaced',
  fields: z.strictObject({ target }),
  abilities: ['replace'],
  evidence: [],
  weakensMajority: true,
  isRequest: true,
  // `Maintenance` already runs replacements and upgrades one at a time.
  takes: null,
  // A node that is not a member may exit repeatedly.
  restartsNodes: 'often',
  excludes: {
    damage: 'they could destroy two copies of the data',
    membership: 'that could add the node again just before it loses its disk',
  },
  problem: ({ target }, nodes) => {
    if (nodes.length < 2) return 'it needs another node that has the data.';
    const isMany = target === 'all' || (typeof target === 'object' && 'nodes' in target);
    return isMany ? 'it takes one node. Write a step for each.' : null;
  },
  plan: (fault, scene, { maintenance }) => {
    const nodes = resolve(fault.target, scene);
    const [node = 0] = nodes;
    let result: Replacement | string | null = null;
    const effect = () => describeResult(result, endpointName(node, scene.nodeNames));
    return {
      get what() {
        const verb = effect().hadEffect ? 'replaced' : 'tried to replace';
        return `${verb} ${nodesPhrase(nodes, fault.target, scene)}`;
      },
      get isUnfinished() {
        return typeof result === 'object' && result?.outcome === 'unfinished';
      },
      nodes,
      unseatsLeader: false,
      apply: async () => {
        result = await maintenance.replace(fault.id, node);
      },
      heal: async () => {},
      isInstant: () => true,
      effect,
    };
  },
  drawing: {
    schedule: 'orders',
    needsReplicas: true,
    nodesMin: 2,
    begin:
      (_, { nodes }) =>
      (random, aim) => ({ kind: 'replace-node', target: drawLeaderOrNode(random, aim, nodes) }),
  },
};

function describeResult(result: Replacement | string | null, name: string): Effect {
  if (result === null) return { hadEffect: null, evidence: 'the run ended meanwhile' };
  if (typeof result === 'string') return { hadEffect: false, evidence: result };
  if (result.outcome === 'replaced')
    return { hadEffect: true, evidence: `${name} left, lost its disk, and joined as a new member` };
  const evidence = `${result.step} ${result.reason}`;
  return { hadEffect: result.outcome === 'refused' ? false : null, evidence };
}
