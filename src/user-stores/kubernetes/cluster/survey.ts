import { UsageError } from '../../../base/errors.ts';
import { getPort, hasDisk } from '../../../base/roles.ts';
import { suggest } from '../../../base/suggest.ts';
import { type Kubectl, KubectlError } from './api/kubectl.ts';
import { findStoreContainer, listPodNames, type Pod, type StatefulSet } from './api/resources.ts';
import {
  type Consent,
  describeHooks,
  findMissingConsent,
  isDeletion,
  listHooks,
  listProbedHooks,
  type PodHook,
  removeRepeats,
} from './hooks.ts';
import type { KubernetesStore } from './kubernetes-store.ts';

/** Finds out what may be done to a store's pods. It changes nothing. */

const LABEL = { name: 'splitbrain', value: 'allowed' } as const;

export const POD_FAULTS = ['partition', 'crash', 'restart', 'pause'] as const;
export type PodFault = (typeof POD_FAULTS)[number];

/** For each fault that cannot be injected, why, as a phrase. */
export type PodObstacles = Partial<Record<PodFault | 'transfer', string>>;

/**
 * Must pass before each run touches anything.
 *
 * @throws UsageError if the namespace, the pods or the user's rights do not allow these faults
 */
export async function requirePermission(
  kubectl: Kubectl,
  store: KubernetesStore,
  faults: readonly PodFault[],
): Promise<void> {
  const missing = await listMissingRights(kubectl, store, faults);
  if (missing.length > 0) throw new UsageError(describeMissingRights(kubectl, missing));
  await requireLabel(kubectl);
  if (faults.length === 0) return;
  const obstacles = await findObstacles(kubectl, store, await findPods(kubectl, store.nodes));
  const kind = faults.find((each) => obstacles[each] !== undefined);
  if (kind !== undefined) throw new UsageError(`${kind} does not work: ${obstacles[kind]}.`);
}

/** The command with which users allow tests in a namespace. */
export function makeLabelCommand({ context, namespace }: Kubectl): string {
  return `kubectl --context ${context} label namespace ${namespace} ${LABEL.name}=${LABEL.value}`;
}

/**
 * Refuses a namespace that is not labelled as open to faults.
 *
 * @throws UsageError unless the namespace exists, and the user has allowed tests in it
 */
export async function requireLabel(kubectl: Kubectl): Promise<void> {
  const { context, namespace } = kubectl;
  const found = await kubectl.find<Pick<Pod, 'metadata'>>(`/api/v1/namespaces/${namespace}`);
  if (found === null) {
    throw new UsageError(`the context ${context} has no namespace '${namespace}'.`);
  }
  if (found.metadata.labels?.[LABEL.name] === LABEL.value) return;
  throw new UsageError(
    `the namespace ${namespace} does not allow tests. splitbrain writes keys to the store, and cuts off and deletes its pods. ` +
      `If that is fine there, run: ${makeLabelCommand(kubectl)}`,
  );
}

/**
 * Reads the pods with these names.
 *
 * @throws UsageError if one does not exist
 */
export async function findPods(
  kubectl: Pick<Kubectl, 'context' | 'namespace' | 'path' | 'request'>,
  names: readonly string[],
): Promise<readonly Pod[]> {
  const { items } = await kubectl.request<{ items: readonly Pod[] }>('get', kubectl.path('pods'));
  const where = `the namespace ${kubectl.namespace} in the context ${kubectl.context}`;
  if (items.length === 0) {
    throw new UsageError(`${where} has no pods. Correct 'kubernetes' in splitbrain.yaml.`);
  }
  return names.map((name) => {
    const pod = items.find(({ metadata }) => metadata.name === name);
    if (pod !== undefined) return pod;
    const others = items
      .map(({ metadata }) => metadata.name)
      .filter((name) => !names.includes(name));
    throw new UsageError(
      `${where} has no pod '${name}'.${suggest(name, others)} Correct 'nodes' in splitbrain.yaml, or wait until the pod exists.`,
    );
  });
}

