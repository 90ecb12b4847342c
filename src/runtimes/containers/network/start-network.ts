import { existsSync } from 'node:fs';
import { HarnessError, messageOf } from '../../../base/errors.ts';
import { REAL_MACHINE } from '../../../base/machine.ts';
import { poll } from '../../../base/waits.ts';
import type { ClusterDescription, KnownService } from '../../../contract/cluster-description.ts';
import { docker, tryDocker } from '../engine/docker-cli.ts';
import { nodeContainer, TOXIPROXY_API_PORT, toxiproxyContainer } from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import { formatRange, type Hosts } from '../project/hosts.ts';
import { NAME_SERVER_PROGRAM } from '../project/name-server.ts';
import { Border, type BorderPolicy } from './border.ts';
import { type AttachedHost, takeFixedAddress } from './fixed-addresses.ts';
import { GATEWAY_PORT, GATEWAY_PROGRAM, Gateway, routeThroughGateway } from './gateway.ts';
import { Holders } from './holders.ts';
import { Links } from './links.ts';
import { openLoopbackPorts } from './loopback-ports.ts';
import { initialRules } from './rules.ts';
import { openSidecar, type SidecarOptions, startPrograms } from './sidecar.ts';
import { findCloggedPorts } from './sockets.ts';
import { Toxics } from './toxics.ts';

/** An engine in a virtual machine may need seconds to forward a published port. */
export const PUBLISH_TIMEOUT_MS = 20_000;

/** The running network of a cluster. */
export interface Network {
  readonly description: ClusterDescription;
  /** Null unless the client is the user's. The caller must close it. */
  readonly gateway: Gateway | null;
  readonly toxics: Toxics;
  readonly holders: Holders;
  readonly links: Links;
  /** The local ports at which the routes from this machine begin, by the name of the route. */
  readonly ports: ReadonlyMap<string, number>;
}

/** How the start of a network reports to its owner. */
export interface NetworkHooks {
  /** Called for everything that must be closed at the end, even if the start fails. */
  readonly onOpened: (close: () => void) => void;
  /** Called before any of the user's services starts. The holders must be closed last. */
  readonly onNetwork: (holders: Holders, border: Border) => void;
  /** Called if the cluster breaks later. */
  readonly onFailure: (error: Error) => void;
}

/**
 * Gives all holders their addresses and their border, and routes the connections of nodes through
 * Toxiproxy. Its container and the holders must be running, but none of the user's services.
 *
 * @param sidecarOptions more options of `docker run` for the sidecar
 * @throws HarnessError if that fails
 */
export async function startNetwork(
  layout: ClusterLayout,
  project: Hosts & BorderPolicy & { readonly helper: SidecarOptions },
  { onNetwork, onOpened, onFailure }: NetworkHooks,
  sidecarOptions: readonly string[],
): Promise<Network> {
  const { bridge, published, isLocal } = await inspectBridge(layout, project);
  const nodes = layout.nodes.map((node) => {
    const host = bridge.hosts.find(({ service }) => service === layout.services.get(node));
    const { address = '', fixedAddress = address } = host ?? {};
    return { node, address, knownAddress: fixedAddress };
  });
  const sidecar = openSidecar(layout, project.helper, sidecarOptions);
  const holders = new Holders(layout, nodes, sidecar);
  const border = new Border(bridge, project, holders);
  onNetwork(holders, border);
  const toxics = new Toxics(
    `http://127.0.0.1:${published.get(TOXIPROXY_API_PORT)}`,
    (hasAnyBacklog) => findCloggedPorts(sidecar, hasAnyBacklog),
  );
  const links = new Links({
    toxics,
    toxiproxyAddress: bridge.toxiproxy,
    holders,
    isPaused: (node) => isPaused(nodeContainer(layout, node)),
  });
  const programs = [
    ...(project.outside === undefined ? [] : [NAME_SERVER_PROGRAM]),
    ...(layout.hasGateway || !isLocal ? [GATEWAY_PROGRAM] : []),
  ];
  const { subnet } = project;
  const takeFixedAddresses = async () => {
    if (subnet === null) return;
    const take = (host: AttachedHost) =>
      holders.runIn(host.container, takeFixedAddress(host, bridge, subnet));
    await Promise.all(bridge.hosts.map(take));
  };
  const steps = [
    startPrograms(sidecar, programs),
    waitForToxiproxy(toxics).then(() => links.open(layout.published)),
    explainRules([...setInitialRules(layout, holders), border.close().then(takeFixedAddresses)]),
  ];
  // After a failure, no step may still create a container while the cluster is removed.
  await Promise.all(steps).finally(() => Promise.allSettled(steps));
  const port = published.get(GATEWAY_PORT) ?? 0;
  const destinations = layout.published.map(({ proxyPort }) =>
    isLocal
      ? { host: bridge.toxiproxy, port: proxyPort }
      : routeThroughGateway(port, `${bridge.toxiproxy}:${proxyPort}`),
  );
  const loopbackPorts = await openLoopbackPorts(destinations, onFailure);
  onOpened(loopbackPorts.close);
  const ports = layout.published.map(({ name }, i) => [name, loopbackPorts.ports[i] ?? 0] as const);
  const description = { services: bridge.hosts.map(describeHost), ownCopy: project.ownCopy };
  const gateway = layout.hasGateway
    ? new Gateway({ description, port, nodes: layout.services, links })
    : null;
  return { description, gateway, toxics, holders, links, ports: new Map(ports) };
}

