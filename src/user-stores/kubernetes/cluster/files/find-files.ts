import { randomUUID } from 'node:crypto';
import { messageOf, UsageError } from '../../../../base/errors.ts';
import { getPort, hasDisk } from '../../../../base/roles.ts';
import { RemoteShell } from '../../../../runtimes/remote/shell.ts';
import { startAgent } from '../agent/agent-container.ts';
import { Kubectl } from '../api/kubectl.ts';
import { type Container, findStoreContainer, type Pod } from '../api/resources.ts';
import { findMissingConsent } from '../hooks.ts';
import type { KubernetesStore } from '../kubernetes-store.ts';
import { findPods } from '../survey.ts';
import { canLoseFiles, listClaimPaths, listLosses, parseFiles, type StoreFiles } from './places.ts';
import { FINISH, makeSearch, makeWait, SET_MARK } from './scripts.ts';

/** To look at the processes of another user, and into their folders. */
export const SEARCH_CAPABILITIES: readonly string[] = ['SYS_PTRACE', 'DAC_READ_SEARCH'];
/** Kubernetes may have to pull the image. */
const START_MS = 120_000;

/**
 * Finds out where a running store writes, in each pod from which one of these faults could remove
 * files. That adds a short-lived ephemeral container to the pod.
 *
 * @param write makes the store take a write. It is called once, even if no pod is searched
 * @throws what `write` throws. A search that fails has a `problem`
 */
export async function findStoreFiles(
  store: KubernetesStore,
  faults: readonly string[],
  write: () => Promise<void>,
  signal: AbortSignal,
): Promise<readonly StoreFiles[]> {
  const kubectl = new Kubectl(store.kubernetes);
  const pods = faults.length === 0 ? [] : await findPods(kubectl, store.nodes);
  const searches = pods.flatMap((pod, i) => {
    const container = findStoreContainer(pod.spec, getPort(store, i + 1));
    const isNeeded = hasDisk(store, i + 1) && faults.some((kind) => canLoseFiles(kind, container));
    return isNeeded ? new PodSearch(kubectl, pod, container) : [];
  });
  try {
    await Promise.all(searches.map((search) => search.begin(store.kubernetes.image, signal)));
    signal.throwIfAborted();
    await write();
    return await Promise.all(searches.map((search) => search.listFiles()));
  } finally {
    await Promise.all(searches.map((search) => search.close()));
  }
}

/** Why a kind of fault could lose files that the user has not given up. Null if it cannot. */
export function findFileObstacle(
  kind: string,
  found: readonly StoreFiles[],
  { kubernetes }: KubernetesStore,
): string | null {
  return findMissingConsent(
    kind,
    found.flatMap((files) => listLosses(kind, files)),
    kubernetes,
  );
}

/** @throws UsageError if one of these faults could lose files that the user has not given up */
export function requireSafeFiles(
  faults: readonly string[],
  found: readonly StoreFiles[],
  store: KubernetesStore,
): void {
  for (const kind of faults) {
    const obstacle = findFileObstacle(kind, found, store);
    if (obstacle === null) continue;
    throw new UsageError(
      `${kind} does not work: ${obstacle}. If these files are data, keep them in a PersistentVolumeClaim, or choose other --faults.`,
    );
  }
}

/** The search in one pod. It keeps its first error as the reason why the files are unknown. */
class PodSearch {
  readonly #kubectl: Kubectl;
  readonly #pod: Pod;
  readonly #container: Container;
  #shell: RemoteShell | null = null;
  #problem: string | undefined;

  constructor(kubectl: Kubectl, pod: Pod, container: Container) {
    this.#kubectl = kubectl;
    this.#pod = pod;
    this.#container = container;
  }

  async begin(image: string, stop: AbortSignal): Promise<void> {
    const { name } = this.#pod.metadata;
    const script = makeWait(randomUUID());
    const job = { script, capabilities: SEARCH_CAPABILITIES, target: this.#container.name };
    const signal = AbortSignal.any([stop, AbortSignal.timeout(START_MS)]);
    await this.#attempt(async () => {
      const agent = await startAgent(this.#kubectl, () => this.#readPod(), image, signal, job);
      const command = this.#kubectl.command(
        'exec',
        '--stdin',
        name,
        '--container',
        agent,
        '--',
        'sh',
      );
      this.#shell = new RemoteShell(`${agent} in ${name}`, command);
      return await this.#shell.run(SET_MARK);
    });
  }

  async listFiles(): Promise<StoreFiles> {
    const pod = this.#pod;
    const container = this.#container;
    const output = await this.#attempt(async () => {
      const { containerStatuses = [] } = (await this.#readPod()).status;
      const status = containerStatuses.find(({ name }) => name === container.name);
      const [id] = status?.containerID?.match(/[\da-f]{32,}$/) ?? [];
      if (id === undefined) throw new Error(`${container.name} does not run`);
      return (await this.#shell?.run(makeSearch(id, listClaimPaths(pod, container)))) ?? '';
    });
    const files = parseFiles(output, pod, container);
    return { pod, container, files, ...(this.#problem && { problem: this.#problem }) };
  }

  async close(): Promise<void> {
    await this.#shell?.run(FINISH).catch(() => {});
    this.#shell?.close();
  }

  async #attempt(step: () => Promise<string>): Promise<string> {
    if (this.#problem !== undefined) return '';
    return await step().catch((error: unknown) => {
      this.#problem = messageOf(error).trim().split('\n').at(-1) || 'it printed nothing';
      return '';
    });
  }

  #readPod(): Promise<Pod> {
    return this.#kubectl.request('get', this.#kubectl.path(`pods/${this.#pod.metadata.name}`));
  }
}
