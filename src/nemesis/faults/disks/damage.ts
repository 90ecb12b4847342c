import { z } from 'zod';
import { endpointName } from '../../targets/links.ts';
import { nodesPhrase, resolve, type Target } from '../../targets/target.ts';
import { drawLeaderOrNode, type FaultType, type Timed } from '../fault-type.ts';
import { target } from '../fields.ts';
import { DAMAGE_WAYS, type DamageWay, type FileDamage } from './damage-files.ts';

/** Damages a file of a node while it is down. @internal */
export interface DamageFault extends Timed {
  readonly kind: 'damage';
  readonly target: Target;
  /** Default: `flip`. */
  readonly how?: DamageWay | undefined;
  /** A part of the path of the file. Default: the seed chooses. */
  readonly file?: string | undefined;
  /** Whether to damage the node even if it may have data that the other nodes lack. */
  readonly force?: boolean | undefined;
}

/** Not every store promises to survive this, so the seed never chooses the kind. */
export const damage: FaultType<DamageFault> = {
  describe:
    "A node's files are damaged while it is down: a bit is flipped, a file is truncated or replaced by an older copy, or the disk is wiped.",
  noun: 'file corruption',
  group: 'disk',
  label: 'files damaged',
  leavesNodes: 'down',
  aftermath: 'had restarted with damaged files',
  fields: z.strictObject({
    target,
    how: z.enum(DAMAGE_WAYS).optional(),
    file: z.string().min(1).optional(),
    force: z.boolean().optional(),
  }),
  abilities: ['damage'],
  evidence: [],
  weakensMajority: true,
  takes: 'node',
  // A node may exit every time it encounters the damage.
  restartsNodes: 'often',
  problem: ({ target, how, file }) => {
    if (target === 'all' || (typeof target === 'object' && 'nodes' in target)) {
      return 'a run can damage only one node. Name one node.';
    }
    return how === 'wipe' && file !== undefined ? "'wipe' removes all files. Remove 'file'." : null;
  },
  plan: (fault, scene, changes) => {
    const nodes = resolve(fault.target, scene);
    const [node = 0] = nodes;
    const name = nodesPhrase(nodes, fault.target, scene);
    let result: FileDamage | string = 'the run ended first';
    return {
      get what() {
        return `crashed ${name}${typeof result === 'string' ? '' : `, and ${result.what}`}`;
      },
      get damage() {
        return typeof result === 'string' ? undefined : { isDataLost: result.isDataLost };
      },
      nodes,
      unseatsLeader: false,
      apply: async () => {
        result = await changes.damages.apply(node, fault, () =>
          changes.takeDown(fault.id, nodes, 'crash'),
        );
      },
      heal: () => changes.bringUp(fault.id),
      // The verdict later adds how the node handled the damage.
      effect: () => {
        const victim = endpointName(node, scene.nodeNames);
        return typeof result === 'string'
          ? { hadEffect: false, evidence: `${victim} was not damaged, because ${result}` }
          : { hadEffect: result.hitsData, evidence: result.evidence };
      },
    };
  },
  drawing: {
    schedule: 'last',
    needsReplicas: true,
    nodesMin: 3,
    begin:
      (_, { nodes }) =>
      (random, aim) => ({
        kind: 'damage',
        target: drawLeaderOrNode(random, aim, nodes),
        how: random.pick(['flip', 'flip', ...DAMAGE_WAYS]),
      }),
  },
};
