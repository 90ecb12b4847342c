import dgram from 'node:dgram';
import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import http2 from 'node:http2';
import { isIP, type LookupFunction, Socket, type TcpNetConnectOpts } from 'node:net';
import { messageOf } from '../../../../base/errors.ts';
import { RefusedError } from '../session/client-error.ts';
import {
  type ConnectionRoute,
  type Destination,
  formatTarget,
  type SocketTarget,
  scopes,
} from './scope.ts';

/** Decides on a connection. Undefined if it is not one of a user's client. */
type Router = (target: SocketTarget) => ConnectionRoute | undefined;

/**
 * A property of each socket of a client. Not a WeakMap, because HTTP/2 shows only a proxy of it.
 */
const DESTINATION = Symbol('destination');

/** A socket that may know where it leads. With TLS, `_parent` is the socket that was connected. */
interface MarkedSocket {
  [DESTINATION]?: Destination | undefined;
  readonly _parent?: MarkedSocket | null;
}

/** The lookup of this machine, as it was before names of nodes were answered. */
export const systemLookup: typeof dns.lookup = dns.lookup;

/**
 * Lets `route` decide on every socket that JavaScript opens in this thread, and tells the current
 * scope which ones it uses. Every API for TCP and Unix sockets ends in `Socket.prototype.connect`.
 * Call it once.
 *
 * @param lookUp finds the real addresses of a host, for a socket without a lookup of its own
 */
export function interceptSockets(route: Router, lookUp: LookupFunction): void {
  interceptStreams(route, lookUp);
  interceptDatagrams(route);
  watchUse();
}

function interceptStreams(route: Router, lookUp: LookupFunction): void {
  const { connect } = Socket.prototype;
  Socket.prototype.connect = function (this: Socket & MarkedSocket, ...given: unknown[]): Socket {
    // `net.connect` passes all its arguments as one array.
    const args: unknown[] = Array.isArray(given[0]) ? given[0] : given;
    const { path, ...options } = readOptions(args);
    const host = (typeof options.host === 'string' && options.host) || 'localhost';
    const target: SocketTarget = path
      ? { protocol: 'unix', host: path, port: 0 }
      : { protocol: 'tcp', host, port: Number(options.port) };
    const found = path || target.port > 0 ? route(target) : undefined;
    if (found === undefined) return Reflect.apply(connect, this, given);
    const connectWith = (changes: Partial<TcpNetConnectOpts>): Socket => {
      const onConnect = args.filter((arg) => typeof arg === 'function');
      return Reflect.apply(connect, this, [{ ...options, ...changes }, ...onConnect]);
    };
    const mark = (to: SocketTarget, isLink: boolean) => {
      this[DESTINATION] = { ...to, address: formatTarget(to), isLink };
    };
    const lookup = options.lookup ?? lookUp;
    this[DESTINATION] = undefined;
    switch (found.type) {
      case 'link':
        mark({ protocol: 'tcp', host: found.host, port: found.port }, true);
        return connectWith({ host: found.host, port: found.port });
      case 'opening': {
        // A socket may be connected again after its end. Meanwhile, it keeps what is written.
        const isReused = this.destroyed;
        Object.assign(this, { connecting: true });
        found.link.then(
          ({ host, port }) => {
            if (this.destroyed && !isReused) return;
            mark({ protocol: 'tcp', host, port }, true);
            connectWith({ host, port });
          },
          (error) => this.destroy(new RefusedError(messageOf(error))),
        );
        return this;
      }
      case 'outside':
        mark(target, false);
        return path ? Reflect.apply(connect, this, given) : connectWith({ lookup });
      case 'refused': {
        // With a failed lookup, the socket fails as drivers expect it, and nothing is sent.
        const fail: LookupFunction = (_, __, done) =>
          process.nextTick(done, new RefusedError(found.reason));
        return connectWith({ host: 'refused.invalid', port: target.port, lookup: fail });
      }
      case 'undecided': {
        // Node looks up only names. The socket then gets the very addresses that were checked.
        const check: LookupFunction = (_, how, done) =>
          void lookUpChecked(found, host, how, lookup).then(
            (answer) => {
              mark(target, false);
              process.nextTick(done, null, ...answer);
            },
            (error) => process.nextTick(done, error),
          );
        return connectWith({ host: isIP(host) ? 'checked.invalid' : host, lookup: check });
      }
    }
  };
}

