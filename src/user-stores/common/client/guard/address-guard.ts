import { isIP } from 'node:net';
import { UsageError } from '../../../../base/errors.ts';
import type { OwnCopy, PublishedPort } from '../../../../contract/cluster-description.ts';
import type { OutsideConnection } from '../../../../contract/outside.ts';
import type { StoreDefinition } from '../../definition.ts';
import { AllowList, isInRanges, isLoopback, isNameOf, isThisMachine } from './hosts.ts';
import {
  type ConnectionRoute,
  type FindLink,
  formatTarget,
  type Resolve,
  type SocketTarget,
} from './scope.ts';

/** A client may open any number of addresses, and the verdict stores them. For each outcome. */
const MAX_ADDRESSES = 20;

/** Finds the user's own copy before a cluster has described it. */
export type FindOwnCopy = () => Promise<OwnCopy>;

const NO_COPY: OwnCopy = { ports: [], addresses: [] };

/** What the guard needs to know of a store. */
export type GuardedStore = Pick<StoreDefinition, 'nodes' | 'outside'>;

/**
 * Decides which addresses a JavaScript client may reach, and records those beyond the run. A run
 * publishes none of the compose file's ports, so whatever listens there is something else, such as
 * the user's own copy of the store. No list allows those ports, or the addresses of that copy.
 */
export class AddressGuard {
  /** Null until a cluster describes it. */
  ownCopy: OwnCopy | null = null;
  /** The addresses that the client was given, as `host:port`. */
  readonly links: Set<string> = new Set();
  /** What the client tried over TCP besides these and the user's own copy: hosts by `host:port`. */
  readonly others: Map<string, string> = new Map();
  /** Why connections were refused, in a sentence each. */
  readonly refusals: Set<string> = new Set();
  readonly #connections = new Map<OutsideConnection['refusal'], Set<string>>();
  readonly #nodes: readonly string[];
  readonly #allowed: AllowList | undefined;
  readonly #findOwnCopy: FindOwnCopy | undefined;

  constructor({ nodes, outside }: GuardedStore, findOwnCopy?: FindOwnCopy) {
    this.#nodes = nodes;
    this.#allowed = outside && new AllowList(outside);
    this.#findOwnCopy = findOwnCopy;
  }

  listConnections(): readonly OutsideConnection[] {
    return [...this.#connections].flatMap(([refusal, addresses]) =>
      [...addresses].map((address) => ({ from: null, address, ...(refusal && { refusal }) })),
    );
  }

  /** Adds the first refusal to a UsageError, because a driver may hide why it could not connect. */
  explain(error: unknown): unknown {
    const [refusal] = this.refusals;
    if (error instanceof UsageError && refusal !== undefined && !error.message.includes(refusal)) {
      error.message = `${error.message.replace(/\.$/, '')}. ${refusal}.`;
    }
    return error;
  }

  /**
   * Forgets why unlisted addresses were refused, once the store works without them. A cluster that
   * is still forming may advertise wrong ones. The connections stay recorded.
   */
  forgetUnlisted(): void {
    for (const reason of this.refusals) if (reason.endsWith(UNLISTED)) this.refusals.delete(reason);
  }

  /** The link that a target stands for, if it is one. */
  findLink({ protocol, host, port }: SocketTarget): ConnectionRoute | undefined {
    const link = { host: isLoopback(host) ? '127.0.0.1' : host, port };
    const isLink = protocol === 'tcp' && this.links.has(formatTarget({ protocol, ...link }));
    return isLink ? { type: 'link', ...link } : undefined;
  }

