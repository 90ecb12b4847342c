import { beforeEach, describe, expect, it } from 'vitest';
import { snapshotName, temporaryName } from '../snapshots/snapshot-file.ts';
import { FIRST_HEADER, makeSegment } from '../testing/segment.ts';
import { makeSnapshot, snapshotFile } from '../testing/snapshot.ts';
import { TestDisk } from '../testing/test-disk.ts';
import { REPLACE_ADVICE } from '../wal/corruption.ts';
import type { SegmentHeader, WalRecord } from '../wal/record-types.ts';
import { segmentName } from '../wal/segment-files.ts';
import { type RecoveredNode, recover } from './recovery.ts';

let disk: TestDisk;
beforeEach(() => {
  disk = new TestDisk();
});

const HARD_STATE: WalRecord = { type: 'hardState', hardState: { term: 1, votedFor: 2 } };
const INCARNATION: WalRecord = { type: 'incarnation', incarnation: 4 };

function entry(index: number, term = 1): WalRecord {
  return { type: 'entry', entry: { index, term, command: `${index} of ${term}` } };
}

/** Stores segments that continue each other, starting with segment 1. */
function putLog(...segments: readonly (readonly WalRecord[])[]): void {
  let header: SegmentHeader = FIRST_HEADER;
  for (const [i, records] of segments.entries()) {
    const { bytes, next } = makeSegment(records, header);
    disk.put(segmentName(i + 1), bytes);
    header = next;
  }
}

function lose(...names: readonly string[]): void {
  for (const name of names) disk.remove(name, () => {});
  disk.drain();
}

/** Stores a snapshot of one key. */
function putSnapshot(index: number, term = 1): void {
  disk.put(snapshotName(index), makeSnapshot(index, term, [put(index)]).bytes);
}

const put = (value: number) => ({ command: { op: 'put', key: 'x', value } }) as const;

function recovered(): RecoveredNode | string {
  let outcome: RecoveredNode | string = 'nothing';
  recover(disk, (error, node) => {
    outcome = error?.message ?? node ?? 'nothing';
  });
  disk.drain();
  return outcome;
}

/** The recovered node. Throws the error if there is one. */
function node(): RecoveredNode {
  const outcome = recovered();
  if (typeof outcome === 'string') throw new Error(outcome);
  return outcome;
}

const indices = ({ entries }: RecoveredNode) => entries.map(({ index }) => index);

describe('recovery from a snapshot', () => {
  it('takes the state from the snapshot, and later entries from the log', () => {
    putLog([INCARNATION, HARD_STATE, entry(1), entry(2)], [entry(3), entry(4)]);
    putSnapshot(2);
    lose(segmentName(1));
    const found = node();
    expect(found.state?.store.get('x')).toBe(2);
    expect(found.snapshot).toMatchObject({ index: 2, term: 1 });
    expect(indices(found)).toEqual([3, 4]);
  });

  it('refuses a snapshot without a log, because the node’s vote is unknown', () => {
    putLog([INCARNATION, HARD_STATE, entry(1)]);
    putSnapshot(1);
    lose(segmentName(1));
    expect(recovered()).toContain('there is a snapshot but no log');
  });

  it('takes incarnation, term and vote from the header of the first segment that is left', () => {
    putLog([INCARNATION, HARD_STATE, entry(1)], [entry(2)]);
    putSnapshot(1);
    lose(segmentName(1));
    expect(node()).toMatchObject({ incarnation: 4, hardState: { term: 1, votedFor: 2 } });
  });

  it('accepts entries that the snapshot covers, as left by a crash before their removal', () => {
    putLog([entry(1), entry(2), entry(3)]);
    putSnapshot(2);
    expect(indices(node())).toEqual([1, 2, 3]);
  });

  it('accepts a truncation that reaches back before the remaining segments', () => {
    putLog([entry(1), entry(2), entry(3)], [{ type: 'truncate', from: 3 }, entry(3, 2)]);
    putSnapshot(3, 2);
    lose(segmentName(1));
    const { entries, position } = node();
    expect(entries).toMatchObject([{ index: 3, term: 2 }]);
    expect(position.summary.lastIndex).toBe(3);
  });

  it('restarts the log at an installed snapshot', () => {
    const installed = { type: 'snapshot', index: 9, term: 3, keepsSuffix: false } as const;
    putLog([entry(1), entry(2), installed, entry(10, 3)]);
    putSnapshot(9, 3);
    expect(indices(node())).toEqual([10]);
    lose(snapshotName(9));
    expect(recovered()).toContain('a snapshot is missing: entries 1 to 9 are lost');
  });

  it('keeps the entries after an installed snapshot if they match', () => {
    const installed = { type: 'snapshot', index: 2, term: 1, keepsSuffix: true } as const;
    putLog([entry(1), entry(2), entry(3), installed, entry(4)]);
    putSnapshot(2);
    expect(indices(node())).toEqual([1, 2, 3, 4]);
  });

  it('refuses to start if entries are missing, and names the missing segment', () => {
    putLog([entry(1), entry(2)], [entry(3)]);
    lose(segmentName(1));
    expect(recovered()).toContain(`${segmentName(1)} is missing: entries 1 to 2`);
    putSnapshot(1);
    expect(recovered()).toContain('entries 2 to 2 are lost');
  });

  it('refuses a log of which only the start of a later segment is left', () => {
    disk.put(segmentName(3), Buffer.alloc(5));
    expect(recovered()).toContain(`${segmentName(2)} is missing`);
  });

  it('uses the newest snapshot and removes obsolete files for good', () => {
    putLog([entry(1)], [entry(2)], [entry(3)], [entry(4)]);
    putSnapshot(2);
    putSnapshot(3);
    disk.put(temporaryName(4), Buffer.from('x'));
    // A power cut brought back one of two removed segments.
    lose(segmentName(2));
    expect(node().snapshot).toMatchObject({ index: 3 });
    disk.cutPower();
    expect(disk.names).toEqual([snapshotName(3), segmentName(3), segmentName(4)]);
  });
});

