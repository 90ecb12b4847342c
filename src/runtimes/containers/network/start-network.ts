import { setTimeout as sleep } from 'node:timers/promises';
import { HarnessError, messageOf } from '../../../base/errors.ts';
import type { ClusterDescription, KnownService } from '../../../contract/cluster-description.ts';
import type { Containers } from '../engine/containers.ts';
import { docker, tryDocker } from '../engine/docker-cli.ts';
import {
  gatewayContainer,
  nameServerContainer,
  nodeContainer,
  TOXIPROXY_API_PORT,
  toxiproxyContainer,
} from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import { formatRange, type Hosts } from '../project/hosts.ts';
import { Border, type BorderPolicy, type NameServer, runIn } from './border.ts';
import { type AttachedHost, type Bridge, takeFixedAddress } from './fixed-addresses.ts';
import { GATEWAY_PORT, Gateway } from './gateway.ts';
import { Holders } from './holders.ts';
import { Links } from './links.ts';
import { initialRules } from './rules.ts';
import { findCloggedPorts, openToxiproxyShell } from './send-queues.ts';
import { Toxics } from './toxics.ts';

/** An engine in a virtual machine may need seconds to forward a published port. */
export const PUBLISH_TIMEOUT_MS = 20_000;
const POLL_MS = 50;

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

/**
 * Gives all holders their addresses and their border, and routes the connections of nodes through
 * Toxiproxy. Its container and the holders must be running, but none of the user's services.
 *
 * @param onCreated called as soon as the holders exist. The caller must close them even if this
 * function fails
 * @throws HarnessError if that fails
 */
export async function startNetwork(
  layout: ClusterLayout,
  containers: Containers,
  project: Hosts & BorderPolicy,
  onCreated: (holders: Holders, border: Border) => void,
): Promise<Network> {
  const [{ bridge, nameServer }, published, entrance] = await Promise.all([
    inspectBridge(layout, project),
    containers.publishedPorts(toxiproxyContainer(layout)),
    layout.hasGateway ? containers.publishedPorts(gatewayContainer(layout)) : null,
  ]);
  const nodes = layout.nodes.map((node) => {
    const host = bridge.hosts.find(({ service }) => service === layout.services.get(node));
    const { address = '', fixedAddress = address } = host ?? {};
    return { node, address, knownAddress: fixedAddress };
  });
  const shell = await openToxiproxyShell(layout);
  const holders = new Holders(layout, nodes, shell);
  const border = new Border(bridge, project, nameServer);
  onCreated(holders, border);
  const toxics = new Toxics(`http://127.0.0.1:${published.get(TOXIPROXY_API_PORT)}`, () =>
    findCloggedPorts(shell),
  );
  await waitForToxiproxy(toxics);
  const { subnet } = project;
  await explainRules([
    ...setInitialRules(layout, holders),
    border.close().then(async () => {
      if (subnet === null) return;
      const take = (host: AttachedHost) =>
        runIn(host.container, takeFixedAddress(host, bridge, subnet));
      await Promise.all(bridge.hosts.map(take));
    }),
  ]);
  const links = new Links({
    toxics,
    toxiproxyAddress: bridge.toxiproxy,
    holders,
    isPaused: (node) => isPaused(nodeContainer(layout, node)),
  });
  await Promise.all([links.open(layout.published), shell.run('true')]);
  const ports = layout.published.map(({ name, proxyPort }): [string, number] => [
    name,
    published.get(proxyPort) ?? 0,
  ]);
  const description = { services: bridge.hosts.map(describeHost), ownCopy: project.ownCopy };
  const port = entrance?.get(GATEWAY_PORT);
  const gateway = port ? new Gateway({ description, port, nodes: layout.services, links }) : null;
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

/** Asks Docker which addresses it has chosen. */
async function inspectBridge(
  layout: ClusterLayout,
  { hosts, outside }: Hosts & BorderPolicy,
): Promise<{ readonly bridge: Bridge; readonly nameServer: NameServer | null }> {
  const container = nameServerContainer(layout);
  const names = [toxiproxyContainer(layout), ...hosts.map((host) => host.container)];
  if (outside !== undefined) names.push(container);
  const format =
    '{{range $name, $_ := .NetworkSettings.Networks}}{{.IPAddress}} {{.Gateway}} {{.IPPrefixLen}} {{$name}}{{end}}';
  const lines = (await docker(['inspect', '--format', format, ...names])).trim().split('\n');
  const [toxiproxy = '', ...addresses] = lines.map((line) => line.split(' ')[0] ?? '');
  const [, gateway = '', prefixLength, network = ''] = lines[0]?.split(' ') ?? [];
  const attached = hosts.map((host, i) => ({ ...host, network, address: addresses[i] ?? '' }));
  return {
    bridge: {
      range: formatRange(gateway, Number(prefixLength)),
      gateway,
      toxiproxy,
      hosts: attached,
    },
    nameServer: outside === undefined ? null : { container, address: addresses.at(-1) ?? '' },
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
    );
  }
}

async function waitForToxiproxy(toxics: Toxics): Promise<void> {
  const deadlineMs = performance.now() + PUBLISH_TIMEOUT_MS;
  while ((await toxics.version().catch(() => null)) === null) {
    if (performance.now() > deadlineMs) throw new HarnessError('Toxiproxy did not start');
    await sleep(POLL_MS);
  }
}
