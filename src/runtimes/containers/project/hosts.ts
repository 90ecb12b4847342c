import { createHash } from 'node:crypto';
import { HarnessError } from '../../../base/errors.ts';
import { describeServices, type ServiceDescription } from '../description/describe-services.ts';
import { networkContainer, networkService } from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import { networksWithFixedAddresses } from './check-services.ts';
import type { Project } from './read-project.ts';

/** How the holders of services that are not nodes are named. */
export const HOLDER_PREFIX = 'splitbrain-net-';
const MAX_DNS_LABEL_LENGTH = 63;

/** A service with a network of its own. Its *holder* is the container that owns that network. */
export interface ServiceHost extends Pick<ServiceDescription, 'names' | 'isInternal'> {
  readonly service: string;
  /** The holder's service and container. */
  readonly holder: string;
  readonly container: string;
  /** Its address in the user's subnet. Missing if the project has no fixed addresses. */
  readonly fixedAddress?: string | undefined;
}

/** The user's network in which services have fixed addresses. */
export interface FixedSubnet {
  readonly prefixLength: number;
  readonly gateway: string;
  /** Whether its gateway is this machine, and no router of a real network. */
  readonly isBridge: boolean;
}

/** The members of a run's network. */
export interface Hosts {
  readonly hosts: readonly ServiceHost[];
  /** Null if no service has a fixed address. */
  readonly subnet: FixedSubnet | null;
}

/**
 * Decides the holder, the names and the address of each service. If some have fixed addresses, the
 * others get free ones in the same subnet, because a store may accept only those.
 */
export function planHosts(project: Project, layout: ClusterLayout): Hosts {
  const owners = describeServices(project).filter(({ hasOwnNetwork }) => hasOwnNetwork);
  const fixed = owners.flatMap(({ addresses }) => addresses);
  const { subnet, free } = findSubnet(project, fixed);
  const hosts = owners.map(({ name: service, names, isInternal, addresses }): ServiceHost => {
    const [node] = [...layout.services].find(([, name]) => name === service) ?? [];
    return {
      service,
      holder: node === undefined ? HOLDER_PREFIX + service : networkService(node),
      container: node === undefined ? nameHolder(layout, service) : networkContainer(layout, node),
      names,
      isInternal,
      fixedAddress: subnet === null ? undefined : (addresses[0] ?? free()),
    };
  });
  return { hosts, subnet };
}

/** The container of a service that is no node. A hash replaces a name that DNS would refuse. */
function nameHolder({ project }: ClusterLayout, service: string): string {
  const fits = `${project}-${service}`.length <= MAX_DNS_LABEL_LENGTH;
  const hash = createHash('sha256').update(service).digest('hex').slice(0, 12);
  return `${project}-${fits ? service : hash}.net`;
}

/** `free` returns an unused address of the subnet, the highest first. */
function findSubnet(
  project: Project,
  fixed: readonly string[],
): { subnet: FixedSubnet | null; free: () => string } {
  const [name] = networksWithFixedAddresses(project);
  if (name === undefined) return { subnet: null, free: () => '' };
  const { driver = 'bridge', ipam } = project.networks[name] ?? {};
  const config = ipam?.config?.find(({ subnet }) => subnet?.includes('.'));
  // An external network has no subnet in this file.
  const [base = '', bits = ''] = (config?.subnet ?? `${fixed[0]}/24`).split('/');
  const size = 2 ** (32 - Number(bits));
  const first = findFirst(base, Number(bits));
  const gateway = config?.gateway ?? toAddress(first + 1);
  let last = first + size - 1;
  const free = (): string => {
    last -= 1;
    if (last <= first)
      throw new HarnessError(`the network ${name} has too few addresses for all services`);
    return [gateway, ...fixed].includes(toAddress(last)) ? free() : toAddress(last);
  };
  return { subnet: { prefixLength: Number(bits), gateway, isBridge: driver === 'bridge' }, free };
}

/** The range that an address is in: `172.18.0.1` and 16 give `172.18.0.0/16`. */
export function formatRange(address: string, prefixLength: number): string {
  return `${toAddress(findFirst(address, prefixLength))}/${prefixLength}`;
}

function findFirst(address: string, prefixLength: number): number {
  return toNumber(address) - (toNumber(address) % 2 ** (32 - prefixLength));
}

function toNumber(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

function toAddress(number: number): string {
  return [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.');
}
