import { mkdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { thisProcess } from '../../../base/process-identity.ts';
import { hasDisk } from '../../../base/roles.ts';
import { createMask, type Mask, rememberSecrets } from '../../../base/secrets.ts';
import type { OwnCopy } from '../../../contract/cluster-description.ts';
import type { Settings } from '../../../contract/system.ts';
import type { ComposeProject } from '../compose-project.ts';
import { type MadeCopies, makeCopies, shortenPath } from '../copies/make-copies.ts';
import { mountCopies, planCopies } from '../copies/plan-copies.ts';
import { findOwnCopy } from '../description/own-copy.ts';
import { Disks } from '../disks.ts';
import { type ComposeTool, compose, findCompose } from '../engine/compose-tool.ts';
import { makeComposeLabels, makeLabels } from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import type { BorderPolicy } from '../network/border.ts';
import { askEngine } from '../network/engine-names.ts';
import { checkServices, openComposeFiles } from './check-services.ts';
import { checkKeys } from './compose-keys.ts';
import { type DerivedInputs, deriveImageName, deriveProject } from './derive-project.ts';
import { toEnvironment } from './environment.ts';
import { expandServices } from './expand-services.ts';
import { type Hosts, planHosts } from './hosts.ts';
import { ensureClusterImages, type ImageNeeds } from './images.ts';
import { readImageCommands } from './launcher.ts';
import { checkMounts, findNodeVolumes } from './mounts.ts';
import { addNoProxy } from './no-proxy.ts';
import type { Obstacles } from './obstacles.ts';
import { type Project, readProject, restartPolicy } from './read-project.ts';
import { findSecrets, hideSecrets } from './secrets.ts';

/** Long, because a build may compile the store. */
const BUILD_TIMEOUT_MS = 1_800_000;
/** Long, because services may wait until others are healthy. */
const START_TIMEOUT_MS = 300_000;

/** A compose project that is ready to start. */
export interface PreparedProject extends Hosts, BorderPolicy {
  /** Runs the compose tool on it. */
  compose(args: readonly string[], timeoutMs: number, signal: AbortSignal): Promise<void>;
  /** Services that Docker restarts when they exit. */
  readonly restarting: ReadonlySet<string>;
  /** Null if the power will not be cut. */
  readonly disks: Disks | null;
  readonly services: Project['services'];
  readonly mask: Mask;
  readonly copies: MadeCopies;
}

/**
 * Reads the compose files of a system. Nothing is started or changed.
 *
 * @throws UsageError with line and fix, if the project cannot be tested
 */
export async function checkProject(
  tool: ComposeTool,
  definition: ComposeProject,
  settings: Settings,
): Promise<Project> {
  const files = listFiles(definition);
  const project = await readProject(tool, files, toEnvironment(settings));
  const file = openComposeFiles(files);
  checkServices(project, definition.nodes, file);
  checkKeys(project, file);
  checkMounts(project, definition.nodes, file);
  return expandServices({ name: nameProject(definition), ...project });
}

/** The name of the user's project, from which those of its containers derive. The old tool omits it. */
function nameProject({ composeFile }: ComposeProject): string {
  const name = process.env.COMPOSE_PROJECT_NAME || basename(dirname(composeFile));
  return name.toLowerCase().replaceAll(/[^\w-]/g, '');
}

function listFiles({ composeFile, overrideFiles = [] }: ComposeProject): readonly string[] {
  return [composeFile, ...overrideFiles];
}

/** What is needed to write the compose file of a run. */
export interface ProjectParts {
  readonly definition: ComposeProject;
  readonly settings: Settings;
  readonly layout: ClusterLayout;
  /** In the run's results folder, for the compose file. Created if it is missing. */
  readonly workFolder: string;
  readonly obstacles: Obstacles;
}

/**
 * Derives the compose file of a run from the user's, and pulls or builds missing images. The compose
 * tool gets it on its standard input. The copy in the results has no values of variables.
 *
 * @throws UsageError if the user's project cannot be tested
 * @throws HarnessError if an image cannot be pulled or built
 */
export async function prepareProject(
  { definition, settings, layout, workFolder, obstacles }: ProjectParts,
  {
    signal,
    onDelay,
    onOpened,
  }: Pick<ImageNeeds, 'signal' | 'onDelay'> & { onOpened(close: () => void): void },
): Promise<PreparedProject> {
  await definition.prepare?.({ signal, onDelay });
  const found = await findCompose();
  // In this folder, the tool finds the user's `.env`, which may have secrets and choose profiles.
  const folder = dirname(definition.composeFile);
  const tool = { ...found, args: [...found.args, '--project-directory', folder] };
  const environment = toEnvironment(settings);
  const project = await checkProject(tool, definition, settings);
  const files = openComposeFiles(listFiles(definition));
  const secrets = findSecrets(project, files.text, folder, settings);
  rememberSecrets(secrets);
  const mask = createMask(secrets);
  const { hosts, subnet } = planHosts(project, layout);

  const { runId, hasLauncher } = layout;
  const withDisks = new Map([...layout.services].filter(([node]) => hasDisk(definition, node)));
  const planned = planCopies(project);
  const volumes =
    layout.hasPowerCuts &&
    (await obstacles.attempt(['power-cut'], () =>
      findNodeVolumes(project, withDisks, files, planned),
    ));
  const needs = { hasLauncher, hasPowerCuts: Boolean(volumes), signal, onDelay };
  const { diskImage, ...images } = await ensureClusterImages(project, needs);
  const owner = { runId, harness: thisProcess(), runFolder: dirname(workFolder) };
  const disks =
    diskImage === null || !volumes
      ? null
      : await Disks.create(layout, volumes, { image: diskImage, labels: makeLabels(owner) });
  if (disks !== null) onOpened(() => disks.close());
  await mkdir(workFolder, { recursive: true });
  const sources = planned.flatMap(({ kind, source }) =>
    kind === 'missing' ? [] : shortenPath(source, folder),
  );
  if (sources.length > 0) onDelay(`copying ${sources.join(', ')}`);
  const copies = await makeCopies(planned, {
    project: layout.project,
    image: images.holderImage,
    labels: makeLabels(owner),
    disks: disks?.volumes ?? new Map(),
    folder,
    runFolder: owner.runFolder,
    signal,
  });
  const safe = mountCopies(project, copies.volumes);

  let inputs: DerivedInputs = {
    project: await addNoProxy(safe, hosts),
    layout,
    hosts,
    secrets,
    isSealed: definition.outside !== undefined,
    labels: makeComposeLabels(owner),
    ...images,
    systemName: definition.name,
    disks: disks?.volumes ?? new Map(),
  };
  const run: PreparedProject['compose'] = async (args, timeoutMs, signal) => {
    const input = Buffer.from(JSON.stringify(deriveProject(inputs)));
    // With a file on its standard input, the old tool looks for `.env` in its working directory.
    const options = { timeoutMs, signal, environment, input, cwd: folder };
    await compose(tool, layout.project, '-', args, options, mask);
  };
  const services = Object.entries(project.services);
  if (services.some(([, { build }]) => build !== undefined)) {
    onDelay('building the images of the compose file');
    await run(['build'], BUILD_TIMEOUT_MS, signal);
  }
  if (hasLauncher) {
    // Only now do all images exist.
    const nodeImages = services
      .filter(([service]) => definition.nodes.includes(service))
      .map((named) => [named[0], deriveImageName(definition.name, ...named)] as const);
    inputs = { ...inputs, imageCommands: await readImageCommands(nodeImages) };
  }
  const shown = hideSecrets(safe, files.text, secrets);
  await saveProject(workFolder, { ...inputs, project: shown, secrets: [] });

  const restarting = services.filter(([, service]) => restartPolicy(service) !== 'no');
  return {
    compose: run,
    hosts,
    subnet,
    outside: definition.outside,
    ownCopy: await findOwnCopy(tool, listFiles(definition), environment, project),
    askEngine: (names) => askEngine(names, images.holderImage, makeLabels(owner)),
    restarting: new Set(restarting.map(([service]) => service)),
    disks,
    services: project.services,
    mask,
    copies,
  };
}

async function saveProject(folder: string, inputs: DerivedInputs): Promise<void> {
  const text = JSON.stringify(deriveProject(inputs), null, 2);
  await writeFile(join(folder, 'compose.json'), `${text}\n`);
}

/**
 * Finds the user's own copy before a run has begun.
 *
 * @throws UsageError if the project cannot be tested
 * @throws HarnessError if the engine fails
 */
export async function locateOwnCopy(
  definition: ComposeProject,
  settings: Settings,
): Promise<OwnCopy> {
  const tool = await findCompose();
  const project = await checkProject(tool, definition, settings);
  return await findOwnCopy(tool, listFiles(definition), toEnvironment(settings), project);
}

/**
 * Starts these services and their dependencies. An empty list means all services.
 *
 * @throws HarnessError if that fails
 */
export async function startServices(
  project: PreparedProject,
  services: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  await project.compose(['up', '--detach', '--no-build', ...services], START_TIMEOUT_MS, signal);
}
