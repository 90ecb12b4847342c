import type { Random } from '../../base/random.ts';
import { listReplicas } from '../../base/roles.ts';
import type { NodeId } from '../../contract/system.ts';
import type { Aim } from '../faults/fault-type.ts';
import { type FaultBody, getFaultType, pickKinds } from '../faults/list.ts';
import { getTarget } from '../targets/fault-aim.ts';
import { drawActs } from './director.ts';
import {
  type FaultGroup,
  type FaultSource,
  faultSourceFor,
  fill,
  type GroupPart,
  kindsIn,
  type Phase,
  placeGroups,
} from './fault-group.ts';
import type { DrawOptions } from './options.ts';
import { drawShape, isDense, restartsAtOnce } from './shapes.ts';
import { averageMs, type Slot, type Span, type Timing } from './timing.ts';

/** The percentage of further disruptions that are pairs, if pairs are possible. */
const PAIR_PERCENT = 20;
/** The percentage of further disruptions that are series of leader faults. */
const SERIES_PERCENT = 30;
/** The percentage of crashes and power cuts that end before the other nodes notice. */
const SHORT_PERCENT = 30;
/**
 * At a relentless pace, one in this many disruptions is followed by a rest. Without rests, some
 * clusters would never serve.
 */
const DISRUPTIONS_PER_REST = 8;

/** Draws faults that stop or isolate nodes, one after the other. At least two hit the leader. */
export function drawDisruptions(
  random: Random,
  options: DrawOptions,
  timing: Timing,
): readonly Slot<FaultGroup>[] {
  const phase = { ...options, timing };
  const sources = random
    .shuffle(kindsIn('disruptions', options.kinds))
    .map((kind) =>
      faultSourceFor(kind, random, options, timing, (body, aim, each) =>
        chooseSpan(body, aim, timing, each),
      ),
    );
  const [first, second = first, ...rest] = sources;
  if (first === undefined || second === undefined) return [];
  const groups = [
    first.draw(random, 'leader'),
    second.draw(random, 'leader'),
    ...rest.map((source) => source.draw(random, 'any')),
  ].map((group) => (isDense(options) ? { ...group, maxMs: group.minMs } : group));
  // Real nodes may be so slow that the run ends before its last disruptions.
  const kept = restartsAtOnce(options) ? 0 : groups.length;
  let turn = 0;
  fill(groups, phase, () => {
    if (
      options.pace === 'relentless' &&
      !isDense(options) &&
      groups.length % DISRUPTIONS_PER_REST === 0
    ) {
      const [{ body }] = random.pick(sources).draw(random, 'any').parts;
      const lengthMs = 12 * options.electionTimeoutMs;
      return { parts: [{ body, to: 1 / 6 }], minMs: lengthMs, maxMs: lengthMs };
    }
    const own = random.fork(`shape ${turn++}`);
    const acts = options.isDirected ? drawActs(own, options, findFreeMs(groups, phase)) : null;
    const shape = acts ?? drawShape(own, options, sources);
    if (shape !== null) return shape;
    if (random.chance(SERIES_PERCENT)) return drawLeaderSeries(random, sources, timing);
    const pair = random.chance(PAIR_PERCENT)
      ? drawPair(random, sources, listReplicas(options.system ?? {}, options.nodes), timing)
      : null;
    return pair ?? random.pick(sources).draw(random, 'any');
  });
  const ordered = [...groups.slice(0, kept), ...random.shuffle(groups.slice(kept))];
  return placeGroups(random, ordered, phase);
}

/** How long one more group may last. */
function findFreeMs(groups: readonly FaultGroup[], { faultPhaseMs, timing }: Phase): number {
  return faultPhaseMs - averageMs(groups, timing) - timing.longestGapMs;
}

/** A fault on the leader must outlast an election; a blackout of all nodes is kept short. */
function chooseSpan(body: FaultBody, aim: Aim, timing: Timing, random: Random): Span {
  if (aim === 'leader') return { minMs: timing.leaderFaultMs, maxMs: timing.longestFaultMs };
  const isShort = getFaultType(body).restartsNodes !== undefined && random.chance(SHORT_PERCENT);
  if (isShort) return { minMs: timing.shortestDisruptionMs, maxMs: timing.blackoutMs };
  return getTarget(body) === 'all'
    ? { minMs: timing.blackoutMs, maxMs: timing.faultMs }
    : { minMs: timing.faultMs, maxMs: timing.longestFaultMs };
}

/**
 * Isolates one node and takes another one down meanwhile. Five nodes still have a majority. Null if
 * there are fewer nodes, or if the requested kinds cannot do this.
 */
function drawPair(
  random: Random,
  sources: readonly FaultSource[],
  nodes: readonly NodeId[],
  timing: Timing,
): FaultGroup | null {
  const others = pickKinds(
    sources.map(({ kind }) => kind),
    'crash',
    'power-cut',
    'pause',
  );
  const canIsolate = sources.some(({ kind }) => kind === 'partition');
  if (nodes.length < 5 || others.length === 0 || !canIsolate) return null;
  const [isolated = 0, taken = 0] = random.shuffle(nodes);
  return {
    parts: [
      { body: { kind: 'partition', target: { node: isolated } } },
      { body: { kind: random.pick(others), target: { node: taken } }, from: 1 / 3, to: 2 / 3 },
    ],
    minMs: timing.leaderFaultMs,
    maxMs: timing.longestFaultMs,
  };
}

/**
 * Hits one leader after another, each soon after its election. Each leader has time for only a few
 * entries, and old leaders return while there is no leader, so an election decides which of their
 * entries survive.
 */
function drawLeaderSeries(
  random: Random,
  sources: readonly FaultSource[],
  timing: Timing,
): FaultGroup {
  const count = random.between(3, 6);
  const hit = (i: number): GroupPart => {
    const { parts } = random.pick(sources).draw(random, 'leader');
    return { body: parts[0].body, from: i / count, to: (i + 1) / count };
  };
  return {
    parts: [hit(0), ...Array.from({ length: count - 1 }, (_, i) => hit(i + 1))],
    minMs: count * timing.blackoutMs,
    maxMs: count * 3 * timing.blackoutMs,
  };
}
