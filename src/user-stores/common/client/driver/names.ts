import { AsyncLocalStorage } from 'node:async_hooks';
import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';
import { isIP } from 'node:net';
import { bypassProxy } from '../../../../base/bypass-proxy.ts';
import type { ClusterAccess, KnownService } from '../../../../contract/cluster-description.ts';
import { isNameOf, isThisMachine } from '../guard/hosts.ts';
import { type ConnectionRoute, type SocketTarget, scopes } from '../guard/scope.ts';
import { interceptSockets, systemLookup } from '../guard/sockets.ts';
import type { ClusterNode } from '../user-client.ts';
import { type PoolUser, separateAgents, separateFetch } from './pools.ts';

/**
 * Clients connect to the names and addresses that nodes advertise, which only the cluster's own
 * network knows. So these are translated when a socket connects, for each host to its own links.
 */

/** The cluster as one host reaches it. */
interface Names extends PoolUser {
  /** Those that a driver was given. None for the functions of a client that get one node. */
  readonly nodes: readonly ClusterNode[];
  readonly services: readonly KnownService[];
  readonly access: ClusterAccess | undefined;
}

/**
 * Lookups are answered from a reserved range that leads nowhere (RFC 1112), unlike 127.0.0.0/8. The
 * last byte is the service. The others differ by driver, because grpc-js pools connections by
 * address.
 */
const ANSWER = /^253\.\d+\.\d+\.(\d+)$/;

/** Follows a driver into its timers and callbacks, so that each keeps the links of its host. */
const reachable = new AsyncLocalStorage<Names | undefined>();
const known = new WeakMap<object, Names>();
const findNames = () => reachable.getStore();
let drivers = 0;
let isInstalled = false;

/**
 * Lets `action`, and all that it starts, reach these nodes by their advertised names, and with
 * `access` every service by all its names and addresses. Only calls with the same array, or without
 * nodes with the same access, share pooled connections.
 */
export function withNames<T>(
  nodes: readonly ClusterNode[],
  action: () => T,
  access?: ClusterAccess,
): T {
  const key = nodes.length > 0 ? nodes : access;
  if (key === undefined) return action();
  installTranslation();
  separateFetch(findNames);
  const names = known.get(key) ?? createNames(nodes, access);
  known.set(key, names);
  return names.run(action);
}

function createNames(nodes: readonly ClusterNode[], access: ClusterAccess | undefined): Names {
  const services =
    access?.services ?? nodes.map(({ name }) => ({ name, names: [name], addresses: [] }));
  // The client may have set a proxy since it was loaded, for example from a `.env` file.
  bypassProxy(services.flatMap(({ names, addresses }) => [...names, ...addresses]));
  const names: Names = {
    nodes,
    services,
    access,
    id: ++drivers,
    run: (inner) => reachable.run(names, inner),
    mayBeNode: (host) =>
      findServices(names, host).length > 0 || (nodes.length > 0 && isThisMachine(host)),
  };
  return names;
}

/** Call this before a driver is loaded, because some keep the `lookup` that they find then. */
export function installTranslation(): void {
  if (isInstalled) return;
  isInstalled = true;
  // Node would connect to our answer for the name of a node without asking `route` again.
  interceptSockets(route, (host, ...rest) =>
    (findAnswer(host) === undefined ? dns.lookup : systemLookup)(host, ...rest),
  );
  separateAgents(findNames);
  answerLookups();
  syncBuiltinESMExports();
}

/** The services that a host stands for, the best match first. */
function findServices({ nodes, services }: Names, host: string): readonly KnownService[] {
  const answered = services[Number(ANSWER.exec(host)?.[1]) - 1];
  if (answered !== undefined) return [answered];
  const wanted = host.toLowerCase().replace(/\.$/, '');
  const isNode = (name: string) => nodes.some((node) => node.name === name);
  return [
    ...services.filter(({ name }) => name.toLowerCase() === wanted),
    // Docker may have given one service the address that another has as its fixed one.
    ...services.filter(({ addresses }) => addresses[0] === wanted),
    ...services.filter(({ names, addresses }) =>
      [...names, ...addresses].some((name) => name.toLowerCase() === wanted),
    ),
    // The services `db` and `db.b` both match the host `db.b.test`.
    ...services
      .filter(({ name }) => isNode(name) && isIP(host) === 0 && isNameOf(name, host))
      .sort((a, b) => b.name.length - a.name.length),
  ];
}

