import { connect } from 'node:net';
import { HarnessError } from '../../../base/errors.ts';
import { openRelay, type Relay } from '../../../base/relay.ts';
import type { ClusterAccess, ClusterDescription } from '../../../contract/cluster-description.ts';
import type { ClientHost, NodeId } from '../../../contract/system.ts';
import type { Links } from './links.ts';
import type { Onward } from './loopback-ports.ts';

export const GATEWAY_PORT = 8475;

/** Reads `address:port` in 21 characters from each connection, and passes the rest on to there. */
export const GATEWAY_PROGRAM: string = `const net = require('node:net');
net.createServer({ noDelay: true }, (client) => {
  client.on('error', () => {}).on('readable', function begin() {
    const header = client.read(21);
    if (header === null) return;
    const [host, port] = String(header).trim().split(':');
    if (!net.isIPv4(host) || !(port > 0 && port < 65536)) return client.destroy();
    const service = net.connect({ host, port: Number(port), noDelay: true }).on('error', () => client.destroy());
    client.off('readable', begin).on('close', () => service.destroySoon()).pipe(service).pipe(client);
  });
}).listen(${GATEWAY_PORT}, '0.0.0.0');`;

/** How to reach an `address:port` of the run's network through the gateway's published port. */
export function routeThroughGateway(port: number, destination: string): Required<Onward> {
  return { host: '127.0.0.1', port, header: destination.padEnd(21) };
}

/** What is needed to reach the services of a running cluster. */
export interface GatewayOptions {
  readonly description: ClusterDescription;
  /** Where its port is published on this machine. */
  readonly port: number;
  /** Service names by node. */
  readonly nodes: ReadonlyMap<NodeId, string>;
  readonly links: Pick<Links, 'openFromMachine'>;
}

/**
 * Leads the user's client to any port of any service. Docker publishes ports only when it creates a
 * container, and nobody knows then which ones a client will need. So they share the one port of a
 * program in the sidecar. Connections to a node go on through Toxiproxy, where faults apply.
 */
export class Gateway {
  /** What client hosts have sent to services that are not nodes. Nodes count their own requests. */
  otherRequests = 0;
  readonly #options: GatewayOptions;
  readonly #accesses = new Map<string, ClusterAccess>();
  readonly #relays = new Map<string, Promise<Relay>>();
  #isClosed = false;

  constructor(options: GatewayOptions) {
    this.#options = options;
  }

  /** The same object for each call with the same host. No fault touches the links of `control`. */
  getAccess(from: ClientHost | 'control'): ClusterAccess {
    const access = this.#accesses.get(from) ?? {
      ...this.#options.description,
      openLink: (service, port) => {
        const key = `${from} ${service}:${port}`;
        const relay = this.#relays.get(key) ?? this.#open(from, service, port);
        this.#relays.set(key, relay);
        return relay;
      },
    };
    this.#accesses.set(from, access);
    return access;
  }

  close(): void {
    this.#isClosed = true;
    for (const relay of this.#relays.values()) relay.then(({ close }) => close()).catch(() => {});
    this.#relays.clear();
  }

  async #open(from: ClientHost | 'control', service: string, port: number): Promise<Relay> {
    if (this.#isClosed) throw new HarnessError('the cluster has stopped');
    const { description, nodes, links } = this.#options;
    const [node] = [...nodes].find(([, name]) => name === service) ?? [];
    const destination =
      node === undefined
        ? `${description.services.find(({ name }) => name === service)?.addresses.at(-1)}:${port}`
        : await links.openFromMachine(from, node, port);
    const { header, ...gateway } = routeThroughGateway(this.#options.port, destination);
    const connectOnward = () => {
      const socket = connect({ ...gateway, noDelay: true });
      socket.write(header);
      return socket;
    };
    return await openRelay(connectOnward, () => {
      if (node === undefined && from !== 'control') this.otherRequests += 1;
    });
  }
}
