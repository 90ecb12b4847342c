import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';
import { startNight } from '../testing/night.ts';

let folder: string;
let remove: () => void;
beforeEach(() => {
  ({ path: folder, remove } = temporaryFolder());
});
afterEach(() => remove());

it('two machines share a night, and the merged one has the runs of both', {
  tags: 'nightly',
}, async () => {
  const shared = ['--docker', 'never', '--duration', '10s', '--json'];
  const results = [1, 2].map((index) => join(folder, `shard-${index}`));
  const shards = await Promise.all(
    results.map(async (path, i) => {
      const shard = startNight(path, [...shared, '--shard', `${i + 1}/2`]);
      await shard.until(
        'a run has ended besides the two self-checks',
        (night) => night.tallies.length > 2,
      );
      return await shard.finish();
    }),
  );
  const runsOf = ({ stdout }: { readonly stdout: string }): number =>
    JSON.parse(stdout).page.nights.at(-1).runs;
  const merged = await commandHere('nightly', 'merge', ...results, '--results', folder, '--json');
  expect(shards.map(runsOf).every((runs) => runs > 0)).toBe(true);
  expect(runsOf(merged)).toBe(shards.map(runsOf).reduce((sum, runs) => sum + runs));
  expect(merged.stdout).not.toContain('did not finish');
});
