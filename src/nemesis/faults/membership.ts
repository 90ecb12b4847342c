import { z } from 'zod';
import type { NodeNames } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import type { Members, NodeId } from '../../contract/system.ts';
import type { Changes } from '../changes/changes.ts';
import {
  describeConfiguration,
  isMember,
  maxRemoved,
  stableConfiguration,
} from '../changes/member-operator.ts';
import { type OperatorAttempt, patienceMsFor } from '../changes/operator.ts';
import { endpointNames } from '../targets/links.ts';
import { type FaultScene, nodesPhrase, resolve, type Target } from '../targets/target.ts';
import type { BodyOf, Effect, FaultSnapshots, FaultType, Plan, Timed } from './fault-type.ts';
import { target } from './fields.ts';

/** Removes nodes from the configuration in one change, and adds them back at the end. @internal */
export interface MembershipFault extends Timed {
  readonly kind: 'membership';
  readonly target: Target;
}

export const membership: FaultType<MembershipFault> = {
  describe: 'Nodes are removed from the cluster and added again.',
  noun: 'a membership change',
  group: 'process',
  label: 'membership change',
  fields: z.strictObject({ target }),
  abilities: ['membership'],
  evidence: ['leader', 'members'],
  weakensMajority: true,
  isRequest: true,
  takes: 'membership',
  problem,
  plan,
  drawing: {
    schedule: 'orders',
    needsReplicas: true,
    nodesMin: 3,
    begin:
      (_, { nodes }) =>
      (random, aim) => {
        const target = drawTarget(random, nodes);
        return { kind: 'membership', target: aim === 'leader' ? 'leader' : target };
      },
    span: (timing) => ({ minMs: timing.leaderFaultMs, maxMs: timing.longestFaultMs }),
  },
};

function plan(fault: MembershipFault, scene: FaultScene, changes: Changes): Plan {
  const nodes = resolve(fault.target, scene);
  const name = nodesPhrase(nodes, fault.target, scene);
  let out: OperatorAttempt | null = null;
  let back: OperatorAttempt | null = null;
  return {
    get what() {
      if (out?.isDone !== true) return `tried to remove ${name}`;
      if (back === null) return `removed ${name}`;
      return back.isDone
        ? `removed and later re-added ${name}`
        : `removed ${name}, not seen to be re-added in time`;
    },
    nodes,
    // A leader that is removed steps down (§6).
    unseatsLeader: fault.target === 'leader',
    apply: async () => {
      out = await changes.roster.remove(
        fault.id,
        nodes,
        patienceMsFor(fault.forMs, fault.isOpenEnded),
      );
    },
    heal: async () => {
      back = await changes.roster.addBack(fault.id, nodes);
    },
    effect: (seen) => membershipEffect(nodes, seen, out, back, scene.nodeNames),
  };
}

/**
 * The fault had an effect if all nodes were members before, and the leader then committed a
 * configuration without them.
 */
function membershipEffect(
  nodes: readonly NodeId[],
  { before, during }: FaultSnapshots,
  out: OperatorAttempt | null,
  back: OperatorAttempt | null,
  nodeNames: NodeNames,
): Effect {
  const names = endpointNames(nodes, nodeNames);
  const absent = nodes.filter((node) => {
    const configuration = before.leader?.configuration;
    return configuration !== undefined && !isMember(configuration, node);
  });
  if (absent.length > 0) {
    const evidence = `${endpointNames(absent, nodeNames)} already removed before the fault`;
    return { hadEffect: false, evidence };
  }
  // If there was no leader before, only an accepted order proves that this fault removed the nodes.
  if (before.leader === null && out?.wasAccepted !== true) {
    return {
      hadEffect: false,
      evidence: `no leader was seen before the fault, so the members were unknown (${out})`,
    };
  }
  const late = during.map(stableConfiguration).find((each) => each && areOut(nodes, each));
  const shownBy = out?.shownBy ?? (late ? describeConfiguration(late) : null);
  if (shownBy === null)
    return { hadEffect: false, evidence: `${names} not seen to be removed in time (${out})` };
  const left = `${names} removed as of ${shownBy} (${out})`;
  const returned = back?.isDone
    ? `re-added as of ${back.shownBy} (${back})`
    : `not seen to be re-added in time (${back})`;
  return { hadEffect: true, evidence: `${left}, ${returned}` };
}

function areOut(nodes: readonly NodeId[], configuration: Members): boolean {
  return !nodes.some((node) => isMember(configuration, node));
}

/** Why these nodes cannot all be removed; null if they can. */
function problem({ target }: BodyOf<MembershipFault>, nodes: readonly NodeId[]): string | null {
  const most = maxRemoved(nodes.length);
  const count = countRemovedNodes(target, nodes);
  if (count <= most) return null;
  return `it removes ${count} of ${nodes.length} nodes, but a majority must stay. Remove at most ${most}.`;
}

function countRemovedNodes(target: Target, nodes: readonly NodeId[]): number {
  if (target === 'all') return nodes.length;
  return typeof target === 'string' || 'node' in target ? 1 : target.nodes.length;
}

/** The leader, one node, or several nodes whose removal still leaves a majority. */
function drawTarget(random: Random, nodes: readonly NodeId[]): Target {
  const draw = random.int(10);
  const most = maxRemoved(nodes.length);
  if (draw < 3) return 'leader';
  if (draw < 6 || most < 2) return { node: random.pick(nodes) };
  const some = random.shuffle(nodes).slice(0, random.between(2, most));
  return { nodes: some.sort((a, b) => a - b) };
}
