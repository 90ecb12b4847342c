import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../cli/testing/command.ts';
import { pruneValidRuns } from './night-folder.ts';
import { nightOf, PROMISE, tallyOf, VALID } from './testing/nights.ts';

it('removes the oldest valid runs beyond the limit, and no failures', () => {
  const { path, remove } = temporaryFolder();
  const nights = [1, 2, 3].map((number) => {
    const folder = join(path, `night-${number}`);
    for (const run of ['good', 'bad']) {
      mkdirSync(join(folder, run), { recursive: true });
      writeFileSync(join(folder, run, 'history.jsonl'), 'x'.repeat(100));
    }
    const tallies = [tallyOf(PROMISE, { ...VALID, run: 'good' })];
    return { ...nightOf(number, { tallies }), folder };
  });
  pruneValidRuns(nights, 250);
  const left = (run: string) => nights.map(({ folder }) => existsSync(join(folder, run)));
  expect(left('good')).toEqual([false, true, true]);
  expect(left('bad')).toEqual([true, true, true]);
  remove();
});
