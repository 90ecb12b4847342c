import { getPort } from '../../base/roles.ts';
import type { ClientHost, ClusterConfig, NodeId } from '../../contract/system.ts';
import type { ComposeProject, TraceFile } from './compose-project.ts';
import { controlProxyName, planLayout, proxyName, type RunLayout } from './engine/names.ts';

/**
 * How connections from one endpoint reach one port of a node, through a proxy of their own.
 * Toxiproxy listens on `proxyPort` and forwards to the same port of the node, where a rule
 * redirects them to the real port. So the node's kernel can tell who opened a connection.
 */
export interface Route {
  readonly name: string;
  readonly from: NodeId | ClientHost | 'control';
  readonly to: NodeId;
  /** The port on which the node really listens. */
  readonly port: number;
  readonly proxyPort: number;
}

/** Linux uses only lower ports for outgoing connections, so these are always free. */
export const FIRST_PROXY_PORT = 61_000;
export const LAST_PROXY_PORT = 65_535;

/** The names and ports of a cluster. They are known before anything exists. */
export interface ClusterLayout extends RunLayout {
  /** Service names by node. */
  readonly services: ReadonlyMap<NodeId, string>;
  /**
   * Routes from this machine: for each node one per client host, and one for control that no fault
   * touches.
   */
  readonly published: readonly Route[];
  /** How many times as fast the clocks of all services run. */
  readonly speed: number;
  /** Whether the run may skew clocks, or has a speed. */
  readonly hasClocks: boolean;
  /** Whether a listener watches the crash points of each node. */
  readonly hasCrashPoints: boolean;
  /** Whether nodes start through a launcher of ours, for one of these two. */
  readonly hasLauncher: boolean;
  /** Whether the run may cut the power. */
  readonly hasPowerCuts: boolean;
  /** Whether the client is the user's, which may need any port of any service. */
  readonly hasGateway: boolean;
  /** Null if nodes write none. */
  readonly trace: TraceFile | null;
}

/** Plans all routes of a cluster: between nodes, from clients, and for observation. */
export function planCluster(
  project: Omit<ComposeProject, 'name' | 'composeFile'>,
  config: Pick<
    ClusterConfig,
    'runId' | 'nodes' | 'clients' | 'clockProfiles' | 'powerCuts' | 'crashPoints' | 'speed'
  >,
  hasGateway = false,
): ClusterLayout {
  const { nodes: services, adminPort, trace } = project;
  const {
    runId,
    nodes,
    clients,
    clockProfiles,
    powerCuts,
    crashPoints = false,
    speed = 1,
  } = config;
  const hasClocks = speed > 1 || Object.values(clockProfiles).some((profile) => profile !== 'none');
  const layout = planLayout(runId, nodes, clients);
  const routes = nodes.flatMap((to) => {
    // Nobody connects to a node without a port, but faults of its links still need their routes.
    const port = getPort(project, to) ?? project.port;
    return [
      ...layout.clientHosts.map((from) => ({ name: proxyName(from, to), from, to, port })),
      { name: controlProxyName(to), from: 'control' as const, to, port: adminPort ?? port },
    ];
  });
  return {
    ...layout,
    services: new Map(nodes.map((node) => [node, services[node - 1] ?? ''])),
    hasPowerCuts: powerCuts,
    hasGateway,
    trace: trace ?? null,
    speed,
    hasClocks,
    hasCrashPoints: crashPoints,
    hasLauncher: hasClocks || crashPoints,
    published: routes.map((route, i) => ({ ...route, proxyPort: FIRST_PROXY_PORT + i })),
  };
}
