import type { Random } from '../../base/random.ts';
import { getTraits } from '../../contract/runtime.ts';
import { minoritySize } from '../changes/member-operator.ts';
import { pickKinds } from '../faults/list.ts';
import type { FaultGroup, FaultSource, GroupPart } from './fault-group.ts';
import type { DrawOptions } from './options.ts';

/** Draws faults that belong together. Null if the requested kinds or the system cannot do it. */
type Shape = (
  random: Random,
  options: DrawOptions,
  sources: readonly FaultSource[],
) => FaultGroup | null;

const ALL = { target: 'all' } as const;

/** The percentage of further disruptions that have a shape, if any is possible. */
const SHAPE_PERCENT = 30;
/** Late messages are listed twice, because each type of message needs its turn. */
const SHAPES: readonly Shape[] = [
  drawSecondDisruption,
  drawLateMessages,
  drawLateMessages,
  drawRivals,
  drawPausedLeader,
  drawRestartedVoters,
  drawLateReplies,
  drawForgetfulMajority,
  drawStalledTransfer,
];
const DENSE = {
  percent: 75,
  shapes: [...SHAPES, drawDivergingLogs, drawDivergingLogs, drawLateReplies],
};

/** The names by which a benchmark chooses the bundled store's shapes, such as `late replies`. */
export const SHAPE_NAMES: readonly string[] = [...new Set(SHAPES)].map(nameShape);

function nameShape({ name }: Shape): string {
  return name
    .replace(/^draw/, '')
    .replace(/\B[A-Z]/g, ' $&')
    .toLowerCase();
}

/**
 * Now and then draws a sequence of faults that is known to break stores, and that independent
 * faults rarely form. Null otherwise.
 */
export function drawShape(
  random: Random,
  options: DrawOptions,
  sources: readonly FaultSource[],
): FaultGroup | null {
  const { percent, shapes } = isDense(options) ? DENSE : { percent: SHAPE_PERCENT, shapes: SHAPES };
  const { sequences, sequencePercent = percent } = options.system?.faultSources ?? {};
  if (!random.chance(sequencePercent)) return null;
  for (const shape of random.shuffle(shapes)) {
    if (sequences?.includes(nameShape(shape)) === false) continue;
    const group = shape(random, options, sources);
    if (group !== null) return { keepsTimes: true, ...group };
  }
  return null;
}

/**
 * One leader after the other is cut off as soon as it is elected. Each goes on appending entries
 * that nobody else gets, and returns when the others elect the next one.
 */
function drawDivergingLogs(random: Random, options: DrawOptions): FaultGroup | null {
  if (!options.kinds.includes('partition')) return null;
  const count = random.between(4, 7);
  const body = { kind: 'partition', target: 'leader' } as const;
  const cut = (i: number): GroupPart => ({ body, from: i / count, to: (i + 1) / count });
  const later = Array.from({ length: count - 1 }, (_, i) => cut(i + 1));
  return { ...lasting(1.5 * count, 2 * count, options, [cut(0), ...later]), keepsTimes: false };
}

/** A node goes down again while it starts, or while it catches up. */
function drawSecondDisruption(random: Random, options: DrawOptions): FaultGroup | null {
  const kinds = listRestartKinds(options);
  if (kinds.length === 0) return null;
  const target = { node: random.pick(options.nodes) };
  const from = 0.6 + random.pick([0.002, 0.01, 0.03, 0.1]);
  return lasting(2, 5, options, [
    { body: { kind: random.pick(kinds), target }, to: 0.6 },
    { body: { kind: random.pick(kinds), target }, from },
  ]);
}

/**
 * One type of message is held while the leader is away for an election. So these messages arrive in
 * a later term, or when their senders have given up. Often all links fail before that, so that
 * no newer message of the same type arrives with them.
 */