/**
 * Finds what makes it unsafe or impossible to inject each kind of fault into these pods.
 *
 * @param pods those of nodes 1, 2, and so on
 */
export async function findObstacles(
  kubectl: Pick<Kubectl, 'find' | 'path'>,
  store: Pick<KubernetesStore, 'port' | 'roles'> & { readonly kubernetes: Consent },
  pods: readonly Pod[],
): Promise<PodObstacles> {
  const onHost = pods.find(({ spec }) => spec.hostNetwork)?.metadata.name;
  const shared = onHost && `${onHost} has hostNetwork, so its rules would be those of its machine`;
  const sets = await findStatefulSets(kubectl, pods);
  const unsafe = pods
    .map((pod, i) => whyNotDeleted(pod, sets.get(findOwner(pod)) ?? null, store, i + 1))
    .find((reason) => reason !== null);
  const unshared = pods.find(({ spec }) => !spec.shareProcessNamespace)?.metadata.name;
  const obstacles: PodObstacles = {
    ...(unsafe && { crash: unsafe, restart: unsafe }),
    ...(unshared && { pause: `${unshared} needs shareProcessNamespace: true` }),
    ...(shared && { partition: shared, crash: shared, restart: shared, pause: shared }),
  };
  for (const kind of [...POD_FAULTS, 'transfer'] as const) {
    const refusal = findMissingConsent(kind, collectHooks(kind, pods, sets), store.kubernetes);
    if (refusal !== null) obstacles[kind] ??= refusal;
  }
  return obstacles;
}

/**
 * What each of these faults does besides stopping the store, as a phrase, if the pods have hooks.
 */
export async function describeRisks(
  kubectl: Pick<Kubectl, 'find' | 'path'>,
  pods: readonly Pod[],
  faults: readonly PodFault[],
): Promise<Readonly<Record<string, string>>> {
  const sets = faults.some(isDeletion) ? await findStatefulSets(kubectl, pods) : new Map();
  const risks = faults.flatMap((kind) => {
    const hooks = collectHooks(kind, pods, sets);
    const who = isDeletion(kind) ? `'${kind}Despite' accepts` : `for ${kind}, you have accepted`;
    return hooks.length === 0 ? [] : [[kind, `${who} these risks: ${describeHooks(hooks)}`]];
  });
  return Object.fromEntries(risks);
}

/** The hooks that a kind of fault can run in these pods, each once. */
function collectHooks(
  kind: keyof PodObstacles,
  pods: readonly Pod[],
  sets: ReadonlyMap<string | undefined, StatefulSet | null>,
): readonly PodHook[] {
  const hooks = pods.flatMap((pod) => {
    if (!isDeletion(kind)) return listProbedHooks(pod);
    const set = sets.get(findOwner(pod));
    return set ? listHooks(pod, set) : [];
  });
  return removeRepeats(hooks);
}

/** The names of the other pods that the StatefulSets of these pods have. */
export async function listUnlistedPods(
  kubectl: Pick<Kubectl, 'find' | 'path'>,
  pods: readonly Pod[],
): Promise<readonly string[]> {
  const sets = [...(await findStatefulSets(kubectl, pods)).values()];
  return sets
    .flatMap((set) => (set === null ? [] : listPodNames(set)))
    .filter((name) => !pods.some(({ metadata }) => metadata.name === name));
}

/** The name of the pod's StatefulSet. */
function findOwner({ metadata }: Pod): string | undefined {
  return metadata.ownerReferences?.find(({ kind }) => kind === 'StatefulSet')?.name;
}

/** A StatefulSet that may not be read is null. */
async function findStatefulSets(
  kubectl: Pick<Kubectl, 'find' | 'path'>,
  pods: readonly Pod[],
): Promise<ReadonlyMap<string | undefined, StatefulSet | null>> {
  const find = (name: string) =>
    kubectl
      .find<StatefulSet>(kubectl.path(`statefulsets/${name}`, 'apis/apps/v1'))
      .catch((error) => {
        if (error instanceof KubectlError && error.reason === 'Forbidden') return null;
        throw error;
      });
  const names = [...new Set(pods.flatMap((pod) => findOwner(pod) ?? []))];
  return new Map(await Promise.all(names.map(async (name) => [name, await find(name)] as const)));
}

