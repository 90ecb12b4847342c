import { z } from 'zod';
import type { NodeNames } from '../../../base/network.ts';
import type { Ability, DiskProblem, NodeId } from '../../../contract/system.ts';
import type { Changes } from '../../changes/changes.ts';
import { endpointNames } from '../../targets/links.ts';
import { type FaultScene, nodesPhrase, resolve, type Target } from '../../targets/target.ts';
import {
  drawLeaderOrNode,
  type Effect,
  type FaultSnapshots,
  type FaultType,
  type Plan,
  type Timed,
} from '../fault-type.ts';
import { target } from '../fields.ts';
import { hasRestarted } from '../take-down.ts';
import { measureDiskEffect } from './effect.ts';

/** Makes a node's disk refuse writes. @internal */
export interface DiskFailureFault extends Timed {
  readonly kind: 'full-disk' | 'disk-error';
  readonly target: Target;
}

export const fullDisk: FaultType<DiskFailureFault> = defineDiskFailure({
  kind: 'full-disk',
  describe: 'Disks run out of space. Nodes that exit are restarted once there is space again.',
  noun: 'a shortage of disk space',
  abilities: ['disk'],
  problem: { isFull: true },
  verb: 'filled the disks of',
});

/**
 * After a failed sync, Linux never writes the affected pages, and the next sync succeeds.
 * Containers can do this only on the disks that are set up for runs with power cuts.
 */
export const diskError: FaultType<DiskFailureFault> = defineDiskFailure({
  kind: 'disk-error',
  describe: 'One disk sync fails. Nodes that exit are restarted later.',
  noun: 'a disk error',
  abilities: ['disk', 'crash-points'],
  problem: { failsNextSync: true },
  verb: 'made one sync fail on',
});

/** What distinguishes one kind of failing disk from the other. */
interface DiskFailure {
  readonly kind: DiskFailureFault['kind'];
  readonly describe: string;
  readonly noun: string;
  readonly abilities: readonly Ability[];
  readonly problem: DiskProblem;
  /** Begins the phrase that says what was done. The names of the nodes follow. */
  readonly verb: string;
}

function defineDiskFailure(failure: DiskFailure): FaultType<DiskFailureFault> {
  const { kind, describe, noun, abilities } = failure;
  return {
    describe,
    noun,
    group: 'disk',
    fields: z.strictObject({ target }),
    abilities,
    evidence: [],
    takes: 'node',
    restartsNodes: 'once',
    failsDisks: true,
    plan: (fault, scene, changes) => planDiskFailure(fault, scene, changes, failure),
    drawing: {
      schedule: 'disruptions',
      begin:
        (_, { nodes }) =>
        (random, aim) => ({ kind, target: drawLeaderOrNode(random, aim, nodes) }),
    },
  };
}

/**
 * Makes the disks of nodes fail. Most servers stop then, so nodes that stopped are restarted at the
 * end. The fault had an effect if at least one node restarted, or if disk calls failed.
 */
function planDiskFailure(
  fault: Timed & { readonly target: Target },
  scene: FaultScene,
  changes: Changes,
  { problem, verb }: DiskFailure,
): Plan {
  const nodes = resolve(fault.target, scene);
  return {
    what: `${verb} ${nodesPhrase(nodes, fault.target, scene)}`,
    nodes,
    unseatsLeader: fault.target === 'leader',
    apply: () => changes.disks.apply(fault.id, nodes, problem),
    heal: async () => {
      await changes.disks.end(fault.id);
      await changes.startStopped(nodes);
    },
    effect: (seen) => failureEffect(nodes, seen, scene.nodeNames),
    // A node that is up did not stop, or has been restarted.
    hasShown: (_, now) => (nodes.every((node) => now.status(node) !== null) ? 'yes' : 'no'),
  };
}

function failureEffect(
  nodes: readonly NodeId[],
  seen: FaultSnapshots,
  nodeNames: NodeNames,
): Effect {
  const { before, after } = seen;
  const restarted = nodes.filter((node) => after !== null && hasRestarted(node, before, after));
  if (restarted.length === 0)
    return measureDiskEffect(nodes, seen, 'failed, and no restart was seen', nodeNames);
  const names = endpointNames(restarted, nodeNames);
  return {
    hadEffect: true,
    evidence: `${names} went down and started again`,
  };
}
