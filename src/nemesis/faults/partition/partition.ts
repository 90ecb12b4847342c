import { z } from 'zod';
import type { Random } from '../../../base/random.ts';
import type { NodeId } from '../../../contract/system.ts';
import { minoritySize } from '../../changes/roster.ts';
import { streamsOf } from '../../targets/links.ts';
import type { FaultType } from '../fault-type.ts';
import { endpoint, link, nodeId, type Return, returnFields } from '../fields.ts';
import { linkChoice, silencesLeader } from '../links/choice.ts';
import { stoppedEffect } from '../links/effect.ts';
import type { Timed } from '../timed.ts';
import { cut } from './cut.ts';
import { partitionProblem } from './problem.ts';
import type { PartitionShape } from './shape.ts';
import { withoutMajority } from './without-majority.ts';

export interface PartitionFault extends Timed, PartitionShape, Return {
  readonly kind: 'partition';
}

export const partition: FaultType<PartitionFault> = {
  describe: 'Links between nodes are cut, in one direction or both. Traffic is silently dropped.',
  fields: z.strictObject({
    ...linkChoice,
    split: z.enum(['halves', 'leader-minority']).optional(),
    order: z.array(nodeId).optional(),
    groups: z.array(z.array(endpoint).min(1)).min(2).optional(),
    links: z.array(link).min(1).optional(),
    ...returnFields,
  }),
  abilities: ['block'],
  evidence: [],
  // A link stays cut until all partitions that cut it are over.
  takes: null,
  isAimedAtLeader: ({ split, target, from, to }) =>
    split === 'leader-minority' || [target, from, to].includes('leader'),
  endpoints: ({ order = [], groups = [], links = [] }) => [
    ...order,
    ...groups.flat(),
    ...links.flatMap(({ from, to }) => [from, to]),
  ],
  problem: partitionProblem,
  plan: (fault, scene, changes) => {
    const { what, nodes, links } = cut(fault, scene);
    const streams = streamsOf(links);
    const quietFromNs = changes.links.quietFromNs(streams);
    const voters = scene.snapshot.leader?.configuration?.voters ?? scene.nodes;
    return {
      ...{ what, nodes, links, withoutMajority: withoutMajority(links, scene.nodes, voters) },
      // A leader that hears nothing may well continue to lead, because its heartbeats arrive.
      unseatsLeader: fault.split === 'leader-minority' || silencesLeader(fault),
      apply: () =>
        changes.links.apply(fault.id, streams, { kind: 'block', returnJitterMs: fault.jitter }),
      heal: () => changes.links.end(fault.id, fault.lag),
      effect: ({ during }) => stoppedEffect(streams, during, quietFromNs, 'cut'),
    };
  },
  drawing: {
    schedule: 'outages',
    nodesMin: 2,
    begin:
      (_, { nodes, electionTimeoutMs }) =>
      (random, aim) => ({
        kind: 'partition',
        ...(random.chance(30) ? { lag: random.between(1, electionTimeoutMs / 4) } : {}),
        ...(aim === 'leader' ? drawLeaderShape(random, nodes) : drawShape(random, nodes)),
      }),
    withoutRoles: (fault, nodes) => {
      const { split, order = nodes, ...rest } = fault;
      if (split !== 'leader-minority') return fault;
      const size = minoritySize(nodes.length);
      return { ...rest, groups: [order.slice(0, size), order.slice(size)] };
    },
  },
};

/** A shape that leaves the leader without a majority. */
function drawLeaderShape(random: Random, nodes: readonly NodeId[]): PartitionShape {
  return random.chance(50)
    ? { target: 'leader' }
    : { split: 'leader-minority', order: random.shuffle(nodes) };
}

function drawShape(random: Random, nodes: readonly NodeId[]): PartitionShape {
  const draw = random.int(12);
  if (draw < 1) return { target: { node: random.pick(nodes) } };
  if (draw < 3) return { split: 'halves', order: random.shuffle(nodes) };
  if (draw < 4) return drawLeaderShape(random, nodes);
  if (draw < 8 && nodes.length > 2) return drawBridge(random, nodes);
  // This follower starts elections, although all others hear from the leader.
  if (draw < 9) return { from: 'leader', to: 'follower' };
  const target = random.chance(50) ? 'leader' : { node: random.pick(nodes) };
  return random.chance(50) ? { from: target } : { to: target };
}

/** Two groups that cannot reach each other, although at least one node reaches both. */
function drawBridge(random: Random, nodes: readonly NodeId[]): PartitionShape {
  const [, ...others] = random.shuffle(nodes);
  const half = Math.floor(others.length / 2);
  const [one, other] = [others.slice(0, half), others.slice(half, 2 * half)];
  return { groups: [one, other].map((group) => group.slice(random.int(group.length))) };
}
