import { AsyncLocalStorage } from 'node:async_hooks';
import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';
import { bypassProxy } from '../../../../base/bypass-proxy.ts';
import { isNameOf, isThisMachine } from '../guard/hosts.ts';
import { type Route, scopes, type Target } from '../guard/scope.ts';
import { interceptSockets, systemLookup } from '../guard/sockets.ts';
import type { ClusterNode } from '../user-client.ts';
import { type PoolUser, separateAgents, separateFetch } from './pools.ts';

/**
 * Drivers connect to the addresses that nodes advertise, which only the cluster's own network knows.
 * So these are translated when a socket connects, for each driver to its own links.
 */

/** The nodes as one driver reaches them. */
interface Names extends PoolUser {
  readonly nodes: readonly ClusterNode[];
}

/**
 * Lookups are answered from a reserved range that leads nowhere (RFC 1112), unlike 127.0.0.0/8. The
 * last byte is the node. The others differ by driver, because grpc-js pools connections by address.
 */
const ANSWER = /^253\.\d+\.\d+\.(\d+)$/;

/** Follows a driver into its timers and callbacks, so that each keeps the links of its host. */
const reachable = new AsyncLocalStorage<Names>();
const known = new WeakMap<readonly ClusterNode[], Names>();
const findNames = () => reachable.getStore();
let drivers = 0;
let isInstalled = false;

/**
 * Lets `action`, and all that it starts, reach these nodes by their advertised names. Only calls
 * with the same array share pooled connections.
 */
export function withNames<T>(nodes: readonly ClusterNode[], action: () => T): T {
  installTranslation();
  separateFetch(findNames);
  return (known.get(nodes) ?? addDriver(nodes)).run(action);
}

function addDriver(nodes: readonly ClusterNode[]): Names {
  // The client may have set a proxy since it was loaded, for example from a `.env` file.
  bypassProxy(nodes.map(({ name }) => name));
  const names: Names = {
    nodes,
    id: ++drivers,
    run: (inner) => reachable.run(names, inner),
    mayBeNode: (host) => findByName(nodes, host) !== undefined || isThisMachine(host),
  };
  known.set(nodes, names);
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

function findByName(nodes: readonly ClusterNode[], host: string): ClusterNode | undefined {
  const matches = nodes.filter(({ name }) => isNameOf(name, host));
  // The services `db` and `db.b` both match the host `db.b`.
  return matches.sort((a, b) => b.name.length - a.name.length)[0];
}

function route(target: Target): Route | undefined {
  const scope = scopes.getStore();
  if (target.protocol !== 'tcp') return scope?.route(target, []);
  const { port } = target;
  const nodes = findNames()?.nodes ?? [];
  const address = target.host.replace(/^::ffff:(?=\d+\.)/i, '');
  const answered = nodes[Number(ANSWER.exec(address)?.[1]) - 1];
  const host = answered?.name ?? address;
  const onPort = nodes.filter(({ name, advertised }) => advertised === `${name}:${port}`);
  const node = findByName(onPort, host);
  if (node !== undefined) return { type: 'link', host: node.host, port: node.port };
  const found = scope?.route({ ...target, host }, nodes);
  if (answered === undefined) return found ?? (nodes.length > 0 ? { type: 'outside' } : undefined);
  if (found?.type === 'link' || found?.type === 'refused') return found;
  // Only so that the attempt is recorded.
  if (found?.type === 'undecided') void found.check(async () => []).catch(() => {});
  const reason = `splitbrain refused ${host}:${port}: clients can reach only ${answered.advertised}`;
  return { type: 'refused', reason };
}

function findAnswer(host: unknown, options?: unknown): LookupAddress | LookupAddress[] | undefined {
  const { nodes = [], id = 0 } = findNames() ?? {};
  const node = typeof host === 'string' ? findByName(nodes, host) : undefined;
  if (node === undefined) return undefined;
  const { family, all } = (
    typeof options === 'number' ? { family: options } : (options ?? {})
  ) as LookupOptions;
  const address = `253.${(id >> 8) & 255}.${id & 255}.${nodes.indexOf(node) + 1}`;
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
