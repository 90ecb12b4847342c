import { AsyncLocalStorage } from 'node:async_hooks';
import type { LocalLink } from '../../../../contract/cluster-description.ts';

/** Where a socket leads. For a Unix socket, `host` is its path and `port` is 0. */
export interface SocketTarget {
  readonly protocol: 'tcp' | 'udp' | 'unix';
  readonly host: string;
  readonly port: number;
}

/** A connection that was allowed. */
export interface Destination extends SocketTarget {
  /** As `formatTarget` writes it. */
  readonly address: string;
  /** Whether it leads to a node of a run. */
  readonly isLink: boolean;
}

/** Finds the IP addresses of a target. Empty if there are none. */
export type Resolve = () => Promise<readonly string[]>;

/** What happens to a connection. */
export type ConnectionRoute =
  | { readonly type: 'link'; readonly host: string; readonly port: number }
  /** It leads to a service of the run, over a link that has yet to be opened. */
  | { readonly type: 'opening'; readonly link: Promise<LocalLink> }
  | { readonly type: 'outside' }
  | { readonly type: 'refused'; readonly reason: string }
  /** It depends on the addresses behind the name. `check` returns the reason to refuse, or null. */
  | { readonly type: 'undecided'; check(resolve: Resolve): Promise<string | null> };

/** The route of a driver to a port of a service. Undefined if there is none. */
export type FindLink = (service: string, port: number) => ConnectionRoute | undefined;

/** On whose behalf the code of a user's client runs. It hears what this code does. */
export interface Scope {
  /** @param findLink only for a driver, whose published ports lead to the run's services */
  route(target: SocketTarget, findLink?: FindLink): ConnectionRoute;
  /** Called whenever the code sends something, whoever opened the connection. */
  noteUse(destination: Destination): void;
  /** Called with an uncaught exception or an unhandled rejection of the code. */
  noteError(error: unknown): void;
}

/** Follows a client into its timers and callbacks. The code of splitbrain has no scope. */
export const scopes: AsyncLocalStorage<Scope | undefined> = new AsyncLocalStorage();

/** As `host:port`. A Unix socket counts as `localhost`, which is how `outside` allows it. */
export function formatTarget({ protocol, host, port }: SocketTarget): string {
  return protocol === 'unix' ? `localhost (socket ${host})` : formatAddress({ host, port });
}

export function formatAddress({ host, port }: Pick<SocketTarget, 'host' | 'port'>): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}
