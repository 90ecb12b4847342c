import type { Clock } from '../../base/clock.ts';
import { advise, describeNode, type NodeFacts } from '../../base/diagnosis.ts';
import { HarnessError, messageOf, type ShortageError, UsageError } from '../../base/errors.ts';
import { REAL_MACHINE } from '../../base/machine.ts';
import type { OfferedRequests } from '../../base/offered-requests.ts';
import { retryProbe } from '../../base/retry-probe.ts';
import { getPort, hasClients } from '../../base/roles.ts';
import { beginWait, poll } from '../../base/waits.ts';
import type { ClientFactory, NodeAddress } from '../../contract/client-factory.ts';
import type { CopiedPath } from '../../contract/copied-path.ts';
import type { NodeId } from '../../contract/system.ts';
import { type NodeProbe, Observer } from '../remote/observer.ts';
import { CLOCK_FOLDER, ClusterClocks } from './clocks.ts';
import type { ComposeProject } from './compose-project.ts';
import type { Disks } from './disks.ts';
import type { Containers } from './engine/containers.ts';
import { docker, engineVersion, inspectKernel } from './engine/docker-cli.ts';
import { watchContainers } from './engine/events.ts';
import { controlProxyName, networkContainer, nodeContainer } from './engine/names.ts';
import type { ClusterLayout } from './layout.ts';
import { Listener, NO_NEW_RIGHTS, RELAY } from './listener.ts';
import { EngineLoad } from './machine/engine-load.ts';
import { listCgroupOptions, Reserves } from './machine/reserves.ts';
import { tryPause } from './machine/trials.ts';
import { PortWatch } from './network/port-watch.ts';
import { type Network, type NetworkHooks, startNetwork } from './network/start-network.ts';
import type { NodeProcesses } from './node-processes.ts';
import { listFastOthers, TOXIPROXY_SERVICE } from './project/derive-project.ts';
import type { ServiceHost } from './project/hosts.ts';
import {
  type PreparedProject,
  type ProjectParts,
  prepareProject,
  startServices,
} from './project/prepare-project.ts';

/**
 * Some stores need a minute to start, and even longer on a busy machine. `timeouts.start` can raise
 * it.
 */
const MIN_START_TIMEOUT_MS = 180_000;
/**
 * How long a node may listen only on 127.0.0.1, or only on other ports, before the start
 * fails. Some stores do so for a while before they serve clients. Both times grow with
 * `timeouts.start`.
 */
const LOCAL_PORT_TIMEOUT_MS = 20_000;
const OTHER_PORT_TIMEOUT_MS = 60_000;
const POLL_MS = 100;
/** How a program exits if its libraries cannot be linked. */
const LOADER_EXIT_CODE = 127;

/** What is needed to start a cluster in containers. */
export interface ClusterParts extends ProjectParts {
  readonly clock: Clock;
  readonly containers: Containers;
  readonly processes: NodeProcesses;
  readonly clients: ClientFactory;
  readonly offered: OfferedRequests;
  /** Whether the run may pause nodes. */
  readonly mayPause: boolean;
}

/** How the start of a cluster reports to its owner. */
export interface StartHooks extends NetworkHooks {
  /** Aborts the start. */
  readonly signal: AbortSignal;
  /** Called before the first container may exist. */
  readonly onCreating: () => void;
  /** Called with what a slow start is waiting for. */
  readonly onDelay: (reason: string) => void;
  /** Called if the engine's disk or memory is about to run out, during the start or later. */
  readonly onShortage: (error: ShortageError) => void;
}

/** The parts of a cluster that exist once it has started. */
export interface RunningCluster extends Network {
  readonly project: Pick<PreparedProject, 'createNode' | 'helper'>;
  readonly observer: Observer;
  readonly load: EngineLoad;
  /** The version of the engine's kernel. */
  readonly kernel: string;
  readonly portWatch: PortWatch;
  /** Services that have a restart policy. */
  readonly restarting: ReadonlySet<string>;
  readonly hosts: readonly ServiceHost[];
  /** The services that are no nodes, if they have a fast clock. */
  readonly fastOthers: readonly string[];
  /** Null if all clocks stay true. */
  readonly clocks: ClusterClocks | null;
  /** Empty if no fault needs crash points. */
  readonly listeners: ReadonlyMap<NodeId, Listener>;
  /** The nodes' addresses on routes that no fault touches. */
  readonly control: ReadonlyMap<NodeId, NodeAddress>;
  /** Null if the power will not be cut. */
  readonly disks: Disks | null;
  readonly copies: readonly CopiedPath[];
  inspect(node: NodeId): NodeFacts;
}

