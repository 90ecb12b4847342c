import { UsageError } from '../../base/errors.ts';
import type { Random } from '../../base/random.ts';
import { toDriftPercent, toRate } from '../faults/drift.ts';
import { type Fault, type FaultBody, type FaultKind, getFaultType } from '../faults/list.ts';
import { DRAWN, type Scenario, type Step, timedScenario } from '../scenario/scenario.ts';
import { isAimedAtLeader } from '../targets/fault-aim.ts';
import { aimByNumber } from './aim-by-number.ts';
import { drawDisruptions } from './disruptions.ts';
import {
  type FaultGroup,
  faultSourceFor,
  fill,
  kindsIn,
  listDrawnNodes,
  placeGroups,
} from './fault-group.ts';
import { aimAtMoments } from './moments.ts';
import type { DrawOptions } from './options.ts';
import { drawOrders, orderSpans } from './orders.ts';
import { restartsAtOnce } from './shapes.ts';
import { leastMs, type Slot, type Span, type Timing, timingFor } from './timing.ts';

/**
 * The percentage of partitions and holds after which each connection resumes at a different time.
 */
const JITTER_PERCENT = 30;
const MOVED_SKEW_PERCENT = 70;

type Placed = FaultBody & Pick<Fault, 'atMs' | 'forMs'>;

/**
 * Draws the faults of a run. Whatever the seed, there is at least one of each requested kind, and
 * at least two faults hit the leader for three longest election timeouts or more.
 *
 * Disruptions are separated by time to recover, except at a relentless pace, in a series of leader
 * faults or of acts (see `drawActs`), within a shape (see `drawShape`), and if the second one waits
 * for a moment (see `aimAtMoments`). Other kinds run in parallel, each on its own schedule.
 *
 * A majority of the replicas stays up and connected, with six exceptions that may stop all
 * operations: halves of an even cluster, short blackouts, a leader that sends but hears nothing, a
 * series of leader faults in a cluster of three or four nodes, sequences and acts, and a partition
 * while some nodes are removed.
 *
 * @param all the options, with a fault phase of at least `shortestFaultPhaseMs`
 * @throws UsageError if there are too few nodes for one of the kinds
 */
export function drawScenario(random: Random, all: DrawOptions): Scenario {
  checkNodeCount(all);
  const phaseMs = all.faultPhaseMs - findLastMs(all);
  const options = { ...all, faultPhaseMs: phaseMs };
  const timing = timingFor(phaseMs, options.electionTimeoutMs, options.pace);
  const disruptions = drawDisruptions(random.fork('outages'), options, timing);
  const parallel = kindsIn('parallel', options.kinds).flatMap((kind) =>
    drawParallel(kind, random.fork(kind), options, timing, disruptions.length === 0),
  );
  const orders = drawOrders(random.fork('orders'), { ...options, timing }, disruptions);
  const cuts = disruptions
    .flatMap(spread)
    .filter(
      (fault) => (fault.kind === 'partition' || fault.kind === 'hold') && isAimedAtLeader(fault),
    );
  const moves = random.fork('moves');
  const faults = [...disruptions, ...parallel, ...orders, ...drawLast(random.fork('last'), options)]
    .flatMap(spread)
    .map((fault) => moveToCut(moves, fault, cuts, options))
    .sort((a, b) => a.atMs - b.atMs)
    .map((fault, i): Fault => ({ id: `f${i + 1}`, ...fault }));
  const aim = random.fork('aim');
  const jitter = random.fork('jitter');
  const aimed = faults
    .map((fault) => aimByNumber(aim, fault, options))
    .map((fault) => withJitter(jitter, fault, options));
  const fixed = disruptions.filter(({ item }) => item.keepsTimes);
  const moments = aimAtMoments(random.fork('moments'), aimed, options, fixed);
  const scenario = timedScenario(DRAWN, aimed);
  const steps = scenario.steps.map((step, i): Step => {
    const fault = aimed[i];
    return { ...step, ...(fault && moments.get(fault)) };
  });
  steps.sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
  return { ...scenario, steps, ...(!restartsAtOnce(options) && { followsCluster: true }) };
}

/** The shortest fault phase, in ms, for which `drawScenario` can draw these faults. */
export function shortestFaultPhaseMs({
  kinds,
  electionTimeoutMs,
}: Pick<DrawOptions, 'kinds' | 'electionTimeoutMs'>): number {
  const timing = timingFor(0, electionTimeoutMs);
  const disruptions = kindsIn('disruptions', kinds);
  const isAlone = disruptions.length === 0;
  const spans = [
    ...Array<Span>(isAlone ? 0 : 2).fill({ minMs: timing.leaderFaultMs, maxMs: 0 }),
    ...Array<Span>(Math.max(0, disruptions.length - 2)).fill({ minMs: timing.faultMs, maxMs: 0 }),
  ];
  const parallel = kindsIn('parallel', kinds).map(() => parallelSpans(timing, isAlone));
  const orders = orderSpans(kinds, timing, isAlone);
  const othersMs = Math.max(...[spans, ...parallel, orders].map((each) => leastMs(each, timing)));
  return othersMs + findLastMs({ kinds, electionTimeoutMs });
}

