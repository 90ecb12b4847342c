import type { Random } from '../../base/random.ts';
import type { DrawContext } from '../faults/fault-type.ts';
import { type Fault, getFaultType } from '../faults/list.ts';
import { type ConditionName, getCondition } from '../scenario/conditions.ts';
import type { Step } from '../scenario/scenario.ts';
import { getTarget } from '../targets/fault-aim.ts';
import type { Slot } from './timing.ts';

/** The percentage of disruptions that wait for a moment. */
const WAITING_PERCENT = 60;
/** The percentage of waiting disruptions that begin just as the previous disruption ends. */
const RELAY_PERCENT = 30;

const NEXT_LEADER = 'another node leads';

/** When a step begins to wait, and for what. */
type Moment = Pick<Step, 'atMs' | 'waitUntil' | 'limitMs'>;

/**
 * Makes some disruptions wait for a moment at which stores often have bugs, such as a snapshot
 * being sent. They start as soon as the moment comes, or at their drawn time at the latest. Except
 * in a series of leader faults, they never start before the previous disruption is over.
 *
 * @param faults in the order of their times
 * @param fixed the times in which faults must begin as they were drawn
 */
export function aimAtMoments(
  random: Random,
  faults: readonly Fault[],
  { system, electionTimeoutMs }: DrawContext,
  fixed: readonly Slot<unknown>[] = [],
): ReadonlyMap<Fault, Moment> {
  const canObserve = (name: ConditionName) =>
    getCondition(name).evidence.every((each) => system?.evidence.has(each) ?? true);
  const moments = new Map<Fault, Moment>();
  const disruptions = faults.filter(
    (fault) => getFaultType(fault).drawing.schedule === 'disruptions',
  );
  let freeMs = 0;
  for (const [i, fault] of disruptions.entries()) {
    const fromMs = freeMs;
    freeMs = Math.max(freeMs, fault.atMs + fault.forMs);
    if (fixed.some(({ atMs, forMs }) => fault.atMs >= atMs && fault.atMs < atMs + forMs)) continue;
    const before = disruptions[i - 1];
    if (before !== undefined && fault.atMs === fromMs) {
      if (canObserve(NEXT_LEADER)) moments.set(fault, untilNextLeader(before, electionTimeoutMs));
      continue;
    }
    // The first disruption must not wait, and a fault within another one keeps its time.
    const isFree = fromMs > 0 && fault.atMs > fromMs && getTarget(fault) !== 'all';
    if (!isFree || !random.chance(WAITING_PERCENT)) continue;
    const moment = pickMoment(random, faults, fromMs, fault.atMs);
    if (canObserve(moment.waitUntil)) {
      moments.set(fault, { ...moment, limitMs: fault.atMs - moment.atMs });
    }
  }
  return moments;
}

/**
 * In a series of leader faults, the only case in which a disruption is drawn to begin just as the
 * previous one ends, the disruption may begin earlier: as soon as there is a new leader.
 */
function untilNextLeader({ atMs, forMs }: Fault, electionTimeoutMs: number): Moment {
  // By then, the previous disruption has hit the old leader.
  const startMs = Math.floor(electionTimeoutMs / 2);
  return { atMs: atMs + startMs, waitUntil: NEXT_LEADER, limitMs: forMs - startMs };
}

function pickMoment(
  random: Random,
  faults: readonly Fault[],
  fromMs: number,
  toMs: number,
): { readonly atMs: number; readonly waitUntil: ConditionName } {
  const order = faults.find(
    ({ kind, atMs }) =>
      (kind === 'transfer' || kind === 'membership') && atMs >= fromMs && atMs < toMs,
  );
  if (order?.kind === 'transfer') {
    return { atMs: order.atMs, waitUntil: 'leadership is being transferred' };
  }
  if (order !== undefined) return { atMs: order.atMs, waitUntil: 'the members are changing' };
  // Nodes return just as the cluster loses its leader, so an election decides which log survives.
  if (random.chance(RELAY_PERCENT)) return { atMs: fromMs, waitUntil: 'a node leads' };
  // A node that was down may need a snapshot when it is back.
  if (random.chance(50)) return { atMs: fromMs, waitUntil: 'a snapshot is being sent' };
  const halfMs = Math.floor((fromMs + toMs) / 2);
  return { atMs: halfMs, waitUntil: 'the leader has uncommitted entries' };
}