/**
 * Starts the network, then the nodes, and waits until all nodes answer.
 *
 * @throws UsageError if the system cannot be tested
 * @throws HarnessError if something fails; some containers may exist nevertheless
 */
export async function startCluster(
  parts: ClusterParts,
  hooks: StartHooks,
): Promise<RunningCluster> {
  const { layout, processes, clients } = parts;
  const { signal, onOpened } = hooks;
  await engineVersion();
  const kernel = await inspectKernel();
  if (parts.mayPause) await parts.obstacles.attempt(['pause'], () => retryProbe(tryPause));
  hooks.onCreating();
  const project = await prepareProject(parts, hooks);
  const { disks, copies } = project;
  signal.throwIfAborted();
  watchProject(parts, project, hooks);
  const ours = [TOXIPROXY_SERVICE, ...project.hosts.map(({ holder }) => holder)];
  await startServices(project, ours, signal);
  const network = await startNetwork(
    layout,
    project,
    hooks,
    listCgroupOptions(kernel.hasOldCgroups),
  );
  const reserves = new Reserves(network.holders.sidecar, disks?.devices ?? [], hooks.onShortage);
  onOpened(() => reserves.close());
  processes.beforeJudging = () => reserves.measure();
  await reserves.measure();
  signal.throwIfAborted();
  const load = new EngineLoad(network.holders.sidecar);
  onOpened(() => load.close());
  const { gateway } = network;
  if (gateway !== null) {
    onOpened(() => gateway.close());
    clients.joinCluster?.(gateway.getAccess('control'), copies.keyPrefix);
  }
  const portWatch = await watchPorts(parts, network, hooks);
  const listeners = await startRelays(layout, hooks);
  const sources = { ...parts, services: layout.services, portWatch, listeners };
  const clocks = layout.hasClocks ? new ClusterClocks(network.holders) : null;
  const fastOthers = listFastOthers(project, layout);
  if (layout.speed > 1) await clocks?.speedUp(layout.speed, fastOthers);
  await startAll(project, layout, sources, signal);
  await processes.waitForFirstStarts();
  const control = controlAddresses(layout, network);
  const probe = makeProbe(parts, network, portWatch, clocks, listeners);
  const observer = new Observer({ ...parts, probe, control, hasFastClocks: layout.speed > 1 });
  const { restarting } = project;
  const starting = { ...sources, restarting, observer };
  await setUpStore(parts, starting, control, signal);
  await prepareForFaults(parts, listeners, disks);
  portWatch.onStarted();
  return {
    ...network,
    project,
    load,
    kernel: kernel.version,
    observer,
    portWatch,
    restarting,
    hosts: project.hosts,
    fastOthers,
    clocks,
    listeners,
    control,
    disks,
    copies: copies.paths,
    inspect: (node) => inspectNode(starting, node),
  };
}

function watchProject(
  { layout, containers, processes }: ClusterParts,
  project: PreparedProject,
  { onOpened, onFailure }: StartHooks,
): void {
  const onEnd = () => onFailure(new HarnessError('the Docker engine stopped during the run'));
  onOpened(watchContainers(layout.runId, (event) => processes.handle(event), onEnd));
  containers.hooks = new Map(
    [...layout.services].map(([node, name]) => [node, project.services[name] ?? {}]),
  );
}

/** Opens the peer ports that the user has listed, and watches on which ports the nodes listen. */
async function watchPorts(
  { definition, layout, processes }: ClusterParts,
  network: Network,
  { onOpened, onFailure }: StartHooks,
): Promise<PortWatch> {
  const { peerPorts = [] } = definition;
  for (const node of layout.nodes) await network.links.openPorts(node, peerPorts);
  const countStarts = (node: NodeId) => processes.starts(node);
  const portWatch = new PortWatch({ ...network, peerPorts, countStarts });
  onOpened(() => portWatch.stop());
  portWatch.run().catch((error) => onFailure(new HarnessError(messageOf(error))));
  return portWatch;
}

function startAll(
  project: PreparedProject,
  layout: ClusterLayout,
  sources: NodeSources,
  signal: AbortSignal,
): Promise<void> {
  const { processes } = sources;
  return startServices(project, [], signal).catch(async (error) => {
    // The compose tool may name only a service that waited for the one that died.
    const dead = layout.nodes.find(
      (node) => processes.lastExitCode(node) && processes.state(node) === 'down',
    );
    if (dead === undefined || signal.aborted) throw error;
    await restartWithoutListener(sources, dead);
    await startAll(project, layout, sources, signal);
  });
}

