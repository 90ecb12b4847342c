import { AsyncLocalStorage } from 'node:async_hooks';
import { Socket, type TcpNetConnectOpts } from 'node:net';
import type { ClusterNode } from '../user-client.ts';

/**
 * Drivers connect to the names that nodes advertise, which only the cluster's own network knows.
 * Every driver for Node that is written in JavaScript opens its sockets with
 * `Socket.prototype.connect`, also for TLS. So that is where the names are translated.
 */

type Listener = (host: string, port: number) => void;

/** Follows a driver into its timers and callbacks, so that each keeps the links of its host. */
const reachable = new AsyncLocalStorage<readonly ClusterNode[]>();
const listeners = new Set<Listener>();
let isInstalled = false;

/** Lets `action`, and all that it starts, reach these nodes by their advertised names. */
export function withNames<T>(nodes: readonly ClusterNode[], action: () => T): T {
  install();
  return reachable.run(nodes, action);
}

/**
 * Reports each TCP connection of this process whose address was not translated.
 *
 * @returns a function that stops this
 */
export function watchConnections(listener: Listener): () => void {
  install();
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Whether a host is this node, alone or with a domain: `mongo-0.mongo.test.svc` is `mongo-0`. */
export function isNameOf(node: string, host: string): boolean {
  return `${host}.`.toLowerCase().startsWith(`${node}.`.toLowerCase());
}

function findNode(host: string, port: number): ClusterNode | undefined {
  const matches = (reachable.getStore() ?? []).filter(
    ({ name, advertised }) => advertised === `${name}:${port}` && isNameOf(name, host),
  );
  // The services `db` and `db.b` both match the host `db.b`.
  return matches.sort((a, b) => b.name.length - a.name.length)[0];
}

function install(): void {
  if (isInstalled) return;
  isInstalled = true;
  const { connect } = Socket.prototype;
  Socket.prototype.connect = function (this: Socket, ...given: unknown[]): Socket {
    // `net.connect` passes all its arguments as one array.
    const args: unknown[] = Array.isArray(given[0]) ? given[0] : given;
    const [first, second] = args;
    const options = typeof first === 'object' ? first : { port: first, host: second };
    const { host, port } = (options ?? {}) as Partial<TcpNetConnectOpts>;
    if (typeof host !== 'string' || port === undefined) return Reflect.apply(connect, this, given);
    const node = findNode(host, Number(port));
    if (node === undefined) {
      for (const listener of listeners) listener(host, Number(port));
      return Reflect.apply(connect, this, given);
    }
    const onConnect = args.filter((arg) => typeof arg === 'function');
    const translated = { ...options, host: node.host, port: node.port };
    return Reflect.apply(connect, this, [translated, ...onConnect]);
  };
}
