import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { thisProcess } from '../../../base/process-identity.ts';
import { hasDisk } from '../../../base/roles.ts';
import { YamlFile } from '../../../base/yaml/yaml-file.ts';
import type { PublishedPort } from '../../../contract/client-factory.ts';
import type { Settings } from '../../../contract/system.ts';
import type { ComposeProject } from '../compose-project.ts';
import { Disks } from '../disks.ts';
import { type ComposeTool, compose, findCompose } from '../engine/compose-tool.ts';
import { makeComposeLabels, makeLabels } from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import { checkAccess, checkServices } from './check-services.ts';
import { deriveImageName, deriveProject } from './derive-project.ts';
import { toEnvironment } from './environment.ts';
import { ensureClusterImages, type ImageNeeds } from './images.ts';
import { readImageCommands } from './launcher.ts';
import { checkMounts, findNodeVolumes } from './mounts.ts';
import { listPublishedPorts } from './published-ports.ts';
import { type Project, readProject, restartPolicy } from './read-project.ts';

/** Long, because a build may compile the store. */
const BUILD_TIMEOUT_MS = 1_800_000;
/** Long, because services may wait until others are healthy. */
const START_TIMEOUT_MS = 300_000;

/** A compose project that is ready to start. */
export interface PreparedProject {
  readonly tool: ComposeTool;
  readonly name: string;
  readonly file: string;
  /** Variables that the file can use. */
  readonly environment: Readonly<Record<string, string>>;
  /** Services that Docker restarts when they exit. */
  readonly restarting: ReadonlySet<string>;
  /** Null if the power will not be cut. */
  readonly disks: Disks | null;
  readonly published: readonly PublishedPort[];
}

/**
 * Reads the compose file of a system. Nothing is started or changed.
 *
 * @throws UsageError with line and fix, if the project cannot be tested
 */
export async function checkProject(
  tool: ComposeTool,
  { composeFile, nodes }: ComposeProject,
  settings: Settings,
): Promise<Project> {
  const project = await readProject(tool, composeFile, toEnvironment(settings));
  const file = new YamlFile(composeFile, 'other');
  checkServices(project, nodes, file);
  checkAccess(project, file);
  checkMounts(project, nodes, file);
  return project;
}

/** What is needed to write the compose file of a run. */
export interface ProjectParts {
  readonly definition: ComposeProject;
  readonly settings: Settings;
  readonly layout: ClusterLayout;
  /** In the run's results folder, for the compose file. Created if it is missing. */
  readonly workFolder: string;
}

/**
 * Derives the compose file of a run from the user's, writes it, and pulls or builds missing images.
 *
 * @throws UsageError if the user's project cannot be tested
 * @throws HarnessError if an image cannot be pulled or built
 */
export async function prepareProject(
  { definition, settings, layout, workFolder }: ProjectParts,
  { signal, onDelay }: Pick<ImageNeeds, 'signal' | 'onDelay'>,
): Promise<PreparedProject> {
  await definition.prepare?.(signal);
  const found = await findCompose();
  // In this folder, the tool finds the user's `.env`, which may have secrets and choose profiles.
  const userFolder = ['--project-directory', dirname(definition.composeFile)];
  const tool = { ...found, args: [...found.args, ...userFolder] };
  const environment = toEnvironment(settings);
  const project = await checkProject(tool, definition, settings);
  const { runId, project: name, hasClocks, hasPowerCuts } = layout;
  const withDisks = new Map([...layout.services].filter(([node]) => hasDisk(definition, node)));
  const volumes = hasPowerCuts
    ? findNodeVolumes(project, withDisks, new YamlFile(definition.composeFile, 'other'))
    : [];
  const needs = { hasClocks, hasPowerCuts, signal, onDelay };
  const { diskImage, ...images } = await ensureClusterImages(project, needs);
  const owner = { runId, harness: thisProcess(), runFolder: dirname(workFolder) };
  const systemName = definition.name;
  const disks =
    diskImage === null
      ? null
      : await Disks.create(layout, volumes, { image: diskImage, labels: makeLabels(owner) });
  const inputs = {
    project,
    layout,
    labels: makeComposeLabels(owner),
    ...images,
    systemName,
    disks: disks?.volumes ?? new Map(),
  };
  await mkdir(workFolder, { recursive: true });
  const file = join(workFolder, 'compose.json');
  const write = (derived: object) => writeFile(file, `${JSON.stringify(derived, null, 2)}\n`);
  await write(deriveProject(inputs));
  const services = Object.entries(project.services);
  if (services.some(([, { build }]) => build !== undefined)) {
    onDelay('building the images of the compose file');
    const options = { timeoutMs: BUILD_TIMEOUT_MS, signal, environment };
    await compose(tool, name, file, ['build'], options);
  }
  if (hasClocks) {
    // Only now do all images exist.
    const nodeImages = services
      .filter(([service]) => definition.nodes.includes(service))
      .map((named) => [named[0], deriveImageName(systemName, ...named)] as const);
    await write(deriveProject({ ...inputs, imageCommands: await readImageCommands(nodeImages) }));
  }
  const restarting = services.filter(([, service]) => restartPolicy(service) !== 'no');
  const names = restarting.map(([service]) => service);
  const published = listPublishedPorts(project);
  return { tool, name, file, environment, restarting: new Set(names), disks, published };
}

/**
 * Starts these services and their dependencies. An empty list means all services.
 *
 * @throws HarnessError if that fails
 */
export async function startServices(
  { tool, name, file, environment }: PreparedProject,
  services: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const args = ['up', '--detach', '--no-build', ...services];
  await compose(tool, name, file, args, { timeoutMs: START_TIMEOUT_MS, signal, environment });
}
