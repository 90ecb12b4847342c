import { mkdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { REAL_MACHINE } from '../../../base/machine.ts';
import { thisProcess } from '../../../base/process-identity.ts';
import { hasDisk } from '../../../base/roles.ts';
import { rememberSecrets } from '../../../base/secrets/known-secrets.ts';
import { beginWait } from '../../../base/waits.ts';
import type { OwnCopy } from '../../../contract/cluster-description.ts';
import type { NodeId, Settings } from '../../../contract/system.ts';
import type { Upgrade } from '../../../contract/upgrade.ts';
import type { ComposeProject } from '../compose-project.ts';
import {
  type CopyOptions,
  type MadeCopies,
  makeCopies,
  shortenPath,
} from '../copies/make-copies.ts';
import { makeViews } from '../copies/make-views.ts';
import type { ServiceUser } from '../copies/owners.ts';
import { type Copy, mountCopies, planCopies } from '../copies/plan-copies.ts';
import { mountViews, planViews } from '../copies/plan-views.ts';
import { findOwnCopy } from '../description/own-copy.ts';
import { Disks } from '../disks.ts';
import { type ComposeTool, compose, findCompose } from '../engine/compose-tool.ts';
import { makeComposeLabels, makeLabels } from '../engine/names.ts';
import type { ClusterLayout } from '../layout.ts';
import type { BorderPolicy } from '../network/border.ts';
import { askEngine } from '../network/engine-names.ts';
import {
  type ContainerChanges,
  changeNode,
  checkRelease,
  requireVolumes,
} from '../recreation/releases.ts';
import { checkServices, openComposeFiles } from './check-services.ts';
import { checkKeys } from './compose-keys.ts';
import { type DerivedInputs, deriveImageName, deriveProject } from './derive-project.ts';
import { toEnvironment } from './environment.ts';
import { expandServices } from './expand-services.ts';
import { type Hosts, planHosts } from './hosts.ts';
import { ensureBuilt, ensureClusterImages, ensureOwnImage, type ImageNeeds } from './images.ts';
import { type ImageCommand, readImageCommands } from './launcher.ts';
import { checkMounts, findNodeVolumes } from './mounts.ts';
import { nameVolumes } from './name-volumes.ts';
import { addNoProxy } from './no-proxy.ts';
import type { Obstacles } from './obstacles.ts';
import { type Project, readProject, restartPolicy } from './read-project.ts';
import { findSecrets, hideSecrets } from './secrets.ts';

/** Long, because services may wait until others are healthy. */
const START_TIMEOUT_MS = 300_000;

/** A compose project that is ready to start. */
export interface PreparedProject extends Hosts, BorderPolicy {
  /** Runs the compose tool on it. */
  compose(args: readonly string[], timeoutMs: number, signal: AbortSignal): Promise<void>;
  /** Creates the container of a node that has none, and does not start it. */
  createNode(node: NodeId, changes: ContainerChanges): Promise<void>;
  /** For a short-lived container of ours. */
  readonly helper: Pick<CopyOptions, 'image' | 'labels'>;
  /** Services that Docker restarts when they exit. */
  readonly restarting: ReadonlySet<string>;
  /** Null if the power will not be cut. */
  readonly disks: Disks | null;
  readonly services: Project['services'];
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

/**
 * The name of the user's project, from which those of its containers derive. The old tool omits it.
 */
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
  readonly upgrade?: Upgrade | undefined;
  /** Whether the run may replace nodes. */
  readonly mayReplace?: boolean;
}

type ProjectHooks = Pick<ImageNeeds, 'signal' | 'onDelay'> & { onOpened(close: () => void): void };

/**
 * Derives the compose file of a run from the user's, and pulls or builds missing images. The
 * compose tool gets it on its standard input. The copy in the results has no values of variables.
 *
 * @throws UsageError if the user's project cannot be tested
 * @throws HarnessError if an image cannot be pulled or built
 */
export async function prepareProject(
  parts: ProjectParts,
  hooks: ProjectHooks,
): Promise<PreparedProject> {
  const { definition, layout, workFolder } = parts;
  const { signal, onDelay } = hooks;
  await definition.prepare?.({ signal, onDelay });
  const source = await readSource(parts);
  const { tool, environment, project, files, secrets } = source;
  const { hosts, subnet } = planHosts(project, layout);

  const { runId, hasLauncher } = layout;
  const images = await ensureClusterImages(project, { hasLauncher, signal, onDelay });
  const owner = { runId, harness: thisProcess(), runFolder: dirname(workFolder) };
  const labels = makeLabels(owner);
  // These are enough to build the images, which decide what is mounted.
  let inputs: DerivedInputs = {
    project,
    layout,
    hosts,
    secrets,
    isSealed: definition.outside !== undefined,
    labels: makeComposeLabels(owner),
    ...images,
    systemName: definition.name,
    disks: new Map(),
  };
  const run: RunCompose = async (args, timeoutMs, signal, changed = {}) =>
    await runCompose(source, { ...inputs, ...changed }, args, { timeoutMs, signal });
  const built = await buildReleases(parts, source, run, hooks);
  const { first, releases } = built;
  const { imageCommands } = first;

  const helper = { image: images.holderImage, labels };
  const { safe, copies, disks, diskVolumes } = await prepareStorage(
    parts,
    source,
    built,
    helper,
    hooks,
  );
  inputs = { ...inputs, project: await addNoProxy(safe, hosts), disks: diskVolumes, imageCommands };
  const shown = hideSecrets(safe, files.text, secrets);
  await saveProject(workFolder, { ...inputs, project: shown, secrets: [] });

  const createNode: PreparedProject['createNode'] = async (node, { release, variables }) => {
    const name = layout.services.get(node) ?? '';
    const chosen = releases.get(release) ?? first;
    await run(['up', '--no-start', '--no-deps', '--no-build', name], START_TIMEOUT_MS, signal, {
      project: await addNoProxy(changeNode(safe, name, chosen.project, variables), hosts),
      imageCommands: chosen.imageCommands,
    });
  };
  return {
    compose: run,
    createNode,
    helper,
    hosts,
    subnet,
    outside: definition.outside,
    ownCopy: await findOwnCopy(tool, listFiles(definition), environment, project),
    askEngine: (names) => askEngine(names, images.holderImage, labels),
    restarting: listRestarting(project),
    disks,
    services: project.services,
    copies,
  };
}

type Source = Awaited<ReturnType<typeof readSource>>;
type BuiltReleases = Awaited<ReturnType<typeof buildReleases>>;
type RunCompose = (
  args: readonly string[],
  timeoutMs: number,
  signal: AbortSignal,
  changed?: Partial<DerivedInputs>,
) => Promise<void>;

/** Reads the user's project in each release, and remembers its secrets. */
async function readSource({ definition, settings, upgrade }: ProjectParts) {
  const found = await findCompose();
  // In this folder, the tool finds the user's `.env`, which may have secrets and choose profiles.
  const folder = dirname(definition.composeFile);
  const tool = { ...found, args: [...found.args, '--project-directory', folder] };
  const environment = toEnvironment(settings);
  const project = await checkProject(tool, definition, settings);
  const files = openComposeFiles(listFiles(definition));
  const later = upgrade ? await readReleases(tool, definition, { project, settings }, upgrade) : [];
  const secrets = [{ project, settings }, ...later].flatMap((release) =>
    findSecrets(release.project, files.text, folder, release.settings),
  );
  rememberSecrets(secrets);
  return { tool, folder, environment, project, files, later, secrets };
}

async function runCompose(
  { tool, folder, environment }: Source,
  inputs: DerivedInputs,
  args: readonly string[],
  { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal: AbortSignal },
): Promise<void> {
  const input = Buffer.from(JSON.stringify(deriveProject(inputs)));
  // With a file on its standard input, the old tool looks for `.env` in its working directory.
  const options = { timeoutMs, signal, environment, input, cwd: folder };
  await compose(tool, inputs.layout.project, '-', args, options);
}

async function buildReleases(
  { definition, layout, upgrade }: ProjectParts,
  { project, later }: Source,
  run: RunCompose,
  { signal, onDelay }: ProjectHooks,
) {
  const { hasLauncher } = layout;
  const buildImages = async (release: Project) => {
    await ensureBuilt(release, definition.name, signal, (timeoutMs) => {
      onDelay('building the images of the compose file');
      return run(['build'], timeoutMs, signal, { project: release });
    });
    return { project: release, ...(await inspectImages(release, definition, layout)) };
  };
  const first = await buildImages(project);
  const releases = new Map([[upgrade?.releases[0], first]]);
  for (const release of later) {
    await ensureClusterImages(release.project, { hasLauncher, signal, onDelay });
    releases.set(release.name, await buildImages(release.project));
  }
  return { first, releases };
}

/** Creates the disks, copies and views that the containers mount. */
async function prepareStorage(
  { definition, layout, workFolder, obstacles, upgrade, mayReplace }: ProjectParts,
  { project, files, folder }: Source,
  { first, releases }: BuiltReleases,
  { image, labels }: PreparedProject['helper'],
  { signal, onDelay, onOpened }: ProjectHooks,
) {
  const replicas = [...layout.services].filter(([node]) => hasDisk(definition, node));
  const withDisks = new Map(layout.hasPowerCuts ? replicas : []);
  const withNames = upgrade || mayReplace ? definition.nodes : [...withDisks.values()];
  const named = [...releases.values()].reduce(
    (before, release) => nameVolumes(before, withNames, release.imageCommands),
    project,
  );
  if (upgrade)
    requireVolumes(
      named,
      replicas.map(([, name]) => name),
    );
  const planned = planCopies(named);
  const volumes =
    layout.hasPowerCuts &&
    (await obstacles.attempt(['power-cut'], () =>
      findNodeVolumes(named, withDisks, files, planned),
    ));
  const disks = volumes
    ? await Disks.create(layout, volumes, {
        image: await ensureOwnImage('disk', { signal, onDelay }),
        labels,
      })
    : null;
  if (disks !== null) onOpened(() => disks.close());
  const diskVolumes = disks?.volumes ?? new Map();
  await mkdir(workFolder, { recursive: true });
  const { safe, copies } = await replaceMounts(named, planned, onDelay, {
    project: layout.project,
    image,
    labels,
    disks: diskVolumes,
    users: first.users,
    folder,
    runFolder: dirname(workFolder),
    signal,
  });
  return { safe, copies, disks, diskVolumes };
}

function listRestarting(project: Project): ReadonlySet<string> {
  const services = Object.entries(project.services);
  const restarting = services.filter(([, service]) => restartPolicy(service) !== 'no');
  return new Set(restarting.map(([service]) => service));
}

/** The user's project with some settings. */
interface Release {
  readonly project: Project;
  readonly settings: Settings;
}

/**
 * Reads the project for each release of an upgrade but the first.
 *
 * @throws UsageError if the nodes cannot move to one
 */
async function readReleases(
  tool: ComposeTool,
  definition: ComposeProject,
  first: Release,
  { setting, releases }: Upgrade,
): Promise<readonly (Release & { readonly name: string })[]> {
  const read = async (name: string) => {
    const settings = { ...first.settings, [setting]: name };
    const project = await checkProject(tool, definition, settings);
    checkRelease(first.project, project, definition.nodes, `${setting}=${name}`);
    return { name, project, settings };
  };
  return await Promise.all([...new Set(releases)].slice(1).map(read));
}

/**
 * What the images say about the nodes, and about other services that mount something or get a fast
 * clock.
 */
async function inspectImages(
  { services }: Project,
  { name, nodes }: ComposeProject,
  { speed }: ClusterLayout,
) {
  const images = Object.entries(services)
    // The old tool also lists services of inactive profiles, and does not build them.
    .filter(
      ([service, { volumes, profiles }]) =>
        nodes.includes(service) || ((volumes || speed > 1) && !profiles),
    )
    .map((named) => [named[0], deriveImageName(name, ...named)] as const);
  const imageCommands: ReadonlyMap<string, ImageCommand & { readonly User?: string }> =
    await readImageCommands(images);
  const users = images.map(([service, image]): [string, ServiceUser] => {
    const user = services[service]?.user ?? imageCommands.get(service)?.User ?? '';
    const { cap_drop: dropped = [], cap_add: added = [] } = services[service] ?? {};
    const isFixed = /ALL|SETUID/i.test(String(dropped)) && !/ALL|SETUID/i.test(String(added));
    return [service, { image, user: String(user), isFixed }];
  });
  return { imageCommands, users: new Map(users) };
}

/** Puts copies and views in place of the user's folders and volumes. */
async function replaceMounts(
  project: Project,
  planned: readonly Copy[],
  onDelay: ImageNeeds['onDelay'],
  options: CopyOptions,
): Promise<{ readonly safe: Project; readonly copies: MadeCopies }> {
  const sources = planned.flatMap(({ kind, source }) =>
    kind === 'missing' ? [] : shortenPath(source, options.folder),
  );
  if (sources.length > 0) onDelay(`copying ${sources.join(', ')}`);
  const copies = await makeCopies(planned, options);
  const views = await makeViews(planViews(project, planned), options);
  const viewed = mountViews(project, views, copies.volumes, options.disks);
  return { safe: mountCopies(viewed, copies.volumes), copies };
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
  using _ = beginWait('Compose to start the services', REAL_MACHINE, START_TIMEOUT_MS);
  await project.compose(['up', '--detach', '--no-build', ...services], START_TIMEOUT_MS, signal);
}
