import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { randomCases } from '../../../../checker/testing/random-cases.ts';
import { temporaryFolder } from '../../../cli/testing/command.ts';
import { parseMount } from '../project/mounts.ts';
import { mountCopies, planCopies } from './plan-copies.ts';

const { path, remove } = temporaryFolder();
const folder = realpathSync(path);
afterAll(remove);
for (const name of ['data/n1', 'data-2', 'a$b']) mkdirSync(join(folder, name), { recursive: true });
writeFileSync(join(folder, 'store.conf'), '');
symlinkSync(join(folder, 'data-2'), join(folder, 'data/link'));

/** The mounts of each service in a run. `/v/N` is where Docker keeps copy N. */
function replace(...services: readonly (readonly string[])[]) {
  const named = services.map((mounts, i) => [
    `s${i}`,
    { volumes: mounts.map((mount) => `${folder}/${mount}`) },
  ]);
  const project = { services: Object.fromEntries(named), volumes: {}, networks: {} };
  const copies = planCopies(project);
  const volumes = copies.map((copy, i) => ({ ...copy, name: '', mountPoint: `/v/${i + 1}` }));
  const mounts = Object.values(mountCopies(project, volumes).services).map(({ volumes = [] }) =>
    volumes.map(parseMount).map(({ source = '', isReadOnly }) => ({
      source: source.replace('splitbrain-copy-', '/v/'),
      isReadOnly,
    })),
  );
  return { copies, mounts };
}

test('a file, a folder and a missing path each get a copy, which readers share', () => {
  const { copies, mounts } = replace(
    ['store.conf:/c', 'data:/d', 'new:/n:ro', 'a$$b:/x'],
    ['store.conf:/c:ro', 'data/n1:/d:ro', 'data-2:/e:ro'],
  );
  expect(copies).toMatchObject([
    { kind: 'file', services: ['s0', 's1'], parts: ['file'] },
    { kind: 'folder', services: ['s0', 's1'], parts: ['n1'] },
    { kind: 'missing', services: ['s0'], parts: [] },
    { kind: 'folder', source: `${folder}/a$b` },
  ]);
  expect(mounts[1]).toEqual(
    ['/v/1/file', '/v/2/n1', `${folder}/data-2`].map((source) => ({ source, isReadOnly: true })),
  );
});

test('a link out of a copied folder does not lead to the original', () => {
  const { copies } = replace(['data:/d'], ['data/link/new:/d']);
  expect(copies.map(({ realPath }) => realPath)).toEqual([
    `${folder}/data`,
    `${folder}/data-2/new`,
  ]);
});

const cases = randomCases(5000, 1);
test(`no original stays writable, and mounts share what they shared, in ${cases.title}`, () => {
  const paths = ['.', 'data', 'data/n1', 'data/link', 'data-2', 'new', 'new/a', 'store.conf'];
  const mount = fc.record({ path: fc.constantFrom(...paths), isReadOnly: fc.boolean() });
  const check = fc.property(fc.array(mount, { maxLength: 6 }), (given) => {
    const short = given.map(({ path, isReadOnly }) => [`${path}:/m:${isReadOnly ? 'ro' : 'rw'}`]);
    const mounts = replace(...short).mounts.flat();
    const reals = given.map(({ path }) => path.replace('data/link', 'data-2'));
    for (const [i, { source, isReadOnly }] of mounts.entries()) {
      expect(isReadOnly).toBe(given[i]?.isReadOnly);
      if (!isReadOnly || reals[i]?.startsWith('new')) expect(source).toMatch(/^\/v\//);
      if (isReadOnly) continue;
      const same = mounts.map((other) => other.source === source);
      expect(same).toEqual(reals.map((real) => real === reals[i]));
    }
  });
  fc.assert(check, cases);
});
