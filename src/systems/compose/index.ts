import { join, relative } from 'node:path';
import { workloadByName } from '../../../workloads/index.ts';
import { forReader } from '../../base/command-line.ts';
import { commitOf } from '../../base/commit.ts';
import { UsageError } from '../../base/errors.ts';
import { ComposeCluster } from '../../containers/compose-cluster.ts';
import { findCompose } from '../../containers/engine/compose-tool.ts';
import { docker } from '../../containers/engine/docker-cli.ts';
import { ensurePulled } from '../../containers/engine/images.ts';
import { checkProject } from '../../containers/project/prepare-project.ts';
import type { Ability, ClusterConfig, Evidence, Settings, System } from '../../contract/system.ts';
import { checkObserved } from '../../invariants/check-traces.ts';
import { ObservedEvents, readLines, readObservedEvents } from '../../invariants/observed-events.ts';
import { type LogLineReader, readLogEvents } from '../../invariants/sources/log-source.ts';
import { waitForFirstWrite } from '../own-store/client/first-write.ts';
import { loadClient, UserClientFactory } from '../own-store/client/index.ts';
import { chooseSettings } from '../own-store/settings.ts';
import { type OptionalMessage, type SystemDefinition, usesTransactions } from './definition.ts';
import { readDefinition } from './read-definition.ts';

export { type ClientFinding, checkSystem } from '../own-store/check-client/check-system.ts';
export { initSystem } from './init-system.ts';

/** Short, so that clients do not wait for a node that is paused. */
const OPERATION_TIMEOUT_MS = 1000;

/**
 * A user's own store, which `splitbrain.yaml` describes.
 *
 * @param path the system's folder, or the file itself
 * @throws UsageError that names the file, the line and the fix
 */
export async function loadComposeSystem(path: string): Promise<System> {
  const definition = readDefinition(path);
  const client = await loadClient(definition);
  return {
    name: definition.name,
    cluster: 'docker',
    uncertainAbilities: new Set<Ability>(['power-cut', 'skew-wall', 'skew-rate']),
    nodeCount: definition.nodes.length,
    nodeNames: definition.nodes,
    workloads: [usesTransactions(definition) ? 'transactions' : 'register'],
    workloadsOnRequest: [
      'register',
      'counter',
      'lock',
      'set-full',
      'unordered-queue',
      'transactions',
      'bank',
    ],
    consistency: definition.consistency,
    electionTimeoutMs: definition.electionTimeoutMs,
    operationTimeoutMs: OPERATION_TIMEOUT_MS,
    chooseSettings: (chosen) => chooseSettings(definition, chosen),
    ...listClientCapabilities(client),
    ...(client.raftEvent && {
      raft: 'its client finds the events in the logs, so its rules are checked',
      checkTraces: (nodesFolder, context) =>
        checkObserved(readObservedEvents(nodesFolder), context),
    }),
    checkFiles: async (settings) => {
      await checkProject(await findCompose(), definition, settings);
    },
    version: (settings) => describeVersion(definition, settings),
    makeCluster: (config) => {
      const settings = chooseSettings(definition, config.settings);
      return new WritableCluster(
        config,
        definition,
        new UserClientFactory(client, settings, definition.nodes),
        client.raftEvent,
      );
    },
  };
}

/** A cluster whose `start` also waits until the user's client can write to it. */
class WritableCluster extends ComposeCluster {
  readonly #definition: SystemDefinition;
  readonly #settings: Settings;
  readonly #transacts: boolean;
  readonly #nodesFolder: string;
  /** Undefined if the client has none, or if the logs were read already. */
  #raftEvent: LogLineReader | undefined;

  constructor(
    config: ClusterConfig,
    definition: SystemDefinition,
    clients: UserClientFactory,
    raftEvent: LogLineReader | undefined,
  ) {
    super(config, definition, clients);
    this.#nodesFolder = config.nodesFolder;
    this.#raftEvent = raftEvent;
    this.#definition = definition;
    this.#settings = config.settings;
    this.#transacts = workloadByName(config.workload ?? 'register').needs === 'transact';
  }

  override async start(): Promise<void> {
    await super.start();
    const problem = await waitForFirstWrite(this, {
      ...this.#definition,
      transacts: this.#transacts,
    });
    if (problem === null) return await this.checkClocks();
    const settings = Object.entries(this.#settings).map(([name, value]) => `${name}=${value}`);
    const doctor = forReader.command(
      'doctor',
      '--system',
      forReader.path(relative('', this.#definition.folder) || '.'),
      ...settings.flatMap((setting) => ['--set', setting]),
    );
    throw new UsageError(`${problem}. To find the reason, run: ${doctor}`);
  }

  /** Also saves the events of Raft that the client finds in the nodes' logs. */
  override async stop(): Promise<void> {
    await super.stop();
    const readLine = this.#raftEvent;
    if (readLine === undefined) return;
    this.#raftEvent = undefined;
    const logs = new Map(
      this.nodes.map((node) => [node, readLines(join(this.#nodesFolder, `${node}.log`))]),
    );
    const events = new ObservedEvents(this.#nodesFolder);
    for (const line of readLogEvents(logs, readLine, this.#definition.nodes)) events.add(line);
    events.flush();
  }
}

const ABILITIES: readonly Ability[] = [
  'block',
  'slow',
  'hold',
  'crash',
  'pause',
  'power-cut',
  'skew-wall',
  'skew-rate',
];

/** What a user's own store offers. It depends on the optional methods of its client. */
export function listClientCapabilities(
  client: Partial<Record<OptionalMessage | 'raftEvent', unknown>>,
): Pick<System, 'abilities' | 'evidence'> {
  const { leads, lead, status, state, addMember, removeMember } = client;
  const hasMembers = Boolean(status && addMember && removeMember);
  const abilities: readonly [Ability, unknown][] = [
    ['transfer', lead],
    ['membership', hasMembers],
  ];
  const evidence: readonly [Evidence, unknown][] = [
    ['leader', leads ?? status],
    ['clocks', true],
    ['members', hasMembers],
    ['progress', status],
    ['state', state],
    ['raft', client.raftEvent],
  ];
  const offered = <T>(all: readonly [T, unknown][]) =>
    all.flatMap(([one, has]) => (has ? one : []));
  return {
    abilities: new Set([...ABILITIES, ...offered(abilities)]),
    evidence: new Set(offered(evidence)),
  };
}

const DIGITS = 12;

/**
 * The images of the nodes with their digests. For images that compose builds, the commit of the
 * folder that has the `splitbrain.yaml`.
 *
 * @throws HarnessError if an image cannot be pulled
 */
async function describeVersion(definition: SystemDefinition, settings: Settings): Promise<string> {
  const { services } = await checkProject(await findCompose(), definition, settings);
  const used = definition.nodes.map((node) => services[node]);
  const images = new Map(
    used.flatMap((service) =>
      service?.image === undefined || service.build !== undefined
        ? []
        : [[service.image, service.platform]],
    ),
  );
  const versions = await Promise.all([...images].map((image) => describeImage(...image)));
  const isBuilt = used.some((service) => service?.build !== undefined);
  const commit = isBuilt ? [`commit ${commitOf(definition.folder) ?? 'unknown'}`] : [];
  return [...versions, ...commit].join(', ');
}

async function describeImage(image: string, platform: string | undefined): Promise<string> {
  const fix = 'check the image in the compose file, or build it first';
  await ensurePulled(image, new AbortController().signal, { platform, fix });
  const id = await docker(['image', 'inspect', '--format', '{{.Id}}', image]);
  return `${image} (${id.trim().replace('sha256:', '').slice(0, DIGITS)})`;
}
