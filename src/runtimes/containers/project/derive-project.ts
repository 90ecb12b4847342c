import { posix } from 'node:path';
import type { NodeId } from '../../../contract/system.ts';
import { CLOCK_FOLDER } from '../clocks.ts';
import {
  networkContainer,
  networkService,
  nodeContainer,
  TOXIPROXY_API_PORT,
  TRACE_LABEL,
  toxiproxyContainer,
} from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import { fixedSubnet } from './check-services.ts';
import { type ImageCommand, prefixLauncher } from './launcher.ts';
import { isStoredElsewhere } from './mounts.ts';
import { attachments, type Project, restartPolicy, type Service } from './read-project.ts';

export const TOXIPROXY_SERVICE = 'splitbrain-toxiproxy';

/** The only network of a derived project. */
const NETWORK = 'splitbrain';

/** What the compose project of a run is derived from. */
interface DerivedInputs {
  /** The user's project, after it passed all checks. */
  readonly project: Project;
  readonly layout: ClusterLayout;
  /** For everything that the run creates. */
  readonly labels: Readonly<Record<string, string>>;
  readonly holderImage: string;
  /** What the compose file says about volumes that can lose their power, by name. */
  readonly disks: ReadonlyMap<string, object>;
  readonly toxiproxyImage: string;
  /** Used in the names of images that are built from the user's files. */
  readonly systemName: string;
  /** By service, for the nodes that start through the launcher. */
  readonly imageCommands?: ReadonlyMap<string, ImageCommand>;
}

/**
 * The compose project of a run: the user's services with new names, volumes and a new network, so
 * that it can run at the same time as the user's own project.
 */
export function deriveProject(inputs: DerivedInputs): object {
  const { project, layout, labels } = inputs;
  const { version, services, configs, secrets } = project;

  const derived: Record<string, object> = {
    [TOXIPROXY_SERVICE]: deriveToxiproxy(inputs),
  };
  const nodes = new Map([...layout.services].map(([node, name]) => [name, node]));
  for (const [name, service] of Object.entries(services)) {
    const node = nodes.get(name);
    if (node === undefined) {
      derived[name] = deriveOther(inputs, { name, service });
      continue;
    }
    derived[networkService(node)] = deriveHolder(inputs, { name, service, node });
    derived[name] = deriveNode(inputs, { name, service, node });
  }
  return {
    version,
    services: derived,
    networks: { [NETWORK]: { labels, ipam: fixedSubnet(project) } },
    volumes: volumes(inputs),
    configs,
    secrets,
  };
}

/**
 * Each run gets new, empty volumes. External volumes are shared, but no service can write to them.
 */
function volumes({ project, layout, labels, disks }: DerivedInputs): object {
  const clocks = layout.hasClocks ? layout.nodes.map(clockVolume) : [];
  const { trace } = layout;
  const traces = trace === null ? [] : layout.nodes.map(traceVolume);
  return Object.fromEntries([
    ...Object.entries(project.volumes).map(([name, volume]) => {
      if (isStoredElsewhere(project, name)) return [name, volume];
      const { driver, driver_opts } = volume ?? {};
      return [name, { driver, driver_opts, ...disks.get(name), labels }];
    }),
    ...clocks.map((name) => [name, { labels }]),
    ...traces.map((name) => [name, { labels: { ...labels, [TRACE_LABEL]: trace?.file } }]),
  ]);
}

/**
 * Settings of a network namespace. They move from the node to its holder, which owns the namespace.
 */
const HOLDER_KEYS = ['domainname', 'dns', 'dns_search', 'dns_opt', 'extra_hosts', 'mac_address'];

/** Ports are not published, because the user's own project may use them. Links become aliases. */
const DROPPED_KEYS = [
  'container_name',
  'ports',
  'links',
  'external_links',
  'networks',
  // See `common`.
  'label_file',
];

/** A service of the user's project, with its name. */
interface NamedService {
  readonly name: string;
  readonly service: Service;
}

/** A service that is one of the nodes. */
interface NodeService extends NamedService {
  readonly node: NodeId;
}

function deriveToxiproxy({ layout, labels, toxiproxyImage }: DerivedInputs): object {
  const ports = layout.published.map(({ proxyPort }) => proxyPort);
  return {
    image: toxiproxyImage,
    container_name: toxiproxyContainer(layout),
    labels,
    restart: 'no',
    networks: { [NETWORK]: {} },
    // Connecting to a paused node may hang, and a proxy opens one connection at a time. This limits
    // it to 3 s.
    sysctls: { 'net.ipv4.tcp_syn_retries': 1 },
    // The empty field lets Docker choose a free port on this machine.
    ports: [TOXIPROXY_API_PORT, ...ports].map((port) => `127.0.0.1::${port}`),
  };
}

