import { z } from 'zod';
import { plural } from '../../../../checker/plural.ts';
import { isNode, listLinkEnds, type NodeNames, OTHER_SERVICES } from '../../../base/network.ts';
import type { Random } from '../../../base/random.ts';
import { hasClients, listReplicas, type Roles, type WithRoles } from '../../../base/roles.ts';
import type { Endpoint, Link, NodeId } from '../../../contract/system.ts';
import { minoritySize } from '../../changes/member-operator.ts';
import {
  between,
  endpointName,
  findCutClients,
  listStreams,
  oneWay,
  streamName,
} from '../../targets/links.ts';
import { type FaultScene, nodesPhrase, resolve } from '../../targets/target.ts';
import type { FaultType, Timed } from '../fault-type.ts';
import { endpoint, link, nodeId, type Return, returnFields } from '../fields.ts';
import {
  choiceProblem,
  chooseLinks,
  type LinkChoice,
  linkChoice,
  silencesLeader,
} from './choice.ts';
import { stoppedEffect } from './effect.ts';

/** Cuts the links between groups of nodes. @internal */
export interface PartitionFault extends Timed, PartitionShape, Return {
  readonly kind: 'partition';
}

/** What is cut: all links of a target, one direction, or what passes between groups. */
export interface PartitionShape extends LinkChoice {
  /**
   * `leader-minority`: the leader and as many others as still make a minority, are separated from
   * the rest. Other services join the rest.
   */
  readonly split?: 'halves' | 'leader-minority' | undefined;
  /**
   * The order in which nodes join the first side of a `split`. The seed decides it before the run.
   * A non-replica joins the first side if it comes before the first replica.
   */
  readonly order?: readonly NodeId[] | undefined;
  /**
   * Nodes that are in no group can reach all others. If every node is in a group, other services
   * join the largest group.
   */
  readonly groups?: readonly (readonly Endpoint[])[] | undefined;
  readonly links?: readonly Link[] | undefined;
}

export const partition: FaultType<PartitionFault> = {
  describe: 'Links between nodes are cut, in one direction or both. Traffic is silently dropped.',
  noun: 'a partition',
  group: 'network',
  label: 'partitioned',
  leavesNodes: 'hidden',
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
    const { what, nodes, links } = resolveCut(fault, scene);
    const streams = listStreams(links);
    const quietFromNs = changes.links.quietFromNs(streams);
    const held = changes.links.listHeld(streams);
    const { leader, hasShards } = scene.snapshot;
    const voters = leader?.configuration?.voters ?? listReplicas(scene, scene.nodes);
    const ends = scene.otherServices?.length ? listLinkEnds(scene) : scene.nodes;
    return {
      what,
      nodes,
      links,
      // A minority of all nodes may be the majority of a shard.
      withoutMajority: hasShards
        ? []
        : withoutMajority(links, ends, voters).filter((node) => node !== OTHER_SERVICES),
      cutClients: findCutClients(links),
      // A leader that hears nothing may well continue to lead, because its heartbeats arrive.
      unseatsLeader: fault.split === 'leader-minority' || silencesLeader(fault),
      apply: () =>
        changes.links.apply(fault.id, streams, { kind: 'block', returnJitterMs: fault.jitter }),
      heal: () => changes.links.end(fault.id, fault.lag),
      effect: ({ during }) =>
        stoppedEffect(streams, during, quietFromNs, 'cut', scene.nodeNames, held),
    };
  },
  drawing: {
    schedule: 'disruptions',
    // This is the fastest way to keep a node away.
    weight: 4,
    suitsRaft: true,
    nodesMin: 2,
    begin:
      (_, { nodes, electionTimeoutMs, system = {} }) =>
      (random, aim) => {
        const split = () => drawOrder(random, system, nodes);
        return {
          kind: 'partition',
          ...(random.chance(30) && { lag: random.between(1, electionTimeoutMs / 4) }),
          ...(aim === 'leader' ? drawLeaderShape(random, split) : drawShape(random, nodes, split)),
        };
      },
    withoutLeader: (fault, replicas, nodes) => {
      const { split, order = replicas, ...rest } = fault;
      if (split !== 'leader-minority') return fault;
      const divided = replicas.length > 1 ? replicas : order;
      return { ...rest, groups: divide(order, divided, minoritySize(divided.length), nodes) };
    },
  },
};