  /** As `Scope.route`. */
  route(target: SocketTarget, findLink?: FindLink): ConnectionRoute {
    const link = this.findLink(target);
    if (link !== undefined) return link;
    const { protocol, host } = target;
    const { ports, addresses } = this.ownCopy ?? NO_COPY;
    const onPort = ports.filter((port) => isOnPort(port, target));
    if (onPort.length > 0 && this.#isLocal(host)) {
      const found = choosePublished(onPort, host, findLink);
      if (typeof found !== 'string') return found;
      return { type: 'refused', reason: this.#refuseOwnPort(target, found) };
    }
    if (isInRanges(host, addresses)) {
      return { type: 'refused', reason: this.#refuseOwnAddress(target) };
    }
    const isAllowed = this.#allowed === undefined || this.#allowed.allows(target);
    const mayBeOwn =
      this.ownCopy === null
        ? this.#findOwnCopy !== undefined
        : onPort.length > 0 || (isAllowed && addresses.length > 0 && isIP(host) === 0);
    if (isAllowed === undefined || (mayBeOwn && protocol !== 'unix')) {
      return { type: 'undecided', check: (resolve) => this.#check(target, resolve) };
    }
    if (!isAllowed) return { type: 'refused', reason: this.#refuseUnlisted(target) };
    this.note(target);
    return { type: 'outside' };
  }

  /** Records a connection beyond the run. */
  note(target: SocketTarget, refusal?: OutsideConnection['refusal']): void {
    const address = formatTarget(target);
    const alike = this.#connections.get(refusal) ?? new Set();
    if (alike.size < MAX_ADDRESSES) this.#connections.set(refusal, alike.add(address));
    const isOther = target.protocol === 'tcp' && refusal !== 'own copy';
    if (isOther && this.others.size < MAX_ADDRESSES) this.others.set(address, target.host);
  }

  async #check(target: SocketTarget, resolve: Resolve): Promise<string | null> {
    const { host } = target;
    const { ports, addresses } = await this.#awaitOwnCopy(target, resolve);
    const onPort = ports.filter((port) => isOnPort(port, target));
    const bound = onPort.flatMap(({ address }) => address ?? []);
    const isBound = (address: string) => isThisMachine(address) || isInRanges(address, bound);
    if (onPort.length > 0 && (this.#isLocal(host) || (await resolve()).some(isBound))) {
      return this.#refuseOwnPort(target, `${nameTargets(onPort)}. ${USE_GIVEN}`);
    }
    if (isInRanges(host, addresses)) return this.#refuseOwnAddress(target);
    const list = this.#allowed;
    const isAllowed =
      !list || (list.allows(target) ?? (await list.allowsByLookup(target, resolve)));
    if (!isAllowed) return this.#refuseUnlisted(target);
    if (
      addresses.length > 0 &&
      (await resolve()).some((address) => isInRanges(address, addresses))
    ) {
      return this.#refuseOwnAddress(target);
    }
    this.note(target);
    return null;
  }

  async #awaitOwnCopy({ host }: SocketTarget, resolve: Resolve): Promise<OwnCopy> {
    const found =
      this.ownCopy ??
      (await this.#findOwnCopy?.().catch(async (error: unknown) => {
        // Any port of this machine may then be one of its ports.
        if (this.#isLocal(host) || (await resolve()).some(isThisMachine)) throw error;
      }));
    return found ?? NO_COPY;
  }

  /** Users add the names of nodes to `/etc/hosts`, to reach their own copy. */
  #isLocal(host: string): boolean {
    return isThisMachine(host) || this.#nodes.some((name) => isNameOf(name, host));
  }

  #refuseOwnAddress(target: SocketTarget): string {
    const why = `which is an address of your own copy of the store. ${USE_GIVEN}`;
    return this.#refuse(target, 'own copy', why);
  }

  #refuseOwnPort(target: SocketTarget, services: string): string {
    return this.#refuse(target, 'own copy', `which the compose file publishes for ${services}`);
  }

  #refuseUnlisted(target: SocketTarget): string {
    return this.#refuse(target, 'not listed', UNLISTED);
  }

  #refuse(target: SocketTarget, refusal: OutsideConnection['refusal'], why: string): string {
    const reason = `splitbrain refused ${formatTarget(target)}, ${why}`;
    this.note(target, refusal);
    if (this.refusals.size < MAX_ADDRESSES) this.refusals.add(reason);
    return reason;
  }
}

const UNLISTED = "which 'outside' in splitbrain.yaml does not list";
const USE_GIVEN = 'Use the host and port that the function gets';

function isOnPort({ port, protocol = 'tcp' }: PublishedPort, target: SocketTarget): boolean {
  return port === target.port && protocol === target.protocol;
}

/**
 * The route to the service that a published port stands for, or why there is none and what to do.
 */
function choosePublished(
  onPort: readonly PublishedPort[],
  host: string,
  findLink: FindLink | undefined,
): ConnectionRoute | string {
  const exact = onPort.filter((port) => port.address === host.replace(/^localhost$/, '127.0.0.1'));
  const chosen = exact.length > 0 ? exact : onPort;
  const named = nameTargets(chosen);
  if (findLink === undefined) return `${named}. ${USE_GIVEN}, or export connectCluster`;
  if (named.includes(' ')) return `${named}. Let the nodes advertise their names`;
  const [route] = chosen.map(({ service, target }) => findLink(service, target));
  return route ?? `${named}. Clients can reach only the services of the run`;
}

function nameTargets(published: readonly PublishedPort[]): string {
  return [...new Set(published.map(({ service, target }) => `${service}:${target}`))].join(' and ');
}
