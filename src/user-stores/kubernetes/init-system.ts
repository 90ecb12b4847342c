import { UsageError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { inline, type NewStore, writeNewStore } from '../common/new-store.ts';
import { Kubectl, type Namespace } from './cluster/api/kubectl.ts';
import { listPodNames, type PodSpec, type StatefulSet } from './cluster/api/resources.ts';
import { makeLabelCommand } from './cluster/survey.ts';
import { isResourceName } from './read-definition.ts';

/** A public image that has all that the agent needs. */
const AGENT_IMAGE = 'nicolaka/netshoot:v0.13';

/** The options of `init --kubernetes`. */
export interface KubernetesChoice {
  /** Such as `statefulset/etcd`. */
  readonly kubernetes: string;
  readonly context?: string | undefined;
  readonly namespace?: string | undefined;
  readonly image?: string | undefined;
}

/**
 * Describes the pods of a StatefulSet in a new folder. It changes nothing in the cluster.
 *
 * @throws UsageError if one of the files exists, or the StatefulSet does not
 */
export async function initKubernetesSystem(
  folder: string,
  choice: KubernetesChoice,
): Promise<NewStore & { readonly labelCommand: string }> {
  const { image = AGENT_IMAGE } = choice;
  const name = parseStatefulSetName(choice.kubernetes);
  const kubectl = new Kubectl(requireNamespace(choice));
  const set = await findStatefulSet(kubectl, name);
  const nodes = listPodNames(set);
  if (nodes.length === 0)
    throw new UsageError(`the StatefulSet ${name} has no replicas. Scale it up first.`);
  const port = guessPort(set.spec.template.spec);
  const text = `kubernetes:
  context: ${inline(kubectl.context)}
  namespace: ${inline(kubectl.namespace)}
  # Runs with faults add a container from this image to each pod. It needs nft, sh, sleep, grep and rm.
  image: ${inline(image)}
  # Optional: clients use kubectl port-forward. If this machine can reach the pods, they can connect directly.
  # connect: direct

# The pods under test. No other pod is touched.
nodes: ${inline(nodes)}
# The port on which a pod serves clients.
port: ${port ?? ''}`;
  return { ...writeNewStore(folder, text), nodes, port, labelCommand: makeLabelCommand(kubectl) };
}

/** Accepts the forms that kubectl accepts, and the bare name. */
function parseStatefulSetName(text: string): string {
  const name = text.replace(/^(sts|statefulsets?)(\.apps)?\//i, '');
  if (isResourceName(name)) return name;
  throw new UsageError(
    `--kubernetes: '${text}' is not a StatefulSet, such as statefulset/etcd. Only the pods of a StatefulSet keep their names when they are replaced.`,
  );
}

function requireNamespace({ context, namespace }: KubernetesChoice): Namespace {
  if (!context || !namespace) {
    throw new UsageError(
      '--kubernetes needs --context and --namespace, because the current ones may be those of production. To list the contexts, run: kubectl config get-contexts',
    );
  }
  if (isResourceName(namespace)) return { context, namespace };
  throw new UsageError(`--namespace: '${namespace}' is not the name of a namespace.`);
}

async function findStatefulSet(kubectl: Kubectl, name: string): Promise<StatefulSet> {
  const path = kubectl.path('statefulsets', 'apis/apps/v1');
  const { items } = await kubectl.request<{ items: readonly StatefulSet[] }>('get', path);
  const found = items.find(({ metadata }) => metadata.name === name);
  if (found !== undefined) return found;
  const names = items.map(({ metadata }) => metadata.name);
  const where = `the namespace ${kubectl.namespace} in the context ${kubectl.context}`;
  throw new UsageError(
    `${where} has no StatefulSet '${name}'.${suggest(name, names)} It has: ${names.join(', ') || 'none'}`,
  );
}

/** The port that is named for clients, or else the first that is not named for something else. */
function guessPort({ containers }: PodSpec): number | null {
  const ports = containers.flatMap((container) => container.ports ?? []);
  const port =
    ports.find(({ name = '' }) => name.includes('client')) ??
    ports.find(({ name = '' }) => !/peer|raft|gossip|election|metrics|admin/.test(name));
  return port?.containerPort ?? null;
}
