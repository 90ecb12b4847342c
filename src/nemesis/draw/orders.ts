import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../contract/system.ts';
import { maxRemoved } from '../changes/member-operator.ts';
import type { Aim, DrawContext } from '../faults/fault-type.ts';
import { type FaultKind, getFaultType } from '../faults/list.ts';
import { getTarget, isAimedAtLeader } from '../targets/fault-aim.ts';
import type { Target } from '../targets/target.ts';
import {
  type FaultGroup,
  faultSourceFor,
  fill,
  kindsIn,
  listDrawnNodes,
  type Phase,
  placeGroups,
} from './fault-group.ts';
import type { Slot, Span, Timing } from './timing.ts';

/** The percentage of removals that last until the next one, so that one change swaps the nodes. */
const SWAP_PERCENT = 50;
/** The percentage of orders that move to the start of a nearby disruption of the leader. */
const MOVE_PERCENT = 50;
/** The percentage of moved removals that are aimed at the other side of the partition. */
const FAR_SIDE_PERCENT = 60;

/** The part of a run for which leader transfers and changes of members are drawn. */
interface OrdersPhase extends Phase, DrawContext {
  readonly kinds: readonly FaultKind[];
}

/**
 * Draws transfers and membership changes, one after the other. They run in parallel with
 * disruptions, so members change while links are cut and nodes die. Without disruptions, at least
 * two hit the leader. Orders are dropped if they are close to a disruption that includes its own
 * transfer.
 */
export function drawOrders(
  random: Random,
  phase: OrdersPhase,
  disruptions: readonly Slot<FaultGroup>[],
): readonly Slot<FaultGroup>[] {
  const { timing } = phase;
  const sources = random
    .shuffle(kindsIn('orders', phase.kinds))
    .map((kind) =>
      faultSourceFor(kind, random, phase, timing, (_, aim) => chooseSpan(kind, timing, aim)),
    );
  const [first, second = first] = sources;
  if (first === undefined || second === undefined) return [];
  const groups =
    disruptions.length === 0
      ? [first.draw(random, 'leader'), second.draw(random, 'leader')]
      : sources.map((source) => source.draw(random, 'any'));
  fill(groups, phase, () => random.pick(sources).draw(random, 'any'));
  const placed = placeGroups(random, random.shuffle(groups), phase);
  const taken = disruptions.filter(({ item }) =>
    item.parts.some(({ body }) => body.kind === 'transfer'),
  );
  const isBefore = (a: Slot<FaultGroup>, b: Slot<FaultGroup>) =>
    a.atMs + a.forMs + timing.gapMs <= b.atMs;
  return makeSwaps(random, moveToDisruptions(random, placed, disruptions, phase)).filter((order) =>
    taken.every((disruption) => isBefore(order, disruption) || isBefore(disruption, order)),
  );
}

/**
 * Moves some orders to the start of a disruption that isolates the leader. The old leader accepts
 * them before it notices, and the new leader is given the same orders. Many of these removals are
 * aimed at the nodes that the old leader cannot reach: without them, its own side might look like a
 * majority.
 */
function moveToDisruptions(
  random: Random,
  placed: readonly Slot<FaultGroup>[],
  disruptions: readonly Slot<FaultGroup>[],
  phase: OrdersPhase,
): readonly Slot<FaultGroup>[] {
  const { timing, electionTimeoutMs } = phase;
  const nodes = listDrawnNodes('membership', phase);
  const isolations = disruptions.filter(({ item }) => isolatesLeader(item));
  return placed.map((group, i) => {
    const before = placed[i - 1];
    const freeMs =
      before === undefined ? timing.leadInMs : before.atMs + before.forMs + timing.gapMs;
    const endMs = group.atMs + group.forMs;
    const lastMs = endMs - group.item.minMs - electionTimeoutMs / 2;
    const disruption = isolations.find(({ atMs }) => atMs >= freeMs && atMs <= lastMs);
    if (disruption === undefined || !random.chance(MOVE_PERCENT)) return group;
    const atMs = disruption.atMs + random.int(Math.floor(electionTimeoutMs / 2));
    const isAimed = random.fork(`far side ${i}`).chance(FAR_SIDE_PERCENT);
    const item = isAimed ? aimAtFarSide(group.item, disruption.item, nodes) : group.item;
    return { item, atMs, forMs: endMs - atMs };
  });
}

/**
 * Aims a removal at as many nodes as allowed, on the side of the partition that initially has no
 * leader.
 */
function aimAtFarSide(
  order: FaultGroup,
  disruption: FaultGroup,
  nodes: readonly NodeId[],
): FaultGroup {
  const [{ body }] = order.parts;
  const [{ body: cut }] = disruption.parts;
  if (body.kind !== 'membership' || cut.kind !== 'partition') return order;
  // The first nodes of the order join the leader. If the leader is alone, every follower is on the
  // other side.
  const far = cut.order?.slice(-maxRemoved(nodes.length)).sort((a, b) => a - b);
  const target = far === undefined ? 'follower' : { nodes: far };
  return { ...order, parts: [{ body: { ...body, target } }] };
}

/** Whether a disruption isolates the leader, but leaves it running. */
function isolatesLeader({ parts }: FaultGroup): boolean {
  return parts.some(({ body }) => body.kind === 'partition' && isAimedAtLeader(body));
}

/** The shortest spans for which `drawOrders` needs time. */
export function orderSpans(
  kinds: readonly FaultKind[],
  timing: Timing,
  isAlone: boolean,
): readonly Span[] {
  const ordered = kindsIn('orders', kinds);
  const [first, second = first] = ordered;
  if (first === undefined || second === undefined) return [];
  return isAlone
    ? [first, second].map((kind) => chooseSpan(kind, timing, 'leader'))
    : ordered.map((kind) => chooseSpan(kind, timing, 'any'));
}

function chooseSpan(kind: FaultKind, timing: Timing, aim: Aim): Span {
  const usual = { minMs: timing.leaderFaultMs, maxMs: timing.longestFaultMs };
  return getFaultType({ kind }).drawing.span?.(timing, aim) ?? usual;
}

/**
 * Makes some removals last until the next one, if that removes other nodes. One change then swaps
 * them.
 */
function makeSwaps(
  random: Random,
  placed: readonly Slot<FaultGroup>[],
): readonly Slot<FaultGroup>[] {
  return placed.map((group, i) => {
    const next = placed[i + 1];
    const canSwap = next !== undefined && removeDifferentNodes(group.item, next.item);
    return canSwap && random.chance(SWAP_PERCENT)
      ? { ...group, forMs: next.atMs - group.atMs }
      : group;
  });
}

/** Whether both remove nodes, and never the same ones. */
function removeDifferentNodes(
  { parts: [part] }: FaultGroup,
  { parts: [other] }: FaultGroup,
): boolean {
  if ([part, other].some(({ body }) => getFaultType(body).takes !== 'membership')) return false;
  const first = fixedNodes(getTarget(part.body));
  const second = fixedNodes(getTarget(other.body));
  // Null means the leader. It is a member when the second fault begins, so the first fault has not
  // removed it.
  if (second === null) return true;
  return first !== null && !first.some((node) => second.includes(node));
}

/** The nodes that a target names; null if it depends on who leads. */
function fixedNodes(target: Target | null): readonly NodeId[] | null {
  if (target === null || typeof target === 'string') return null;
  return 'node' in target ? [target.node] : target.nodes;
}
