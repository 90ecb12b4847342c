import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { UsageError } from '../../../base/errors.ts';
import { recover } from '../recovery/recovery.ts';
import { snapshotName } from '../snapshots/snapshot-file.ts';
import { FIRST_HEADER, makeSegment } from '../testing/segment.ts';
import { makeSnapshot } from '../testing/snapshot.ts';
import { segmentName } from '../wal/segment-files.ts';
import { FolderDisk } from './folder-disk.ts';
import { readContent, readSnapshots, readWal } from './inspect.ts';
import { entryAt, flipByte, writeLog } from './testing/log-folder.ts';

let folder: string;
let first: string;
let second: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'splitbrain-wal-'));
  [first, second] = writeLog(folder);
});
afterEach(() => rmSync(folder, { recursive: true }));

describe('inspecting a log', () => {
  it('reads all segments and tells the place of each record', () => {
    const records: unknown[] = [];
    const { files } = readWal(folder, (file, at, record) => records.push({ file, at, record }));
    expect(files).toMatchObject([
      { file: first, records: 4, entries: [1, 2], tornBytes: 0, corruption: null },
      { file: second, records: 4, entries: [3, 4], tornBytes: 0, corruption: null },
    ]);
    expect(records).toHaveLength(8);
    expect(records[4]).toEqual({ file: second, at: 47, record: entryAt(3) });
  });

  it('reads a single segment', () => {
    expect(readWal(second).files).toMatchObject([
      { records: 4, entries: [3, 4], corruption: null },
    ]);
  });

  it('reports an incomplete record at the end of the last segment as torn', () => {
    truncateSync(second, readFileSync(second).length - 3);
    const [first, two] = readWal(folder).files;
    expect(first).toMatchObject({ tornBytes: 0, corruption: null });
    expect(two).toMatchObject({ entries: [3, 3], corruption: null });
    expect(two?.tornBytes).toBeGreaterThan(0);
  });

  it('reports an incomplete record at the end of an earlier segment as corruption', () => {
    truncateSync(first, readFileSync(first).length - 3);
    const [firstFile, two] = readWal(folder).files;
    expect(firstFile?.corruption).toMatchObject({ file: 'wal-00000001.log' });
    expect(two?.corruption).toBeNull();
  });

  it('reports a changed byte with file and offset', () => {
    const bytes = readFileSync(second);
    writeFileSync(second, flipByte(bytes, 64));
    const corruption = { file: 'wal-00000002.log', offset: 47, bytes: bytes.length };
    expect(readWal(folder).files[1]).toMatchObject({ corruption });
  });

  it('reports segments from before a snapshot as stale, not as corruption', () => {
    const path = join(folder, segmentName(4));
    const header = { ...FIRST_HEADER, segment: 4, position: 999, lastIndex: 4 };
    writeFileSync(path, makeSegment([entryAt(5)], header).bytes);
    expect(readWal(folder).problem).toContain('entries 1 to 4 are lost');
    writeFileSync(join(folder, snapshotName(3)), makeSnapshot(3, 2).bytes);
    expect(readWal(folder).problem).toContain('entries 4 to 4 are lost');
    writeFileSync(join(folder, snapshotName(4)), makeSnapshot(4, 2).bytes);
    expect(readWal(folder).problem).toBeNull();
    expect(readWal(folder).files).toMatchObject([
      { file: first, isStale: true, corruption: null },
      { file: second, isStale: true, corruption: null },
      { file: path, isStale: false, entries: [5, 5], corruption: null },
    ]);
  });

  it('reports a wrong path as a usage error', () => {
    expect(() => readWal(join(folder, 'x'))).toThrow('x: no such file or folder');
    rmSync(first);
    rmSync(second);
    expect(() => readWal(folder)).toThrow('contains no log segment');
  });

  it('reports a changed header', () => {
    writeFileSync(second, flipByte(readFileSync(second), 3));
    const corruption = { offset: 0, problem: 'its header is unreadable' };
    expect(readWal(folder).files[1]).toMatchObject({ corruption });
  });

  it('reports unreadable files as a usage error', () => {
    const loop = join(folder, 'loop');
    symlinkSync(loop, loop);
    expect(() => readWal(loop)).toThrow(UsageError);
    expect(() => readWal(loop)).toThrow(/loop cannot be read: ELOOP/);
    expect(() => readContent(folder)).toThrow(/cannot be read: EISDIR/);
  });

  it('ignores a folder with the name of a segment, as a server does', () => {
    mkdirSync(join(folder, segmentName(3)));
    expect(readWal(folder)).toMatchObject({ files: [{ file: first }, { file: second }] });
    expect(() => readWal(join(folder, segmentName(3)))).toThrow('contains no log segment');
  });
});

describe('a folder that a server refuses to start on', () => {
  /** The error of a server that starts on the folder; null if it starts. */
  const refusal = () =>
    new Promise<string | null>((done) => {
      recover(new FolderDisk(folder), (error) => done(error?.message ?? null));
    });
  const putSnapshot = (index: number) =>
    writeFileSync(join(folder, snapshotName(index)), makeSnapshot(index, 2).bytes);

  it.each([
    ['whose first segment is missing', () => rmSync(first)],
    [
      'whose snapshot ends before its log starts',
      () => {
        rmSync(first);
        putSnapshot(1);
      },
    ],
    [
      'with nothing but an empty segment in its log',
      () => {
        rmSync(first);
        writeFileSync(second, '');
      },
    ],
    [
      'with a snapshot but no log',
      () => {
        rmSync(first);
        rmSync(second);
        putSnapshot(2);
      },
    ],
  ])('is reported with the server’s own message: one %s', async (_what, damageFolder) => {
    expect(readWal(folder).problem).toBeNull();
    damageFolder();
    const { problem } = readWal(folder);
    expect(problem).not.toBeNull();
    expect(await refusal()).toBe(problem);
  });

  it('is accepted if only an older snapshot is corrupted, which is removed', async () => {
    putSnapshot(1);
    const old = join(folder, snapshotName(1));
    writeFileSync(old, flipByte(readFileSync(old), 20));
    expect(readSnapshots(folder)).toMatchObject([{ isStale: false, corruption: { offset: 0 } }]);
    putSnapshot(2);
    expect(readSnapshots(folder)).toMatchObject([
      { file: old, isStale: true, corruption: null },
      { isStale: false, corruption: null },
    ]);
    expect(readWal(folder).problem).toBeNull();
    expect(await refusal()).toBeNull();
    expect(existsSync(old)).toBe(false);
  });
});
