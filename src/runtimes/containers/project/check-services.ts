import type { YamlFile } from '../../../base/yaml/yaml-file.ts';
import { attachments, type Device, type Project, type Service } from './read-project.ts';

/** The user's compose file, for errors that name the line. */
export type ComposeFile = Pick<YamlFile, 'error'>;

/**
 * Refuses projects whose nodes cannot be identified or cut off one by one.
 *
 * @throws UsageError with line and fix
 */
export function checkServices(project: Project, nodes: readonly string[], file: ComposeFile): void {
  for (const node of nodes) {
    const service = project.services[node];
    if (service === undefined) {
      const names = Object.keys(project.services).join(', ');
      const message = `there is no service '${node}'. The services are: ${names}.`;
      throw file.error(['services'], message);
    }
    checkNode(node, service, file);
  }
  const networks = networksWithFixedAddresses(project);
  if (networks.length > 1) {
    const message =
      `services have fixed addresses in the networks ${networks.join(' and ')}, but a run has only one ` +
      'network. Use the names of services instead of addresses.';
    throw file.error(['networks'], message);
  }
}

function checkNode(name: string, service: Service, file: ComposeFile): void {
  const { network_mode: mode = 'bridge' } = service;
  if (mode !== 'bridge') {
    const message = `${name} has no network of its own. Remove 'network_mode: ${mode}'.`;
    throw file.error(['services', name, 'network_mode'], message);
  }
  const replicas = service.deploy?.replicas ?? service.scale ?? 1;
  if (replicas === 1) return;
  const message = `${name} has ${replicas} replicas. Give each node its own service.`;
  throw file.error(['services', name], message);
}

/**
 * The subnet of services with fixed addresses, in compose's format. Undefined if there are none.
 */
export function fixedSubnet(project: Project): unknown {
  const [network] = networksWithFixedAddresses(project);
  return network === undefined ? undefined : project.networks[network]?.ipam;
}

function networksWithFixedAddresses({ services }: Project): readonly string[] {
  const attached = Object.values(services).flatMap(attachments);
  const fixed = attached.filter(([, { ipv4_address: address }]) => address !== undefined);
  return [...new Set(fixed.map(([network]) => network))];
}

/** A namespace of this machine, or of a container of another project. */
const OUTSIDE = /^(?:host$|container:)/;

/** Devices that hold no data. Any other name may be a disk. */
const DATALESS_DEVICE =
  /^\/dev\/(?:dri|fuse|infiniband|kfd|kvm|net\/tun|null|nvidia|ptmx|ptp|random|rtc|sgx|snd|tty|urandom|vfio|vhost|video|zero)/;

/** Block devices, or all devices, with the right to write. */
const DISK_RULE = /^[ab]\b.*w/;

/** A key of a compose service that can reach beyond its project. */
interface Access {
  /** Whether this value lets a service reach things outside of its project. */
  readonly isOutside: (value: unknown) => boolean;
  /** What the service could do. Continues a sentence that begins with its name. */
  readonly problem: string;
  /** What to do instead of removing the key. */
  readonly fix?: string;
}

/**
 * The keys that name something outside of a project. Networks and volumes of other projects are not
 * among them: a run does not join those networks, and `checkMounts` checks volumes. Keys that only
 * grant rights, such as `privileged`, are allowed, because many stores need them to start.
 */
const ACCESS: Readonly<Record<string, Access>> = {
  volumes_from: {
    isOutside: isSet,
    problem: 'uses the volumes of another container, which may hold real data',
    fix: "List its own volumes under 'volumes' instead",
  },
  use_api_socket: {
    isOutside: isSet,
    problem: 'can control Docker, and with it other projects',
  },
  provider: {
    isOutside: isSet,
    problem: 'is started by another program, whose work splitbrain cannot remove after a run',
  },
  network_mode: { isOutside, problem: 'uses a network outside of this project' },
  pid: { isOutside, problem: 'can stop processes outside of this project and open their files' },
  ipc: { isOutside, problem: 'shares memory with processes outside of this project' },
  devices: {
    isOutside: (value) => (value as readonly Device[]).some(isDisk),
    problem: 'can write to a device, which may hold real data',
    fix: "If it only reads the device, say so, as in '/dev/sdb:/dev/sdb:r'",
  },
  device_cgroup_rules: {
    isOutside: (value) => (value as readonly string[]).some((rule) => DISK_RULE.test(rule)),
    problem: 'can write to the disks of this machine, which may hold real data',
  },
};

/**
 * Refuses services that name something outside of the project, through which they could change real
 * data.
 *
 * @throws UsageError with line and fix
 */
export function checkAccess(project: Project, file: ComposeFile): void {
  for (const [name, service] of Object.entries(project.services)) {
    for (const [key, { isOutside, problem, fix }] of Object.entries(ACCESS)) {
      const value = service[key];
      if (value === undefined || value === null || !isOutside(value)) continue;
      const setting = typeof value === 'string' ? `${key}: ${value}` : key;
      const message = `${name} ${problem}. ${fix ?? `Remove '${setting}'`}.`;
      throw file.error(['services', name, key], message);
    }
  }
}

function isSet(value: unknown): boolean {
  return value !== false && !(Array.isArray(value) && value.length === 0);
}

function isOutside(value: unknown): boolean {
  return OUTSIDE.test(String(value));
}

function isDisk(device: Device): boolean {
  const [source = '', , permissions = 'rwm'] =
    typeof device === 'string'
      ? device.split(':')
      : [device.source, device.target, device.permissions];
  // Other names, such as `nvidia.com/gpu=all`, are of device plugins.
  return source.startsWith('/') && !DATALESS_DEVICE.test(source) && permissions.includes('w');
}