async function isPaused(container: string): Promise<boolean> {
  const { stdout } = await tryDocker(['inspect', '--format', '{{.State.Paused}}', container]);
  return stdout.trim() === 'true';
}

/** Adds what Docker has given a service in this run. A reverse lookup shows its holder's name. */
function describeHost(host: AttachedHost): KnownService {
  const { service, names, container, fixedAddress, address, network } = host;
  return {
    name: service,
    names: [...names, container, `${container}.${network}`],
    addresses: fixedAddress === undefined ? [address] : [fixedAddress, address],
  };
}

/** The network of a container, as `docker inspect` prints it. */
interface NetworkSettings {
  readonly Ports: Record<string, readonly { HostPort: string }[] | null> | null;
  readonly Networks: Record<
    string,
    { NetworkID: string; IPAddress: string; Gateway: string; IPPrefixLen: number }
  >;
}

/**
 * Asks Docker which addresses it has chosen, and which port of this machine for each of
 * Toxiproxy's.
 */
async function inspectBridge(layout: ClusterLayout, { hosts }: Hosts) {
  const names = [toxiproxyContainer(layout), ...hosts.map((host) => host.container)];
  const lines = await docker(['inspect', '--format', '{{json .NetworkSettings}}', ...names]);
  const [own, ...others] = lines.split('\n').map((line): NetworkSettings => JSON.parse(line));
  const [network = ''] = Object.keys(own?.Networks ?? {});
  const {
    IPAddress: toxiproxy = '',
    Gateway: gateway = '',
    IPPrefixLen = 0,
    NetworkID = '',
  } = own?.Networks[network] ?? {};
  const attached = hosts.map((host, i) => {
    return { ...host, network, address: others[i]?.Networks[network]?.IPAddress ?? '' };
  });
  const ports = Object.entries(own?.Ports ?? {}).map(
    ([inside, outside]) => [Number.parseInt(inside, 10), Number(outside?.[0]?.HostPort)] as const,
  );
  return {
    bridge: { range: formatRange(gateway, IPPrefixLen), gateway, toxiproxy, hosts: attached },
    published: new Map(ports),
    // If the engine is rootless or in a virtual machine, the bridge's addresses mean something else
    // here.
    isLocal: existsSync(`/proc/sys/net/ipv4/conf/br-${NetworkID.slice(0, 12)}`),
  };
}

function setInitialRules(layout: ClusterLayout, holders: Holders): Promise<void>[] {
  return layout.nodes.map((node) => {
    const peers = holders.nodes.filter((peer) => peer.node !== node);
    const fromHarness = layout.published.filter(({ to }) => to === node);
    return holders.setRules(node, initialRules(peers, fromHarness));
  });
}

/** Waits for changes of firewall rules. If one fails, the error says what the kernel needs. */
export async function explainRules(changes: readonly Promise<unknown>[]): Promise<void> {
  try {
    await Promise.all(changes);
  } catch (error) {
    throw new HarnessError(
      `cannot route connections through Toxiproxy: ${messageOf(error)}. The Linux kernel under Docker needs ` +
        'nftables with NAT (modules nft_nat and nft_redir).',
      { cause: error },
    );
  }
}

async function waitForToxiproxy(toxics: Toxics): Promise<void> {
  const answers = async () => (await toxics.version().catch(() => null)) !== null;
  if (await poll(answers, { time: REAL_MACHINE, limitMs: PUBLISH_TIMEOUT_MS })) return;
  throw new HarnessError('Toxiproxy did not start');
}
