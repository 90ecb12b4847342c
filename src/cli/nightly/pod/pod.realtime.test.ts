import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readNightFolders, saveNight } from '../../../nightly/night-folder.ts';
import { eventually, temporaryFolder } from '../../testing/command.ts';
import { commandHere } from '../../testing/command-here.ts';
import { countRuns, startNight } from '../../testing/night.ts';

let results: string;
let remove: () => void;
beforeEach(() => {
  ({ path: results, remove } = temporaryFolder());
});
afterEach(() => remove());

/** A shard with only this claim ends when it has found the violation. */
const BROKEN = '{ name: Stale reads, set: { reads: stale }, expect: violation }';
const PROMISE = '{ name: Confirmed reads, faults: [] }';

function describePod(claim: string, job: string, index: number, machines: number): string[] {
  const file = join(results, 'splitbrain.yaml');
  writeFileSync(file, `name: raft-kv\nclaims: [${claim}]`);
  const place = ['--job', job, '--index', `${index}`, '--machines', `${machines}`];
  return ['pod', ...place, '--system', file, '--seed', '1', '--duration', '10s'];
}

const merge = (claim: string, job: string, machines: number) =>
  commandHere(
    ...['nightly', ...describePod(claim, job, machines, machines)],
    ...['--wait', '1ms', '--results', results],
  );

const readShards = () => readNightFolders(results).filter(({ night }) => night.shard !== undefined);

describe('splitbrain nightly pod', () => {
  it('passes with all shards of its Job, and takes none of an earlier Job for a missing one', async () => {
    const runShard = (job: string, index: number) =>
      startNight(results, describePod(BROKEN, job, index, 2)).ended;
    expect((await runShard('monday', 0)).exitCode).toBe(0);
    expect((await runShard('monday', 1)).exitCode).toBe(0);
    expect((await runShard('monday', 1)).stdout).toMatch(/^Shard 2\/2 has finished/);
    expect(await merge(BROKEN, 'monday', 2)).toMatchObject({ exitCode: 0 });
    expect(await merge(BROKEN, 'monday', 2)).toMatchObject({ exitCode: 0 });
    expect(readNightFolders(results)).toHaveLength(3);

    const empty = await merge(BROKEN, 'tuesday', 2);
    expect(empty.stdout).toMatch(/^error: no shard has started/m);
    expect(empty.exitCode).toBe(13);
    await runShard('tuesday', 0);
    const { stdout, exitCode } = await merge(BROKEN, 'tuesday', 2);
    expect(stdout).toMatch(/^error: shard 2\/2 did not finish. To see why, look at the pods/m);
    expect(exitCode).toBe(13);
    expect(readShards().map(({ night }) => night.shard?.job)).toEqual(['tuesday']);
  });

  it('continues a shard that was evicted, for the rest of its budget and only in its Job', async () => {
    const evict = async (job: string) => {
      const pod = startNight(results, describePod(PROMISE, job, 0, 1));
      await eventually('a run has ended', () =>
        readShards().some(({ night }) => night.shard?.job === job && countRuns(night) > 0),
      );
      pod.kill('SIGTERM');
      expect((await pod.ended).exitCode).toBe(75);
    };
    await evict('monday');
    await evict('tuesday');
    const shards = readShards();
    expect(shards).toHaveLength(2);
    for (const { folder, night } of shards)
      saveNight(folder, { ...night, spentMs: night.budgetMs });
    const { stdout, exitCode } = await startNight(results, describePod(PROMISE, 'monday', 0, 1))
      .ended;
    expect(stdout).toMatch(/^Continuing /);
    expect(exitCode).toBe(0);
    expect(await merge(PROMISE, 'monday', 1)).toMatchObject({ exitCode: 12 });
    expect(await merge(PROMISE, 'tuesday', 1)).toMatchObject({ exitCode: 13 });
  });
});
