import type { OnMachine } from '../../base/machine.ts';
import type { ClientFactory } from '../../contract/client-factory.ts';
import type { Cluster, ClusterConfig, Settings, System } from '../../contract/system.ts';
import { ComposeCluster } from '../../runtimes/containers/compose-cluster.ts';
import { findCompose } from '../../runtimes/containers/engine/compose-tool.ts';
import { docker } from '../../runtimes/containers/engine/docker-cli.ts';
import { ensurePulled } from '../../runtimes/containers/engine/images.ts';
import { checkProject, locateOwnCopy } from '../../runtimes/containers/project/prepare-project.ts';
import { describeProject } from '../../systems/version/describe-project.ts';
import { hashValue } from '../../systems/version/hash.ts';
import { loadClient, type UserClient } from '../common/client/index.ts';
import { chooseSettings } from '../common/settings.ts';
import type { SystemDefinition } from './definition.ts';

/** The nodes of a compose project. */
export type EngineCluster = Cluster & Pick<ComposeCluster, 'checkFiles' | 'checkClocks'>;

/** What runs a user's compose project: Docker, or in tests the store of `src/testing/virtual/`. */
export interface ComposeEngine extends OnMachine, Pick<System, 'engineObstacles'> {
  loadClient(definition: SystemDefinition): Promise<UserClient>;
  /** As `System.checkFiles`. */
  checkFiles(definition: SystemDefinition, settings: Settings): Promise<void>;
  /** The version of the nodes' code, with the settings of each release. */
  describeVersion(definition: SystemDefinition, releases: readonly Settings[]): Promise<string>;
  makeCluster(
    config: ClusterConfig,
    definition: SystemDefinition,
    clients: ClientFactory,
  ): EngineCluster;
}

/** What a command runs on. No flag sets it. */
export interface WithEngine extends OnMachine {
  /** Default: Docker */
  readonly engine?: ComposeEngine | undefined;
}

export const DOCKER: ComposeEngine = {
  // The module may connect while it is imported, before a cluster has found the user's own copy.
  loadClient: (definition) =>
    loadClient(definition, () => locateOwnCopy(definition, chooseSettings(definition, {}))),
  checkFiles: async (definition, settings) => {
    await checkProject(await findCompose(), definition, settings);
  },
  describeVersion,
  makeCluster: (config, definition, clients) => new ComposeCluster(config, definition, clients),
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
  const projects = await Promise.all(
    releases.map((release) => checkProject(tool, definition, release)),
  );
  const used = projects.flatMap(({ services }) => definition.nodes.map((node) => services[node]));
  const images = new Map(
    used.flatMap((service) =>
      service?.image === undefined || service.build !== undefined
        ? []
        : [[service.image, service.platform]],
    ),
  );
  const versions = await Promise.all([...images].map((image) => describeImage(...image)));
  const services = projects.flatMap((project) => Object.values(project.services));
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
