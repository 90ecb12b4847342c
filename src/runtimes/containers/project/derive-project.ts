import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type { Secret } from '../../../base/secrets/secret.ts';
import type { NodeId } from '../../../contract/system.ts';
import { CLOCK_FOLDER, LAUNCHER, OTHER_CLOCKS_FOLDER } from '../clocks.ts';
import {
  escapeDollars,
  nodeContainer,
  SECRETS_VARIABLE,
  TOXIPROXY_API_PORT,
  TRACE_LABEL,
  toxiproxyContainer,
} from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import { DATA_VARIABLE, LISTEN } from '../listener.ts';
import { GATEWAY_PORT } from '../network/gateway.ts';
import { pickKeys } from './compose-keys.ts';
import type { ServiceHost } from './hosts.ts';
import { type ImageCommand, prefixLauncher } from './launcher.ts';
import { isStoredElsewhere, parseMount } from './mounts.ts';
import { NAME_SERVER_ADDRESS } from './name-server.ts';
import { type Project, restartPolicy, type Service } from './read-project.ts';

export const TOXIPROXY_SERVICE = 'splitbrain-toxiproxy';

/** Linux starts no program with a variable of 128 KiB. */
const MAX_VARIABLE_BYTES = 120_000;

/** The only network of a derived project. */
const NETWORK = 'splitbrain';
const PRELOAD = 'LD_PRELOAD=';

/** What the compose project of a run is derived from. */
export interface DerivedInputs {
  /** The user's project, after it passed all checks. */
  readonly project: Project;
  readonly layout: ClusterLayout;
  readonly hosts: readonly ServiceHost[];
  /** Whether only listed addresses can be reached. */
  readonly isSealed: boolean;
  readonly secrets: readonly Secret[];
  /** For everything that the run creates. */
  readonly labels: Readonly<Record<string, string>>;
  readonly holderImage: string;
  /** What the compose file says about volumes that can lose their power, by name. */
  readonly disks: ReadonlyMap<string, object>;
  readonly toxiproxyImage: string;
  /** Used in the names of images that are built from the user's files. */
  readonly systemName: string;
  /** By service, for those that start through the launcher. */
  readonly imageCommands?: ReadonlyMap<string, ImageCommand>;
}

/**
 * The compose project of a run: the user's services with new names, volumes and a new network, so
 * that it can run at the same time as the user's own project. `compose-keys.ts` says what
 * becomes of each key.
 */
export function deriveProject(inputs: DerivedInputs): object {
  const { project, layout, labels } = inputs;
  const { version, services, configs, secrets } = project;

  const derived: Record<string, object> = { [TOXIPROXY_SERVICE]: deriveToxiproxy(inputs) };
  const nodes = new Map([...layout.services].map(([node, name]) => [name, node]));
  for (const host of inputs.hosts) {
    derived[host.holder] = deriveHolder(inputs, host, nodes.get(host.service));
  }
  for (const [name, service] of Object.entries(services)) {
    const node = nodes.get(name);
    derived[name] =
      node === undefined
        ? deriveOther(inputs, { name, service })
        : deriveNode(inputs, { name, service, node });
  }
  return {
    version,
    services: derived,
    networks: { [NETWORK]: { labels } },
    volumes: volumes(inputs),
    configs,
    secrets,
  };
}

/**
 * Each run gets new, empty volumes. Its copies and views exist already.
 */
function volumes({ project, layout, labels, disks }: DerivedInputs): object {
  const launchers = layout.hasLauncher ? layout.nodes.map(launcherVolume) : [];
  const { trace } = layout;
  const traces = trace === null ? [] : layout.nodes.map(traceVolume);
  return Object.fromEntries([
    ...Object.entries(project.volumes).map(([name, volume]) => {
      if (isStoredElsewhere(project, name)) return [name, volume];
      const { driver, driver_opts } = volume ?? {};
      return [name, { driver, driver_opts, ...disks.get(name), labels }];
    }),
    ...launchers.map((name) => [name, { labels }]),
    ...listFastOthers(project, layout).map((name) => [otherClockVolume(name), { labels }]),
    ...traces.map((name) => [name, { labels: { ...labels, [TRACE_LABEL]: trace?.file } }]),
  ]);
}

