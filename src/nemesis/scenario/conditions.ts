import type { Evidence, NodeId, NodeStatus } from '../../contract/system.ts';
import { stableConfiguration } from '../changes/roster.ts';
import type { Snapshot } from '../cluster-snapshot.ts';

interface Condition {
  /** What a system must report. */
  readonly evidence: readonly Evidence[];
  /** @param oldLeader the leader that the last fault hit */
  holds(snapshot: Snapshot, oldLeader: NodeId | null): boolean;
}

/** What a scenario can wait for or expect. */
export type ConditionName = GeneralCondition | `n${number} leads`;

type GeneralCondition =
  | 'a node leads'
  | 'no node leads'
  | 'another node leads'
  | 'two nodes claim to lead'
  | 'the old leader has stepped down'
  | 'the leader has uncommitted entries'
  | 'a snapshot is being sent'
  | 'leadership is being transferred'
  | 'the members are changing'
  | 'all nodes have the same state';

const LEADER: readonly Evidence[] = ['leader'];

const CONDITIONS: Readonly<Record<GeneralCondition, Condition>> = {
  'a node leads': {
    evidence: LEADER,
    holds: ({ leader }) => leader !== null,
  },
  'no node leads': {
    evidence: LEADER,
    holds: ({ leader }) => leader === null,
  },
  'another node leads': {
    evidence: LEADER,
    holds: ({ leader }, oldLeader) => leader !== null && leader.node !== oldLeader,
  },
  'two nodes claim to lead': {
    evidence: LEADER,
    holds: ({ leaders }) => leaders.length > 1,
  },
  'the old leader has stepped down': {
    evidence: LEADER,
    holds: ({ statuses }, oldLeader) =>
      statuses.some(({ node, role }) => node === oldLeader && role !== 'leader'),
  },
  'the leader has uncommitted entries': {
    evidence: ['leader', 'progress'],
    holds: ({ leader }) => (leader?.lastIndex ?? 0) > (leader?.commitIndex ?? 0),
  },
  'a snapshot is being sent': {
    evidence: ['progress'],
    holds: ({ statuses }) => statuses.some((status) => status.isSendingSnapshot === true),
  },
  'leadership is being transferred': {
    evidence: ['progress'],
    holds: ({ statuses }) => statuses.some((status) => status.isTransferringLeadership === true),
  },
  'the members are changing': {
    evidence: ['leader', 'members'],
    holds: (snapshot) => snapshot.leader !== null && stableConfiguration(snapshot) === null,
  },
  'all nodes have the same state': {
    evidence: ['state'],
    holds: ({ statuses, size }) => statuses.length === size && haveSameState(statuses),
  },
};

/** All conditions except those that name a node. */
export const generalConditions: readonly GeneralCondition[] = Object.keys(
  CONDITIONS,
) as GeneralCondition[];

export function conditionOf(name: ConditionName): Condition {
  const node = nodeIn(name);
  if (node === null) return CONDITIONS[name as GeneralCondition];
  return { evidence: LEADER, holds: ({ leader }) => leader?.node === node };
}

/** The node that a condition such as `n2 leads` names. Null if it names none. */
export function nodeIn(name: ConditionName): NodeId | null {
  const [, node] = /^n(\d+) /.exec(name) ?? [];
  return node === undefined ? null : Number(node);
}

function haveSameState([first, ...rest]: readonly NodeStatus[]): boolean {
  return rest.every(
    ({ appliedIndex, stateHash }) =>
      stateHash !== undefined &&
      appliedIndex === first?.appliedIndex &&
      stateHash === first?.stateHash,
  );
}
