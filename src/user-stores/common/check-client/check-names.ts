import { isIP } from 'node:net';
import { getPort } from '../../../base/roles.ts';
import type { ClusterAccess, KnownService } from '../../../contract/cluster-description.ts';
import type { AddressGuard, GuardedStore } from '../client/guard/address-guard.ts';
import { isNameOf } from '../client/guard/hosts.ts';
import type { UserClient } from '../client/user-client.ts';
import type { StoreDefinition } from '../definition.ts';
import type { ClientFinding } from './check-client.ts';

const NAME = 'the client reaches the nodes only through splitbrain';
const MAX_SHOWN = 3;
/** How drivers of any language say that a name is unknown. */
const UNKNOWN_NAME =
  /ENOTFOUND|EAI_AGAIN|getaddrinfo|no such host|UnknownHost|not known|name resolution|resolve/i;

/**
 * Notices a client that tries other addresses than those of splitbrain's links.
 *
 * @param errors of the client. They are all that is known of a command, and of a native driver
 * @returns null if there is nothing to report
 */
export function checkAddresses(
  client: Pick<UserClient, 'connectCluster'>,
  { nodes, outside }: GuardedStore,
  { others, refusals }: Pick<AddressGuard, 'others' | 'refusals'>,
  errors: readonly string[],
  services: readonly KnownService[] = [],
): ClientFinding | null {
  const tried = [...others];
  const known = services.flatMap(({ names, addresses }) => [...names, ...addresses]);
  const isNode = (host: string) =>
    known.includes(host) || nodes.some((node) => isNameOf(node, host));
  const names = [
    ...tried.flatMap(([address, host]) => (isNode(host) ? address : [])),
    ...errors.flatMap((error) =>
      findUnknownNames(error).filter((unknown) => isNode(hostOf(unknown))),
    ),
  ];
  if (names.length > 0) {
    const problem = `the driver tried ${list(names)}, which this machine cannot reach. ${suggestFix(client)}`;
    return { name: NAME, problem };
  }
  if (refusals.size > 0) {
    return { name: NAME, problem: `${[...refusals].slice(0, MAX_SHOWN).join('. ')}.` };
  }
  if (tried.length === 0 || outside !== undefined) return null;
  const advertised = tried.some(([, host]) => isIP(host)) ? 'IP addresses' : 'other names';
  const problem =
    `the client connected to ${list(tried.map(([address]) => address))}, where no fault applies. If these ` +
    `are nodes, let them advertise their names (${list(nodes)}) instead of ${advertised}` +
    `${client.connectCluster ? '' : ', and export connectCluster({ nodes })'}.`;
  return { name: NAME, problem, isWarning: true };
}

/** Notices a client of one node that sends its operations to another, as after a redirect. */
export class Detours {
  readonly #store: Pick<StoreDefinition, 'nodes' | 'port' | 'roles'>;
  readonly #reached = new Set<string>();

  constructor(store: Pick<StoreDefinition, 'nodes' | 'port' | 'roles'>) {
    this.#store = store;
  }

  /** The same access, for the client that was given this node. */
  watch(given: string, access: ClusterAccess | undefined): ClusterAccess | undefined {
    const openLink = (service: string, port: number) => {
      const node = this.#store.nodes.indexOf(service) + 1;
      const isOther = node > 0 && service !== given && port === getPort(this.#store, node);
      if (isOther) this.#reached.add(service);
      return (access as ClusterAccess).openLink(service, port);
    };
    return access && { ...access, openLink };
  }

  /** A warning, if there was any. */
  judge(): readonly ClientFinding[] {
    if (this.#reached.size === 0) return [];
    const problem =
      `it also reached ${list([...this.#reached])}, so the history may name the wrong node, and stale reads may stay ` +
      'hidden. Turn off its discovery and its redirects, or export it as connectCluster: see docs/drivers.md.';
    return [{ name: 'connect uses only the node that it is given', problem, isWarning: true }];
  }
}

function suggestFix({ connectCluster }: Pick<UserClient, 'connectCluster'>): string {
  return connectCluster === undefined
    ? 'To let it find the nodes by their names, give the client connectCluster({ nodes }): see ' +
        'docs/drivers.md. Or turn off its discovery, so that it uses only the node that it is given.'
    : "Create the driver inside connectCluster. If it is not JavaScript, or asks a name server itself, map each node's 'advertised' and 'aliases' to its 'host' and 'port': see docs/drivers.md.";
}

/** The words of an error about an unknown name. Our own `node: ` before an error is not one. */
function findUnknownNames(text: string): readonly string[] {
  const errors = text.split(/(?:^|[.;] )[\w.-]+: /).filter((error) => UNKNOWN_NAME.test(error));
  return errors.flatMap((error) => error.match(/\w(?:[\w.-]*\w)?(?::\d+)?/g) ?? []);
}

function hostOf(address: string): string {
  return address.replace(/:\d+$/, '');
}

function list(all: readonly string[]): string {
  const distinct = [...new Set(all)].sort();
  return [...distinct.slice(0, MAX_SHOWN), ...(distinct.length > MAX_SHOWN ? ['…'] : [])].join(
    ', ',
  );
}
