import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { messageOf, UsageError } from '../../../base/errors.ts';
import { findLogGap, LogReplay } from '../recovery/log-replay.ts';
import { readSnapshot } from '../recovery/snapshot-recovery.ts';
import { parseSnapshotIndex, snapshotsAmong } from '../snapshots/snapshot-file.ts';
import type { Corruption } from '../wal/corruption.ts';
import type { WalRecord } from '../wal/record-types.ts';
import { segmentsAmong, separateStaleSegments } from '../wal/segment-files.ts';
import { readHeader } from '../wal/segment-reader.ts';
import { WalReader } from '../wal/wal-reader.ts';

/** One segment file, read to its end. @internal */
export interface WalFile {
  readonly file: string;
  readonly bytes: number;
  readonly records: number;
  /** Indexes of the first and last entry in it; null if there are none. */
  readonly entries: readonly [number, number] | null;
  /** Bytes of a torn record at the end. A server drops them when it starts. */
  readonly tornBytes: number;
  readonly corruption: Corruption | null;
  /** Whether a gap follows. A server ignores this segment and removes it when it starts. */
  readonly isStale: boolean;
}

/** Called with each record, its file and its offset. */
export type OnFileRecord = (file: string, at: number, record: WalRecord) => void;

/** The result of reading a path. */
export interface WalContents {
  readonly files: readonly WalFile[];
  /** Why a server would refuse to start on this folder although each file may be valid; or null. */
  readonly problem: string | null;
}

/**
 * Reads a segment, or all segments of a folder as one log. Changes nothing, so the server may be
 * running. A record that it is just writing looks torn.
 *
 * @throws UsageError if there is no log at the path, or it cannot be read
 */
export function readWal(path: string, onRecord: OnFileRecord = () => {}): WalContents {
  if (pathKind(path) === 'folder') return readFolder(path, onRecord);
  return { files: [inspectSegment(new WalReader(), path, true, onRecord)], problem: null };
}

function readFolder(folder: string, onRecord: OnFileRecord): WalContents {
  const names = listFiles(folder);
  const snapshot = snapshotsAmong(names).snapshots.at(-1);
  const { segments, stale } = separateStaleSegments(segmentsAmong(names));
  if (segments.length === 0 && snapshot === undefined) {
    throw new UsageError(`${folder} contains no log segment (wal-00000001.log, …)`);
  }
  const staleFiles = stale.map((name) => {
    const read = inspectSegment(new WalReader(), join(folder, name), false, onRecord);
    return { ...read, corruption: null, tornBytes: 0, isStale: true };
  });
  const [name] = segments;
  const header = name === undefined ? null : readHeader(readContent(join(folder, name)));
  const replay = new LogReplay();
  if (header !== null) replay.startAfter(header);
  const reader = new WalReader();
  const files = segments.map((segment, i) =>
    inspectSegment(reader, join(folder, segment), i === segments.length - 1, (...found) => {
      replay.add(found[2]);
      onRecord(...found);
    }),
  );
  // Like a server, report only the corruption: it hides which entries are missing.
  const isCorrupted = files.some(({ corruption }) => corruption !== null);
  const snapshotIndex = snapshot === undefined ? 0 : parseSnapshotIndex(snapshot);
  const problem = isCorrupted
    ? null
    : findLogGap({ name, header, baseIndex: replay.baseIndex }, snapshotIndex);
  return { files: [...staleFiles, ...files], problem };
}

function inspectSegment(
  reader: WalReader,
  file: string,
  isLast: boolean,
  onRecord: OnFileRecord,
): WalFile {
  const bytes = readContent(file);
  let records = 0;
  let entries: [number, number] | null = null;
  const ended = reader.read(basename(file), bytes, isLast, (record, from) => {
    records += 1;
    if (record.type === 'entry') entries = [entries?.[0] ?? record.entry.index, record.entry.index];
    onRecord(file, from, record);
  });
  const corruption = 'corruption' in ended ? ended.corruption : null;
  const tornBytes = 'corruption' in ended ? 0 : bytes.length - ended.validBytes;
  return { file, bytes: bytes.length, records, entries, tornBytes, corruption, isStale: false };
}

/** One snapshot file, read to its end. @internal */
export interface SnapshotFile {
  readonly file: string;
  readonly bytes: number;
  /** The last entry that it covers; null if it is corrupted. */
  readonly snapshot: { readonly index: number; readonly term: number } | null;
  readonly corruption: Corruption | null;
  /** Whether there is a newer snapshot. A server ignores this one and removes it when it starts. */
  readonly isStale: boolean;
}

/**
 * Reads the snapshots in a folder, or a single snapshot file. Changes nothing.
 *
 * @throws UsageError if the path does not exist or cannot be read
 */
export function readSnapshots(path: string): SnapshotFile[] {
  const isFolder = pathKind(path) === 'folder';
  const { snapshots } = snapshotsAmong(isFolder ? listFiles(path) : [basename(path)]);
  return snapshots.map((name, i) =>
    inspectSnapshot(isFolder ? join(path, name) : path, i < snapshots.length - 1),
  );
}

function inspectSnapshot(file: string, isStale: boolean): SnapshotFile {
  const content = readContent(file);
  const read = readSnapshot(basename(file), content);
  const bytes = content.length;
  if ('corruption' in read) {
    return { file, bytes, snapshot: null, corruption: isStale ? null : read.corruption, isStale };
  }
  const { index, term } = read.snapshot;
  return { file, bytes, snapshot: { index, term }, corruption: null, isStale };
}

/** The kind of a path that a user wants to inspect. */
type PathKind = 'file' | 'folder';

/** @throws UsageError if the path does not exist or cannot be read */
function pathKind(path: string): PathKind {
  const stats = readOrThrow(path, () => statSync(path, { throwIfNoEntry: false }));
  if (stats === undefined) throw new UsageError(`${path}: no such file or folder`);
  return stats.isDirectory() ? 'folder' : 'file';
}

/**
 * The names of the files in a folder. Like the server, ignores everything that is not a file.
 *
 * @throws UsageError if the folder cannot be read
 */
function listFiles(folder: string): string[] {
  const entries = readOrThrow(folder, () => readdirSync(folder, { withFileTypes: true }));
  return entries.filter((entry) => entry.isFile()).map(({ name }) => name);
}

/**
 * Reads a file of a node's data folder.
 *
 * @throws UsageError if the file cannot be read
 */
export function readContent(file: string): Buffer {
  return readOrThrow(file, () => readFileSync(file));
}

function readOrThrow<T>(path: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw new UsageError(`${path} cannot be read: ${messageOf(error)}`);
  }
}
