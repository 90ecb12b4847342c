import { UsageError } from '../../base/errors.ts';
import { getPort } from '../../base/roles.ts';
import type { ClientFinding } from '../common/check-client/check-client.ts';
import { announce, checkStore, type StoreCheck } from '../common/check-client/check-system.ts';
import { withKeyPrefix } from '../common/client/index.ts';
import { addAgent, ignoreConflict } from './cluster/agent/agent-container.ts';
import { IDLE_S, LEASE_S } from './cluster/agent/scripts.ts';
import { Kubectl } from './cluster/api/kubectl.ts';
import { findStoreContainer, type Pod } from './cluster/api/resources.ts';
import {
  findFileObstacle,
  findStoreFiles,
  SEARCH_CAPABILITIES,
} from './cluster/files/find-files.ts';
import { describeFile, listEmptyDirs, type StoreFiles } from './cluster/files/places.ts';
import { KubernetesCluster } from './cluster/kubernetes-cluster.ts';
import {
  describeMissingRights,
  describeRisks,
  findObstacles,
  findPods,
  listMissingRights,
  listUnlistedPods,
  POD_FAULTS,
  type PodFault,
  type PodObstacles,
  requireLabel,
} from './cluster/survey.ts';
import { drawKeyPrefix, loadKubernetesClient } from './index.ts';
import { type KubernetesDefinition, readKubernetesDefinition } from './read-definition.ts';

/**
 * Lists what runs would do to the pods and which rights they lack, and checks the client. It
 * injects no fault. To find the store's files, it adds a short-lived container to each pod.
 *
 * @throws UsageError if the file is wrong, or names a pod that does not exist
 */
export async function checkKubernetesSystem(
  file: string,
  check: StoreCheck,
): Promise<readonly ClientFinding[]> {
  const definition = readKubernetesDefinition(file);
  const client = withKeyPrefix(await loadKubernetesClient(definition), drawKeyPrefix());
  const kubectl = new Kubectl(definition.kubernetes);
  const rights = await checkRights(kubectl, definition);
  if (rights.problem !== null && !rights.isWarning) return [rights];
  const label = {
    name: `the namespace ${kubectl.namespace} in the context ${kubectl.context} allows tests`,
    problem: await findRefusal(requireLabel(kubectl)),
  };
  announce(check, rights, label);
  const pods = await findPods(kubectl, definition.nodes);
  const agent = rights.problem === null ? [await checkAgent(kubectl, definition, pods)] : [];
  const others = await checkOtherPods(kubectl, pods);
  announce(check, ...others, ...agent);
  const obstacles = await findObstacles(kubectl, definition, pods);
  let ofClient: readonly ClientFinding[] = [];
  const checkClient = async () => {
    if (label.problem !== null) return;
    ofClient = await checkStore(definition, client, check, {
      makeCluster: (config, clients) => new KubernetesCluster(config, definition, clients),
      mayInjectFaults: false,
    });
  };
  const maySearch = label.problem === null && agent[0]?.problem === null;
  const kinds = POD_FAULTS.filter((kind) => maySearch && obstacles[kind] === undefined);
  const found = await findStoreFiles(definition, kinds, checkClient, new AbortController().signal);
  for (const kind of kinds) {
    const obstacle = findFileObstacle(kind, found, definition);
    if (obstacle !== null) obstacles[kind] = obstacle;
  }
  const faults = await checkFaults(kubectl, obstacles, pods);
  const files = describeFiles(definition, pods, found);
  return [rights, label, ...others, ...agent, ...files, ...faults, ...ofClient];
}

/**
 * Where the store was seen to write, and where else it could. The faults say what follows from it.
 */
function describeFiles(
  definition: KubernetesDefinition,
  pods: readonly Pod[],
  found: readonly StoreFiles[],
): readonly ClientFinding[] {
  const seen = found.flatMap(({ files }) => files);
  const places = seen.filter(
    ({ volume }, i) => seen.findIndex((file) => file.volume === volume) === i,
  );
  const emptyDirs = pods.flatMap((pod, i) =>
    listEmptyDirs(pod, findStoreContainer(pod.spec, getPort(definition, i + 1))),
  );
  return [
    ...places.map((file) => ({
      name: `the store writes ${describeFile(file)}`,
      problem: file.isClaim ? null : 'That file is lost when its pod is deleted.',
      isWarning: true,
    })),
    ...[...new Set(emptyDirs)].map((folder) => ({
      name: `the store can write to the emptyDir ${folder}`,
      problem: null,
      detail: 'What it holds is lost when its pod is deleted.',
    })),
  ];
}

