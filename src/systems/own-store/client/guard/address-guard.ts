import { UsageError } from '../../../../base/errors.ts';
import type { PublishedPort } from '../../../../contract/client-factory.ts';
import type { OutsideConnection } from '../../../../contract/outside.ts';
import type { StoreDefinition } from '../../definition.ts';
import type { ClusterNode } from '../user-client.ts';
import { AllowList, isInRanges, isLoopback, isNameOf, isThisMachine } from './hosts.ts';
import { formatTarget, type Resolve, type Route, type Target } from './scope.ts';

/** A client may open any number of addresses, and the verdict stores them. For each outcome. */
const MAX_ADDRESSES = 20;

/** Finds the ports of the user's own copy before a cluster has named them. */
export type FindPublished = () => Promise<readonly PublishedPort[]>;

/** What the guard needs to know of a store. */
export type GuardedStore = Pick<StoreDefinition, 'nodes' | 'outside'>;

/**
 * Decides which addresses a JavaScript client may reach, and records those beyond the run. A run
 * publishes none of the compose file's ports, so whatever listens there is something else, such as
 * the user's own copy of the store.
 */
export class AddressGuard {
  /** Null until a cluster names them. */
  published: readonly PublishedPort[] | null = null;
  /** The addresses that the client was given, as `host:port`. */
  readonly links: Set<string> = new Set();
  /** What the client tried over TCP besides these and the published ports: hosts by `host:port`. */
  readonly others: Map<string, string> = new Map();
  /** Why connections were refused, in a sentence each. */
  readonly refusals: Set<string> = new Set();
  readonly #connections = new Map<OutsideConnection['refusal'], Set<string>>();
  readonly #nodes: readonly string[];
  readonly #allowed: AllowList | undefined;
  readonly #findPublished: FindPublished | undefined;

  constructor({ nodes, outside }: GuardedStore, findPublished?: FindPublished) {
    this.#nodes = nodes;
    this.#allowed = outside && new AllowList(outside);
    this.#findPublished = findPublished;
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

  /** The link that a target stands for, if it is one. */
  findLink({ protocol, host, port }: Target): Route | undefined {
    const link = { host: isLoopback(host) ? '127.0.0.1' : host, port };
    const isLink = protocol === 'tcp' && this.links.has(formatTarget({ protocol, ...link }));
    return isLink ? { type: 'link', ...link } : undefined;
  }

  /** @param nodes those to which a published port may be redirected */
  route(target: Target, nodes: readonly ClusterNode[]): Route {
    const link = this.findLink(target);
    if (link !== undefined) return link;
    const onPort = this.published?.filter(({ port }) => port === target.port) ?? [];
    if (onPort.length > 0 && this.#isLocal(target.host)) {
      const found = choosePublished(onPort, target.host, nodes);
      if (typeof found !== 'string') return { type: 'link', host: found.host, port: found.port };
      return { type: 'refused', reason: this.#refuseOwnCopy(target, found) };
    }
    const isAllowed = this.#allowed === undefined || this.#allowed.allows(target);
    const mayBePublished = this.published ? onPort.length > 0 : this.#findPublished !== undefined;
    if (isAllowed === undefined || (mayBePublished && target.protocol !== 'unix')) {
      return { type: 'undecided', check: (resolve) => this.#check(target, resolve) };
    }
    if (!isAllowed) return { type: 'refused', reason: this.#refuseUnlisted(target) };
    this.note(target);
    return { type: 'outside' };
  }

  /** Records a connection beyond the run. */
  note(target: Target, refusal?: OutsideConnection['refusal']): void {
    const address = formatTarget(target);
    const alike = this.#connections.get(refusal) ?? new Set();
    if (alike.size < MAX_ADDRESSES) this.#connections.set(refusal, alike.add(address));
    const isOther = target.protocol === 'tcp' && refusal !== 'own copy';
    if (isOther && this.others.size < MAX_ADDRESSES) this.others.set(address, target.host);
  }

  async #check(target: Target, resolve: Resolve): Promise<string | null> {
    const onPort = await this.#findOwnCopy(target, resolve);
    if (onPort.length > 0) {
      return this.#refuseOwnCopy(target, `${nameTargets(onPort)}. ${USE_GIVEN}`);
    }
    const list = this.#allowed;
    const isAllowed =
      !list || (list.allows(target) ?? (await list.allowsByLookup(target, resolve)));
    if (!isAllowed) return this.#refuseUnlisted(target);
    this.note(target);
    return null;
  }

  /** The published ports that a target leads to, under whatever name. */
  async #findOwnCopy({ host, port }: Target, resolve: Resolve): Promise<readonly PublishedPort[]> {
    const published =
      this.published ??
      (await this.#findPublished?.().catch(async (error: unknown) => {
        // Any port of this machine may then be one of them.
        if (this.#isLocal(host) || (await resolve()).some(isThisMachine)) throw error;
      })) ??
      [];
    const onPort = published.filter((one) => one.port === port);
    if (onPort.length === 0 || this.#isLocal(host)) return onPort;
    const bound = onPort.flatMap(({ address }) => address ?? []);
    const isOwn = (address: string) => isThisMachine(address) || isInRanges(address, bound);
    return (await resolve()).some(isOwn) ? onPort : [];
  }

  /** Users add the names of nodes to `/etc/hosts`, to reach their own copy. */
  #isLocal(host: string): boolean {
    return isThisMachine(host) || this.#nodes.some((name) => isNameOf(name, host));
  }

  #refuseOwnCopy(target: Target, services: string): string {
    return this.#refuse(target, 'own copy', `which the compose file publishes for ${services}`);
  }

  #refuseUnlisted(target: Target): string {
    return this.#refuse(target, 'not listed', "which 'outside' in splitbrain.yaml does not list");
  }

  #refuse(target: Target, refusal: OutsideConnection['refusal'], why: string): string {
    const reason = `splitbrain refused ${formatTarget(target)}, ${why}`;
    this.note(target, refusal);
    if (this.refusals.size < MAX_ADDRESSES) this.refusals.add(reason);
    return reason;
  }
}

const USE_GIVEN = 'Use the host and port that the function gets';

/** The node that a published port stands for, or why there is none and what to do. */
function choosePublished(
  onPort: readonly PublishedPort[],
  host: string,
  nodes: readonly ClusterNode[],
): ClusterNode | string {
  const exact = onPort.filter((one) => one.address === host.replace(/^localhost$/, '127.0.0.1'));
  const named = nameTargets(exact.length > 0 ? exact : onPort);
  if (nodes.length === 0) return `${named}. ${USE_GIVEN}, or export connectCluster`;
  if (named.includes(' ')) return `${named}. Let the nodes advertise their names`;
  const node = nodes.find(({ advertised }) => advertised === named);
  return node ?? `${named}. Clients can reach only the nodes, on the port in splitbrain.yaml`;
}

function nameTargets(published: readonly PublishedPort[]): string {
  return [...new Set(published.map(({ service, target }) => `${service}:${target}`))].join(' and ');
}
