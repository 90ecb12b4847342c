import { z } from 'zod';
import type { Cluster, NodeId, NodeStatus } from '../../contract/system.ts';
import type { Changes } from '../changes/changes.ts';
import { type Goal, Operator, type OperatorAttempt, patienceMsFor } from '../changes/operator.ts';
import { ClusterSnapshot, successorIn } from '../cluster-snapshot.ts';
import { endpointName } from '../targets/links.ts';
import type { FaultScene } from '../targets/target.ts';
import type { StopSignal } from '../wait.ts';
import type { FaultType, Plan, Timed } from './fault-type.ts';
import { nodeId } from './fields.ts';

const EXPECTED_ORDER = 'a list of nodes, such as [<n2>, <n3>]';

/**
 * The leader hands leadership to the first node of `order` that votes and does not lead (thesis
 * 3.10).
 * @internal
 */
export interface TransferFault extends Timed {
  readonly kind: 'transfer';
  readonly order: readonly NodeId[];
}

export const transfer: FaultType<TransferFault> = {
  describe: 'The leader is asked to hand leadership to another node.',
  noun: 'a leadership transfer',
  group: 'process',
  label: 'leadership transfer',
  fields: z.strictObject({ order: z.array(nodeId, EXPECTED_ORDER).min(1) }),
  mainField: 'order',
  abilities: ['transfer'],
  evidence: ['leader'],
  isRequest: true,
  takes: null,
  isMomentary: true,
  isAimedAtLeader: () => true,
  isPossible: ({ order }, snapshot) =>
    successorIn(order, snapshot) !== null || order.includes(snapshot.leader?.node ?? 0),
  endpoints: ({ order }) => order,
  problem: ({ order }, _nodes, names) => {
    const twice = order.find((node, i) => order.indexOf(node) !== i);
    return twice === undefined ? null : `it lists ${endpointName(twice, names)} twice. Remove one.`;
  },
  plan,
  drawing: {
    schedule: 'orders',
    needsReplicas: true,
    nodesMin: 2,
    begin:
      (_, { nodes }) =>
      (random) => ({ kind: 'transfer', order: random.shuffle(nodes) }),
    span: (timing, aim) => {
      const minMs = aim === 'leader' ? timing.leaderFaultMs : timing.faultMs;
      return { minMs, maxMs: timing.leaderFaultMs };
    },
  },
};

function plan(fault: TransferFault, { snapshot, nodeNames }: FaultScene, changes: Changes): Plan {
  const before = snapshot.leader;
  const to = successorIn(fault.order, snapshot);
  if (before === null) throw new Error(`fault ${fault.id} has no target`);
  const from = endpointName(before.node, nodeNames);
  if (to === null) return nothingToDo(before.node, from);
  const name = endpointName(to, nodeNames);
  let done: OperatorAttempt | null = null;
  return {
    get what() {
      const verb = done?.isDone === true ? 'transferred' : 'tried to transfer';
      return `${verb} leadership from ${from} to ${name}`;
    },
    nodes: [before.node, to],
    // `effect` already requires that another node leads.
    unseatsLeader: false,
    get elected() {
      return done?.isDone === true ? to : undefined;
    },
    apply: async () => {
      done = await changes.operator.pursue(
        handOver(to),
        patienceMsFor(fault.forMs, fault.isOpenEnded),
        0,
      );
    },
    heal: async () => {},
    effect: () =>
      done?.isDone === true
        ? { hadEffect: true, evidence: `${name} became leader (${done})` }
        : {
            hadEffect: false,
            evidence: `${name} was not seen to become leader by transfer (${done})`,
          },
  };
}

/** The plan for a transfer to a node that is already the leader. */
function nothingToDo(leader: NodeId, name: string): Plan {
  const what = `${name} already led`;
  return {
    what,
    nodes: [leader],
    unseatsLeader: false,
    apply: async () => {},
    heal: async () => {},
    effect: () => ({ hadEffect: null, evidence: what }),
  };
}

/**
 * The goal that `to` leads, in a later term than the leader which accepted the order. If the system
 * reports it, `to` must have been elected by the transfer. An election after its own timeout does
 * not count.
 */
function handOver(to: NodeId): Goal {
  let asked: NodeStatus | null = null;
  let accepting: NodeStatus | null = null;
  return {
    shownBy: (snapshot) => {
      const now = snapshot.status(to);
      if (accepting === null || now === null || !snapshot.leads(to)) return null;
      const isLater = snapshot.hasShards || (now.term ?? 0) > (accepting.term ?? 0);
      return isLater && now.electedByTransfer !== false ? `term ${now.term}` : null;
    },
    orders: (snapshot) => {
      const { leader } = snapshot;
      asked = leader;
      if (leader === null || snapshot.leads(to)) return [];
      return [{ node: leader.node, order: { type: 'transfer', to } }];
    },
    onAccepted: () => {
      accepting = asked;
    },
  };
}

/**
 * Transfers leadership to a node. Returns null on success, or the outcome of the requests if time
 * ran out.
 */
export async function makeLead(
  cluster: Cluster,
  node: NodeId,
  untilNs: number,
  stop: StopSignal,
): Promise<string | null> {
  if ((await ClusterSnapshot.of(cluster)).leads(node)) return null;
  const operator = new Operator(cluster, { endNs: untilNs, stop });
  const attempt = await operator.pursue(handOver(node), Number.POSITIVE_INFINITY, 0);
  return attempt.isDone ? null : String(attempt);
}