/** The time at the end of the fault phase for the kind that comes after all others. */
function findLastMs({
  kinds,
  electionTimeoutMs,
}: Pick<DrawOptions, 'kinds' | 'electionTimeoutMs'>): number {
  const { leaderFaultMs, gapMs } = timingFor(0, electionTimeoutMs);
  return kindsIn('last', kinds).length * (leaderFaultMs + 2 * gapMs);
}

/** @param options with the fault phase of the other kinds */
function drawLast(random: Random, options: DrawOptions): readonly Slot<FaultGroup>[] {
  const timing = timingFor(0, options.electionTimeoutMs);
  const { faultMs, gapMs } = timing;
  return kindsIn('last', options.kinds).map((kind) => {
    if (options.kinds.includes('membership')) {
      const why = 'a node that has forgotten the members can form a second cluster';
      throw new UsageError(
        `--faults: '${kind}' cannot be combined with 'membership', because ${why}.`,
      );
    }
    const span = () => ({ minMs: faultMs, maxMs: faultMs });
    const item = faultSourceFor(kind, random, options, timing, span).draw(random, 'any');
    return { item, atMs: options.faultPhaseMs + gapMs, forMs: faultMs };
  });
}

/**
 * Draws long faults of one kind, one after the other, in parallel with all other kinds. Without
 * disruptions, at least two of them hit the leader.
 */
function drawParallel(
  kind: FaultKind,
  random: Random,
  options: DrawOptions,
  timing: Timing,
  isAlone: boolean,
): readonly Slot<FaultGroup>[] {
  const phase = { ...options, timing };
  const source = faultSourceFor(kind, random, options, timing, () => parallelSpan(timing, isAlone));
  const draw = () => source.draw(random, 'any');
  const groups = isAlone
    ? [source.draw(random, 'leader'), source.draw(random, 'leader')]
    : [draw()];
  fill(groups, phase, draw);
  return placeGroups(random, random.shuffle(groups), phase);
}

/** The shortest spans for which `drawParallel` needs time. */
function parallelSpans(timing: Timing, isAlone: boolean): readonly Span[] {
  return Array<Span>(isAlone ? 2 : 1).fill(parallelSpan(timing, isAlone));
}

/**
 * If there are disruptions, the fault must outlast the shortest of them, because its effect cannot
 * be measured on a node that is down throughout.
 */
function parallelSpan(timing: Timing, isAlone: boolean): Span {
  const minMs = isAlone ? timing.leaderFaultMs : timing.leaderFaultMs + 2 * timing.gapMs;
  return { minMs, maxMs: 2 * timing.longestFaultMs };
}

/**
 * Often moves a skew to just after the leader is cut off, and makes it slow down or set back the
 * leader's clock, so that a lease lasts longer.
 */
function moveToCut(
  random: Random,
  fault: Placed,
  cuts: readonly Placed[],
  { electionTimeoutMs }: DrawOptions,
): Placed {
  if (fault.kind !== 'skew') return fault;
  const { offset, rate = 1 } = fault;
  const endMs = fault.atMs + fault.forMs;
  const cut = cuts.find(({ atMs }) => atMs >= fault.atMs && atMs + 3 * electionTimeoutMs < endMs);
  if (cut === undefined || !random.chance(MOVED_SKEW_PERCENT)) return fault;
  const atMs = cut.atMs + Math.ceil(electionTimeoutMs / 10);
  const back =
    offset === undefined ? { rate: toRate(-toDriftPercent(rate)) } : { offset: -Math.abs(offset) };
  return { kind: 'skew', target: 'leader', ...back, atMs, forMs: endMs - atMs };
}

/** Makes the connections of some links come back one by one, unless their fault rules that out. */
function withJitter(random: Random, fault: Fault, { electionTimeoutMs }: DrawOptions): Fault {
  if (fault.kind !== 'partition' && fault.kind !== 'hold') return fault;
  if (fault.jitter === 0 || !random.chance(JITTER_PERCENT)) return fault;
  return { ...fault, jitter: random.between(1, 2 * electionTimeoutMs) };
}

/** @throws UsageError if there are too few nodes for one of the kinds */
export function checkNodeCount(options: DrawOptions): void {
  for (const kind of options.kinds) {
    const { nodesMin = 1 } = getFaultType({ kind }).drawing;
    if (listDrawnNodes(kind, options).length >= nodesMin) continue;
    const { nodeCount, nameNodes } = options.system ?? {};
    const fix =
      nodeCount === undefined || nameNodes !== undefined
        ? 'Raise --nodes'
        : "Add some to the store and to 'nodes' in splitbrain.yaml";
    const problem =
      options.nodes.length < nodesMin
        ? `nodes. ${fix}, or leave it out.`
        : 'nodes that have a disk. Leave it out.';
    throw new UsageError(`--faults: '${kind}' needs at least ${nodesMin} ${problem}`);
  }
}

/** The faults of a group, with their times. */
function spread({ item, atMs, forMs }: Slot<FaultGroup>): readonly Placed[] {
  return item.parts.map(({ body, from = 0, to = 1 }) => {
    const startMs = Math.floor(from * forMs);
    const endMs = Math.floor(to * forMs);
    return { ...body, atMs: atMs + startMs, forMs: endMs - startMs };
  });
}
