import { z } from 'zod';
import type { NodeNames } from '../../base/network.ts';
import type { NodeId } from '../../contract/system.ts';
import { endpointNames } from '../targets/links.ts';
import { nodesPhrase, resolve, type Target } from '../targets/target.ts';
import {
  drawLeaderOrNode,
  type Effect,
  type FaultSnapshots,
  type FaultType,
  type Timed,
} from './fault-type.ts';
import { target } from './fields.ts';

/** Freezes the process of a node. @internal */
export interface PauseFault extends Timed {
  readonly kind: 'pause';
  readonly target: Target;
}

export const pause: FaultType<PauseFault> = {
  describe: 'Nodes freeze, and later resume as if no time had passed.',
  noun: 'a pause',
  group: 'process',
  label: 'paused',
  leavesNodes: 'hidden',
  aftermath: 'had woken from a pause',
  fields: z.strictObject({ target }),
  abilities: ['pause'],
  evidence: [],
  takes: 'node',
  plan: (fault, scene, changes) => {
    const nodes = resolve(fault.target, scene);
    const findStopNs = changes.watchStops();
    return {
      what: `paused ${nodesPhrase(nodes, fault.target, scene)}`,
      nodes,
      unseatsLeader: fault.target === 'leader',
      apply: () => changes.pause(fault.id, nodes),
      heal: () => changes.resume(fault.id),
      effect: (seen) => pauseEffect(nodes, seen, scene.nodeNames, findStopNs),
    };
  },
  drawing: {
    schedule: 'disruptions',
    suitsRaft: true,
    begin:
      (_, { nodes }) =>
      (random, aim) => ({ kind: 'pause', target: drawLeaderOrNode(random, aim, nodes) }),
  },
};

/**
 * A pause had an effect if every node that answered before it stopped answering. A pause ends when
 * the process is stopped, because Docker unpauses a container to stop it, and the next process was
 * never paused.
 *
 * @param findStopNs when another fault began to stop a node
 */
function pauseEffect(
  nodes: readonly NodeId[],
  { before, during }: FaultSnapshots,
  names: NodeNames,
  findStopNs: (node: NodeId) => number,
): Effect {
  const answering = nodes.filter((node) => before.status(node) !== null);
  if (answering.length === 0)
    return { hadEffect: false, evidence: 'no node answered before the pause' };
  const listStatuses = (node: NodeId) =>
    during
      .filter((each) => (each.observation(node)?.atNs ?? each.atNs) < findStopNs(node))
      .map((each) => each.status(node));
  const isAwake = (node: NodeId) =>
    listStatuses(node).some(
      (status) => status && status.incarnation === before.status(node)?.incarnation,
    );
  const awake = answering.filter(isAwake);
  if (awake.length > 0)
    return {
      hadEffect: false,
      evidence: `${endpointNames(awake, names)} still answered while paused`,
    };
  const silent = answering.filter(
    (node) =>
      listStatuses(node).length > 0 && listStatuses(node).every((status) => status === null),
  );
  return silent.length > 0
    ? { hadEffect: true, evidence: `${endpointNames(silent, names)} stopped answering` }
    : { hadEffect: null, evidence: `not measured: ${endpointNames(answering, names)} went down` };
}
