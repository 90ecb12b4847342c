import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { OwnCopy } from '../../../contract/cluster-description.ts';
import type { AllowedAddress, OutsideConnection } from '../../../contract/outside.ts';
import { NAME_SERVER_ADDRESS } from '../project/name-server.ts';
import { MACHINE_NAMES } from './engine-names.ts';
import type { AttachedHost, Bridge } from './fixed-addresses.ts';
import type { Holders } from './holders.ts';
import { SIDECAR_OUTPUT } from './sidecar.ts';

const TABLE = 'inet splitbrain_border';
/** How many different addresses are remembered for each service and outcome. */
const MAX_ADDRESSES = 64;
/** Docker Desktop shows the user's machine in this range. */
const DESKTOP_RANGE = '192.168.65.0/24';

/** The chain and the set for each outcome of a connection, with the reason for a refusal. */
const OUTCOMES = {
  allowed: undefined,
  own_copy: 'own copy',
  not_listed: 'not listed',
  internal: 'internal network',
} as const;

/** What the services of a run may reach beyond it. */
export interface BorderPolicy {
  /** Missing: everything but the user's own copy. */
  readonly outside?: readonly AllowedAddress[] | undefined;
  readonly ownCopy: OwnCopy;
  /** Looks names up as a container of the user's would. Returns lines as in `/etc/hosts`. */
  askEngine(names: readonly string[]): Promise<string>;
}

type Shells = Pick<Holders, 'runIn' | 'sidecar'>;

/**
 * The edge of a run's network. Rules in each holder record every connection that leaves the run,
 * and refuse those that must not.
 */
export class Border {
  readonly #bridge: Bridge;
  readonly #policy: BorderPolicy;
  readonly #shells: Shells;
  /** The listed names, by their addresses. */
  readonly #names = new Map<string, string>();

  constructor(bridge: Bridge, policy: BorderPolicy, shells: Shells) {
    this.#bridge = bridge;
    this.#policy = policy;
    this.#shells = shells;
  }

