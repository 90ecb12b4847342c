import type { Random } from '../../base/random.ts';
import type { NodeId } from '../../contract/system.ts';
import type { FaultBody, FaultKind } from '../faults/list.ts';
import type { Target } from '../targets/target.ts';
import type { FaultGroup } from './fault-group.ts';
import type { DrawOptions } from './options.ts';

/** A fault with its start and its end, in election timeouts. */
type Cue = readonly [from: number, to: number, body: FaultBody];

/** The faults of about one term. */
interface Act {
  readonly cues: readonly Cue[];
  /** When the next act begins, in election timeouts. */
  readonly length: number;
}

/** The roles of the nodes in one act. */
interface Cast {
  /** The node that is expected to lead: the successor in the previous act. */
  readonly leader: NodeId;
  readonly successor: NodeId;
  readonly others: readonly NodeId[];
}

/** Draws one act. Null if the system does not support it. */
type DrawAct = (random: Random, cast: Cast, options: DrawOptions) => Act | null;

/** The kinds of fault that acts use. */
export const DIRECTED_KINDS: readonly FaultKind[] = [
  'partition',
  'hold',
  'crash',
  'power-cut',
  'disk-error',
];

/** In election timeouts. Logs take many terms to diverge, but clients need answers in between. */
const MAX_SERIES_LENGTH = 24;
/**
 * The contract does not say which type of message carries entries, but in most Rafts its name
 * matches this.
 */
const APPEND_TYPE = /app|entr/i;
/** Heals links without jitter, because the next fault depends on the moment at which they heal. */
const ON_TIME = { jitter: 0 } as const;
/** Holds client requests, so that the logs get no new entries. */
const HOLD_CLIENTS: FaultBody = { kind: 'hold', from: 'clients', to: 'all', ...ON_TIME };

/**
 * Draws a series of acts that decide, term by term, who hears whom. Null if none is possible.
 *
 * @param freeMs the time that the schedule has left
 */
export function drawActs(random: Random, options: DrawOptions, freeMs: number): FaultGroup | null {
  const { nodes, kinds, electionTimeoutMs } = options;
  if (nodes.length < 3 || !kinds.includes('hold')) return null;
  const canRestart = kinds.includes('partition') && kinds.includes(chooseRestart(kinds));
  // It takes five nodes for a leader to share entries with a follower and still lose them.
  const choices: readonly DrawAct[] =
    canRestart && random.chance(nodes.length < 5 ? 90 : 10)
      ? [drawHurtSuccessor, drawHurtSuccessor, drawWaitingSuccessor]
      : [drawFewListeners];
  const maxLength = Math.min(MAX_SERIES_LENGTH, freeMs / electionTimeoutMs);
  const cues: Cue[] = [];
  for (let start = 0, leader = random.pick(nodes); ; ) {
    const [successor = 0, ...others] = random.shuffle(nodes.filter((node) => node !== leader));
    const act = random.pick(choices)(random, { leader, successor, others }, options);
    if (act === null || start + act.length > maxLength) return toGroup(cues, electionTimeoutMs);
    cues.push(...act.cues.map(([from, to, body]): Cue => [start + from, start + to, body]));
    start += act.length;
    leader = successor;
  }
}

/**
 * Votes reach all nodes, but entries reach too few to keep a leader in office. So terms follow in
 * quick succession, and each leaves its entries on different nodes. Held entries arrive in a later
 * act.
 */
function drawFewListeners(random: Random, _: Cast, { nodes, system }: DrawOptions): Act | null {
  const type = system?.messageTypes?.find((each) => APPEND_TYPE.test(each));
  if (type === undefined) return null;
  const listeners = Math.max(1, Math.floor(nodes.length / 2) - 1);
  const to = toTarget(random.shuffle(nodes).slice(listeners));
  const length = random.between(7, 20) / 10;
  // Without an overlap, all held entries would arrive between two acts.
  return {
    cues: [[0, length + 0.02, { kind: 'hold', from: 'all', to, type, ...ON_TIME }]],
    length,
  };
}

/**
 * The leader needs its successor for a majority. The successor crashes or has a disk error while it
 * saves entries, and goes down again once they are committed. The leader is then cut off, so that
 * an election reveals which entries survived.
 */
function drawHurtSuccessor(random: Random, cast: Cast, { kinds }: DrawOptions): Act {
  const { leader, successor, others } = cast;
  const restart = chooseRestart(kinds);
  const target = { node: successor };
  const half = Math.floor(others.length / 2);
  const groups = [[leader, ...others.slice(0, half)], others.slice(half)];
  const hurt: Cue =
    kinds.includes('disk-error') && random.chance(80)
      ? [0.29, 0.4, { kind: 'disk-error', target }]
      : [0.303, 0.4, { kind: kinds.includes('crash') ? 'crash' : restart, target }];
  const cues: readonly Cue[] = [
    [0, 0.7, { kind: 'partition', groups, ...ON_TIME }],
    [0, 0.3, { kind: 'hold', to: target, ...ON_TIME }],
    [0.25, 0.7, HOLD_CLIENTS],
    hurt,
    [0.7, 0.8, { kind: restart, target }],
    [0.7, 2.7, { kind: 'partition', target: { node: leader }, ...ON_TIME }],
  ];
  return { cues, length: 3.2 };
}

/**
 * The successor stops hearing the leader, and its requests for votes are held. They arrive just
 * after the leader was cut off and the voters have restarted, while the leader's lease still lasts.
 */
function drawWaitingSuccessor(random: Random, cast: Cast, { kinds }: DrawOptions): Act {
  const { leader, successor, others } = cast;
  const restart = chooseRestart(kinds);
  const askAt = 2 + random.pick([0.03, 0.06]);
  const cues: readonly Cue[] = [
    [0, askAt + 0.06, HOLD_CLIENTS],
    [0.1, 2, { kind: 'partition', to: { node: successor }, ...ON_TIME }],
    [0.1, askAt, { kind: 'hold', from: { node: successor }, ...ON_TIME }],
    [2, 2.01, { kind: restart, target: toTarget(others) }],
    [2, 3.5, { kind: 'partition', target: { node: leader }, ...ON_TIME }],
  ];
  return { cues, length: 4 };
}

/** Prefers a power cut, because it does everything that a crash does. */
function chooseRestart(kinds: readonly FaultKind[]): 'power-cut' | 'crash' {
  return kinds.includes('power-cut') ? 'power-cut' : 'crash';
}

function toTarget(nodes: readonly NodeId[]): Target {
  return { nodes: nodes.toSorted((a, b) => a - b) };
}

function toGroup(cues: readonly Cue[], electionTimeoutMs: number): FaultGroup | null {
  const length = Math.max(...cues.map(([, to]) => to));
  const [first, ...rest] = cues.map(([from, to, body]) => {
    return { body, from: from / length, to: to / length };
  });
  if (first === undefined) return null;
  const lengthMs = Math.floor(length * electionTimeoutMs);
  return { parts: [first, ...rest], minMs: lengthMs, maxMs: lengthMs, keepsTimes: true };
}
