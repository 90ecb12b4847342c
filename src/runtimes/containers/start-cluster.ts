import type { Clock } from '../../base/clock.ts';
import type { NodeFacts } from '../../base/diagnosis.ts';
import { HarnessError, messageOf } from '../../base/errors.ts';
import type { OfferedRequests } from '../../base/offered-requests.ts';
import { getPort, hasClients } from '../../base/roles.ts';
import type { ClientFactory, NodeAddress } from '../../contract/client-factory.ts';
import type { NodeId } from '../../contract/system.ts';
import { type NodeProbe, Observer } from '../remote/observer.ts';
import { Clocks } from './clocks.ts';
import type { Disks } from './disks.ts';
import type { Containers } from './engine/containers.ts';
import { docker, engineVersion } from './engine/docker-cli.ts';
import { controlProxyName, networkService, nodeContainer } from './engine/names.ts';
import type { ClusterLayout } from './layout.ts';
import { PortWatch } from './network/port-watch.ts';
import { type Network, startNetwork } from './network/start-network.ts';
import { type NodeProcesses, watchContainers } from './node-processes.ts';
import { TOXIPROXY_SERVICE } from './project/derive-project.ts';
import { type ProjectParts, prepareProject, startServices } from './project/prepare-project.ts';
import { inspectNode, waitForNodes } from './wait-for-nodes.ts';

export interface ClusterParts extends ProjectParts {
  readonly clock: Clock;
  readonly containers: Containers;
  readonly processes: NodeProcesses;
  readonly clients: ClientFactory;
  readonly offered: OfferedRequests;
}

export interface StartHooks {
  readonly signal: AbortSignal;
  /** Called before the first container may exist. */
  readonly onCreating: () => void;
  /** Called for everything that must be closed at the end, even if the start fails. */
  readonly onOpened: (close: () => void) => void;
  /** Called if the cluster breaks later. */
  readonly onFailure: (error: Error) => void;
  /** Called with what a slow start is waiting for. */
  readonly onDelay: (reason: string) => void;
}

export interface RunningCluster extends Network {
  readonly observer: Observer;
  readonly portWatch: PortWatch;
  /** Services that have a restart policy. */
  readonly restarting: ReadonlySet<string>;
  readonly clocks: Clocks | null;
  readonly disks: Disks | null;
  inspect(node: NodeId): NodeFacts;
}

/**
 * @throws UsageError if the system cannot be tested
 * @throws HarnessError if something fails; some containers may exist nevertheless
 */
export async function startCluster(
  parts: ClusterParts,
  hooks: StartHooks,
): Promise<RunningCluster> {
  const { definition, layout, containers, processes, clients } = parts;
  const { signal, onOpened, onFailure } = hooks;
  await engineVersion();
  hooks.onCreating();
  const project = await prepareProject(parts, hooks);
  const { disks } = project;
  if (disks !== null) onOpened(() => disks.close());
  signal.throwIfAborted();
  const onEnd = () => onFailure(new HarnessError('the Docker engine stopped during the run'));
  onOpened(watchContainers(layout.runId, (event) => processes.handle(event), onEnd));
  await startServices(project, [TOXIPROXY_SERVICE, ...layout.nodes.map(networkService)], signal);
  const network = await startNetwork(layout, containers, (holders) =>
    onOpened(() => holders.close()),
  );
  const portWatch = new PortWatch(network.holders, network.links);
  onOpened(() => portWatch.stop());
  portWatch.run().catch((error) => onFailure(new HarnessError(messageOf(error))));
  await startServices(project, [], signal);
  const control = controlAddresses(layout, network);
  const clocks = layout.hasClocks ? new Clocks(network.holders) : null;
  const probe = makeProbe(parts, network, portWatch, clocks);
  const observer = new Observer({ ...parts, probe, control });
  const { services } = layout;
  const { restarting } = project;
  const starting = { ...parts, services, restarting, portWatch, observer };
  await waitForNodes(starting, 'isServing', hooks);
  const served = [...control].flatMap(([node, address]) =>
    hasClients(definition, node) ? address : [],
  );
  const inspect = (node: NodeId) => inspectNode(starting, node);
  const runtime = { published: project.published, inspect: async () => layout.nodes.map(inspect) };
  await clients.setUpStore?.(served, signal, runtime);
  await waitForNodes(starting, 'isAnswering', hooks);
  // From now on, Docker must not restart nodes: a crashed node stays down until the fault ends.
  const nodes = layout.nodes.map((node) => nodeContainer(layout, node));
  await docker(['update', '--restart', 'no', ...nodes]);
  // Entrypoints rarely sync the files that they create. On a real machine, these have long reached
  // the disk.
  await disks?.sync();
  portWatch.onStarted();
  return { ...network, observer, portWatch, restarting, clocks, disks, inspect };
}

function makeProbe(
  { definition, processes }: ClusterParts,
  { holders }: Network,
  portWatch: PortWatch,
  clocks: Clocks | null,
): NodeProbe {
  return {
    getState: (node) => {
      const [state, port] = [processes.state(node), getPort(definition, node)];
      if (state === 'down') return state;
      const isOpen = port === null || portWatch.getPorts(node).open.has(port);
      return state === 'running' && isOpen ? 'listening' : 'silent';
    },
    countStarts: (node) => processes.starts(node),
    countTraffic: async (node) => {
      const { links, clients } = await holders.traffic(node);
      return { links, clients };
    },
    readClocks: async (node) => (await clocks?.read(node)) ?? null,
  };
}

export function findAddress(
  { services }: ClusterLayout,
  { ports }: Network,
  node: NodeId,
  route: string,
): NodeAddress {
  return { name: services.get(node) ?? '', host: '127.0.0.1', port: ports.get(route) ?? 0 };
}

function controlAddresses(
  layout: ClusterLayout,
  network: Network,
): ReadonlyMap<NodeId, NodeAddress> {
  return new Map(
    layout.nodes.map((node) => [node, findAddress(layout, network, node, controlProxyName(node))]),
  );
}