/** Derives a service that is not a node. */
function deriveOther(inputs: DerivedInputs, named: NamedService): object {
  const { network_mode: mode = 'bridge', ...service } = named.service;
  const [node] = [...inputs.layout.services].find(([, name]) => mode === `service:${name}`) ?? [];
  const sharedMode = node === undefined ? mode : `service:${networkService(node)}`;
  return {
    ...omit(service, DROPPED_KEYS),
    ...common(inputs, named),
    ...(mode === 'bridge' ? network(inputs, named) : { network_mode: sharedMode }),
  };
}

function deriveNode(inputs: DerivedInputs, named: NodeService): object {
  const dropped = [...HOLDER_KEYS, ...DROPPED_KEYS, 'hostname', 'expose', 'scale', 'profiles'];
  return {
    ...omit(named.service, dropped),
    ...common(inputs, named),
    container_name: nodeContainer(inputs.layout, named.node),
    network_mode: `service:${networkService(named.node)}`,
    ...mounts(inputs, named),
    ...clock(inputs, named),
  };
}

/**
 * A container that only sleeps. It keeps a node's name, address and rules while the node is down.
 */
function deriveHolder(inputs: DerivedInputs, named: NodeService): object {
  const { service, name, node } = named;
  return {
    ...Object.fromEntries(HOLDER_KEYS.map((key) => [key, service[key]])),
    image: inputs.holderImage,
    command: ['sleep', 'infinity'],
    container_name: networkContainer(inputs.layout, node),
    hostname: service.hostname ?? name,
    labels: inputs.labels,
    restart: 'no',
    cap_drop: ['ALL'],
    cap_add: ['NET_ADMIN'],
    ...(inputs.layout.hasClocks ? { volumes: [`${clockVolume(node)}:${CLOCK_FOLDER}`] } : {}),
    ...network(inputs, named),
  };
}

/** The volume that a node shares with its holder if clocks are skewed. */
function clockVolume(node: NodeId): string {
  return `splitbrain-clock-${node}`;
}

/** The volume with a node's trace, if it writes one. */
function traceVolume(node: NodeId): string {
  return `splitbrain-trace-${node}`;
}

/** The node's own mounts, and those that splitbrain adds. */
function mounts({ layout }: DerivedInputs, { service, node }: NodeService): object {
  const { hasClocks, trace } = layout;
  const added = [
    ...(hasClocks ? [`${clockVolume(node)}:${CLOCK_FOLDER}`] : []),
    ...(trace === null ? [] : [`${traceVolume(node)}:${posix.dirname(trace.file)}`]),
  ];
  return added.length === 0 ? {} : { volumes: [...(service.volumes ?? []), ...added] };
}

/** Loads `clock.so` into the node's programs, and starts them through the launcher. */
function clock({ layout, imageCommands }: DerivedInputs, { name, service }: NodeService): object {
  if (!layout.hasClocks) return {};
  const imageCommand = imageCommands?.get(name);
  const { environment = {} } = service;
  const others = environment.LD_PRELOAD;
  const libraries = [`${CLOCK_FOLDER}/clock.so`, ...(typeof others === 'string' ? [others] : [])];
  return {
    environment: { ...environment, LD_PRELOAD: libraries.join(':') },
    ...(imageCommand && prefixLauncher(service, imageCommand)),
  };
}

/** The image of a service in the project of a run. */
export function deriveImageName(systemName: string, name: string, service: Service): string {
  const built = `splitbrain-built/${systemName}-${name}`.toLowerCase();
  return service.build === undefined ? (service.image ?? built) : built;
}

/**
 * Drops the user's labels, because they may make a proxy on the same engine send real traffic to
 * this service.
 */
function common({ labels, systemName }: DerivedInputs, { name, service }: NamedService): object {
  const { build, deploy } = service;
  const image = deriveImageName(systemName, name, service);
  return {
    // The tags belong to the user's own images.
    ...(build === undefined ? {} : { image, build: { ...build, tags: undefined } }),
    labels,
    restart: restartPolicy(service),
    deploy: deploy && { ...deploy, restart_policy: undefined },
    // Some other drivers send the log to a server, and it cannot be read after the run.
    logging: { driver: 'json-file' },
  };
}

/** Makes a service reachable under all the names that it has in the user's project. */
function network({ project }: DerivedInputs, { name, service }: NamedService): object {
  const attached = attachments(service).map(([, attachment]) => attachment);
  const links = Object.values(project.services).flatMap(({ links = [] }) => links);
  const aliases = [
    name,
    service.container_name ?? name,
    ...attached.flatMap(({ aliases = [] }) => aliases),
    ...links
      .map((link) => link.split(':'))
      .flatMap(([to, alias = name]) => (to === name ? alias : [])),
  ];
  const address = attached.find(({ ipv4_address: fixed }) => fixed !== undefined)?.ipv4_address;
  return { networks: { [NETWORK]: { aliases: [...new Set(aliases)], ipv4_address: address } } };
}

function omit(service: Service, keys: readonly string[]): object {
  return Object.fromEntries(Object.entries(service).filter(([key]) => !keys.includes(key)));
}
