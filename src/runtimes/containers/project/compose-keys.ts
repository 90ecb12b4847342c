import type { ComposeFile } from './check-services.ts';
import type { Device, Project, Service } from './read-project.ts';

/** What a run does with a key of a compose file. A key without a treatment is refused. */
type Treatment =
  /** The run's project has it unchanged. */
  | { readonly is: 'kept' }
  /** It belongs to a network namespace, so it moves to the service's holder. */
  | { readonly is: 'moved' }
  /** The run reaches its purpose in another way, or has no use for it. */
  | { readonly is: 'translated'; readonly how: string }
  | Refusal;

/** A key through which a service could reach beyond its project. Harmless values are kept. */
interface Refusal {
  readonly is: 'refused';
  readonly isOutside: (value: unknown) => boolean;
  /** What the service could do. Continues a sentence that begins with its name. */
  readonly problem: string;
  /** What to do instead of removing the key. */
  readonly fix?: string;
}

type Treatments = Readonly<Record<string, Treatment>>;

/** A namespace of this machine, or of a container of another project. */
const OUTSIDE = /^(?:host$|container:)/;
/** Devices that hold no data. Any other name may be a disk. */
const DATALESS_DEVICE =
  /^\/dev\/(?:dri|fuse|infiniband|kfd|kvm|net\/tun|null|nvidia|ptmx|ptp|random|rtc|sgx|snd|tty|urandom|vfio|vhost|video|zero)/;
/** Block devices, or all devices, with the right to write. */
const DISK_RULE = /^[ab]\b.*w/;

const RESOLVED = 'the compose tool has resolved it';
const ONE_NETWORK = "all services share the run's own bridge, which has only IPv4";

/** Keys that only grant rights, such as `privileged`, are kept, because many stores need them. */
const SERVICE: Treatments = {
  ...keep(`annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent command configs
    cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset
    credential_spec depends_on develop entrypoint environment gpus group_add healthcheck image init
    isolation mem_limit mem_reservation mem_swappiness memswap_limit oom_kill_disable oom_score_adj
    pids_limit platform privileged profiles pull_policy pull_refresh_after read_only runtime secrets
    security_opt shm_size stdin_open stop_grace_period stop_signal storage_opt sysctls tmpfs tty
    ulimits umask user userns_mode uts working_dir`),
  // `checkMounts` refuses those that lead to real data.
  ...keep('volumes'),
  // The compose tool runs them at the first start, and `Containers` at each later start and stop.
  ...keep('post_start pre_stop'),
  ...treat('dns dns_opt dns_search domainname extra_hosts hostname mac_address', { is: 'moved' }),
  ...translate('env_file extends', RESOLVED),
  ...translate('build', "the image gets a name of ours, because the user's tags are theirs"),
  ...translate('container_name links networks', 'its names become aliases of its holder'),
  ...translate('deploy restart scale', 'each replica is a service, with the same restart policy'),
  ...translate('expose', 'services can reach all ports of each other'),
  ...translate('external_links', 'it is left out, because a run joins no other project'),
  ...translate('labels label_file', 'ours replace them, or a proxy might send real traffic here'),
  ...translate('logging', 'the log stays with Docker, so that the run can save it'),
  ...translate('ports', "nothing is published, and the user's own copy is unreachable there"),
  device_cgroup_rules: {
    is: 'refused',
    isOutside: (value) => (value as readonly string[]).some((rule) => DISK_RULE.test(rule)),
    problem: 'can write to the disks of this machine, which may hold real data',
  },
  devices: {
    is: 'refused',
    isOutside: (value) => (value as readonly Device[]).some(isDisk),
    problem: 'can write to a device, which may hold real data',
    fix: "If it only reads the device, say so, as in '/dev/sdb:/dev/sdb:r'",
  },
  ipc: refuse(isOutside, 'shares memory with processes outside of this project'),
  models: refuse(isSet, 'uses a model, which runs outside of this project'),
  network_mode: refuse(isOutside, 'uses a network outside of this project'),
  pid: refuse(isOutside, 'can stop processes outside of this project and open their files'),
  pre_start: {
    ...refuse(isSet, 'starts further containers, which splitbrain cannot keep inside the run'),
    fix: "Make each a service, and wait for it with 'condition: service_completed_successfully'",
  },
  provider: refuse(
    isSet,
    'is started by another program, whose work splitbrain cannot remove after a run',
  ),
  use_api_socket: refuse(isSet, 'can control Docker, and with it other projects'),
  volumes_from: {
    ...refuse(isSet, 'uses the volumes of another container, which may hold real data'),
    fix: "List its own volumes under 'volumes' instead",
  },
};

