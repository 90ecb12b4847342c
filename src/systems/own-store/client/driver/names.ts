import { AsyncLocalStorage } from 'node:async_hooks';
import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';
import { Socket, type TcpNetConnectOpts } from 'node:net';
import type { ClusterNode } from '../user-client.ts';

/**
 * Drivers connect to the addresses that nodes advertise, which only the cluster's own network knows.
 * Every driver for Node that is written in JavaScript opens its sockets with
 * `Socket.prototype.connect`, also for TLS. So that is where the addresses are translated.
 */

/**
 * Decides on a connection that is not for a node's name and port.
 *
 * @param nodes those that the caller may reach; none for a client of one node
 * @returns the node to connect to instead, the reason to refuse, or undefined to let it pass
 */
export type Router = (
  host: string,
  port: number,
  nodes: readonly ClusterNode[],
) => ClusterNode | string | undefined;

/** Lookups are answered from a range that leads nowhere (RFC 5737), unlike 127.0.0.0/8. */
const ANSWER_PREFIX = '192.0.2.';

/** Follows a driver into its timers and callbacks, so that each keeps the links of its host. */
const reachable = new AsyncLocalStorage<readonly ClusterNode[]>();
const routers = new AsyncLocalStorage<Router>();
const { lookup: systemLookup } = dns;
let isInstalled = false;

/** Lets `action`, and all that it starts, reach these nodes by their advertised names. */
export function withNames<T>(nodes: readonly ClusterNode[], action: () => T): T {
  installTranslation();
  return reachable.run(nodes, action);
}

/** Lets `router` decide on the other connections of `action`, and of all that it starts. */
export function withRouter<T>(router: Router, action: () => T): T {
  installTranslation();
  return routers.run(router, action);
}

/** Whether a host is this node, alone or with a domain: `mongo-0.mongo.test.svc` is `mongo-0`. */
export function isNameOf(node: string, host: string): boolean {
  return `${host}.`.toLowerCase().startsWith(`${node}.`.toLowerCase());
}

/** Call this before a driver is loaded, because some keep the `lookup` that they find then. */
export function installTranslation(): void {
  if (isInstalled) return;
  isInstalled = true;
  translateConnections();
  answerLookups();
}

function findByName(nodes: readonly ClusterNode[], host: string): ClusterNode | undefined {
  const matches = nodes.filter(({ name }) => isNameOf(name, host));
  // The services `db` and `db.b` both match the host `db.b`.
  return matches.sort((a, b) => b.name.length - a.name.length)[0];
}

function route(given: string, port: number): ReturnType<Router> {
  const nodes = reachable.getStore() ?? [];
  const address = given.replace(/^::ffff:(?=\d+\.)/i, '');
  const answered = nodes.find((_, i) => address === `${ANSWER_PREFIX}${i + 1}`);
  const host = answered?.name ?? address;
  const onPort = nodes.filter(({ name, advertised }) => advertised === `${name}:${port}`);
  const found = findByName(onPort, host) ?? routers.getStore()?.(host, port, nodes);
  if (found !== undefined || answered === undefined) return found;
  return `splitbrain refused ${host}:${port}: clients can reach only ${answered.advertised}`;
}

function translateConnections(): void {
  const { connect } = Socket.prototype;
  Socket.prototype.connect = function (this: Socket, ...given: unknown[]): Socket {
    // `net.connect` passes all its arguments as one array.
    const args: unknown[] = Array.isArray(given[0]) ? given[0] : given;
    const [first, second] = args;
    const options = (
      typeof first === 'object' ? { ...first } : { port: first, host: second }
    ) as Partial<TcpNetConnectOpts> & { readonly path?: string };
    const port = Number(options.port);
    if (options.path || !(port > 0)) return Reflect.apply(connect, this, given);
    const host = (typeof options.host === 'string' && options.host) || 'localhost';
    const connectWith = (changes: Partial<TcpNetConnectOpts>): Socket => {
      const onConnect = args.filter((arg) => typeof arg === 'function');
      return Reflect.apply(connect, this, [{ ...options, ...changes }, ...onConnect]);
    };
    const found = route(host, port);
    if (typeof found === 'object') return connectWith({ host: found.host, port: found.port });
    if (found !== undefined) {
      // With a failed lookup, the socket fails as drivers expect it, and nothing is sent.
      const error = Object.assign(new Error(found), { code: 'ECONNREFUSED', syscall: 'connect' });
      const lookup = (_: string, __: unknown, done: () => void) => process.nextTick(done, error);
      return connectWith({ host: 'refused.invalid', lookup: lookup as never });
    }
    // Node would connect to our answer without coming here again.
    if (findAnswer(host) !== undefined)
      return connectWith({ lookup: options.lookup ?? systemLookup });
    return Reflect.apply(connect, this, given);
  };
}

function findAnswer(host: unknown, options?: unknown): LookupAddress | LookupAddress[] | undefined {
  const nodes = reachable.getStore() ?? [];
  const node = typeof host === 'string' ? findByName(nodes, host) : undefined;
  if (node === undefined) return undefined;
  const { family, all } = (
    typeof options === 'number' ? { family: options } : (options ?? {})
  ) as LookupOptions;
  const address = `${ANSWER_PREFIX}${nodes.indexOf(node) + 1}`;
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
  syncBuiltinESMExports();
}
