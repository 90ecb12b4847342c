import { rmSync } from 'node:fs';
import { messageOf } from '../../base/errors.ts';
import type { Ability, ClusterConfig, Settings, System } from '../../contract/system.ts';
import { ComposeCluster } from '../../runtimes/containers/compose-cluster.ts';
import { findCompose } from '../../runtimes/containers/engine/compose-tool.ts';
import { docker } from '../../runtimes/containers/engine/docker-cli.ts';
import { ensurePulled } from '../../runtimes/containers/engine/images.ts';
import { checkProject, locateOwnCopy } from '../../runtimes/containers/project/prepare-project.ts';
import {
  type ClientFinding,
  checkStore,
  prepareCheck,
  type StoreCheck,
} from '../own-store/check-client/check-system.ts';
import { requireFirstWrite } from '../own-store/client/first-write.ts';
import { loadClient, makeClientFactory, type UserClient } from '../own-store/client/index.ts';
import { usesTransactions } from '../own-store/definition.ts';
import { LogEvents } from '../own-store/log-events.ts';
import { chooseSettings } from '../own-store/settings.ts';
import { type Capabilities, describeStore } from '../own-store/system.ts';
import { describeProject } from '../version/describe-project.ts';
import { hashValue } from '../version/hash.ts';
import { canReplace, checkReplacement } from './check-replacement.ts';
import type { SystemDefinition } from './definition.ts';
import { readDefinition } from './read-definition.ts';
import { adviseTiming } from './timing/advise-timing.ts';
import { type Failover, measureFailover } from './timing/measure-failover.ts';

export { describeGuess, listQuestions } from './init/wording.ts';
export { initSystem } from './init-system.ts';

/**
 * A user's own store, which `splitbrain.yaml` describes.
 *
 * @param path the system's folder, or the file itself
 * @throws UsageError that names the file, the line and the fix
 */
export async function loadComposeSystem(path: string): Promise<System> {
  const definition = readDefinition(path);
  const client = await loadComposeClient(definition);
  const store = await describeStore(definition, client, CONTAINER_CAPABILITIES);
  return {
    ...store,
    ...(canReplace(client) && { abilities: new Set<Ability>([...store.abilities, 'replace']) }),
    canUpgrade: true,
    cluster: 'docker',
    speed: definition.speed,
    uncertainAbilities: new Set<Ability>(['power-cut', 'skew-wall', 'skew-rate', 'crash-points']),
    checkFiles: async (settings) => {
      await checkProject(await findCompose(), definition, settings);
    },
    version: (settings, releases = []) => describeVersion(definition, [settings, ...releases]),
    makeCluster: (config) => new WritableCluster(config, definition, client),
  };
}

/**
 * Starts a user's store, checks its client, measures a failover, and tries a replacement and a speed.
 *
 * @param path the system's folder, or its `splitbrain.yaml`
 * @throws UsageError if the definition of the system is wrong
 * @throws HarnessError if it does not start
 */
export async function checkComposeSystem(
  path: string,
  check: StoreCheck,
): Promise<readonly ClientFinding[]> {
  const definition = readDefinition(path);
  const client = await loadComposeClient(definition);
  let failover: Failover | undefined;
  let replacement: readonly ClientFinding[] = [];
  const needs = canReplace(client) && { faults: ['replace-node'], areFaultsDrawn: true };
  const findings = await checkStore(definition, client, check, {
    makeCluster: (config, clients) =>
      new ComposeCluster({ ...config, ...needs }, definition, clients),
    mayInjectFaults: true,
    onPassed: async (cluster) => {
      check.onDelay('measuring a failover');
      failover = await measureFailover(cluster, definition, knowsLeader(client)).catch(toObstacle);
      if (needs) check.onDelay('replacing a node');
      replacement = await checkReplacement(cluster, definition, client);
    },
  });
  if (failover === undefined) return findings;
  const measureAt = (speed: number) => trySpeed(definition, client, check, speed);
  return [...findings, ...replacement, ...(await adviseTiming(definition, failover, measureAt))];
}