/** A service of the user's project, with its name. */
interface NamedService {
  readonly name: string;
  readonly service: Service;
}

/** A service that is one of the nodes. */
interface NodeService extends NamedService {
  readonly node: NodeId;
}

function deriveToxiproxy({ layout, labels, toxiproxyImage, secrets }: DerivedInputs): object {
  const listed = JSON.stringify(secrets);
  return {
    image: toxiproxyImage,
    container_name: toxiproxyContainer(layout),
    environment: {
      [SECRETS_VARIABLE]:
        Buffer.byteLength(listed) > MAX_VARIABLE_BYTES ? 'null' : escapeDollars(listed),
      // Each message passes six goroutines. With more threads, each step would wake another one.
      GOMAXPROCS: '1',
      // By default, it logs several lines for each connection, and the engine stores them.
      LOG_LEVEL: 'fatal',
    },
    labels,
    restart: 'no',
    networks: { [NETWORK]: {} },
    // Connecting to a paused node may hang, and a proxy opens one connection at a time. This limits
    // it to 3 s.
    sysctls: { 'net.ipv4.tcp_syn_retries': 1 },
    // The empty field lets Docker choose a free port on this machine.
    ports: [TOXIPROXY_API_PORT, GATEWAY_PORT].map((port) => `127.0.0.1::${port}`),
  };
}

/**
 * Derives any service. It uses the network of a holder: its own, or that of the service it names.
 */
function deriveService(inputs: DerivedInputs, { name, service }: NamedService): object {
  const { labels, systemName, hosts } = inputs;
  const { build, deploy, scale, network_mode: mode = 'bridge' } = service;
  const owner = mode === 'bridge' ? name : mode.replace(/^service:/, '');
  const holder = hosts.find((host) => host.service === owner)?.holder;
  return {
    ...pickKeys(service, 'service'),
    ...(holder === undefined ? pickKeys(service, 'holder') : { network_mode: `service:${holder}` }),
    ...(build !== undefined && {
      image: deriveImageName(systemName, name, service),
      build: { ...build, tags: undefined, cache_to: undefined },
      pull_policy: undefined,
    }),
    labels,
    restart: restartPolicy(service),
    deploy: deploy && { ...deploy, restart_policy: undefined },
    scale,
    logging: { driver: 'json-file' },
  };
}

/** The services that are no nodes, if they get a fast clock. */
export function listFastOthers(
  { services }: Pick<Project, 'services'>,
  layout: ClusterLayout,
): readonly string[] {
  const nodes = [...layout.services.values()];
  return layout.speed === 1 ? [] : Object.keys(services).filter((name) => !nodes.includes(name));
}

/** Derives a service that is no node. */
function deriveOther(inputs: DerivedInputs, named: NamedService): object {
  const derived = deriveService(inputs, named);
  if (inputs.layout.speed === 1) return derived;
  const { name, service } = named;
  const image = inputs.imageCommands?.get(name);
  return {
    ...derived,
    volumes: [...(service.volumes ?? []), `${otherClockVolume(name)}:${CLOCK_FOLDER}`],
    environment: { ...service.environment, LD_PRELOAD: listLibraries(service, image).join(':') },
    ...(image && prefixLauncher(service, image, [LAUNCHER])),
  };
}

function deriveNode(inputs: DerivedInputs, named: NodeService): object {
  return {
    ...deriveService(inputs, named),
    container_name: nodeContainer(inputs.layout, named.node),
    scale: undefined,
    profiles: undefined,
    ...mounts(inputs, named),
    ...launch(inputs, named),
  };
}

/**
 * A container that only sleeps. It has a service's name, address and rules before the service
 * starts, and keeps them while it is down.
 */
