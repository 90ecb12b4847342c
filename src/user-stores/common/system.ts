import { OWN_WORKLOAD } from '../../../workloads/own/own-operations.ts';
import type { Ability, EvidenceKind, System } from '../../contract/system.ts';
import { checkObserved } from '../../invariants/check-traces.ts';
import { readObservedEvents } from '../../invariants/observed-events.ts';
import type { UserClient } from './client/index.ts';
import { MethodTrial } from './client/try-methods.ts';
import {
  getQueueGuarantee,
  type OptionalMessage,
  type StoreDefinition,
  usesTransactions,
} from './definition.ts';
import { loadOperations } from './operations/load-operations.ts';
import { chooseSettings } from './settings.ts';

const BUILT_IN = [
  'register',
  'counter',
  'lock',
  'set-full',
  'unordered-queue',
  'total-queue',
  'transactions',
  'bank',
  'no-lost-writes',
];

export type Capabilities = Pick<System, 'abilities' | 'abilitiesOnRequest' | 'evidence'>;

/**
 * The part of a user's store that is the same wherever its nodes run.
 *
 * @param runtime what can be done to its nodes and seen of them, without help from the client
 */
export async function describeStore(
  definition: StoreDefinition,
  client: UserClient,
  runtime: Capabilities,
): Promise<Omit<System, 'cluster' | 'version' | 'makeCluster'>> {
  const { isRaftOff = false, servesWithMajority } = definition;
  const raftEvent = isRaftOff ? undefined : client.raftEvent;
  return {
    name: definition.name,
    nodeCount: definition.nodes.length,
    nodeNames: definition.nodes,
    roles: definition.roles,
    ...(await loadWorkloads(definition)),
    hasQueues: getQueueGuarantee(definition) !== undefined,
    consistency: definition.consistency,
    electionTimeoutMs: definition.electionTimeoutMs,
    operationTimeoutMs: definition.timeouts.operationMs,
    canSetTimeouts: true,
    hasDriver: client.connectCluster !== undefined,
    hasOnlyDriver: client.connect === undefined,
    logFindings: definition.logFindings,
    warnings: definition.warnings,
    faultList: definition.faultList,
    ...(client.faults && { ownFaults: Object.keys(client.faults) }),
    ...(definition.servesWithMajority !== undefined && {
      servesWithMajority: definition.servesWithMajority,
    }),
    snapshotWrites: definition.snapshotWrites,
    maxClockDriftPercent: definition.maxClockDriftPercent,
    maxValueBytes: definition.maxValueBytes,
    tryMethods: (cluster) => new MethodTrial(cluster, definition).tryMethods(),
    chooseSettings: (chosen) => chooseSettings(definition, chosen),
    ...listClientCapabilities({ ...client, raftEvent }, runtime),
    obstacles: client.lead ? {} : { transfer: "its client has no 'lead'" },
    ...(client.status && { hasRaftStatus: !isRaftOff && servesWithMajority !== false }),
    ...(raftEvent && {
      raft: 'its client finds the events in the logs, which show the rules of terms and elections',
      checkTraces: (nodesFolder, context) =>
        checkObserved(readObservedEvents(nodesFolder), context),
    }),
  };
}

/**
 * What a user's own store offers. It depends on its runtime, and on the optional methods of its
 * client.
 */
export function listClientCapabilities(
  client: Partial<Record<OptionalMessage | 'raftEvent' | 'faults', unknown>>,
  runtime: Capabilities,
): Capabilities {
  const { leads, lead, status, state, addMember, removeMember } = client;
  const hasMembers = Boolean(status && addMember && removeMember);
  const abilities: readonly [Ability, unknown][] = [
    ['transfer', lead],
    ['membership', hasMembers],
    ['own-faults', client.faults],
  ];
  const evidence: readonly [EvidenceKind, unknown][] = [
    ['leader', leads ?? status],
    ['members', hasMembers],
    ['progress', status],
    ['state', state],
    ['raft', client.raftEvent],
  ];
  const offered = <T>(all: readonly [T, unknown][]) =>
    all.flatMap(([item, has]) => (has ? item : []));
  return {
    abilities: new Set([...runtime.abilities, ...offered(abilities)]),
    evidence: new Set([...runtime.evidence, ...offered(evidence)]),
  };
}

/**
 * What the clients of a user's store can be asked to do.
 *
 * @throws UsageError if the module of its operations is wrong
 */
async function loadWorkloads(
  definition: StoreDefinition,
): Promise<Pick<System, 'workloads' | 'workloadsOnRequest' | 'ownOperations'>> {
  const { operations, consistency, workload } = definition;
  const usual = workload ?? (usesTransactions(definition) ? 'transactions' : 'register');
  if (operations === undefined) return { workloads: [usual], workloadsOnRequest: BUILT_IN };
  return {
    // A model is checked for linearizability, so it cannot test another consistency.
    workloads: [consistency === undefined ? OWN_WORKLOAD : usual],
    workloadsOnRequest: [OWN_WORKLOAD, ...BUILT_IN],
    ownOperations: await loadOperations(operations),
  };
}
