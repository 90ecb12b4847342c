import { beforeEach, describe, expect, it } from 'vitest';
import { NODE_RULES, type NodeRules } from '../rules.ts';
import { recordsOf } from '../testing/segment.ts';
import { TestDisk } from '../testing/test-disk.ts';
import type { WalRecord } from './record-types.ts';
import { segmentName } from './segment-files.ts';
import { readHeader } from './segment-reader.ts';
import { WAL_START, Wal, type WalPosition } from './wal.ts';
import { WalReader } from './wal-reader.ts';

const FIRST = segmentName(1);
const SECOND = segmentName(2);

let disk: TestDisk;
let durable: number[];
let errors: string[];
beforeEach(() => {
  disk = new TestDisk();
  durable = [];
  errors = [];
});

function makeWal(position: WalPosition = WAL_START, rules: Partial<NodeRules> = {}): Wal {
  const onDurable = (seq: number) => durable.push(seq);
  const onError = (error: Error) => errors.push(error.message);
  return new Wal(disk, position, { ...NODE_RULES, ...rules }, onDurable, onError);
}

function entry(index: number, command = 'x'): WalRecord {
  return { type: 'entry', entry: { index, term: 1, command } };
}

function indicesIn(name: string): number[] {
  const { records } = recordsOf(disk.bytesOf(name));
  return records.flatMap((record) => (record.type === 'entry' ? [record.entry.index] : []));
}

describe('the write-ahead log', () => {
  it('writes nothing before `flush`', () => {
    const wal = makeWal();
    wal.append(1, [entry(1)]);
    expect(disk.next()).toBe(false);
    wal.flush();
    wal.flush();
    disk.drain();
    expect(disk.journal).toEqual([`append ${FIRST}`, `sync ${FIRST}`, 'sync directory']);
  });

  it('reports records as durable only after syncing them and the new file name', () => {
    const wal = makeWal();
    wal.append(1, [entry(1)]);
    wal.flush();
    for (let call = 0; call < 3; call++) {
      expect(durable).toEqual([]);
      disk.next();
    }
    expect(durable).toEqual([1]);
    disk.cutPower();
    expect(indicesIn(FIRST)).toEqual([1]);
  });

  it('writes all records that arrive during a sync with the next one', () => {
    const wal = makeWal();
    wal.append(1, [entry(1)]);
    wal.flush();
    for (let index = 2; index <= 5; index++) {
      wal.append(index, [entry(index)]);
      wal.flush();
    }
    disk.drain();
    const once = [`append ${FIRST}`, `sync ${FIRST}`];
    expect(disk.journal).toEqual([...once, 'sync directory', ...once]);
    expect(durable).toEqual([1, 5]);
    expect(indicesIn(FIRST)).toEqual([1, 2, 3, 4, 5]);
  });

  it('does not report a record as durable if it was appended after the write started', () => {
    const wal = makeWal();
    wal.append(1, [entry(1)]);
    wal.flush();
    wal.append(2, [entry(2)]);
    while (durable.length === 0) disk.next();
    expect(durable).toEqual([1]);
    disk.cutPower();
    expect(indicesIn(FIRST)).toEqual([1]);
  });

  it('starts a new segment when one is full, and syncs the folder only then', () => {
    const wal = makeWal();
    const mebibyte = 'x'.repeat(1024 * 1024);
    for (let index = 1; index <= 17; index++) {
      wal.append(index, [entry(index, mebibyte)]);
      wal.flush();
      disk.drain();
    }
    expect(disk.names).toEqual([FIRST, SECOND]);
    expect(indicesIn(SECOND)).toEqual([17]);
    const reader = new WalReader();
    for (const name of [FIRST, SECOND]) {
      const ended = reader.read(name, disk.bytesOf(name), name === SECOND, () => {});
      expect(ended).toMatchObject({ end: 'clean' });
    }
    expect(disk.journal.filter((call) => call === 'sync directory')).toHaveLength(2);
    expect(disk.journal.slice(-3)).toEqual([
      `append ${SECOND}`,
      `sync ${SECOND}`,
      'sync directory',
    ]);
  });

  it('continues at the recovered position, or in a new segment if that one was full', () => {
    disk.put(FIRST, Buffer.alloc(16 * 1024 * 1024));
    const wal = makeWal({ ...WAL_START, bytes: 16 * 1024 * 1024 });
    wal.append(1, [entry(1)]);
    wal.flush();
    disk.drain();
    expect(indicesIn(SECOND)).toEqual([1]);
  });

  it.each(['append', `sync ${FIRST}`, 'sync directory'])(
    'reports a failed %s once, and writes nothing after it',
    (call) => {
      const wal = makeWal();
      disk.failing = call;
      wal.append(1, [entry(1)]);
      wal.flush();
      disk.drain();
      disk.failing = null;
      const { length } = disk.journal;
      wal.append(2, [entry(2)]);
      wal.flush();
      disk.drain();
      expect(errors).toEqual(['EIO']);
      expect(durable).toEqual([]);
      expect(disk.journal).toHaveLength(length);
    },
  );

  it('with the injected bug, never syncs and loses records in a power cut', () => {
    const wal = makeWal(WAL_START, { syncsBeforeReply: false });
    wal.append(1, [entry(1)]);
    wal.flush();
    disk.drain();
    expect(durable).toEqual([1]);
    disk.cutPower();
    expect(disk.names).toEqual([]);
  });
});