function deriveHolder(inputs: DerivedInputs, host: ServiceHost, node: NodeId | undefined): object {
  const { project, layout, isSealed } = inputs;
  const hasLauncher = node !== undefined && layout.hasLauncher;
  const others = node === layout.nodes[0] ? listFastOthers(project, layout) : [];
  const otherClocks = others.map(
    (name) => `${otherClockVolume(name)}:${OTHER_CLOCKS_FOLDER}/${name}`,
  );
  return {
    hostname: host.service,
    ...(isSealed && { dns: [NAME_SERVER_ADDRESS] }),
    ...pickKeys(project.services[host.service] ?? {}, 'holder'),
    image: inputs.holderImage,
    command: ['sleep', 'infinity'],
    container_name: host.container,
    labels: inputs.labels,
    restart: 'no',
    cap_drop: ['ALL'],
    cap_add: ['NET_ADMIN'],
    ...(hasLauncher && { volumes: [`${launcherVolume(node)}:${CLOCK_FOLDER}`, ...otherClocks] }),
    networks: { [NETWORK]: { aliases: host.names } },
  };
}

/** The volume that a node shares with its holder if it starts through a launcher. */
function launcherVolume(node: NodeId): string {
  return `splitbrain-clock-${node}`;
}

function otherClockVolume(service: string): string {
  return `splitbrain-clock-of-${service}`;
}

/** The volume with a node's trace, if it writes one. */
function traceVolume(node: NodeId): string {
  return `splitbrain-trace-${node}`;
}

/** The node's own mounts, and those that splitbrain adds. */
function mounts({ layout }: DerivedInputs, { service, node }: NodeService): object {
  const { hasLauncher, trace } = layout;
  const added = [
    ...(hasLauncher ? [`${launcherVolume(node)}:${CLOCK_FOLDER}`] : []),
    ...(trace === null ? [] : [`${traceVolume(node)}:${posix.dirname(trace.file)}`]),
  ];
  return added.length === 0 ? {} : { volumes: [...(service.volumes ?? []), ...added] };
}

/** Starts the node's command through the launchers of its crash points and of its clocks. */
function launch({ layout, imageCommands }: DerivedInputs, { name, service }: NodeService): object {
  const { hasLauncher, hasCrashPoints, hasClocks } = layout;
  if (!hasLauncher) return {};
  const image = imageCommands?.get(name);
  const launchers = [...(hasCrashPoints ? [LISTEN] : []), ...(hasClocks ? [LAUNCHER] : [])];
  return {
    environment: {
      ...service.environment,
      ...(hasCrashPoints && { [DATA_VARIABLE]: listDataFolders(service, image).join(':') }),
      ...(hasClocks && { LD_PRELOAD: listLibraries(service, image).join(':') }),
    },
    ...(image && prefixLauncher(service, image, launchers)),
  };
}

/** `clock.so`, and then those that the node loads anyway. */
function listLibraries({ environment }: Service, image: ImageCommand = {}): readonly string[] {
  const inImage = image.Env?.find((variable) => variable.startsWith(PRELOAD))?.slice(
    PRELOAD.length,
  );
  const others = environment?.LD_PRELOAD ?? (inImage && escapeDollars(inImage));
  return [`${CLOCK_FOLDER}/clock.so`, ...(others ? [String(others)] : [])];
}

/** The volumes and folders that the node can write to, also those of its image. */
function listDataFolders({ volumes = [] }: Service, image: ImageCommand = {}): readonly string[] {
  const mounted = volumes
    .map(parseMount)
    .flatMap(({ kind, target, isReadOnly }) =>
      kind === 'empty' || isReadOnly ? [] : (target ?? []),
    );
  return [...mounted, ...Object.keys(image.Volumes ?? {}).map(escapeDollars)];
}

/**
 * The image of a service in the project of a run. Runs that build it from other folders or with
 * other arguments get other tags, or they could start each other's build.
 */
export function deriveImageName(systemName: string, name: string, service: Service): string {
  const { image, build, platform } = service;
  if (build === undefined && image !== undefined) return image;
  const hash = createHash('sha256').update(JSON.stringify([build, platform]));
  return `splitbrain-built/${systemName}-${name}:${hash.digest('hex').slice(0, 12)}`.toLowerCase();
}
