import { setTimeout as sleep } from 'node:timers/promises';
import { HarnessError, messageOf } from '../../../base/errors.ts';
import type { Containers } from '../engine/containers.ts';
import { docker } from '../engine/docker-cli.ts';
import { networkContainer, TOXIPROXY_API_PORT, toxiproxyContainer } from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import { Holders } from './holders.ts';
import { Links } from './links.ts';
import { initialRules } from './rules.ts';
import { Toxics } from './toxics.ts';

const API_TIMEOUT_MS = 20_000;
const POLL_MS = 50;

/** The running network of a cluster. */
export interface Network {
  readonly toxics: Toxics;
  readonly holders: Holders;
  readonly links: Links;
  /** The local ports at which the routes from this machine begin, by the name of the route. */
  readonly ports: ReadonlyMap<string, number>;
}

/**
 * Routes all connections through Toxiproxy. Its container and the holders must be running, but not
 * the nodes.
 *
 * @param onHolders called as soon as the holders exist. The caller must close them even if this
 * function fails
 * @throws HarnessError if that fails
 */
export async function startNetwork(
  layout: ClusterLayout,
  containers: Containers,
  onHolders: (holders: Holders) => void,
): Promise<Network> {
  const names = [
    toxiproxyContainer(layout),
    ...layout.nodes.map((node) => networkContainer(layout, node)),
  ];
  const format = '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}';
  const [inspected, published] = await Promise.all([
    docker(['inspect', '--format', format, ...names]),
    containers.publishedPorts(),
  ]);
  const [toxiproxyAddress = '', ...addresses] = inspected.trim().split('\n');
  const nodes = layout.nodes.map((node, i) => ({ node, address: addresses[i] ?? '' }));
  const holders = new Holders(layout, nodes);
  onHolders(holders);
  const toxics = new Toxics(`http://127.0.0.1:${published.get(TOXIPROXY_API_PORT)}`);
  await waitForToxiproxy(toxics);
  await setInitialRules(layout, holders);
  const links = new Links({ toxics, toxiproxyAddress, holders });
  await links.open(layout.published);
  const ports = layout.published.map(({ name, proxyPort }): [string, number] => [
    name,
    published.get(proxyPort) ?? 0,
  ]);
  return { toxics, holders, links, ports: new Map(ports) };
}

async function setInitialRules(layout: ClusterLayout, holders: Holders): Promise<void> {
  const setRules = layout.nodes.map((node) => {
    const peers = holders.nodes.filter((peer) => peer.node !== node);
    const fromHarness = layout.published.filter(({ to }) => to === node);
    return holders.setRules(node, initialRules(peers, fromHarness));
  });
  try {
    await Promise.all(setRules);
  } catch (error) {
    throw new HarnessError(
      `cannot route connections through Toxiproxy: ${messageOf(error)}. The Linux kernel under Docker needs ` +
        'nftables with NAT (modules nft_nat and nft_redir).',
    );
  }
}

async function waitForToxiproxy(toxics: Toxics): Promise<void> {
  const deadlineMs = performance.now() + API_TIMEOUT_MS;
  while ((await toxics.version().catch(() => null)) === null) {
    if (performance.now() > deadlineMs) throw new HarnessError('Toxiproxy did not start');
    await sleep(POLL_MS);
  }
}
