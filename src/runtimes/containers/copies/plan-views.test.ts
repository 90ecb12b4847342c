import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../../cli/testing/command.ts';
import { isRelabelled, parseMount } from '../project/mounts.ts';
import { mountCopies, planCopies } from './plan-copies.ts';
import { mountViews, planViews } from './plan-views.ts';

const { path, remove } = temporaryFolder();
const folder = realpathSync(path);
afterAll(remove);
mkdirSync(join(folder, 'conf'));
writeFileSync(join(folder, 'file'), '');

/** The mounts of each service in a run, in the short form. `/v/N` is where Docker keeps copy N. */
function replace(services: readonly (readonly string[])[], disks = new Map<string, unknown>()) {
  const named = services.map((mounts, i) => [
    `s${i}`,
    { volumes: mounts.map((mount) => mount.replace(/^\./, folder)) },
  ]);
  const volumes = { real: { external: true }, own: null };
  const project = { services: Object.fromEntries(named), volumes, networks: {} };
  const copies = planCopies(project).map((copy, i) => ({
    ...copy,
    name: '',
    mountPoint: `/v/${i + 1}`,
  }));
  const views = planViews(project, copies).map((view) => ({ ...view, name: '' }));
  const safe = mountCopies(mountViews(project, views, copies, disks), copies);
  const mounts = Object.values(safe.services).map(({ volumes = [] }) =>
    volumes.map((mount) => {
      const { source = '', target, isReadOnly } = parseMount(mount);
      const short = source.replace(folder, '.').replace('splitbrain-', '');
      return `${short}:${target}${isReadOnly ? ':ro' : ''}${isRelabelled(mount) ? ',z' : ''}`;
    }),
  );
  return { views, mounts };
}

test('read-only folders and external volumes get views, but files and the kernel stay', () => {
  const kept = ['./file:/f:ro', '/dev/null:/n:ro', 'own:/o:ro'];
  expect(replace([['./conf:/c:ro', 'real:/r:ro'], ['./conf/:/d:ro'], kept]).mounts).toEqual([
    ['view-1:/c:ro', 'view-2:/r:ro'],
    ['view-1:/d:ro'],
    kept,
  ]);
});

test('a view shows the copies in it, unless the service mounts something else there', () => {
  const { views, mounts } = replace([
    ['./keys/new:/out', './file:/f'],
    ['.:/app/:ro'],
    ['.:/app:ro', 'own:/app/keys', './file:/app/file'],
  ]);
  expect(views).toMatchObject([{ missingParts: ['keys/new'], services: ['s1', 's2'] }]);
  expect(mounts.slice(1)).toEqual([
    ['view-1:/app:ro', '/v/1:/app/keys/new:ro', '/v/2/file:/app/file:ro'],
    ['view-1:/app:ro', 'own:/app/keys', '/v/2/file:/app/file'],
  ]);
});

test('only its node sees a disk in a view', () => {
  const disks = new Map([['splitbrain-copy-1', {}]]);
  expect(replace([['.:/app:ro', './n1:/data'], ['.:/app:ro']], disks).mounts).toEqual([
    ['view-1:/app:ro', 'copy-1:/app/n1:ro', 'copy-1:/data'],
    ['view-1:/app:ro'],
  ]);
});

test('no original is relabelled', () => {
  expect(replace([['./conf:/c:ro,Z', './file:/f:z,ro', '/dev/null:/n:ro,Z']]).mounts).toEqual([
    ['view-1:/c:ro', '/v/1/file:/f:ro', '/dev/null:/n:ro'],
  ]);
});
