import { hostname, networkInterfaces } from 'node:os';
import type { NodeAddress, PublishedPort } from '../../../contract/client-factory.ts';
import { isNameOf, type Router, withRouter } from './driver/names.ts';
import type { ClusterNode, Connection, UserClient } from './user-client.ts';

const LOOPBACK = /^((.+\.)?localhost\.?|127\.[\d.]+|0\.0\.0\.0|[0:]*:[01]?)$/i;
const METHODS = ['read', 'write', 'cas', 'transact', 'perform', 'close'] as const;
/** A client may open any number of addresses, and the verdict stores them. */
const MAX_ADDRESSES = 20;

/**
 * Keeps a JavaScript client away from the ports that the compose file publishes. A run publishes
 * none of them, so whatever listens there is something else, such as the user's own copy of the store.
 */
export class AddressGuard {
  published: readonly PublishedPort[] = [];
  /** What the client tried besides the addresses that it was given: hosts by `host:port`. */
  readonly others: Map<string, string> = new Map();
  /** Why connections were refused, in a sentence each. */
  readonly refusals: Set<string> = new Set();
  readonly #nodes: readonly string[];
  readonly #given = new Set<string>();

  constructor(nodes: readonly string[]) {
    this.#nodes = nodes;
  }

  /** The same client, with all its connections under this guard. */
  protect(client: UserClient): UserClient {
    const { name, raftEvent, close, connect, connectCluster, ...questions } = client;
    const guardConnection = (connection: Connection) => {
      if (typeof connection !== 'object' || connection === null) return connection;
      const methods = METHODS.filter((one) => connection[one] !== undefined);
      return this.#guardMethods(connection, methods);
    };
    const open = this.#guardMethods(client, ['connect', 'connectCluster']);
    return {
      ...this.#guardMethods(client, ['name', 'raftEvent', ...Object.keys(questions)]),
      ...(connect && {
        connect: async (to) => guardConnection((await open.connect?.(to)) as Connection),
      }),
      ...(connectCluster && {
        connectCluster: async (to) =>
          guardConnection((await open.connectCluster?.(to)) as Connection),
      }),
      close: () => client.close(),
    };
  }

  #guardMethods<T extends object>(target: T, names: readonly string[]): T {
    const guard = (method: unknown) => {
      if (typeof method !== 'function') return method;
      return (...args: unknown[]) => {
        this.#allow(args[0]);
        return withRouter(this.#route, () => Reflect.apply(method, target, args));
      };
    };
    return Object.fromEntries(names.map((name) => [name, guard(Reflect.get(target, name))])) as T;
  }

  /** Notes the addresses in the options that a function of the client gets. */
  #allow(options: unknown): void {
    const given = (options ?? {}) as Partial<
      NodeAddress & { leader: NodeAddress; nodes: NodeAddress[] }
    >;
    for (const one of [given, given.leader, ...(given.nodes ?? [])]) {
      if (one?.host !== undefined) this.#given.add(formatAddress(one.host, one.port ?? 0));
    }
  }

  readonly #route: Router = (host, port, nodes) => {
    const address = formatAddress(host, port);
    if (this.#given.has(LOOPBACK.test(host) ? `127.0.0.1:${port}` : address)) return undefined;
    const onPort = this.published.filter((one) => one.port === port);
    if (onPort.length === 0 || !this.#isThisMachine(host)) {
      if (this.others.size < MAX_ADDRESSES) this.others.set(address, host);
      return undefined;
    }
    const exact = onPort.filter((one) => one.address === host.replace(/^localhost$/, '127.0.0.1'));
    const found = choosePublished(exact.length > 0 ? exact : onPort, nodes);
    if (typeof found !== 'string') return found;
    const refusal = `splitbrain refused ${address}, which the compose file publishes for ${found}`;
    this.refusals.add(refusal);
    return refusal;
  };

  /** Users add the names of nodes to `/etc/hosts`, to reach their own copy. */
  #isThisMachine(host: string): boolean {
    if (LOOPBACK.test(host) || host === 'host.docker.internal') return true;
    if ([hostname(), ...this.#nodes].some((name) => isNameOf(name, host))) return true;
    return Object.values(networkInterfaces()).some((all) =>
      all?.some((one) => one.address === host),
    );
  }
}

/** The node that a published port stands for, or why there is none and what to do. */
function choosePublished(
  published: readonly PublishedPort[],
  nodes: readonly ClusterNode[],
): ClusterNode | string {
  const targets = [...new Set(published.map(({ service, target }) => `${service}:${target}`))];
  const named = targets.join(' and ');
  if (nodes.length === 0) {
    return `${named}. Use the host and port that the function gets, or export connectCluster`;
  }
  if (targets.length > 1) return `${named}. Let the nodes advertise their names`;
  const node = nodes.find(({ advertised }) => advertised === named);
  return node ?? `${named}. Clients can reach only the nodes, on the port in splitbrain.yaml`;
}

function formatAddress(host: string, port: number): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}