function readOptions([first, second]: readonly unknown[]): Partial<TcpNetConnectOpts> & {
  readonly path?: string;
} {
  if (typeof first === 'object') return { ...first };
  if (typeof first === 'string' && !(Number(first) >= 0)) return { path: first };
  return { port: first as number, ...(typeof second === 'string' && { host: second }) };
}

type Answer = readonly [address: string | readonly LookupAddress[], family?: number];

/** Looks a host up at most once. Rejects if that fails, or if the route refuses the answer. */
async function lookUpChecked(
  { check }: Extract<ConnectionRoute, { type: 'undecided' }>,
  host: string,
  how: LookupOptions,
  lookup: LookupFunction,
): Promise<Answer> {
  let asking: Promise<Answer> | undefined;
  const ask = () => {
    asking ??= new Promise((resolve, reject) => {
      const find = isIP(host) ? (systemLookup as LookupFunction) : lookup;
      find(host, how, (error, ...answer) => (error ? reject(error) : resolve(answer as Answer)));
    });
    return asking;
  };
  const reason = await check(async () => {
    const [found] = await ask().catch((): Answer => [[]]);
    return typeof found === 'string' ? [found] : found.map(({ address }) => address);
  });
  if (reason !== null) throw new RefusedError(reason);
  return await ask();
}

function interceptDatagrams(route: Router): void {
  const intercept = (method: 'connect' | 'send', findPort: (args: unknown[]) => number) => {
    const original = dgram.Socket.prototype[method];
    const intercepted = function (this: dgram.Socket & { type?: string }, ...args: unknown[]) {
      const [port, name] = args.slice(findPort(args));
      const family = this.type === 'udp6' ? 6 : 4;
      const host = (typeof name === 'string' && name) || (family === 6 ? '::1' : '127.0.0.1');
      const hasPort = typeof port !== 'function' && Number(port) > 0;
      const found = hasPort ? route({ protocol: 'udp', host, port: Number(port) }) : undefined;
      if (found?.type !== 'refused' && found?.type !== 'undecided') {
        return Reflect.apply(original, this, args);
      }
      const done = args.find((arg) => typeof arg === 'function');
      const checking =
        found.type === 'refused'
          ? Promise.reject(new RefusedError(found.reason))
          : lookUpChecked(found, host, { family }, systemLookup as LookupFunction);
      checking
        .then(() => Reflect.apply(original, this, args))
        .catch((error) => {
          // As Node reports a failed lookup. The socket may have been closed meanwhile.
          if (done !== undefined) done(error);
          else if (error.code !== 'ERR_SOCKET_DGRAM_NOT_RUNNING') this.emit('error', error);
        });
    };
    Object.assign(dgram.Socket.prototype, { [method]: intercepted });
  };
  intercept('connect', () => 0);
  // `send(message, [offset, length,] [port, [address,]] [callback])`
  intercept('send', (args) => (typeof args[2] === 'number' ? 3 : 1));
}

function watchUse(): void {
  const noteUse = (socket: MarkedSocket | undefined) => {
    const destination = socket?.[DESTINATION] ?? socket?._parent?.[DESTINATION];
    if (destination !== undefined) scopes.getStore()?.noteUse(destination);
  };
  const { write } = Socket.prototype;
  Socket.prototype.write = function (this: Socket & MarkedSocket, ...args: unknown[]): boolean {
    noteUse(this);
    return Reflect.apply(write, this, args);
  };
  // HTTP/2 writes to its socket from native code.
  const { connect } = http2;
  const watchedConnect = (...args: unknown[]) => {
    const session: http2.ClientHttp2Session = Reflect.apply(connect, http2, args);
    const { request } = session;
    session.request = (...given) => {
      noteUse(session.socket as MarkedSocket | undefined);
      return Reflect.apply(request, session, given);
    };
    return session;
  };
  // `util.promisify` reads a hidden property of the function.
  Object.defineProperties(watchedConnect, Object.getOwnPropertyDescriptors(connect));
  Object.assign(http2, { connect: watchedConnect });
}