  /**
   * Sets the rules of all holders. No service may have started yet.
   *
   * @throws HarnessError if the kernel refuses them
   */
  async close(): Promise<void> {
    const { outside = [], ownCopy, askEngine } = this.#policy;
    const listed = outside.map(({ host }) => host).filter(isName);
    const isNeeded = listed.length + ownCopy.ports.length > 0;
    const ofEngine = parseHostsFile(isNeeded ? await askEngine([...MACHINE_NAMES, ...listed]) : '');
    const lookups = new Map<string, Promise<readonly string[]>>();
    const resolve = async (name: string) => {
      if (!ofEngine.has(name) && !lookups.has(name)) lookups.set(name, lookUpHere(name));
      return ofEngine.get(name) ?? (await lookups.get(name)) ?? [];
    };
    const machine = listMachineEntries(ofEngine);
    await Promise.all(this.#bridge.hosts.map((host) => this.#closeFor(host, resolve, machine)));
  }

  /** What has left the run so far, or tried to. A holder that is gone adds nothing. */
  async listConnections(): Promise<readonly OutsideConnection[]> {
    const lists = this.#bridge.hosts.map(async ({ container, service }) => {
      const listed = await this.#shells
        .runIn(container, `nft --json list table ${TABLE}`)
        .catch(() => '{}');
      return parseConnections(listed, service, this.#names);
    });
    return (await Promise.all([...lists, this.#listLookups()])).flat();
  }

  async #closeFor(
    host: AttachedHost,
    resolve: (name: string) => Promise<readonly string[]>,
    machine: readonly string[],
  ) {
    const known = parseHostsFile(await this.#shells.runIn(host.container, 'cat /etc/hosts'));
    const allowed: AllowedAddress[] = [];
    const pinned = new Set<string>();
    for (const { host: name, port } of this.#policy.outside ?? []) {
      for (const address of isName(name) ? (known.get(name) ?? (await resolve(name))) : [name]) {
        // Only the client can use IPv6, and the loopback address of this machine.
        if (/:|^127\./.test(address)) continue;
        allowed.push({ host: address, port });
        if (isName(name)) this.#names.set(address, name);
        if (isName(name) && !known.has(name)) pinned.add(`${address} ${name}`);
      }
    }
    const rules = this.#makeRules(host, allowed, [...machine, ...listMachineEntries(known)]);
    const pins = [...pinned].map((line) => `echo '${line}' >>/etc/hosts && `).join('');
    await this.#shells.runIn(host.container, `${pins}nft --file - <<'END'\n${rules}\nEND`);
  }

  /**
   * @param machine the addresses under which the engine, or the host's `extra_hosts`, name this
   *   machine
   */
  #makeRules(host: AttachedHost, allowed: readonly AllowedAddress[], machine: readonly string[]) {
    const { range, gateway, toxiproxy } = this.#bridge;
    const { outside, ownCopy } = this.#policy;
    const inside = ['127.0.0.0/8', range, host.fixedAddress ?? host.address, '224.0.0.0/3'];
    const ownAddresses = [gateway, DESKTOP_RANGE, ...machine, ...listMachineAddresses()];
    const toOwnCopy = ['tcp', 'udp'].flatMap((protocol) => {
      const ports = ownCopy.ports.filter((port) => port.protocol === protocol);
      const numbers = [...new Set(ports.map(({ port }) => port))].join(', ');
      const bound = ports.flatMap(({ address = '' }) => (isIP(address) === 4 ? address : []));
      return [...new Set(ports.length === 0 ? [] : [...ownAddresses, ...bound])].map(
        (address) => `ip daddr ${address} ${protocol} dport { ${numbers} } goto own_copy`,
      );
    });
    const toAllowed = allowed.map(({ host: address, port }) => {
      const onPort = port === null ? '' : ` meta l4proto { tcp, udp } th dport ${port}`;
      return `ip daddr ${address}${onPort} goto allowed`;
    });
    const rules = [
      'ct state { established, related } accept',
      // The network has only IPv4, and IPv6 connections would bypass all rules.
      'meta nfproto ipv6 oifname != "lo" reject',
      'meta nfproto ipv6 accept',
      ...inside.map((address) => `ip daddr != ${gateway} ip daddr ${address} accept`),
      ...toOwnCopy,
      ...ownCopy.addresses.flatMap((address) =>
        isIP(address) === 4 ? `ip daddr ${address} goto own_copy` : [],
      ),
      ...(outside === undefined ? ['meta l4proto { tcp, udp } th dport 53 accept'] : []),
      ...(host.isInternal ? ['goto internal'] : toAllowed),
      `goto ${outside === undefined ? 'allowed' : 'not_listed'}`,
    ];
    const toNameServer =
      outside &&
      `chain lookups { type nat hook output priority -98; ip daddr ${NAME_SERVER_ADDRESS} dnat ip to ${toxiproxy}; }`;
    return `table ${TABLE} {
${Object.entries(OUTCOMES).map(formatOutcome).join('\n')}
${toNameServer ?? ''}
chain leaving {
type filter hook output priority -2;
${rules.join('\n')}
}
}`;
  }

  /** The names that services looked up in vain, because the run is sealed. */
  async #listLookups(): Promise<OutsideConnection[]> {
    if (this.#policy.outside === undefined) return [];
    const log = await this.#shells.sidecar.run(`cat ${SIDECAR_OUTPUT}`).catch(() => '');
    return log
      .split('\n')
      .sort()
      .flatMap((line) => {
        const [from, name = ''] = line.split(' ');
        const host = this.#bridge.hosts.find(({ address }) => address === from);
        if (host === undefined) return [];
        const isListed = this.#policy.outside?.some((address) => address.host === name);
        const refusal = host.isInternal
          ? 'internal network'
          : isListed
            ? 'no address'
            : 'not listed';
        return [{ from: host.service, address: name, refusal }];
      });
  }
}

function formatOutcome([name, refusal]: readonly [string, string | undefined]): string {
  return `set ${name} { type ipv4_addr . inet_service; flags dynamic; size ${MAX_ADDRESSES}; }
chain ${name} {
meta l4proto { tcp, udp } add @${name} { ip daddr . th dport }
${refusal === undefined ? 'accept' : 'meta l4proto tcp reject with tcp reset\nreject'}
}`;
}

/** The JSON in which `nft` lists the sets of a table. */
interface ListedSets {
  readonly nftables?: readonly {
    readonly set?: {
      readonly name: keyof typeof OUTCOMES;
      readonly elem?: readonly { readonly concat: readonly [string, number] }[];
    };
  }[];
}

function parseConnections(
  listed: string,
  from: string,
  names: ReadonlyMap<string, string>,
): OutsideConnection[] {
  const { nftables = [] } = JSON.parse(listed) as ListedSets;
  return nftables.flatMap(({ set }) => {
    const refusal = set && OUTCOMES[set.name];
    const addresses = (set?.elem ?? []).map(
      ({ concat: [ip, port] }) => `${names.get(ip) ?? ip}:${port}`,
    );
    return addresses.sort().map((address) => ({ from, address, ...(refusal && { refusal }) }));
  });
}

/** The IPv4 addresses of each name. */
function parseHostsFile(text: string): ReadonlyMap<string, readonly string[]> {
  const addresses = new Map<string, string[]>();
  for (const line of text.toLowerCase().split('\n')) {
    const [address = '', ...names] = line.trim().split(/\s+/);
    if (isIP(address) !== 4) continue;
    for (const name of names) addresses.set(name, [...(addresses.get(name) ?? []), address]);
  }
  return addresses;
}

function listMachineEntries(hosts: ReadonlyMap<string, readonly string[]>): string[] {
  return [...hosts].flatMap(([name, all]) => (name.endsWith('.internal') ? all : []));
}

function isName(host: string): boolean {
  return isIP(host.split('/')[0] ?? '') === 0;
}

async function lookUpHere(name: string): Promise<readonly string[]> {
  const found = await lookup(name, { all: true, family: 4 }).catch(() => []);
  return found.map(({ address }) => address);
}

function listMachineAddresses(): string[] {
  const all = Object.values(networkInterfaces()).flatMap((addresses = []) => addresses);
  return all
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map((info) => info.address);
}
