import { expect, test } from 'vitest';
import type { Container, Pod } from '../api/resources.ts';
import { listEmptyDirs, listLosses, parseFiles } from './places.ts';

const CONTAINER: Container = {
  name: 'db',
  image: 'db',
  volumeMounts: [
    { name: 'data', mountPath: '/data/' },
    { name: 'wal', mountPath: '/data/wal' },
    { name: 'config', mountPath: '/config', readOnly: true },
  ],
};
const volumes = [
  { name: 'data', persistentVolumeClaim: {} },
  { name: 'wal', emptyDir: {} },
  { name: 'config', emptyDir: {} },
];
const POD: Pod = {
  metadata: { name: 'db-0', uid: '1' },
  spec: { containers: [], volumes },
  status: {},
};
const MOUNTS = ['/', '/data', '/data/wal', '/data/image-volume'].map((path) => `mount ${path}`);

function nameLosses(kind: string, paths: readonly string[], container = CONTAINER): string[] {
  const output = [...MOUNTS, ...paths.map((path) => `file ${path}`)].join('\n');
  const files = parseFiles(output, POD, container);
  return listLosses(kind, { pod: POD, container, files }).map(({ name }) => name);
}

test.each([
  [['/data/db', '/data/wallet', '/tmp/x (deleted)', '/dev/shm/x', ''], []],
  [['/data/log', '/data/wal/1', '/data/wal/2'], ['volumes/wal']],
  [['/data/log', '/database/1'], ['db/files']],
  [['/data/log', '/data/image-volume/1'], ['db/files']],
  [[], ['db/unknownFiles']],
])('if a store writes %j, a crash loses %j', (paths, names) => {
  expect(nameLosses('crash', paths)).toEqual(names);
});

test('a partition loses the files of a container only if a probe can restart it', () => {
  const paths = ['/var/db', '/data/wal/1'];
  expect(nameLosses('partition', paths)).toEqual([]);
  expect(nameLosses('partition', paths, { ...CONTAINER, livenessProbe: {} })).toEqual(['db/files']);
});

test('a search that failed allows no crash', () => {
  const found = { pod: POD, container: CONTAINER, files: [], problem: 'forbidden' };
  expect(listLosses('crash', found)).toMatchObject([
    { risk: expect.stringContaining('forbidden') },
  ]);
});

test('only writable emptyDirs are named', () => {
  expect(listEmptyDirs(POD, CONTAINER)).toEqual(['wal at /data/wal']);
});