function drawLateMessages(
  random: Random,
  options: DrawOptions,
  sources: readonly FaultSource[],
): FaultGroup | null {
  const { kinds, nodes, system, electionTimeoutMs } = options;
  const types = system?.messageTypes ?? [];
  if (!kinds.includes('hold') || types.length === 0) return null;
  const node = { node: random.pick(nodes) };
  const links = random.chance(75) ? ALL : random.pick([{ from: node }, { to: node }]);
  const jitter = random.between(1, Math.ceil(electionTimeoutMs / 2));
  const [{ body }] = random.pick(sources).draw(random, 'leader').parts;
  const parts: [GroupPart, ...GroupPart[]] = [
    { body: { kind: 'hold', ...links, type: random.pick(types), jitter } },
    { body, from: 0.05, to: 0.6 },
  ];
  if (kinds.includes('partition') && random.chance(60)) {
    parts.push({ body: { kind: 'partition', ...ALL }, from: 0.6, to: 0.98 });
  }
  return lasting(4, 6, options, parts);
}

/**
 * A few times in a row, all nodes restart, and two groups cannot reach each other. So both have a
 * candidate for the same term, and the one node that reaches both decides.
 */
function drawRivals(random: Random, options: DrawOptions): FaultGroup | null {
  const { kinds, nodes } = options;
  const kind = kinds.includes('power-cut') ? 'power-cut' : 'crash';
  if (!kinds.includes(kind) || !restartsAtOnce(options)) return null;
  const count = random.between(2, 4);
  const round = (i: number): [GroupPart, ...GroupPart[]] => {
    const [, ...others] = random.shuffle(nodes);
    const groups = [others.splice(0, others.length / 2), others];
    const from = i / count;
    const backAt = (i + 0.1) / count;
    const to = (i + 1) / count;
    const blackout = { body: { kind, ...ALL }, from, to: backAt } as const;
    if (!kinds.includes('partition') || nodes.length < 3) return [blackout];
    return [blackout, { body: { kind: 'partition', groups }, from: backAt, to }];
  };
  const later = Array.from({ length: count - 1 }, (_, i) => round(i + 1));
  return lasting(2 * count, 2.5 * count, options, [...round(0), ...later.flat()]);
}

/**
 * The leader is paused until another one is elected, and then gets the answers that were on their
 * way to it. See the scenario `stale-read-after-pause`.
 */
function drawPausedLeader(random: Random, options: DrawOptions): FaultGroup | null {
  const { kinds, system, electionTimeoutMs } = options;
  const reportsLeader = system?.evidence.has('leader') !== false;
  if (!reportsLeader || !kinds.includes('hold') || !kinds.includes('pause')) return null;
  const lag = random.between(1, Math.ceil(electionTimeoutMs / 4));
  return lasting(4, 5, options, [
    { body: { kind: 'hold', to: 'leader', lag } },
    { body: { kind: 'pause', target: 'leader' }, from: 0.1, to: 0.95 },
  ]);
}

/**
 * One node misses the last heartbeats of a leader that is then cut off, and other nodes restart.
 * The first node asks for their votes while their promise to the leader (its lease) still holds.
 */
function drawRestartedVoters(random: Random, options: DrawOptions): FaultGroup | null {
  const kinds = listRestartKinds(options);
  const [candidate = 0, , ...voters] = random.shuffle(options.nodes);
  const canCut = options.kinds.includes('partition') && voters.length > 0;
  if (kinds.length === 0 || !canCut || !restartsAtOnce(options)) return null;
  const target = { nodes: voters.sort((a, b) => a - b) };
  return lasting(3, 4, options, [
    { body: { kind: 'partition', to: { node: candidate } }, to: 0.22 },
    { body: { kind: 'partition', target: 'leader' }, from: 0.2 },
    { body: { kind: random.pick(kinds), target }, from: 0.21, to: 0.24 },
  ]);
}

/**
 * Replies are slow to reach the leader, which is then cut off. The replies still in flight tell it
 * that it is the leader, while the other nodes elect its successor.
 */
