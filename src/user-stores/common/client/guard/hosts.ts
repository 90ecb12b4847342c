import { BlockList, isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import type { AllowedAddress } from '../../../../contract/outside.ts';
import type { Resolve, SocketTarget } from './scope.ts';
import { systemLookup } from './sockets.ts';

const LOCAL_RANGES = ['127.0.0.0/8', '0.0.0.0', '::1', '::'];
const LOCALHOST = /^(.+\.)?localhost\.?$/i;

export function isLoopback(host: string): boolean {
  return LOCALHOST.test(host) || isInRanges(host, LOCAL_RANGES);
}

/** Whether a host is this machine, as far as that is known without a lookup. */
export function isThisMachine(host: string): boolean {
  if (isLoopback(host) || isNameOf('host.docker.internal', host)) return true;
  const own = Object.values(networkInterfaces()).flatMap((all = []) => all);
  const addresses = own.map(({ address }) => address);
  return isNameOf(hostname(), host) || isInRanges(host, addresses);
}

/** Whether a host is one of these IP addresses, or in one of these ranges, in any spelling. */
export function isInRanges(host: string, ranges: readonly string[]): boolean {
  const toFamily = (address: string) => (isIP(address) === 4 ? 'ipv4' : 'ipv6');
  if (isIP(host) === 0) return false;
  const list = new BlockList();
  for (const [base = '', bits] of ranges.map((range) => range.split('/'))) {
    if (isIP(base) === 0) continue;
    if (bits === undefined) list.addAddress(base, toFamily(base));
    else list.addSubnet(base, Number(bits), toFamily(base));
  }
  return list.check(host.replace(/%.*/, ''), toFamily(host));
}

/** Tells whether `outside` in `splitbrain.yaml` allows a target. */
export class AllowList {
  readonly #entries: readonly AllowedAddress[];
  /** All addresses that each listed name has had. They may change while a driver keeps one. */
  readonly #addresses = new Map<string, ReadonlySet<string>>();

  constructor(entries: readonly AllowedAddress[]) {
    this.#entries = entries;
  }

  /** Undefined if that depends on a lookup: then ask `allowsByLookup`. */
  allows({ protocol, host, port }: SocketTarget): boolean | undefined {
    const listed = this.#listHosts(port);
    if (protocol === 'unix') return listed.includes('localhost');
    if (listed.includes(host.toLowerCase().replace(/\.$/, ''))) return true;
    if (isInRanges(host, listed)) return true;
    // A name may stand for a listed address, and an address for a listed name.
    return listed.some((entry) => isName(entry) !== isName(host)) ? undefined : false;
  }

  async allowsByLookup({ host, port }: SocketTarget, resolve: Resolve): Promise<boolean> {
    const listed = this.#listHosts(port);
    if (isName(host)) {
      const addresses = await resolve();
      // A name often has an IPv6 address too, as `localhost` does, while ranges are IPv4 only.
      const v4 = addresses.filter((address) => isIP(address) === 4);
      const isListed = (all: readonly string[]) =>
        all.length > 0 && all.every((address) => isInRanges(address, listed));
      return isListed(v4) || isListed(addresses);
    }
    const found = await Promise.all(listed.filter(isName).map((name) => this.#lookUp(name)));
    return isInRanges(host, found.flat());
  }

  #listHosts(port: number): readonly string[] {
    return this.#entries.filter((entry) => (entry.port ?? port) === port).map(({ host }) => host);
  }

  #lookUp(name: string): Promise<readonly string[]> {
    return new Promise((resolve) =>
      systemLookup(name, { all: true }, (error, found) => {
        const fresh = error === null ? found.map(({ address }) => address) : [];
        const all = new Set([...(this.#addresses.get(name) ?? []), ...fresh]);
        this.#addresses.set(name, all);
        resolve([...all]);
      }),
    );
  }
}

function isName(host: string): boolean {
  return isIP(host.replace(/\/\d+$/, '')) === 0;
}

/** Whether a host is this node, alone or with a domain: `mongo-0.mongo.test.svc` is `mongo-0`. */
export function isNameOf(node: string, host: string): boolean {
  return `${host}.`.toLowerCase().startsWith(`${node}.`.toLowerCase());
}
