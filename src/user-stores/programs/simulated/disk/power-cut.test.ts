import { expect, test } from 'vitest';
import { Random } from '../../../../base/random.ts';
import { END } from './disk-call.ts';
import { ROOT, TestDisk } from './testing.ts';
import { FileTree } from './volume.ts';

const PATHS = ['a', 'b', 'folder', 'folder/a', 'folder/b', 'folder/inner'];

/** Everything on a disk by its path: the number of a folder, or of a file with its content. */
function snapshot(disk: TestDisk): Map<string, number> {
  const found = PATHS.map((path) => [path, disk.onPath('stat', path).node] as const);
  return new Map(found.filter(([, node]) => node !== 0));
}

function changeSomething(disk: TestDisk, random: Random): void {
  const path = random.pick(PATHS);
  const toPath = random.pick(PATHS);
  const text = `${random.int(1000)}`;
  const changes = [
    () => disk.write(disk.create(path), random.int(8), text),
    () => disk.write(disk.create(path), random.int(8), text),
    () => disk.call('resize', { node: disk.create(path), length: random.int(10) }),
    () => disk.onPath('create folder', path),
    () => disk.onPath('remove file', path),
    () => disk.onPath('remove folder', path),
    () => disk.onPath('rename', path, toPath),
    () => disk.onPath('link', path, toPath),
  ];
  random.pick(changes)();
}

test('a power cut leaves exactly what was synced if nothing survives by chance', () => {
  for (let seed = 0; seed < 100; seed++) {
    const random = new Random(seed);
    const disk = new TestDisk(new FileTree());
    let names = new Map<string, number>();
    const contents = new Map<number, string>();
    for (let step = 0; step < 60; step++) {
      changeSomething(disk, random);
      if (!random.chance(20)) continue;
      const path = random.pick(PATHS);
      const { errno, node, isFolder } = disk.call('open', { path: Buffer.from(path) });
      disk.call('sync', { node: errno === 0 ? node : ROOT });
      names = snapshot(disk);
      if (errno === 0 && !isFolder) contents.set(node, disk.read(path) ?? '');
    }
    disk.volume.cutPower(null);
    expect(snapshot(disk), `seed ${seed}`).toEqual(names);
    for (const [path, node] of names) {
      if (disk.onPath('stat', path).isFolder) continue;
      expect(disk.read(path), `${path}, seed ${seed}`).toBe(contents.get(node) ?? '');
    }
  }
});

test('a file that replaced another one by a rename is there, or the old one is', () => {
  const found = new Set<string | null>();
  for (let seed = 0; seed < 50; seed++) {
    const disk = new TestDisk(new FileTree());
    const old = disk.create('state');
    disk.write(old, 0, 'old');
    disk.call('sync', { node: old });
    const next = disk.create('state.tmp');
    disk.write(next, 0, 'new');
    disk.call('sync', { node: next });
    disk.onPath('rename', 'state.tmp', 'state');
    disk.volume.cutPower(new Random(seed));
    found.add(disk.read('state'));
  }
  expect(found).toEqual(new Set(['old', 'new']));
});

test('a write to a file that was opened with O_SYNC needs no other call', () => {
  const disk = new TestDisk(new FileTree());
  const node = disk.create('log');
  disk.call('write through', { node, position: END, bytes: Buffer.from('kept') });
  disk.write(node, 4, 'lost');
  disk.volume.cutPower(null);
  expect(disk.read('log')).toBe('kept');
});
