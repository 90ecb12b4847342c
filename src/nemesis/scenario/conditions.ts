import { type NodeNames, nodeName } from '../../base/network.ts';
import { PROXY } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import type { Cluster, EvidenceKind, NodeId, NodeStatus } from '../../contract/system.ts';
import { stableConfiguration } from '../changes/member-operator.ts';
import { ClusterSnapshot, leaderChanged } from '../cluster-snapshot.ts';
import type { StopSignal } from '../wait.ts';
import type { ClientControl, WriteService } from './clients.ts';

/** A state of the cluster that a scenario can wait for or expect. */
interface Condition {
  /** What a system must report. */
  readonly evidence: readonly EvidenceKind[];
  /** What a system may report instead. */
  readonly orEvidence?: EvidenceKind;
  /** A longer polling interval, for a condition that stays true once it holds. */
  readonly pollMs?: number;
  /**
   * @param oldLeader the leader that the last fault hit
   * @param first the snapshot from when the wait began
   * @param measure how clients have fared since then
   */
  holds(
    snapshot: ClusterSnapshot,
    oldLeader: NodeId | null,
    first?: ClusterSnapshot,
    measure?: () => WriteService,
  ): boolean;
}

/** What a scenario can wait for or expect. @internal */
export type ConditionName =
  | GeneralCondition
  | keyof typeof RUN_CONDITIONS
  | `n${number} ${'leads' | 'serves'}`
  | `${number} writes succeed`;

/** What a wait can look at. */
interface WatchedRun extends Pick<ClientControl, 'measureService'> {
  readonly cluster: Cluster;
  readonly areFaultsOver?: () => boolean;
}

/**
 * A condition that the run can check without asking a node, which may be slow to answer just then.
 */
interface RunCondition {
  readonly pauseMs: number;
  isMet(run: WatchedRun, sinceNs: number): boolean;
}

const RUN_CONDITIONS: Readonly<
  Record<'a disk call is held' | 'all faults are over', RunCondition['isMet']>
> = {
  'a disk call is held': ({ cluster }) =>
    cluster.nodes.some((node) => cluster.getCrashPoints?.(node)?.held),
  'all faults are over': ({ areFaultsOver }) => areFaultsOver?.() === true,
};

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
  | 'all nodes have the same state'
  | 'a write succeeds'
  | 'an operation succeeds';

const LEADER: readonly EvidenceKind[] = ['leader'];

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
    holds: (now, oldLeader, first = now) =>
      now.hasShards
        ? leaderChanged(first, [now]) === true
        : now.leader !== null && now.leader.node !== oldLeader,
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
    orEvidence: 'snapshots',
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
    holds: ({ statuses, size }) =>
      statuses.length === size && haveSameState(statuses.filter(({ role }) => role !== PROXY)),
  },
  'a write succeeds': {
    evidence: [],
    holds: (_now, _oldLeader, _first, measure) => (measure?.().written ?? 0) > 0,
    pollMs: 100,
  },
  'an operation succeeds': {
    evidence: [],
    holds: (_now, _oldLeader, _first, measure) => measure?.().hasServed === true,
    pollMs: 100,
  },
};

/** All conditions except those that name a node or a number. */
export const generalConditions = Object.keys({
  ...CONDITIONS,
  ...RUN_CONDITIONS,
}) as readonly ConditionName[];

function findRunCondition(name: ConditionName): RunCondition | undefined {
  if (name in RUN_CONDITIONS)
    return { pauseMs: 20, isMet: RUN_CONDITIONS[name as keyof typeof RUN_CONDITIONS] };
  const writes = Number.parseInt(name, 10);
  if (Number.isNaN(writes)) return undefined;
  return { pauseMs: 200, isMet: (run, sinceNs) => run.measureService(sinceNs).written >= writes };
}