function drawLateReplies(random: Random, options: DrawOptions): FaultGroup | null {
  const { kinds, system, electionTimeoutMs } = options;
  const cuts = pickKinds(kinds, 'partition', 'hold');
  const canAim = system?.evidence.has('leader') !== false && restartsAtOnce(options);
  if (!canAim || !kinds.includes('slow') || cuts.length === 0) return null;
  // A leader that hears from nobody for long may step down, so only one follower is very late. That
  // follower and the leader are a majority only in a cluster of three.
  const timeouts = random.pick(options.nodes.length > 3 ? [0.5, 0.8] : [0.8, 2, 3, 3]);
  const links = { ...(timeouts > 1 && ({ from: 'follower' } as const)), to: 'leader' } as const;
  const length = timeouts + random.between(2, 3);
  const cutAt = (timeouts + 0.2) / length;
  return lasting(length, length, options, [
    {
      body: { kind: 'slow', ...links, latency: Math.ceil(timeouts * electionTimeoutMs) },
      to: cutAt + 0.05,
    },
    { body: { kind: random.pick(cuts), target: 'leader' }, from: cutAt },
  ]);
}

/**
 * A minority misses some writes. The nodes that the rest needed for a majority go down twice, and
 * must then form a majority with that minority. Any writes that they have forgotten are lost.
 */
function drawForgetfulMajority(random: Random, options: DrawOptions): FaultGroup | null {
  const { kinds, nodes } = options;
  const restarts = listRestartKinds(options);
  const last = restarts.at(-1);
  if (!last || !kinds.includes('partition') || nodes.length < 3 || !restartsAtOnce(options))
    return null;
  const order = random.shuffle(nodes);
  const size = minoritySize(nodes.length);
  const target = { nodes: order.slice(size, -size) };
  const failures = pickKinds(kinds, 'disk-error', 'full-disk');
  return lasting(7, 9, options, [
    { body: { kind: 'partition', target: { nodes: order.slice(0, size) } }, to: 0.6 },
    { body: { kind: random.pick([...restarts, ...failures]), target }, from: 0.35, to: 0.42 },
    { body: { kind: 'partition', target: { nodes: order.slice(-size) } }, from: 0.56 },
    { body: { kind: last, target }, from: 0.56, to: 0.6 },
  ]);
}

/**
 * The leader tries to hand over to a node that gets its messages only much later. By then, the
 * leader has been cut off, and the transfer belongs to an earlier term.
 */
function drawStalledTransfer(random: Random, options: DrawOptions): FaultGroup | null {
  const { kinds, nodes } = options;
  const cuts = pickKinds(kinds, 'partition', 'hold');
  // This shape displaces other orders, and membership changes are more valuable.
  const canOrder = kinds.includes('transfer') && !kinds.includes('membership');
  if (!canOrder || cuts.length === 0 || !restartsAtOnce(options)) return null;
  const node = random.pick(nodes);
  return lasting(6, 8, options, [
    { body: { kind: random.pick(cuts), from: 'leader', to: { node } } },
    { body: { kind: 'transfer', order: [node] }, from: random.pick([0, 0.05]), to: 0.5 },
    { body: { kind: random.pick(cuts), target: 'leader' }, from: 0.5, to: 0.95 },
  ]);
}

/**
 * Whether a schedule is mostly shapes, without rests. A Raft program has time for only a few seeds,
 * and checking the Raft rules reveals a bug without many answers to clients.
 */
export function isDense({ system }: DrawOptions): boolean {
  return system?.evidence.has('raft') === true && getTraits(system).hasVirtualTime;
}

/** Whether nodes restart instantly. Real nodes take longer to start than an election takes. */
export function restartsAtOnce({ system }: DrawOptions): boolean {
  return system === undefined || getTraits(system).hasVirtualTime;
}

function listRestartKinds({ kinds }: DrawOptions): readonly ('crash' | 'power-cut')[] {
  return pickKinds(kinds, 'crash', 'power-cut');
}

/** A group that lasts from `min` to `max` election timeouts. */
function lasting(
  min: number,
  max: number,
  { electionTimeoutMs }: DrawOptions,
  parts: readonly [GroupPart, ...GroupPart[]],
): FaultGroup {
  const toMs = (timeouts: number) => Math.floor(timeouts * electionTimeoutMs);
  return { parts, minMs: toMs(min), maxMs: toMs(max) };
}