async function setUpStore(
  { definition, layout, clients }: ClusterParts,
  starting: StartingNodes,
  control: RunningCluster['control'],
  signal: AbortSignal,
): Promise<void> {
  await waitForNodes(starting, 'isServing', signal);
  const served = [...control].flatMap(([node, address]) =>
    hasClients(definition, node) ? address : [],
  );
  const inspect = (node: NodeId) => inspectNode(starting, node);
  await clients.setUpStore?.(served, signal, { inspect: async () => layout.nodes.map(inspect) });
  await waitForNodes(starting, 'isAnswering', signal);
}

async function prepareForFaults(
  { layout, obstacles }: ClusterParts,
  listeners: ReadonlyMap<NodeId, Listener>,
  disks: Disks | null,
): Promise<void> {
  const { services } = layout;
  await obstacles.attempt(['crash-points'], () => checkListeners(listeners, services));
  // From now on, Docker must not restart nodes: a crashed node stays down until the fault ends.
  const nodes = layout.nodes.map((node) => nodeContainer(layout, node));
  await docker(['update', '--restart', 'no', ...nodes]);
  // Entrypoints rarely sync the files that they create. On a real machine, these have long reached
  // the disk.
  await disks?.sync(layout.speed);
}

/** Starts the relays for the nodes' crash points. They must run before the nodes start. */
async function startRelays(
  layout: ClusterLayout,
  { onOpened, onFailure }: StartHooks,
): Promise<ReadonlyMap<NodeId, Listener>> {
  const listeners = new Map<NodeId, Listener>();
  for (const [node, name] of layout.hasCrashPoints ? layout.services : []) {
    const exec = ['docker', 'exec', '--interactive', networkContainer(layout, node)] as const;
    const listener = new Listener(name, [...exec, RELAY], onFailure);
    onOpened(() => listener.close());
    listeners.set(node, listener);
  }
  await Promise.all([...listeners.values()].map((listener) => listener.update()));
  return listeners;
}

/** @throws UsageError if a node runs without its listener */
async function checkListeners(
  listeners: ReadonlyMap<NodeId, Listener>,
  services: ReadonlyMap<NodeId, string>,
): Promise<void> {
  for (const [node, listener] of listeners) {
    await listener.update();
    if (listener.obstacle === null) continue;
    throw new UsageError(
      `${services.get(node)} has no crash points, because ${listener.obstacle}.`,
    );
  }
}

function makeProbe(
  { definition, processes }: ClusterParts,
  { holders }: Network,
  portWatch: PortWatch,
  clocks: ClusterClocks | null,
  listeners: ReadonlyMap<NodeId, Listener>,
): NodeProbe {
  return {
    getState: (node) => {
      const state = processes.state(node);
      const port = getPort(definition, node);
      if (state === 'down') return state;
      const isOpen = port === null || portWatch.getPorts(node).open.has(port);
      return state === 'running' && isOpen ? 'listening' : 'silent';
    },
    countStarts: (node) => processes.starts(node),
    countTraffic: async (node) => {
      const { links, clients } = await holders.traffic(node);
      return { links, clients };
    },
    countAffectedCalls: (node) => listeners.get(node)?.affectedCalls,
    readClocks: async (node) => (await clocks?.read(node)) ?? null,
  };
}

/** The address of a node on a route from this machine. */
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

/** What is watched while nodes start. */
interface StartingNodes {
  readonly listeners: ReadonlyMap<NodeId, Listener>;
  readonly services: ReadonlyMap<NodeId, string>;
  readonly definition: Pick<ComposeProject, 'port' | 'roles' | 'timeouts'>;
  /** Services that Docker restarts when they exit. Some exit until their peers are reachable. */
  readonly restarting: ReadonlySet<string>;
  readonly processes: NodeProcesses;
  readonly containers: Containers;
  readonly portWatch: PortWatch;
  readonly observer: Observer;
  readonly clients: Pick<ClientFactory, 'leadsError'>;
}

/**
 * Waits until all nodes serve clients, or until they also answer the questions of the user's
 * client, which may need what `setup` creates.
 *
 * @throws UsageError if a node serves clients on another port or address
 * @throws HarnessError with the end of the node's log, if a node exits or does not answer in time
 */
