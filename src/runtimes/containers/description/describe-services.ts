import { posix } from 'node:path';
import type { KnownService } from '../../../contract/cluster-description.ts';
import {
  attachments,
  countReplicas,
  type Mount,
  type PortMapping,
  type Project,
  type Service,
} from '../project/read-project.ts';
import { findMentions, type Mentions, splitCommand } from './find-mentions.ts';

/** What the compose files say about one service. All ports are TCP ports inside the container. */
export interface ServiceDescription extends KnownService, Mentions {
  /**
   * False if it has no network, or uses that of another service. Then it has no names, and cannot
   * be a node.
   */
  readonly hasOwnNetwork: boolean;
  /** Whether all its networks are `internal`, so that Compose gives it no way out. */
  readonly isInternal: boolean;
  /** Its image, or else the path of the Dockerfile that it is built from. */
  readonly source: string;
  /** The words of its entrypoint and command. They may hold secrets. */
  readonly command: readonly string[];
  /** The names of its environment variables. */
  readonly variables: readonly string[];
  /**
   * The values of variables such as `SHARDING_MODE` and `NODE_ROLE`, which choose what an image
   * runs.
   */
  readonly modes: readonly string[];
  /** How many containers it has. A node has one. */
  readonly replicas: number;
  readonly publishedPorts: readonly number[];
  /** From `expose`. The image may expose more. */
  readonly exposedPorts: readonly number[];
  /** Whether it mounts a volume or a folder that it can write data to. */
  readonly hasDataMount: boolean;
  /** The services that must start before it. */
  readonly dependencies: readonly string[];
  /** Whether another service waits for it to exit. */
  readonly isAwaited: boolean;
}

/**
 * The one description of a compose project, in the order of its services. Both `init` and runs
 * start from it.
 */
export function describeServices(project: Project): readonly ServiceDescription[] {
  const known = Object.entries(project.services).map(([name, service]) => {
    const hasOwnNetwork = (service.network_mode ?? 'bridge') === 'bridge';
    return {
      name,
      names: hasOwnNetwork ? listNames(project, name, service) : [],
      addresses: attachments(service).flatMap(([, { ipv4_address: address }]) => address ?? []),
      hasOwnNetwork,
      isInternal:
        service.network_mode === undefined &&
        listNetworks(service).every((network) => project.networks[network]?.internal === true),
    };
  });
  const awaited = listAwaited(project);
  return known.map((entry) => {
    const service = project.services[entry.name] ?? {};
    return {
      ...entry,
      ...describeContainer(service),
      ...findMentions(entry.name, service, known),
      isAwaited: awaited.includes(entry.name),
    };
  });
}

/** The path of the Dockerfile that a service is built from. Null if it is not built. */
export function findDockerfile({ build }: Service): string | null {
  if (build === undefined) return null;
  const dockerfile = String(build.dockerfile ?? 'Dockerfile');
  return posix.isAbsolute(dockerfile) ? dockerfile : `${build.context ?? '.'}/${dockerfile}`;
}

const MODE_VARIABLE = /(^|[_.])(mode|roles?)$/i;

function describeContainer(service: Service) {
  const { image, ports = [], expose, volumes = [], links = [] } = service;
  const variables = Object.entries(service.environment ?? {});
  const linked = links.map((link) => link.replace(/:.*/, ''));
  return {
    source: image ?? findDockerfile(service) ?? '',
    command: splitCommand(service),
    variables: variables.map(([name]) => name),
    modes: variables.flatMap(([name, value]) => (MODE_VARIABLE.test(name) ? String(value) : [])),
    replicas: countReplicas(service),
    publishedPorts: listTargets(ports),
    exposedPorts: listTargets(Array.isArray(expose) ? expose : []),
    hasDataMount: volumes.some(isDataMount),
    dependencies: [...new Set([...Object.keys(service.depends_on ?? {}), ...linked])],
  };
}

function listAwaited({ services }: Project): readonly string[] {
  return Object.values(services)
    .flatMap((service) => Object.entries(service.depends_on ?? {}))
    .filter(([, how]) => Object(how).condition === 'service_completed_successfully')
    .map(([name]) => name);
}

/**
 * The TCP ports inside the container, from `127.0.0.1:8080:80/tcp` or `{ target: 80 }`. Of a range,
 * only the first.
 */
export function listTargets(mappings: readonly PortMapping[]): readonly number[] {
  const ports = mappings.flatMap((mapping) => {
    const text =
      typeof mapping === 'object' ? `${mapping.target}/${mapping.protocol ?? 'tcp'}` : `${mapping}`;
    const port = Number(/(?:^|:)(\d+)(?:-\d+)?(?:\/tcp)?$/.exec(text)?.[1]);
    return port > 0 && port < 65_536 ? [port] : [];
  });
  return [...new Set(ports)];
}

/** Where a bind mount brings a single file, settings or scripts. */
const CONFIGURATION = /\.\w+\/?$|\/(etc|conf|configs?|certs|scripts)(\/|$)/;

function isDataMount(mount: Mount): boolean {
  if (typeof mount !== 'string') {
    const { type, target = '', read_only: isReadOnly } = mount;
    return !isReadOnly && (type === 'volume' || (type === 'bind' && !CONFIGURATION.test(target)));
  }
  const [source = '', target = '', mode = ''] = mount.split(':');
  if (mode.split(',').includes('ro')) return false;
  return !(/^[./~]/.test(source) && CONFIGURATION.test(target));
}

function listNetworks(service: Service): readonly string[] {
  const names = attachments(service).map(([name]) => name);
  return names.length > 0 ? names : ['default'];
}

/** All names that Docker's name server would have for a service. */
function listNames(project: Project, name: string, service: Service): readonly string[] {
  const { hostname, domainname, container_name: container } = service;
  const prefix = typeof project.name === 'string' ? project.name : null;
  // The new compose tool and the old one name containers differently.
  const containers = container ?? (prefix ? [`${prefix}-${name}-1`, `${prefix}_${name}_1`] : []);
  const links = Object.values(project.services).flatMap(({ links = [] }) => links);
  const networks = listNetworks(service).flatMap(
    (network) => project.networks[network]?.name ?? (prefix ? `${prefix}_${network}` : []),
  );
  const own = [name].concat(containers);
  const names = [
    ...own,
    ...attachments(service).flatMap(([, { aliases = [] }]) => aliases),
    ...links
      .map((link) => link.split(':'))
      .flatMap(([to, alias = name]) => (to === name ? alias : [])),
    ...(hostname ? [hostname, ...(domainname ? [`${hostname}.${domainname}`] : [])] : []),
    ...own.flatMap((alias) => networks.map((network) => `${alias}.${network}`)),
  ];
  return [...new Set(names)].filter((alias) => alias === name || alias !== 'localhost');
}