/** Evidence that the condition needs but the system does not report. Undefined if there is none. */
export function findMissingEvidence(
  name: ConditionName,
  reported: ReadonlySet<EvidenceKind>,
): EvidenceKind | undefined {
  if (findRunCondition(name)) return undefined;
  const { evidence, orEvidence } = getCondition(name);
  if (orEvidence !== undefined && reported.has(orEvidence)) return undefined;
  return evidence.find((kind) => !reported.has(kind));
}

/** Why a round that has not seen this condition was played blind, as a clause. */
export function explainBlindness(unseen: ConditionName): string {
  if (unseen === 'a node leads') return "nothing shows which node leads without 'leads'";
  if (unseen === 'a snapshot is being sent')
    return "no snapshot was seen, and 'snapshotAfter' is not set";
  return `nothing shows whether ${unseen}`;
}

/** Only for conditions that observe the nodes, not for a `RunCondition`. */
export function getCondition(name: ConditionName): Condition {
  const node = nodeIn(name);
  if (node === null) return CONDITIONS[name as GeneralCondition];
  if (name.endsWith('leads'))
    return { evidence: LEADER, holds: (snapshot) => snapshot.leads(node) };
  return {
    ...CONDITIONS['a write succeeds'],
    holds: (_now, _oldLeader, _first, measure) => measure?.().servers.includes(node) === true,
  };
}

/** The condition with the user's name for its node: `kv2 leads`. */
export function describeCondition(name: ConditionName, names: NodeNames): string {
  const node = nodeIn(name);
  return node === null ? name : name.replace(/^\S+/, () => nodeName(node, names));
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

/** This is short because some conditions hold only for a few ms. */
const POLL_MS = 2;

/**
 * Waits until a condition holds. False if it did not hold before `untilNs` or a stop.
 *
 * @param oldLeader called for each observation, because a fault may hit another leader
 */
export async function waitForCondition(
  name: ConditionName,
  run: WatchedRun,
  oldLeader: () => NodeId | null,
  untilNs: number,
  stop: StopSignal,
): Promise<boolean> {
  const { cluster, measureService } = run;
  const { clock } = cluster;
  const condition = findRunCondition(name) ?? getCondition(name);
  const sinceNs = clock.nowNs();
  if ('isMet' in condition) {
    const isOver = () => stop.stopped || clock.nowNs() >= untilNs;
    return await poll(() => condition.isMet(run, sinceNs), {
      time: clock,
      isOver,
      pauseMs: condition.pauseMs,
    });
  }
  const needsState = condition.evidence.includes('state');
  const measure = () => measureService(sinceNs);
  let first: ClusterSnapshot | undefined;
  while (!stop.stopped) {
    const askedNs = clock.nowNs();
    const now = await ClusterSnapshot.of(cluster, false, needsState);
    first ??= now;
    if (condition.holds(now, oldLeader(), first, measure)) return true;
    // Without a pause, frequent observations would slow real nodes down.
    const pauseMs = Math.max(condition.pollMs ?? POLL_MS, (clock.nowNs() - askedNs) / NS_PER_MS);
    if (clock.nowNs() + pauseMs * NS_PER_MS >= untilNs) return false;
    await clock.sleep(pauseMs);
  }
  return false;
}

/**
 * A signal that stops when the run stops. In a wait for a number of writes, it also stops if fewer
 * than 30% of them have succeeded after a third of the time.
 */
export function endSlowFill(
  name: ConditionName,
  { cluster: { clock }, measureService, stop }: WatchedRun & { readonly stop: StopSignal },
  untilNs: number,
): StopSignal {
  const sinceNs = clock.nowNs();
  const lookNs = sinceNs + (untilNs - sinceNs) / 3;
  let isTooSlow: boolean | undefined;
  return {
    get stopped() {
      if (clock.nowNs() >= lookNs)
        isTooSlow ??= measureService(sinceNs).written < 0.3 * Number.parseInt(name, 10);
      return stop.stopped || isTooSlow === true;
    },
  };
}
