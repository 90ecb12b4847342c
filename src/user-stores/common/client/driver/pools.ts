import { Agent } from 'node:http';
import { urlToHttpOptions } from 'node:url';
import { isProxy } from 'node:util/types';

/**
 * Pools find a connection by its host and port. Each driver reaches the same names through other
 * links, so its number must be part of that key.
 */

/** Whose request this is. */
export interface PoolUser {
  readonly id: number;
  /** Runs `action` as this user. */
  run<T>(action: () => T): T;
  /** Whether a connection to this host may lead over one of the user's links. */
  mayBeNode(host: string): boolean;
}

type FindUser = () => PoolUser | undefined;

const USER = Symbol('user');
type RequestOptions = { readonly [USER]?: PoolUser | undefined };

/** The methods of `http.Agent` that its type leaves out. */
interface AgentMethods {
  addRequest(request: unknown, options: RequestOptions, ...rest: unknown[]): unknown;
  createSocket(request: unknown, options: RequestOptions, ...rest: unknown[]): unknown;
  getName(options?: RequestOptions): string;
}

/** Gives each user its own sockets in every agent of `http` and `https`. Call it once. */
export function separateAgents(findUser: FindUser): void {
  const agent = Agent.prototype as unknown as AgentMethods;
  const { addRequest, createSocket, getName } = agent;
  agent.addRequest = function (request, options, ...rest) {
    const user = typeof options === 'object' ? findUser() : undefined;
    return addRequest.call(this, request, user ? { ...options, [USER]: user } : options, ...rest);
  };
  // A request that had to wait gets its socket when that of another user closes.
  agent.createSocket = function (request, options, ...rest) {
    const create = () => createSocket.call(this, request, options, ...rest);
    const user = options[USER];
    return user === undefined ? create() : user.run(create);
  };
  agent.getName = function (options) {
    const user = options?.[USER];
    return `${getName.call(this, options)}${user === undefined ? '' : `:driver${user.id}`}`;
  };
}

/** What `fetch` and the package `undici` send their requests through. */
interface Dispatcher {
  dispatch(options: { readonly origin?: unknown }, ...rest: unknown[]): unknown;
}

const DISPATCHERS = [1, 2].map((version) => Symbol.for(`undici.globalDispatcher.${version}`));
const separated = new WeakSet<Dispatcher>();

/**
 * Gives each user its own sockets in the pool of `fetch`. That pool keeps the user name of an
 * origin in its key, but never sends it. Call this often: a client may replace the pool at any
 * time.
 */
export function separateFetch(findUser: FindUser): void {
  const chosen = DISPATCHERS.map((key) => Reflect.get(globalThis, key));
  // Node creates its pools when it first needs a class of `fetch`, and may replace the client's
  // then.
  void globalThis.Headers;
  for (const [i, key] of DISPATCHERS.entries()) {
    if (chosen[i] !== undefined) Reflect.set(globalThis, key, chosen[i]);
    const dispatcher: Dispatcher | undefined = Reflect.get(globalThis, key);
    if (dispatcher === undefined || separated.has(dispatcher)) continue;
    // These use the whole origin, also that of a node. `EnvHttpProxyAgent` reaches nodes directly.
    if (/(?<!EnvHttp)Proxy|Mock/.test(dispatcher.constructor.name)) continue;
    const replacement = separateDispatcher(dispatcher, findUser);
    separated.add(replacement);
    Reflect.set(globalThis, key, replacement);
  }
}

function separateDispatcher(dispatcher: Dispatcher, findUser: FindUser): Dispatcher {
  const original = dispatcher.dispatch.bind(dispatcher);
  const dispatch: Dispatcher['dispatch'] = (options, ...rest) => {
    const user = findUser();
    const origin = String(options?.origin);
    if (!user?.mayBeNode(readHost(origin))) return original(options, ...rest);
    const ownOrigin = origin.replace(/\/\/(?!.*@)/, `//driver${user.id}@`);
    return original({ ...options, origin: ownOrigin }, ...rest);
  };
  // The client may also use its dispatcher directly, so it is changed in place if possible.
  if (!isProxy(dispatcher)) return Object.assign(dispatcher, { dispatch });
  // What undici's `compose` returns ignores a new `dispatch`.
  return new Proxy(dispatcher, {
    get: (target, key) => (key === 'dispatch' ? dispatch : Reflect.get(target, key)),
  });
}

/** Without the brackets of an IPv6 address. An invalid origin is left for undici to refuse. */
function readHost(origin: string): string {
  return (URL.canParse(origin) && urlToHttpOptions(new URL(origin)).hostname) || origin;
}
