import { z } from 'zod';
import type { NodeNames } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { NodeId } from '../../contract/system.ts';
import { windows } from '../cluster-snapshot.ts';
import { endpointName } from '../targets/links.ts';
import { nodesPhrase, resolve, type Target } from '../targets/target.ts';
import { findMaxDriftPercent, toRate } from './drift.ts';
import type { DrawContext, Effect, FaultSnapshots, FaultType, Timed } from './fault-type.ts';
import { signedDuration, target } from './fields.ts';

/**
 * Either the wall clock jumps by `offset` ms, or both clocks run at `rate` times their speed.
 * @internal
 */
export interface SkewFault extends Timed {
  readonly kind: 'skew';
  readonly target: Target;
  readonly offset?: number | undefined;
  readonly rate?: number | undefined;
}

// Beyond these limits, timers would fire without end.
const MAX_OFFSET_MS = 100 * 24 * 3_600_000;
const MIN_RATE = 0.01;
const MAX_RATE = 100;
/** A smaller drift rarely finds bugs, so it is drawn only if the store's own bound is smaller. */
const MIN_DRAWN_PERCENT = 10;

export const skew: FaultType<SkewFault> = {
  describe: 'Wall clocks jump, or clocks run too fast or too slow.',
  noun: 'clock skew',
  group: 'clock',
  label: 'clock skewed',
  fields: z.strictObject({
    target,
    offset: signedDuration
      .refine((offset) => Math.abs(offset) <= MAX_OFFSET_MS, 'at most 100 days')
      .optional(),
    rate: z.number().min(MIN_RATE).max(MAX_RATE).optional(),
  }),
  problem: ({ offset = 0, rate = 1 }) =>
    (offset === 0) === (rate === 1) ? "it needs either 'offset' (not 0ms) or 'rate' (not 1)" : null,
  abilities: ['skew-wall', 'skew-rate'],
  evidence: ['clocks'],
  isMild: true,
  takes: 'clock',
  variantsOf: ({ rate }) => [
    rate === undefined
      ? { ability: 'skew-wall', field: 'offset', fix: "Use 'rate' instead." }
      : { ability: 'skew-rate', field: 'rate', fix: "Use 'offset' instead." },
  ],
  plan: (fault, scene, changes) => {
    const nodes = resolve(fault.target, scene);
    const name = nodesPhrase(nodes, fault.target, scene);
    const { offset, rate = 1 } = fault;
    return {
      what:
        offset === undefined
          ? `ran the clocks of ${name} at ${rateText(rate - 1)}`
          : `moved the wall clock of ${name} by ${offsetText(offset)}`,
      nodes,
      clockRate: fault.rate,
      // A correct leader continues to lead whatever its clocks say.
      unseatsLeader: false,
      apply: () =>
        changes.skew(fault.id, nodes, offset === undefined ? { rate } : { offsetMs: offset }),
      heal: () => changes.unskew(fault.id),
      effect: (seen) =>
        offset === undefined
          ? judge(nodes, scene.nodeNames, rate - 1, rateText, (node) => rateOff(node, seen))
          : judge(nodes, scene.nodeNames, offset, offsetText, (node) => stepMs(node, seen)),
    };
  },
  drawing: {
    schedule: 'parallel',
    suitsRaft: true,
    begin: (schedule, context) => {
      // A node's clock can only be skewed in one way during a run.
      const profile = context.skew ?? schedule.pick(listProfiles(context));
      const maxPercent = findMaxDriftPercent(context.system);
      return (random, aim) => {
        const target = aim === 'leader' ? 'leader' : drawTarget(random, context.nodes);
        return {
          kind: 'skew',
          target,
          ...(profile === 'rate' ? drawRate(random, maxPercent) : drawJump(random)),
        };
      };
    },
  },
};

/**
 * A skew had an effect if every node that could be measured shows at least half of the requested
 * skew. At least one node must have been measured.
 */