/** The links that a partition cuts, and its description. */
interface Cut {
  readonly what: string;
  readonly nodes: readonly NodeId[];
  readonly links: readonly Link[];
}

/** The nodes that a `split` divides: the replicas, or all nodes if there is only one replica. */
function listSplitNodes(system: WithRoles, nodes: readonly NodeId[]): readonly NodeId[] {
  const replicas = listReplicas(system, nodes);
  return replicas.length > 1 ? replicas : nodes;
}

/** Resolves a partition to the links that it cuts. */
function resolveCut(shape: PartitionShape, scene: FaultScene): Cut {
  const divided = listSplitNodes(scene, scene.nodes);
  const { target, split, order = divided, groups, links } = shape;
  if (split !== undefined) {
    const size = split === 'halves' ? Math.floor(divided.length / 2) : minoritySize(divided.length);
    const first = split === 'halves' ? [] : resolve('leader', scene);
    const sides = divide(order, divided, size, scene.nodes, first);
    const leader = scene.snapshot.leader?.node;
    return { ...separate(sides, scene, { rest: 1, leader }), nodes: sides[0] };
  }
  if (groups !== undefined)
    return separate(groups, scene, { rest: findLargestGroup(groups, scene) });
  if (links !== undefined) {
    const nodes = new Set(links.flatMap(({ from, to }) => [from, to]).filter(isNode));
    return { what: `cut ${plural(links.length, 'link')}`, nodes: [...nodes], links };
  }
  const { phrase, ...chosen } = chooseLinks(shape, scene);
  if (target === undefined) return { what: `dropped all messages ${phrase}`, ...chosen };
  return { what: `isolated ${nodesPhrase(chosen.nodes, target, scene)}`, ...chosen };
}

/**
 * The two sides of a split. The first side has `size` of the `divided` nodes, beginning with
 * `first`, plus any other nodes that precede all `divided` nodes in `order`.
 */
function divide(
  order: readonly NodeId[],
  divided: readonly NodeId[],
  size: number,
  nodes: readonly NodeId[],
  first: readonly NodeId[] = [],
): readonly [NodeId[], NodeId[]] {
  const ranked = order.filter((node) => divided.includes(node));
  const joining = order.slice(0, order.indexOf(ranked[0] ?? 0));
  const side = [...[...new Set([...first, ...ranked])].slice(0, size), ...joining];
  return [side, [...new Set([...ranked, ...nodes])].filter((node) => !side.includes(node))];
}

/**
 * The index of the group with the most nodes (the last, in a tie). Undefined if some node is in no
 * group and therefore reaches all nodes.
 */
function findLargestGroup(
  groups: readonly (readonly Endpoint[])[],
  { nodes }: FaultScene,
): number | undefined {
  if (!nodes.every((node) => groups.flat().includes(node))) return undefined;
  const sizes = groups.map((group) => group.filter(isNode).length);
  return sizes.lastIndexOf(Math.max(...sizes));
}

/**
 * Cuts all links between groups, and names the nodes and other services that still connect them.
 *
 * @param rest the index of the group that the other services (not nodes) join. Default: none
 */
function separate(
  groups: readonly (readonly Endpoint[])[],
  scene: FaultScene,
  { rest, leader }: { readonly rest: number | undefined; readonly leader?: NodeId | undefined },
): Cut {
  const { nodes, nodeNames, otherServices } = scene;
  const name = (end: Endpoint) =>
    endpointName(end, nodeNames) + (end === leader ? ' (leader)' : '');
  const sides = groups.map((group, i) =>
    [...group.map(name), ...(i === rest ? (otherServices ?? []) : [])].join(' '),
  );
  const open = [
    ...nodes.filter((node) => !groups.flat().includes(node)).map(name),
    ...(rest === undefined ? (otherServices ?? []) : []),
  ];
  const dividesNodes = groups.filter((group) => group.some(isNode)).length > 1;
  const path = dividesNodes && open.length > 0 ? `, with a path through ${open.join(' ')}` : '';
  const others =
    otherServices === undefined || rest === undefined ? [] : groups.filter((_, i) => i !== rest);
  return {
    what: `split ${sides.join(' | ')}${path}`,
    nodes: groups.flat().filter(isNode),
    links: [...between(groups), ...between([others.flat().filter(isNode), [OTHER_SERVICES]])],
  };
}

/**
 * The nodes that cannot exchange messages with a majority of the voters while these links are cut,
 * even through other nodes or services. Indirect paths count, because a node that reaches only the
 * leader can still have a write acknowledged.
 */
