import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { DEFAULT_CLAIM } from '../../nightly/claims/claim.ts';
import { planRun } from '../../run/plan/plan.ts';
import { findBundledStore } from '../../systems/index.ts';
import { temporaryFolder } from '../testing/command.ts';
import { readStore, repeatCommand } from './store.ts';

const { path: folder, remove } = temporaryFolder();
afterAll(remove);
const file = join(folder, 'splitbrain.yaml');

function read(text: string) {
  writeFileSync(file, `${text}\nclaims: [{ name: Mine }]\n`);
  return readStore({ system: file });
}

it.each(['', '# To do\n', '{}'])('an empty file is no store: %j', async (text) => {
  writeFileSync(file, text);
  await expect(readStore({ system: folder })).rejects.toMatchObject({
    name: 'UsageError',
    message: expect.stringContaining('splitbrain.yaml:1: '),
  });
});

it('a file with only the name of the bundled store and claims is about that store', async () => {
  const { definition, system } = await read('name: raft-kv');
  expect(definition).toBeNull();
  expect(findBundledStore(planRun({ seed: 1, system }).config)?.name).toBe('raft-kv');
});

it('a file that describes a store is about that store, whatever its name', async () => {
  await expect(read('name: raft-kv\nnode: exit 7')).rejects.toThrow(/exited with code 7/);
  expect(
    findBundledStore({
      cluster: 'docker',
      system: { name: 'raft-kv', evidence: ['leader', 'state'] },
    }),
  ).toBeNull();
  const job = { claim: '', cluster: 'sim', seed: 1, durationMs: 10_000, why: 'new seed' } as const;
  const command = repeatCommand({ path: 'raft-kv', definition: file }, DEFAULT_CLAIM, job);
  expect(command).toContain('--system raft-kv');
});

it('a file that has only claims and known bugs is about the bundled store', async () => {
  const { definition, claims, knownBugs } = await read(
    'knownBugs: { Stale-Read: https://a.example }',
  );
  expect([definition, claims[0]?.name, [...knownBugs.keys()]]).toEqual([
    null,
    'Mine',
    ['stale-read'],
  ]);
});

it.each([
  'knownBugs: [stale-read]',
  'knownBugs: { a: }',
  "knownBugs: { a: 'javascript:alert(1)' }",
])('a known bug needs a link: %s', async (text) => {
  await expect(read(text)).rejects.toThrow(/splitbrain.yaml:1: .*link/);
});
