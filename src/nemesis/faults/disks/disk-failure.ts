import type { Random } from '../../../base/random.ts';
import type { DiskProblem, NodeId } from '../../../contract/system.ts';
import type { Changes } from '../../changes/changes.ts';
import type { Effect, FaultSnapshots, Plan } from '../../plan.ts';
import { endpointNames } from '../../targets/links.ts';
import { nodesPhrase, resolve, type Scene, type Target } from '../../targets/target.ts';
import type { Aim } from '../fault-type.ts';
import { hasRestarted } from '../outage.ts';
import type { Timed } from '../timed.ts';
import { affectedEffect } from './effect.ts';

/** The leader, or any other node. */
export function drawLeaderOrNode(random: Random, aim: Aim, nodes: readonly NodeId[]): Target {
  return aim === 'leader' || random.chance(50) ? 'leader' : { node: random.pick(nodes) };
}

/**
 * Makes the disks of nodes fail. Most servers stop then, so nodes that stopped are restarted at the end. The fault had
 * an effect if there is at least one, or if calls of their disks failed.
 */
export function planDiskFailure(
  fault: Timed & { readonly target: Target },
  scene: Scene,
  changes: Changes,
  { problem, verb }: { readonly problem: DiskProblem; readonly verb: string },
): Plan {
  const nodes = resolve(fault.target, scene);
  return {
    what: `${verb} ${nodesPhrase(nodes, fault.target)}`,
    nodes,
    unseatsLeader: fault.target === 'leader',
    apply: () => changes.disks.apply(fault.id, nodes, problem),
    heal: async () => {
      await changes.disks.end(fault.id);
      await changes.startStopped(nodes);
    },
    effect: (seen) => failureEffect(nodes, seen),
    // A node that is up did not stop, or has been restarted.
    hasShown: (_, now) => (nodes.every((node) => now.status(node) !== null) ? 'yes' : 'no'),
  };
}

function failureEffect(nodes: readonly NodeId[], seen: FaultSnapshots): Effect {
  const { before, after } = seen;
  const restarted = nodes.filter((node) => after !== null && hasRestarted(node, before, after));
  if (restarted.length === 0) return affectedEffect(nodes, seen, 'failed, and no restart was seen');
  const names = endpointNames(restarted);
  return {
    hadEffect: true,
    evidence: `${names} went down and started again`,
  };
}
