import { UsageError } from '../../base/errors.ts';
import type { NodeNames } from '../../base/network.ts';
import type { ClockProfile, NodeId } from '../../contract/system.ts';
import { listPlannedFaults, type Scenario } from '../scenario/scenario.ts';
import { endpointName } from './links.ts';
import type { Target } from './target.ts';

/**
 * The clock profile that each node must start with, and `none` if no skew can hit it. A skew aimed
 * at the leader or a follower can hit any node.
 *
 * @throws UsageError if one node would need two profiles. It names the faults.
 */
export function clockProfiles(
  scenario: Scenario,
  nodes: readonly NodeId[],
  names?: NodeNames,
): Record<NodeId, ClockProfile> {
  const wanted = new Map<NodeId, { readonly profile: ClockProfile; readonly fault: string }>();
  for (const { id, fault } of listPlannedFaults(scenario)) {
    if (fault.kind !== 'skew') continue;
    const profile = fault.rate === undefined ? 'wall' : 'rate';
    for (const node of mayHit(fault.target, nodes)) {
      const other = wanted.get(node);
      if (other !== undefined && other.profile !== profile) {
        throw new UsageError(
          `faults ${other.fault} (skew by ${other.profile}) and ${id} (skew by ${profile}) may both hit ${endpointName(node, names)}, ` +
            'but the clocks of a node can only be skewed in one way. Choose different targets.',
        );
      }
      wanted.set(node, other ?? { profile, fault: id });
    }
  }
  return Object.fromEntries(nodes.map((node) => [node, wanted.get(node)?.profile ?? 'none']));
}

/** All nodes that a target might resolve to. */
export function mayHit(target: Target, nodes: readonly NodeId[]): readonly NodeId[] {
  if (typeof target === 'string') return nodes;
  return 'node' in target ? [target.node] : target.nodes;
}

/** The largest deviation of any clock from the true rate, in parts per million. */
export function findClockDriftPpm(scenario: Scenario): number {
  const rates = listPlannedFaults(scenario).map(({ fault }) =>
    fault.kind === 'skew' ? (fault.rate ?? 1) : 1,
  );
  return Math.ceil(1e6 * Math.max(0, ...rates.map((rate) => Math.abs(rate - 1))));
}