export function withoutMajority(
  links: readonly Link[],
  nodes: readonly NodeId[],
  voters: readonly NodeId[] = nodes,
): readonly NodeId[] {
  const streams = new Set(listStreams(links).map(streamName));
  // Data can also travel in replies.
  const isCut = (from: NodeId, to: NodeId) =>
    listStreams(oneWay([from], [to])).every((stream) => streams.has(streamName(stream)));
  const open = new Map(nodes.map((from) => [from, nodes.filter((to) => !isCut(from, to))]));
  const reachedFrom = (node: NodeId) => {
    const reached = new Set([node]);
    // The loop also visits the nodes that are added meanwhile.
    for (const from of reached) {
      for (const to of open.get(from) ?? []) reached.add(to);
    }
    return reached;
  };
  return nodes.filter((node) => {
    const reached = voters.filter(
      (other) => reachedFrom(node).has(other) && reachedFrom(other).has(node),
    );
    return 2 * reached.length <= voters.length;
  });
}

/** Why a partition is invalid, and how to fix it. Null if it is valid. */
export function partitionProblem(
  shape: PartitionShape,
  nodes: readonly NodeId[],
  names?: NodeNames,
  roles?: Roles,
): string | null {
  const name = (endpoint: Endpoint) => endpointName(endpoint, names);
  const { target, from, to, split, order, groups, links } = shape;
  const ways = [target ?? from ?? to, split, groups, links].filter((way) => way !== undefined);
  if (ways.length > 1) {
    return "it says in two ways what to cut. Keep one: a target, 'from' and 'to', 'split', 'groups' or 'links'.";
  }
  const divided = listSplitNodes({ roles }, nodes);
  const isValid = (listed: readonly NodeId[]) =>
    new Set(listed).size === listed.length && divided.every((node) => listed.includes(node));
  if (order !== undefined && !isValid(order)) {
    return `'order' must list each of the nodes ${divided.map(name).join(', ')} once`;
  }
  if (split !== undefined) return null;
  if (groups !== undefined) {
    const all = groups.flat();
    const twice = all.find((endpoint, i) => all.indexOf(endpoint) !== i);
    if (twice !== undefined) return `${name(twice)} is in two groups. Remove one.`;
    return groups.length < 2 ? 'it needs at least two groups' : null;
  }
  if (links === undefined) return choiceProblem(shape);
  const bad = links.find(
    (each) => each.from === each.to || !(isNode(each.from) || isNode(each.to)),
  );
  if (bad === undefined) return null;
  return `there is no link from ${name(bad.from)} to ${name(bad.to)}`;
}

/**
 * Draws the `order` of a split. A proxy may be on either side. For a role without clients, such as
 * coordinators, only a minority joins the first side, because the other side needs that role's
 * majority to fail over.
 */
function drawOrder(random: Random, system: WithRoles, nodes: readonly NodeId[]): NodeId[] {
  const divided = random.shuffle(listSplitNodes(system, nodes));
  const joining: NodeId[] = [];
  const staysMajority = (node: NodeId) =>
    Object.values(system.roles ?? {})
      .filter((role) => role.nodes.includes(node))
      .every(
        (role) =>
          2 * (1 + role.nodes.filter((id) => joining.includes(id)).length) < role.nodes.length,
      );
  for (const node of random.shuffle(nodes.filter((id) => !divided.includes(id)))) {
    if (random.chance(50) && (hasClients(system, node) || staysMajority(node))) joining.push(node);
  }
  return [...joining, ...divided];
}

/** A shape that leaves the leader without a majority. */
function drawLeaderShape(random: Random, drawOrder: () => readonly NodeId[]): PartitionShape {
  return random.chance(50)
    ? { target: 'leader' }
    : { split: 'leader-minority', order: drawOrder() };
}

function drawShape(
  random: Random,
  nodes: readonly NodeId[],
  drawOrder: () => readonly NodeId[],
): PartitionShape {
  const draw = random.int(12);
  if (draw < 1) return { target: { node: random.pick(nodes) } };
  if (draw < 3) return { split: 'halves', order: drawOrder() };
  if (draw < 4) return drawLeaderShape(random, drawOrder);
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
  const side = others.slice(0, half);
  const other = others.slice(half, 2 * half);
  return { groups: [side, other].map((group) => group.slice(random.int(group.length))) };
}