/** Every key of the Compose specification, by the section that has it. */
export const COMPOSE_KEYS = {
  project: {
    ...keep('configs secrets version'),
    ...translate('include', RESOLVED),
    ...translate('name', 'each run has a name of its own'),
    ...translate('networks services volumes', 'their keys have treatments of their own'),
    ...translate('models', 'only services use them, and those are refused'),
    jobs: refuse(isSet, 'has jobs, which splitbrain cannot keep inside the run'),
  },
  service: SERVICE,
  network: {
    ...translate('internal', 'a service that has only such networks can reach nothing outside'),
    ...translate('ipam', 'fixed addresses exist only inside the containers of the run'),
    ...translate('external', 'it is never joined'),
    ...translate('attachable driver driver_opts enable_ipv4 enable_ipv6 labels name', ONE_NETWORK),
  },
  attachment: {
    ...translate('aliases use_service_name_alias', 'the holder has all names of its service'),
    ...translate('ipv4_address', 'the address exists only inside the containers of the run'),
    ...translate(
      'driver_opts gw_priority interface_name ipv6_address link_local_ips mac_address priority',
      ONE_NETWORK,
    ),
  },
  volume: {
    ...keep('driver driver_opts external'),
    ...translate('labels name', 'each run gets a new volume, unless it is stored elsewhere'),
  },
} as const satisfies Readonly<Record<string, Treatments>>;

/**
 * Refuses keys through which a service could change real data, and keys that nobody has classified.
 *
 * @throws UsageError with line and fix
 */
export function checkKeys(project: Project, file: ComposeFile): void {
  const check = (section: object | null, keys: Treatments, path: readonly string[]) => {
    const name = path[1] ?? 'the project';
    for (const [key, value] of Object.entries(section ?? {})) {
      const problem = key.startsWith('x-') ? null : findProblem(keys, key, value);
      if (problem !== null) throw file.error([...path, key], `${name} ${problem}.`);
    }
  };
  check(project, COMPOSE_KEYS.project, []);
  for (const [name, service] of Object.entries(project.services)) {
    check(service, SERVICE, ['services', name]);
    const attached = Array.isArray(service.networks) ? {} : (service.networks ?? {});
    for (const [network, attachment] of Object.entries(attached)) {
      check(attachment, COMPOSE_KEYS.attachment, ['services', name, 'networks', network]);
    }
  }
  for (const [name, network] of Object.entries(project.networks)) {
    check(network, COMPOSE_KEYS.network, ['networks', name]);
  }
  for (const [name, volume] of Object.entries(project.volumes)) {
    check(volume, COMPOSE_KEYS.volume, ['volumes', name]);
  }
}

/** The keys of a checked service that stay in its container, or those that its holder gets. */
export function pickKeys(service: Service, owner: 'service' | 'holder'): Service {
  const wanted: readonly unknown[] = owner === 'holder' ? ['moved'] : ['kept', 'refused'];
  const entries = Object.entries(service).filter(([key]) => wanted.includes(SERVICE[key]?.is));
  return Object.fromEntries(entries);
}

function findProblem(keys: Treatments, key: string, value: unknown): string | null {
  if (value === undefined || value === null) return null;
  const treatment = Object.hasOwn(keys, key) ? keys[key] : undefined;
  if (treatment === undefined) {
    return `has '${key}', and this version of splitbrain does not know what that would do in a run. Remove it, or update splitbrain`;
  }
  if (treatment.is !== 'refused' || !treatment.isOutside(value)) return null;
  const setting = typeof value === 'string' ? `${key}: ${value}` : key;
  return `${treatment.problem}. ${treatment.fix ?? `Remove '${setting}'`}`;
}

function treat(keys: string, treatment: Treatment): Treatments {
  return Object.fromEntries(keys.split(/\s+/).map((key) => [key, treatment]));
}

function keep(keys: string): Treatments {
  return treat(keys, { is: 'kept' });
}

function translate(keys: string, how: string): Treatments {
  return treat(keys, { is: 'translated', how });
}

function refuse(isOutside: Refusal['isOutside'], problem: string): Refusal {
  return { is: 'refused', isOutside, problem };
}

function isSet(value: unknown): boolean {
  return typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : value !== false;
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
