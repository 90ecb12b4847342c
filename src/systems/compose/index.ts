import { relative } from 'node:path';
import { hasTransactions } from '../../../workloads/transactions/transactions.ts';
import { forReader } from '../../base/command-line.ts';
import { UsageError } from '../../base/errors.ts';
import { ComposeCluster } from '../../containers/compose-cluster.ts';
import { findCompose } from '../../containers/engine/compose-tool.ts';
import { checkProject } from '../../containers/project/prepare-project.ts';
import type { Ability, ClusterConfig, Evidence, Settings, System } from '../../contract/system.ts';
import { waitForFirstWrite } from './client/first-write.ts';
import { loadClient, UserClientFactory } from './client/index.ts';
import type { OptionalMessage, SystemDefinition } from './definition.ts';
import { readDefinition } from './read-definition.ts';
import { chooseSettings } from './settings.ts';
import { versionOf } from './version.ts';

export { type ClientFinding, checkSystem } from './check-client/check-system.ts';
export { initSystem } from './init/init-system.ts';

/** A cluster whose `start` also waits until the user's client can write to it. */
class WritableCluster extends ComposeCluster {
  readonly #definition: SystemDefinition;
  readonly #settings: Settings;
  readonly #transacts: boolean;

  constructor(config: ClusterConfig, definition: SystemDefinition, clients: UserClientFactory) {
    super(config, definition, clients);
    this.#definition = definition;
    this.#settings = config.settings;
    this.#transacts = hasTransactions(config.workload);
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
export function offerOf(
  client: Partial<Record<OptionalMessage, unknown>>,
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
  ];
  const offered = <T>(all: readonly [T, unknown][]) =>
    all.flatMap(([one, has]) => (has ? one : []));
  return {
    abilities: new Set([...ABILITIES, ...offered(abilities)]),
    evidence: new Set(offered(evidence)),
  };
}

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
    workloads: [definition.consistency === undefined ? 'register' : 'transactions'],
    workloadsOnRequest: ['register', 'counter', 'lock', 'transactions'],
    consistency: definition.consistency,
    electionTimeoutMs: definition.electionTimeoutMs,
    operationTimeoutMs: OPERATION_TIMEOUT_MS,
    chooseSettings: (chosen) => chooseSettings(definition, chosen),
    ...offerOf(client),
    checkFiles: async (settings) => {
      await checkProject(await findCompose(), definition, settings);
    },
    version: (settings) => versionOf(definition, settings),
    makeCluster: (config) => {
      const settings = chooseSettings(definition, config.settings);
      return new WritableCluster(
        config,
        definition,
        new UserClientFactory(client, settings, definition.nodes),
      );
    },
  };
}
