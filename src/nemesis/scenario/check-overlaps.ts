import type { NodeId } from '../../contract/system.ts';
import { type Body, typeOf } from '../faults/list.ts';
import { mayHit } from '../targets/clock-profiles.ts';
import { targetOf } from '../targets/fault-aim.ts';
import { endpointNames } from '../targets/links.ts';
import type { Step } from './scenario.ts';

/**
 * Why a fault must not overlap with one of the earlier ones; null if it may. Partitions may overlap: a link stays cut
 * until both end. But two faults that stop a node, remove it, or skew its clock at the same time could not be
 * measured. Only steps with a time and a length are compared.
 */
export function overlapWith(
  earlierFaults: readonly TimedFault[],
  later: TimedFault,
  nodes: readonly NodeId[],
): string | null {
  for (const earlier of earlierFaults) {
    if (later.fromMs >= earlier.toMs || earlier.fromMs >= later.toMs) continue;
    const common = clash(earlier.fault, later.fault, nodes);
    if (common === null) continue;
    return (
      `'${later.fault.kind}' (${later.id}) overlaps in time with '${earlier.fault.kind}' (${earlier.id}), and both may ` +
      `hit ${common}. Move one, or choose different targets.`
    );
  }
  return null;
}

/** A fault that lasts from one fixed time to another. */
export interface TimedFault {
  readonly id: string;
  readonly fault: Body;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Null if the step has no fault with fixed times. */
export function timesOf({ atMs, limitMs = 0, action }: Step): TimedFault | null {
  if (atMs === undefined || action?.type !== 'fault' || action.forMs === undefined) return null;
  return { id: action.id, fault: action.fault, fromMs: atMs, toMs: atMs + limitMs + action.forMs };
}

/**
 * The nodes that both faults may hit. A fault aimed at the leader or at a follower finds a node that is up
 * and votes, so it never hits one that is down or removed. But it can hit one whose clock is already skewed.
 */
function clash(a: Body, b: Body, nodes: readonly NodeId[]): string | null {
  const { takes } = typeOf(a);
  if (takes === null || takes !== typeOf(b).takes) return null;
  const [first, second] = [targetOf(a), targetOf(b)];
  if (first === null || second === null) return null;
  const isByRole = [first, second].some((target) => target === 'leader' || target === 'follower');
  const hitsAll = [first, second].includes('all');
  if (isByRole && !hitsAll && takes !== 'clock') return null;
  const hit = mayHit(second, nodes);
  const common = mayHit(first, nodes).filter((node) => hit.includes(node));
  return common.length === 0 ? null : endpointNames(common);
}