describe('recovery on a full disk', () => {
  beforeEach(() => {
    putLog([INCARNATION, HARD_STATE, entry(1), entry(2), entry(3)]);
    putSnapshot(2);
  });

  it.each([
    ['an unfinished snapshot', temporaryName(3)],
    ['an older snapshot', snapshotName(1)],
    ['an unfinished segment rewrite', `${segmentName(1)}.tmp`],
  ])('frees the space taken by %s', (_what, name) => {
    disk.put(name, Buffer.alloc(1000));
    disk.capacity = disk.used;
    expect(indices(node())).toEqual([1, 2, 3]);
    expect(disk.names).toEqual([snapshotName(2), segmentName(1)]);
  });

  it('fails if the space is really needed, and does not use more with each attempt', () => {
    const names = disk.names;
    disk.capacity = disk.used + 10;
    for (let attempt = 0; attempt < 2; attempt++) {
      expect(recovered()).toBe('ENOSPC');
      expect(disk.names).toEqual(names);
    }
    disk.capacity = disk.used + disk.bytesOf(segmentName(1)).length;
    expect(indices(node())).toEqual([1, 2, 3]);
  });

  it('keeps the older snapshot until the name of the newest is durable', () => {
    disk.put(snapshotName(1), makeSnapshot(1, 1, [put(1)]).bytes);
    disk.failing = 'sync directory';
    expect(recovered()).toBe('EIO');
    expect(disk.names).toContain(snapshotName(1));
  });
});

describe('a corrupted snapshot', () => {
  it('is refused with file and offset, and nothing is changed', () => {
    putLog([entry(1), entry(2)]);
    const bytes = snapshotFile('one', 'two');
    const second = snapshotFile('one').length - snapshotFile().length;
    bytes.writeUInt8(bytes.readUInt8(second + 12) ^ 1, second + 12);
    disk.put(snapshotName(2), bytes);
    disk.put(temporaryName(1), Buffer.from('x'));
    const where = `${snapshotName(2)}, byte ${second} of ${bytes.length}`;
    const says = `the snapshot is corrupted at ${where}: a part is unreadable; ${REPLACE_ADVICE}`;
    expect(recovered()).toBe(says);
    expect(disk.journal.filter((call) => !/^(list|read)/.test(call))).toEqual([]);
  });

  it.each([
    [
      'a state that does not match its label',
      snapshotFile(makeSnapshot(2, 1).text.replace(/\n$/, '')),
    ],
    ['the file name of another snapshot', makeSnapshot(3, 1).bytes],
  ])('is refused if it has %s', (_what, bytes) => {
    disk.put(snapshotName(2), bytes);
    expect(recovered()).toContain(`the snapshot is corrupted at ${snapshotName(2)}, byte 0`);
  });

  it.each(['read snapshot', 'remove', 'sync directory'])('reports a failed %s', (call) => {
    putLog([INCARNATION, HARD_STATE, entry(1), entry(2)]);
    putSnapshot(2);
    disk.put(temporaryName(1), Buffer.from('x'));
    disk.failing = call;
    expect(recovered()).toBe('EIO');
  });
});
