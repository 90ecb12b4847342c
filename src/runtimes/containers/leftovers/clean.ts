import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { messageOf } from '../../../base/errors.ts';
import { docker, tryDocker } from '../engine/docker-cli.ts';
import { collectTraces } from './collect.ts';
import { type EngineRun, findRuns, whyInUse } from './engine-runs.ts';

/** What was removed, by name. */
export interface Removed {
  readonly containers: readonly string[];
  readonly networks: readonly string[];
  readonly volumes: readonly string[];
}

/** What `clean` has removed, and which runs it left alone. */
export interface Cleaned {
  readonly removed: Removed;
  /** Runs that were not touched, because they are, or may be, still going on. */
  readonly inUse: readonly SkipReason[];
  /** Dead runs whose traces could not be saved. */
  readonly unsaved: readonly SkipReason[];
}

/** Why something was not done for a run. */
export interface SkipReason {
  /** The name of its results folder, if that is known. */
  readonly runId: string;
  readonly why: string;
}

/**
 * If a compose tool was killed, Docker may still be creating objects, so look for them more than
 * once.
 */
const MAX_PASSES = 5;

const NOTHING: Removed = { containers: [], networks: [], volumes: [] };

/**
 * Removes the containers, networks and volumes of dead runs. First it saves their nodes' traces and
 * logs in their results folders. It keeps volumes whose traces cannot be saved, and all images.
 *
 * @param isForced removes everything, even if runs are still going on or traces cannot be saved
 * @throws HarnessError if there is no engine, or something cannot be removed
 */
export async function clean(isForced = false): Promise<Cleaned> {
  const inUse: SkipReason[] = [];
  const unsaved: SkipReason[] = [];
  let removed = NOTHING;
  for (const run of await findRuns()) {
    const runId = basename(run.folder ?? run.runId);
    const whyLeft = isForced ? null : whyInUse(run);
    if (whyLeft !== null) {
      inUse.push({ runId, why: whyLeft });
      continue;
    }
    const whyNot = await trySaveTraces(run);
    // Without volumes there are only logs, which are not worth keeping containers for.
    const whyUnsaved = run.volumes.length === 0 ? null : whyNot;
    if (whyUnsaved !== null) unsaved.push({ runId, why: whyUnsaved });
    removed = union(removed, await removeRun(run.runId, isForced || whyUnsaved === null));
  }
  return { removed, inUse, unsaved };
}

/**
 * Saves the traces of a run that is known to be dead, then removes everything that it left in
 * Docker.
 *
 * @throws HarnessError if the traces cannot be saved; then nothing is removed
 */
export async function cleanKilledRun(runId: string, nodesFolder: string): Promise<void> {
  const [run] = await findRuns(runId);
  if (run === undefined) return;
  await collectTraces(run, nodesFolder);
  await cleanRun(runId);
}

/** Removes all containers, networks and volumes of one run. */
export function cleanRun(runId: string): Promise<Removed> {
  return removeRun(runId, true);
}

/** @returns why the traces and logs could not be saved; null if they were */
async function trySaveTraces(run: EngineRun): Promise<string | null> {
  const { folder } = run;
  if (folder === null) return 'its results folder is unknown';
  if (!existsSync(folder)) return `its results folder ${folder} is gone`;
  try {
    await collectTraces(run, join(folder, 'nodes'));
    return null;
  } catch (error) {
    return messageOf(error);
  }
}

async function removeRun(runId: string, withVolumes: boolean): Promise<Removed> {
  let removed = NOTHING;
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    const [run] = await findRuns(runId);
    const volumes = withVolumes ? (run?.volumes ?? []) : [];
    const found = {
      containers: [...(run?.containers.keys() ?? [])],
      networks: run?.networks ?? [],
      volumes,
    };
    if (found.containers.length + found.networks.length + found.volumes.length === 0) break;
    removed = union(removed, found);
    // Only the last pass throws if something cannot be removed. Earlier passes leave it to the next
    // one.
    await removeFound(found, pass === MAX_PASSES - 1 ? docker : tryDocker);
  }
  return removed;
}

async function removeFound(
  { containers, networks, volumes }: Removed,
  run: (args: readonly string[]) => Promise<unknown>,
): Promise<void> {
  // Containers first: Docker refuses to remove a network or volume that a container uses.
  if (containers.length > 0) await run(['rm', '--force', '--volumes', ...containers]);
  await Promise.all([
    networks.length > 0 && run(['network', 'rm', ...networks]),
    volumes.length > 0 && run(['volume', 'rm', '--force', ...volumes]),
  ]);
}

function union(a: Removed, b: Removed): Removed {
  const both = (x: readonly string[], y: readonly string[]): string[] => [...new Set([...x, ...y])];
  return {
    containers: both(a.containers, b.containers),
    networks: both(a.networks, b.networks),
    volumes: both(a.volumes, b.volumes),
  };
}