/** To delete a pod is safe only if the same one certainly comes back, with its data. */
function whyNotDeleted(
  pod: Pod,
  set: StatefulSet | null,
  store: Pick<KubernetesStore, 'port' | 'roles'>,
  node: number,
): string | null {
  const { metadata, spec } = pod;
  const { name, labels } = metadata;
  if (set === null)
    return `${name} belongs to no StatefulSet that can be read, so it might not come back`;
  const { volumeMounts = [] } = findStoreContainer(spec, getPort(store, node));
  const hasClaim = spec.volumes?.some(
    (volume) =>
      volume.persistentVolumeClaim && volumeMounts.some((mount) => mount.name === volume.name),
  );
  if (!hasClaim && hasDisk(store, node)) {
    return `${name} mounts no PersistentVolumeClaim, so it would lose its data`;
  }
  if (labels?.['controller-revision-hash'] !== set.status?.updateRevision) {
    return `the StatefulSet of ${name} has an update pending, so the pod would come back changed`;
  }
  return null;
}

/** A right in the namespace that some runs need. */
interface Right {
  readonly verb: string;
  readonly resource: string;
  readonly group?: string;
  isNeeded(store: KubernetesStore, faults: readonly PodFault[]): boolean;
}

const always = () => true;
const forFaults = (_: KubernetesStore, faults: readonly PodFault[]) => faults.length > 0;
const forDeletions = (_: KubernetesStore, faults: readonly PodFault[]) => faults.some(isDeletion);

const RIGHTS: readonly Right[] = [
  { verb: 'get', resource: 'namespaces', isNeeded: always },
  ...['get', 'list', 'watch'].map((verb) => ({ verb, resource: 'pods', isNeeded: always })),
  { verb: 'get', resource: 'pods/log', isNeeded: always },
  {
    verb: 'create',
    resource: 'pods/portforward',
    isNeeded: ({ kubernetes }) => kubernetes.connect === 'forward',
  },
  { verb: 'update', resource: 'pods/ephemeralcontainers', isNeeded: forFaults },
  { verb: 'create', resource: 'pods/exec', isNeeded: forFaults },
  { verb: 'delete', resource: 'pods', isNeeded: forDeletions },
  { verb: 'get', resource: 'statefulsets', group: 'apps', isNeeded: forDeletions },
];

/** The rights that a run with these faults needs and the user lacks, such as `delete pods`. */
export async function listMissingRights(
  kubectl: Kubectl,
  store: KubernetesStore,
  faults: readonly PodFault[],
): Promise<readonly string[]> {
  const { namespace } = kubectl;
  const isAllowed = async ({ verb, resource: path, group = '' }: Right) => {
    const [resource, subresource] = path.split('/');
    const name = resource === 'namespaces' ? namespace : undefined;
    const review = {
      apiVersion: 'authorization.k8s.io/v1',
      kind: 'SelfSubjectAccessReview',
      spec: { resourceAttributes: { namespace, verb, group, resource, subresource, name } },
    };
    const reviews = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
    const answer = await kubectl.request<{ status: { allowed: boolean } }>(
      'create',
      reviews,
      review,
    );
    return answer.status.allowed;
  };
  const needed = RIGHTS.filter((right) => right.isNeeded(store, faults));
  const answers = await Promise.all(needed.map(isAllowed));
  return needed.filter((_, i) => !answers[i]).map(({ verb, resource }) => `${verb} ${resource}`);
}

export function describeMissingRights(
  { context, namespace }: Kubectl,
  rights: readonly string[],
): string {
  const who = `the user of the context ${context} lacks rights in the namespace ${namespace}`;
  return `${who}: ${rights.join(', ')}. Ask for a Role that has them.`;
}