/** It is only a warning if runs without faults are possible. */
async function checkRights(
  kubectl: Kubectl,
  definition: KubernetesDefinition,
): Promise<ClientFinding> {
  const name = 'you have the required permissions';
  const missing = await listMissingRights(kubectl, definition, POD_FAULTS);
  if (missing.length === 0) return { name, problem: null };
  const problem = describeMissingRights(kubectl, missing);
  if ((await listMissingRights(kubectl, definition, [])).length > 0) return { name, problem };
  return {
    name,
    problem: `${problem} Runs with --faults none do not need them.`,
    isWarning: true,
  };
}

/** A StatefulSet may have been scaled up since `init`. */
async function checkOtherPods(
  kubectl: Kubectl,
  pods: readonly Pod[],
): Promise<readonly ClientFinding[]> {
  const unlisted = await listUnlistedPods(kubectl, pods);
  if (unlisted.length === 0) return [];
  const problem = 'Pods that are not listed get no faults, and no partition cuts their links.';
  return [
    {
      name: `'nodes' in splitbrain.yaml does not list ${unlisted.join(', ')}`,
      problem,
      isWarning: true,
    },
  ];
}

async function checkAgent(
  kubectl: Kubectl,
  { kubernetes }: KubernetesDefinition,
  pods: readonly Pod[],
): Promise<ClientFinding> {
  const tryAdding = (pod: Pod) =>
    addAgent(kubectl, pod, kubernetes.image, { isDryRun: true }).catch(ignoreConflict);
  return {
    name: `runs with faults add an agent to ${pods.map(({ metadata }) => metadata.name).join(', ')}`,
    problem: await findRefusal(Promise.all(pods.map(tryAdding))),
    isWarning: true,
    detail:
      `It is an ephemeral container from ${kubernetes.image} with NET_ADMIN and KILL, and exits ${IDLE_S} s after the last run. ` +
      `If splitbrain dies, faults end within ${LEASE_S} s. A second container, with ${SEARCH_CAPABILITIES.join(' and ')}, briefly searches for the store's files.`,
  };
}

async function checkFaults(
  kubectl: Kubectl,
  obstacles: PodObstacles,
  pods: readonly Pod[],
): Promise<readonly ClientFinding[]> {
  const risks = await describeRisks(kubectl, pods, POD_FAULTS);
  const accepted = (kind: PodFault) => (risks[kind] === undefined ? '' : ` ${risks[kind]}.`);
  const frozen =
    risks.crash === undefined
      ? 'The store is frozen until it is killed.'
      : 'The store is frozen, but Kubernetes still runs the hooks of its pod.';
  const ending = pods.every(({ spec }) => spec.shareProcessNamespace)
    ? frozen
    : 'Without shareProcessNamespace, the store runs until then, and gets SIGTERM before it is killed.';
  const plans: Readonly<Record<PodFault, readonly [name: string, detail?: string]>> = {
    partition: [
      'partition drops packets between these pods, and no others',
      accepted('partition').trim(),
    ],
    crash: [
      'crash cuts a pod off, and deletes it when the fault ends',
      `${ending} Its PersistentVolumeClaims stay.${accepted('crash')}`,
    ],
    restart: [
      'restart deletes a pod with its grace period, as an update does',
      `Only runs that request this fault do that.${accepted('restart')}`,
    ],
    pause: ["pause stops the store's processes with SIGSTOP", accepted('pause').trim()],
  };
  return POD_FAULTS.map((kind) => {
    const [name, detail] = plans[kind];
    const obstacle = obstacles[kind];
    if (obstacle === undefined) return { name, problem: null, ...(detail && { detail }) };
    return { name: `${kind} does not work`, problem: `${obstacle}.`, isWarning: true };
  });
}

/** The message of a UsageError; null if there was no error. */
function findRefusal(attempt: Promise<unknown>): Promise<string | null> {
  return attempt.then(
    () => null,
    (error: unknown) => {
      if (error instanceof UsageError) return error.message;
      throw error;
    },
  );
}