function route(target: SocketTarget): ConnectionRoute | undefined {
  const scope = scopes.getStore();
  const names = findNames();
  if (target.protocol !== 'tcp' || names === undefined) return scope?.route(target);
  const { port } = target;
  const { nodes, access } = names;
  const address = target.host.replace(/^::ffff:(?=\d+\.)/i, '');
  const [service] = findServices(names, address);
  // With the names in `/etc/hosts`, users reach their own copy by name and published port.
  const published = access?.ownCopy.ports.find(
    (other) => other.service === service?.name && other.port === port && other.protocol !== 'udp',
  );
  const link =
    service &&
    (findGivenLink(names, service.name, port) ??
      findLink(names, service.name, published?.target ?? port));
  if (link !== undefined) return link;
  if (service === undefined || !ANSWER.test(address)) {
    const toPublished = nodes.length > 0 ? findLink.bind(null, names) : undefined;
    return scope?.route({ ...target, host: address }, toPublished) ?? { type: 'outside' };
  }
  // Our answer leads nowhere. This is only so that the attempt is recorded.
  const found = scope?.route({ ...target, host: service.name });
  if (found?.type === 'undecided') void found.check(async () => []).catch(() => {});
  const given = nodes.find(({ name }) => name === service.name)?.advertised;
  const reason = `splitbrain refused ${service.name}:${port}: clients can reach only ${given}`;
  return found?.type === 'refused' ? found : { type: 'refused', reason };
}

function findGivenLink(
  { nodes }: Names,
  service: string,
  port: number,
): ConnectionRoute | undefined {
  const node = nodes.find(({ advertised }) => advertised === `${service}:${port}`);
  return node && { type: 'link', host: node.host, port: node.port };
}

function findLink(names: Names, service: string, port: number): ConnectionRoute | undefined {
  const given = findGivenLink(names, service, port);
  const { access } = names;
  if (given !== undefined || !access?.services.some(({ name }) => name === service)) return given;
  // What it takes to open a link is not the client's doing.
  const open = () => reachable.run(undefined, () => access.openLink(service, port));
  return { type: 'opening', link: scopes.run(undefined, open) };
}

function findAnswer(host: unknown, options?: unknown): LookupAddress | LookupAddress[] | undefined {
  const names = findNames();
  if (names === undefined || typeof host !== 'string' || isIP(host) !== 0) return undefined;
  const [service] = findServices(names, host);
  if (service === undefined) return undefined;
  const { family, all } = (
    typeof options === 'number' ? { family: options } : (options ?? {})
  ) as LookupOptions;
  const { id, services } = names;
  const address = `253.${(id >> 8) & 255}.${id & 255}.${services.indexOf(service) + 1}`;
  const isV6 = family === 6 || family === 'IPv6';
  const answer = isV6 ? { address: `::ffff:${address}`, family: 6 } : { address, family: 4 };
  return all ? [answer] : answer;
}

function answerLookups(): void {
  const lookup = (...args: unknown[]) => {
    const answer = findAnswer(args[0], args[1]);
    const done = args.at(-1);
    if (answer === undefined || typeof done !== 'function') {
      return Reflect.apply(systemLookup, dns, args);
    }
    const results = Array.isArray(answer) ? [answer] : [answer.address, answer.family];
    process.nextTick(done, null, ...results);
    return {};
  };
  // `util.promisify` reads a hidden property of the function.
  Object.defineProperties(lookup, Object.getOwnPropertyDescriptors(systemLookup));
  Object.assign(dns, { lookup });
  const { lookup: promised } = dns.promises;
  Object.assign(dns.promises, {
    lookup: (...args: unknown[]) => {
      const answer = findAnswer(args[0], args[1]);
      return answer ? Promise.resolve(answer) : Reflect.apply(promised, dns.promises, args);
    },
  });
}
