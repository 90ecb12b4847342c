import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { requireProcessGroups } from '../../base/process-groups.ts';
import { getPort } from '../../base/roles.ts';
import type { Ability, ClusterConfig, System } from '../../contract/system.ts';
import { requireFirstWrite } from '../common/client/first-write.ts';
import {
  loadClient,
  makeClientFactory,
  type UserClient,
  withKeyPrefix,
} from '../common/client/index.ts';
import { LogEvents } from '../common/log-events.ts';
import { describeStore } from '../common/system.ts';
import { Kubectl } from './cluster/api/kubectl.ts';
import { findStoreContainer, findStoreStatus, type Pod } from './cluster/api/resources.ts';
import { KubernetesCluster } from './cluster/kubernetes-cluster.ts';
import {
  describeRisks,
  findObstacles,
  findPods,
  POD_FAULTS,
  type PodFault,
} from './cluster/survey.ts';
import { type KubernetesDefinition, readKubernetesDefinition } from './read-definition.ts';

const ABILITIES: Readonly<Record<PodFault, Ability>> = {
  partition: 'block',
  crash: 'crash',
  restart: 'restart',
  pause: 'pause',
};

/**
 * A user's store that already runs on Kubernetes. Its pods decide which faults it supports.
 *
 * @throws UsageError if the file is wrong, or names a pod that does not exist
 * @throws HarnessError if the cluster cannot be reached
 */
export async function loadKubernetesSystem(file: string): Promise<System> {
  const definition = readKubernetesDefinition(file);
  const client = await loadKubernetesClient(definition);
  const kubectl = new Kubectl(definition.kubernetes);
  const pods = await findPods(kubectl, definition.nodes);
  const obstacles = await findObstacles(kubectl, definition, pods);
  const possible = POD_FAULTS.filter((kind) => obstacles[kind] === undefined);
  const abilities = new Set(possible.map((kind) => ABILITIES[kind]));
  const store = await describeStore(definition, client, { abilities, evidence: new Set() });
  const { transfer, ...others } = obstacles;
  const lasting = (store.ownFaults ?? []).filter((kind) => client.faults?.[kind]?.isLasting);
  const refused = store.abilities.has('transfer') ? obstacles : others;
  return {
    ...store,
    cluster: 'kubernetes',
    abilities: new Set(
      [...store.abilities].filter((ability) => !(ability === 'transfer' && transfer)),
    ),
    obstacles: { ...store.obstacles, ...refused },
    // A store that is asked to stop may leave its cluster, and nobody knows what a client's faults
    // do.
    abilitiesOnRequest: new Set(['restart', 'own-faults']),
    risks: {
      ...(await describeRisks(kubectl, pods, possible)),
      ...Object.fromEntries(
        lasting.map((kind) => [kind, `${kind} does not end by itself if splitbrain is killed`]),
      ),
    },
    version: async () => describeImages(definition, pods),
    makeCluster: (config) => new WritableCluster(config, definition, client),
  };
}

/** The user's client, without changes of the members: these would not end by themselves. */
export async function loadKubernetesClient(definition: KubernetesDefinition): Promise<UserClient> {
  requireProcessGroups('kubectl port-forward', 'in a pod of the cluster');
  const client = await loadClient(definition);
  return Object.assign(client, { addMember: undefined, removeMember: undefined });
}

/** No other run has the same one, so old data is neither overwritten nor read. */
export function drawKeyPrefix(): string {
  return `splitbrain-${randomBytes(5).toString('hex')}-`;
}

/**
 * A cluster whose `start` also waits until the user's client can write to it, and checks its files.
 */
class WritableCluster extends KubernetesCluster {
  readonly #config: ClusterConfig;
  readonly #definition: KubernetesDefinition;
  readonly #logEvents: LogEvents;
  readonly #keyPrefix: string;

  constructor(config: ClusterConfig, definition: KubernetesDefinition, client: UserClient) {
    const keyPrefix = drawKeyPrefix();
    const logEvents = new LogEvents(client, definition.nodes, config);
    super(
      logEvents.config,
      definition,
      makeClientFactory(definition, withKeyPrefix(client, keyPrefix), config.settings),
    );
    this.#config = config;
    this.#definition = definition;
    this.#logEvents = logEvents;
    this.#keyPrefix = keyPrefix;
  }

  override async start(): Promise<void> {
    const { context, namespace } = this.#definition.kubernetes;
    const record = JSON.stringify({ context, namespace, keyPrefix: this.#keyPrefix }, null, 2);
    writeFileSync(join(this.#config.nodesFolder, 'kubernetes.json'), `${record}\n`);
    await super.start();
    await this.checkFiles(() => requireFirstWrite(this, this.#definition, this.#config));
  }

  /** Also saves the events of Raft that the client finds in the nodes' logs. */
  override async stop(): Promise<void> {
    await super.stop();
    this.#logEvents.save();
  }
}

/** The images that the store's containers run, with the start of their digests. */
function describeImages(definition: KubernetesDefinition, pods: readonly Pod[]): string {
  const images = pods.map((pod, i) => {
    const port = getPort(definition, i + 1);
    const digest = findStoreStatus(pod, port)?.imageID?.match(/sha256:(\w{12})/)?.[1];
    return `${findStoreContainer(pod.spec, port).image} (${digest ?? 'not running'})`;
  });
  return [...new Set(images)].join(', ');
}
