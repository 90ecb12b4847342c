import { setTimeout as sleep } from 'node:timers/promises';
import { HarnessError, UsageError } from '../../../../base/errors.ts';
import { type Kubectl, KubectlError } from '../api/kubectl.ts';
import type { Container, ContainerStatus, Pod } from '../api/resources.ts';
import { WATCHDOG } from './scripts.ts';

const PREFIX = 'splitbrain-';
const POLL_MS = 100;
/**
 * A container that waits for one of these reasons will not start. A first failed pull is retried.
 */
const HOPELESS = /BackOff|NeverPull|InvalidImageName|Error$/;
const IMAGE_FIX =
  "Set 'kubernetes.image' in splitbrain.yaml to an image that the cluster can pull, with nft, sh, sleep, grep and rm. docker/agent.Dockerfile builds one.";

/** What an ephemeral container does, and what it needs for that. None is privileged. */
export interface AgentJob {
  readonly script: string;
  readonly capabilities: readonly string[];
  /** The container whose processes it must see. */
  readonly target?: string;
}

/** It may change the pod's own network, and signal the pod's own processes. */
const FAULTS: AgentJob = { script: WATCHDOG, capabilities: ['NET_ADMIN', 'KILL'] };

/**
 * Adds an agent to a pod, as an ephemeral container.
 *
 * @returns its name
 * @throws UsageError if the cluster does not allow it
 * @throws KubectlError with the reason `Conflict` if the pod has changed meanwhile
 */
export async function addAgent(
  kubectl: Kubectl,
  pod: Pod,
  image: string,
  { isDryRun, job = FAULTS }: { readonly isDryRun: boolean; readonly job?: AgentJob },
): Promise<string> {
  const { metadata, spec } = pod;
  // The rules of such a pod would be those of its machine.
  if (spec.hostNetwork) throw new UsageError(`${metadata.name} uses the network of its machine.`);
  const existing = spec.ephemeralContainers ?? [];
  const name = `${PREFIX}${existing.length + 1}`;
  const { script, capabilities, target: targetContainerName } = job;
  const securityContext = {
    runAsUser: 0,
    runAsNonRoot: false,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'], add: capabilities },
  };
  const agent = {
    name,
    image,
    command: ['sh', '-c', script],
    securityContext,
    targetContainerName,
  };
  const query = isDryRun ? '?dryRun=All' : '';
  const path = kubectl.path(`pods/${metadata.name}/ephemeralcontainers${query}`);
  const changed = { ...pod, spec: { ...spec, ephemeralContainers: [...existing, agent] } };
  await kubectl.request('replace', path, changed).catch((error: unknown) => {
    if (!(error instanceof KubectlError && error.reason === 'Forbidden')) throw error;
    const label = `label namespace ${kubectl.namespace} --overwrite pod-security.kubernetes.io/enforce=privileged`;
    const fix = error.message.includes('PodSecurity')
      ? `. The agent needs ${capabilities[0]}. To allow that, run: kubectl --context ${kubectl.context} ${label}`
      : '';
    throw new UsageError(`cannot add an agent to ${metadata.name}: ${error.message}${fix}`);
  });
  return name;
}

/**
 * Waits until an agent runs in a pod. It adds one, unless that of an earlier run is still there.
 *
 * @param getPod the pod as it is now
 * @returns the name of the container
 * @throws UsageError if the image does not work
 */
export async function startAgent(
  kubectl: Kubectl,
  getPod: () => Pod | Promise<Pod>,
  image: string,
  signal: AbortSignal,
  job: AgentJob = FAULTS,
): Promise<string> {
  const isUsable = (pod: Pod, container: Container) =>
    container.image === image &&
    container.command?.at(-1) === job.script &&
    findStatus(pod, container.name)?.state?.terminated === undefined;
  let added: string | undefined;
  for (; ; await sleep(POLL_MS, null, { signal })) {
    const pod = await getPod();
    const name =
      added ??
      pod.spec.ephemeralContainers?.findLast((container) => isUsable(pod, container))?.name;
    if (name === undefined) {
      added = await addAgent(kubectl, pod, image, { isDryRun: false, job }).catch(ignoreConflict);
      continue;
    }
    const { running, waiting, terminated } = findStatus(pod, name)?.state ?? {};
    if (running !== undefined) return name;
    const where = `the agent in ${pod.metadata.name}`;
    const { reason = '', message = reason } = waiting ?? terminated ?? {};
    if (reason === 'StartError' || (waiting !== undefined && HOPELESS.test(reason))) {
      throw new UsageError(
        `${where} cannot start from ${image}. ${IMAGE_FIX} Kubernetes says: ${message}`,
      );
    }
    if (terminated === undefined) continue;
    throw new HarnessError(`${where} ended with code ${terminated.exitCode}`);
  }
}

function findStatus({ status }: Pod, name: string): ContainerStatus | undefined {
  return status.ephemeralContainerStatuses?.find((each) => each.name === name);
}

export function ignoreConflict(error: unknown): undefined {
  if (!(error instanceof KubectlError && error.reason === 'Conflict')) throw error;
}
