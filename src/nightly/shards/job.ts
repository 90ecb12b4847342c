/**
 * The shards of one Kubernetes Job. Its pods know each other only from the results folder that they
 * share.
 */
import { rmSync } from 'node:fs';
import { REAL_MACHINE } from '../../base/machine.ts';
import { pollFor } from '../../base/waits.ts';
import { readNightFolder, readNightFolders, type StoredNight, saveNight } from '../night-folder.ts';

const POLL_MS = 1000;

/** The Kubernetes Job whose pods share one night. */
export interface JobOfShards {
  readonly results: string;
  /** The Job's uid, because a name can be reused. */
  readonly job: string;
  readonly count: number;
}

function readShards({ results, job }: JobOfShards): readonly StoredNight[] {
  return readNightFolders(results).filter(({ night }) => night.shard?.job === job);
}

function isOverIn(shards: readonly StoredNight[], index: number): boolean {
  return shards.some(
    ({ night: { shard, endedAt } }) =>
      shard?.index === index && (endedAt !== null || shard.hasFailed === true),
  );
}

/** Whether no pod has to work on this shard any more. */
export function isShardOver(job: JobOfShards, index: number): boolean {
  return isOverIn(readShards(job), index);
}

/** Marks a shard that ended by itself before its budget ran out, so that no pod waits for it. */
export function markIfFailed(folder: string): void {
  const night = readNightFolder(folder)?.night;
  if (night?.shard === undefined || night.endedAt !== null) return;
  saveNight(folder, { ...night, shard: { ...night.shard, hasFailed: true } });
}

/**
 * Waits until all shards are over, or until none has recorded anything for `patienceMs`.
 *
 * @param onWait called whenever the shards that are not over change
 * @returns the folders of the shards that have begun
 */
export async function waitForShards(
  job: JobOfShards,
  patienceMs: number,
  onWait: (indexes: readonly number[]) => void,
): Promise<readonly string[]> {
  const indexes = Array.from({ length: job.count }, (_, i) => i + 1);
  // The clocks of machines differ, so progress is a change of the records, not a time in them.
  let last = { records: '', atMs: performance.now() };
  let openCount = 0;
  const isFinal = (shards: readonly StoredNight[]) => {
    const records = JSON.stringify(shards.map(({ night }) => night));
    if (records !== last.records) last = { records, atMs: performance.now() };
    const open = indexes.filter((index) => !isOverIn(shards, index));
    if (open.length === 0 || performance.now() - last.atMs >= patienceMs) return true;
    if (open.length !== openCount) onWait(open);
    openCount = open.length;
    return false;
  };
  const shards = await pollFor(() => readShards(job), isFinal, {
    time: REAL_MACHINE,
    pauseMs: POLL_MS,
  });
  return shards.map(({ folder }) => folder);
}

/**
 * Removes the shards of earlier Jobs whose runs were copied into a night. Those of this Job stay,
 * because the pod that merges them may be killed and start again.
 */
export function removeEarlierShards({ results, job }: JobOfShards): void {
  const all = readNightFolders(results);
  const merged = new Set(all.flatMap(({ night }) => night.parts ?? []));
  for (const { folder, night } of all) {
    const isEarlier = night.shard?.job !== undefined && night.shard.job !== job;
    if (isEarlier && merged.has(night.startedAt)) rmSync(folder, { recursive: true, force: true });
  }
}