/** Starts the store on a fast clock, as a run would, and measures a failover. */
async function trySpeed(
  definition: SystemDefinition,
  client: UserClient,
  { settings, onCluster, onDelay }: StoreCheck,
  speed: number,
): Promise<Failover> {
  onDelay(`starting the store again at speed ${speed}`);
  const { folder, config } = prepareCheck(
    definition,
    chooseSettings(definition, settings),
    onDelay,
  );
  const workload =
    definition.workload ?? (usesTransactions(definition) ? 'transactions' : 'register');
  const cluster = new WritableCluster({ ...config, workload, speed }, definition, client);
  try {
    onCluster(cluster);
    await cluster.start();
    return await measureFailover(cluster, definition, knowsLeader(client));
  } catch (error) {
    return toObstacle(error);
  } finally {
    await cluster.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

function knowsLeader({ leads, status }: UserClient): boolean {
  return (leads ?? status) !== undefined;
}

function toObstacle(error: unknown): Failover {
  const [reason = ''] = messageOf(error).split('\n');
  return { ms: null, obstacle: reason.replace(/[.:]$/, '') };
}

/** Its module may connect while it is imported, before a cluster has found the user's own copy. */
function loadComposeClient(definition: SystemDefinition): Promise<UserClient> {
  return loadClient(definition, () => locateOwnCopy(definition, chooseSettings(definition, {})));
}

/** A cluster whose `start` also waits until the user's client can write to it. */
class WritableCluster extends ComposeCluster {
  readonly #config: ClusterConfig;
  readonly #definition: SystemDefinition;
  readonly #logEvents: LogEvents;
  readonly #refusals: ReadonlySet<string>;

  constructor(config: ClusterConfig, definition: SystemDefinition, client: UserClient) {
    const clients = makeClientFactory(definition, client, config.settings);
    const logEvents = new LogEvents(client, definition.nodes, config);
    super(logEvents.config, definition, clients);
    this.#refusals = clients.guard.addresses.refusals;
    this.#config = config;
    this.#definition = definition;
    this.#logEvents = logEvents;
  }

  override async start(): Promise<void> {
    await super.start();
    await this.checkFiles(() =>
      requireFirstWrite(this, this.#definition, this.#config, this.#refusals),
    );
    await this.checkClocks();
  }

  /** Also saves the events of Raft that the client finds in the nodes' logs. */
  override async stop(): Promise<void> {
    await super.stop();
    this.#logEvents.save();
  }
}

/** What containers offer for every store. */
export const CONTAINER_CAPABILITIES: Capabilities = {
  abilities: new Set([
    'block',
    'slow',
    'hold',
    'crash',
    'restart',
    'pause',
    'power-cut',
    'damage',
    'skew-wall',
    'skew-rate',
    'crash-points',
  ]),
  evidence: new Set(['clocks']),
};

/**
 * The images of the nodes with their digests, and a hash of the project's files.
 *
 * @throws HarnessError if an image cannot be pulled
 */
async function describeVersion(
  definition: SystemDefinition,
  releases: readonly Settings[],
): Promise<string> {
  const tool = await findCompose();
  const projects = await Promise.all(releases.map((one) => checkProject(tool, definition, one)));
  const used = projects.flatMap(({ services }) => definition.nodes.map((node) => services[node]));
  const images = new Map(
    used.flatMap((service) =>
      service?.image === undefined || service.build !== undefined
        ? []
        : [[service.image, service.platform]],
    ),
  );
  const versions = await Promise.all([...images].map((image) => describeImage(...image)));
  const services = projects.flatMap((one) => Object.values(one.services));
  return [...versions, describeProject(definition, services)].join(', ');
}

async function describeImage(image: string, platform: string | undefined): Promise<string> {
  const fix = 'check the image in the compose file, or build it first';
  const waiting = { signal: new AbortController().signal, onDelay: () => {} };
  await ensurePulled(image, waiting, { platform, fix });
  // Its id depends on how the engine stores images, and may change with each build.
  const { RootFS, Config } = JSON.parse(
    await docker(['image', 'inspect', '--format', '{{json .}}', image]),
  );
  const settings = ['Entrypoint', 'Cmd', 'Env', 'User', 'WorkingDir'].map(
    (key) => Config?.[key] || null,
  );
  return `${image} (${hashValue([RootFS?.Layers, settings])})`;
}