function judge(
  nodes: readonly NodeId[],
  names: NodeNames,
  ordered: number,
  format: (off: number) => string,
  measure: (node: NodeId) => number | null,
): Effect {
  const measured = nodes.map((node) => ({ node, off: measure(node) }));
  const results = measured.map(
    ({ node, off }) =>
      `${endpointName(node, names)} ${off === null ? 'not measured' : format(off)}`,
  );
  const known = measured.flatMap(({ off }) => off ?? []);
  const hadEffect = known.length > 0 && known.every((off) => off / ordered >= 0.5);
  return {
    hadEffect,
    evidence: `${results.join(', ')} (requested ${format(ordered)})`,
  };
}

/** `+4000 ms`. */
function offsetText(offsetMs: number): string {
  return `${offsetMs > 0 ? '+' : ''}${Math.round(offsetMs)} ms`;
}

/** `1.5x speed` for a clock that gains 0.5 s each second. */
function rateText(off: number): string {
  return `${Number((1 + off).toFixed(Math.abs(off) < 0.01 ? 6 : 3))}x speed`;
}

/**
 * How far a wall clock moved, in ms. Without an observation before the fault, it is compared with
 * the time that all nodes share.
 */
function stepMs(node: NodeId, { before, during }: FaultSnapshots): number | null {
  const was = before.observation(node)?.wallOffsetMs ?? 0;
  const is = during.flatMap((each) => each.observation(node)?.wallOffsetMs ?? []).at(-1);
  return is === undefined ? null : is - was;
}

/**
 * How much faster than the shared time a monotonic clock ran: 0.5 at 1.5 times the speed. Only
 * times between two observations of the same incarnation count.
 */
function rateOff(node: NodeId, { during }: FaultSnapshots): number | null {
  let trueMs = 0;
  let clockMs = 0;
  for (const [first, second] of windows(during)) {
    const was = first.observation(node);
    const is = second.observation(node);
    if (!was?.status?.clock || !is?.status?.clock) continue;
    if (was.status.incarnation !== is.status.incarnation) continue;
    trueMs += (is.atNs - was.atNs) / NS_PER_MS;
    clockMs += is.status.clock.monotonicMs - was.status.clock.monotonicMs;
  }
  return trueMs > 0 ? clockMs / trueMs - 1 : null;
}

function listProfiles({ system }: DrawContext): readonly ('wall' | 'rate')[] {
  const allowed =
    findMaxDriftPercent(system) > 0 ? (['wall', 'rate'] as const) : (['wall'] as const);
  const able = allowed.filter((each) => system?.abilities.has(`skew-${each}`) ?? true);
  // A system that supports neither refuses the scenario and names the fault.
  return able.length === 0 ? allowed : able;
}

/** One node, the leader, or some but not all. */
function drawTarget(random: Random, nodes: readonly NodeId[]): Target {
  const draw = random.int(3);
  if (draw === 0) return 'leader';
  if (draw === 1 || nodes.length < 3) return { node: random.pick(nodes) };
  const some = random.shuffle(nodes).slice(0, random.between(2, nodes.length - 1));
  return { nodes: some.sort((a, b) => a - b) };
}

/** A clock that is too fast or too slow by at most `maxPercent`. */
function drawRate(random: Random, maxPercent: number): Pick<SkewFault, 'rate'> {
  const sign = random.chance(50) ? 1 : -1;
  const most = Math.max(MIN_DRAWN_PERCENT, Math.ceil(maxPercent));
  return { rate: toRate(sign * Math.min(maxPercent, random.between(MIN_DRAWN_PERCENT, most))) };
}

/** A jump of 0.1 s to 60 s in either direction, with each order of magnitude equally likely. */
function drawJump(random: Random): Pick<SkewFault, 'offset'> {
  const sign = random.chance(50) ? 1 : -1;
  const [from, to] = random.pick([
    [100, 999],
    [1000, 9999],
    [10_000, 60_000],
  ] as const);
  return { offset: sign * random.between(from, to) };
}