async function waitForNodes(
  starting: StartingNodes,
  need: 'isServing' | 'isAnswering',
  signal: AbortSignal,
): Promise<void> {
  const { services, observer, definition } = starting;
  const beganMs = performance.now();
  const limitMs = Math.max(MIN_START_TIMEOUT_MS, definition.timeouts?.startMs ?? 0);
  using wait = beginWait('the nodes to start', REAL_MACHINE, limitMs);
  const haveStarted = async () => {
    signal.throwIfAborted();
    const answers = await Promise.all([...services.keys()].map((node) => observer.ask(node)));
    const silent = [...services.keys()].filter((_, i) => answers[i]?.[need] !== true);
    const [first] = silent;
    if (first === undefined) return true;
    wait.note(describeSilence(starting, first));
    for (const node of silent) await checkNode(starting, node, performance.now() - beganMs);
    return false;
  };
  // `checkNode` throws when a node's time is over.
  await poll(haveStarted, { time: REAL_MACHINE, pauseMs: POLL_MS });
}

type NodeSources = Pick<
  StartingNodes,
  'listeners' | 'services' | 'definition' | 'processes' | 'portWatch' | 'containers'
>;

/** What Docker and the kernel know about a node. */
function inspectNode(
  { services, definition, processes, portWatch }: NodeSources,
  node: NodeId,
): NodeFacts {
  const name = services.get(node) ?? '';
  const port = getPort(definition, node);
  if (processes.state(node) === 'down')
    return { name, port, exitCode: processes.lastExitCode(node) };
  const { open, local } = portWatch.getPorts(node);
  return { name, port, ports: { open: [...open], local: [...local] } };
}

/** Throws an error if the node will never answer. */
async function checkNode(starting: StartingNodes, node: NodeId, waitedMs: number): Promise<void> {
  const { definition, restarting, processes, containers, clients, listeners } = starting;
  const facts = { ...inspectNode(starting, node), error: clients.leadsError };
  const { name, port, ports: { open, local } = { open: [], local: [] } } = facts;
  const advice = advise(facts, 'start');
  if (processes.lastExitCode(node) === LOADER_EXIT_CODE) await refuseOwnLibrary(starting, node);
  if (processes.state(node) === 'down' && !restarting.has(name))
    return await restartWithoutListener(starting, node);
  const hasWaited = (leastMs: number) =>
    waitedMs > Math.max(leastMs, definition.timeouts?.startMs ?? 0);
  const problem = `after ${Math.floor(waitedMs / 1000)} s, ${describeSilence(starting, node)}.${advice}`;
  if (typeof port === 'number' && !open.includes(port)) {
    if (local.includes(port) && hasWaited(LOCAL_PORT_TIMEOUT_MS)) throw new UsageError(problem);
    if (open.length > 0 && hasWaited(OTHER_PORT_TIMEOUT_MS)) throw new UsageError(problem);
  }
  if (hasWaited(MIN_START_TIMEOUT_MS)) {
    // Docker restarts it, and some stores exit until their peers are there, so no exit is a test.
    const mayLackRights = listeners.has(node) && processes.lastExitCode(node) !== undefined;
    const hint = mayLackRights ? ` It ran with crash points. ${NO_NEW_RIGHTS}.` : '';
    throw new HarnessError(`${problem}${hint} ${await containers.describeLog(node)}`);
  }
}

/**
 * Only another start can show whether a node has exited because of its listener. One exit may be
 * chance, so the node keeps its listener for its second start.
 *
 * @throws HarnessError with the end of the node's log, if it had none
 */
async function restartWithoutListener(sources: NodeSources, node: NodeId): Promise<void> {
  const listener = sources.listeners.get(node);
  await listener?.update();
  if (listener?.obstacle === null) {
    if (sources.processes.starts(node) > 1)
      await listener.switchOff(
        `it exited with our listener, and started without it. ${NO_NEW_RIGHTS}`,
      );
    return await sources.processes.start(node);
  }
  const facts = inspectNode(sources, node);
  const how = facts.exitCode === undefined ? '' : `, with code ${facts.exitCode}`;
  const log = await sources.containers.describeLog(node);
  throw new HarnessError(
    `${facts.name} exited while it was starting${how}.${advise(facts, 'start')} ${log}`,
  );
}

/** No restart helps a node that cannot load our library, and its store is not to blame. */
async function refuseOwnLibrary(
  { services, containers }: NodeSources,
  node: NodeId,
): Promise<void> {
  const line = (await containers.readLog(node)).findLast((line) =>
    line.includes(`${CLOCK_FOLDER}/clock.so`),
  );
  if (line === undefined) return;
  throw new HarnessError(
    `splitbrain's library for clock skew keeps ${services.get(node)} from starting: ${line}. This is no fault of the store. Choose other faults than skew, and please report it.`,
  );
}

function describeSilence(starting: StartingNodes, node: NodeId): string {
  return describeNode({ ...inspectNode(starting, node), error: starting.clients.leadsError });
}