describe('a log whose oldest entries are covered by a snapshot', () => {
  const THIRD = segmentName(3);

  /** Writes each entry into its own segment. */
  function writeSeparately(wal: Wal, ...indices: readonly number[]): void {
    for (const index of indices) {
      wal.beginSegment();
      wal.append(index, [entry(index)]);
      wal.flush();
      disk.drain();
    }
  }

  it('summarizes earlier segments in the header of a new one', () => {
    const wal = makeWal();
    const hardState = { term: 3, votedFor: 2 };
    wal.append(1, [
      { type: 'incarnation', incarnation: 7 },
      { type: 'hardState', hardState },
    ]);
    wal.append(2, [entry(1), entry(2)]);
    wal.flush();
    disk.drain();
    writeSeparately(wal, 3);
    expect(readHeader(disk.bytesOf(SECOND))).toMatchObject({
      segment: 2,
      incarnation: 7,
      hardState,
      lastIndex: 2,
    });
    expect(indicesIn(SECOND)).toEqual([3]);
  });

  it('removes the segments that the snapshot covers, oldest first', () => {
    const wal = makeWal();
    writeSeparately(wal, 1, 2, 3, 4);
    wal.compact(2);
    disk.drain();
    expect(disk.names).toEqual([THIRD, segmentName(4)]);
    expect(disk.journal.slice(-3)).toEqual([
      `remove ${FIRST}`,
      `remove ${SECOND}`,
      'sync directory',
    ]);
  });

  it('keeps a segment until the next one, which repeats its term and vote, is durable', () => {
    const wal = makeWal();
    writeSeparately(wal, 1);
    wal.beginSegment();
    wal.append(2, [entry(2)]);
    wal.flush();
    wal.compact(1);
    while (!disk.journal.includes(`append ${SECOND}`)) disk.next();
    expect(disk.names).toEqual([FIRST, SECOND]);
    disk.cutPower();
    expect(disk.names).toEqual([FIRST]);
  });

  it('never removes the last segment and continues writing to it', () => {
    const wal = makeWal();
    writeSeparately(wal, 1, 2);
    wal.compact(2);
    wal.append(3, [entry(3)]);
    wal.flush();
    disk.drain();
    expect(disk.names).toEqual([SECOND]);
    expect(indicesIn(SECOND)).toEqual([2, 3]);
  });

  it('reports a segment that cannot be removed as a disk failure', () => {
    const wal = makeWal();
    writeSeparately(wal, 1, 2);
    disk.failing = 'remove';
    wal.compact(1);
    disk.drain();
    expect(errors).toEqual(['EIO']);
  });
});

describe('segments that a snapshot makes obsolete', () => {
  /**
   * Checks the journal: the first segment is removed only after this one and its name are synced.
   */
  const expectRemovedAfter = (name: string) => {
    const removed = disk.journal.indexOf(`remove ${FIRST}`);
    const synced = disk.journal.indexOf(`sync ${name}`);
    expect(synced).toBeGreaterThan(-1);
    expect(removed).toBeGreaterThan(disk.journal.indexOf('sync directory', synced));
  };

  it('are removed when the next segment is durable, not when it is started', () => {
    const wal: Wal = new Wal(
      disk,
      WAL_START,
      NODE_RULES,
      () => wal.flush(),
      (error) => errors.push(error.message),
    );
    wal.append(1, [entry(1)]);
    wal.flush();
    disk.drain();
    wal.append(2, [entry(2)]);
    wal.flush();
    wal.beginSegment();
    wal.append(3, [{ type: 'snapshot', index: 1_000, term: 7, keepsSuffix: false }]);
    wal.compact(1_000);
    disk.drain();
    expectRemovedAfter(SECOND);
  });

  it('are removed when all earlier appends are durable, so that the log stays consistent', () => {
    const wal = makeWal();
    wal.append(1, [entry(1), entry(2)]);
    wal.flush();
    disk.drain();
    wal.beginSegment();
    wal.append(2, [entry(3)]);
    wal.flush();
    disk.drain();
    wal.append(3, [{ type: 'snapshot', index: 2, term: 7, keepsSuffix: false }]);
    wal.compact(2);
    wal.flush();
    expect(disk.journal).not.toContain(`remove ${FIRST}`);
    disk.next();
    expect(disk.journal).not.toContain(`remove ${FIRST}`);
    disk.drain();
    expect(disk.journal).toContain(`remove ${FIRST}`);
  });
});
