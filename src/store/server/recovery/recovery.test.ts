import { beforeEach, describe, expect, it } from 'vitest';
import { FIRST_HEADER, makeSegment } from '../testing/segment.ts';
import { TestDisk } from '../testing/test-disk.ts';
import { REPLACE_ADVICE } from '../wal/corruption.ts';
import { HEADER_BYTES } from '../wal/record-codec.ts';
import type { WalRecord } from '../wal/record-types.ts';
import { segmentName } from '../wal/segment-files.ts';
import { WAL_START } from '../wal/wal.ts';
import { type RecoveredNode, recover } from './recovery.ts';

const FIRST = segmentName(1);
const SECOND = segmentName(2);

let disk: TestDisk;
beforeEach(() => {
  disk = new TestDisk();
});

function entry(index: number, term = 1): WalRecord {
  return { type: 'entry', entry: { index, term, command: `${index} of ${term}` } };
}

function encode(...records: readonly WalRecord[]): Buffer {
  return makeSegment(records).bytes;
}

/** Stores a log of two segments. @returns the bytes of the second */
function putTwoSegments(first: readonly WalRecord[], second: readonly WalRecord[]): Buffer {
  const segment = makeSegment(first);
  const two = makeSegment(second, segment.next);
  disk.put(FIRST, segment.bytes);
  disk.put(SECOND, two.bytes);
  return two.bytes;
}

/** Stores a log of three segments with one entry each. */
function putThreeSegments(): void {
  let header = FIRST_HEADER;
  for (const index of [1, 2, 3]) {
    const { bytes, next } = makeSegment([entry(index)], header);
    disk.put(segmentName(index), bytes);
    header = next;
  }
}

/** The recovered node, or the message of the error. */
function recovered(): RecoveredNode | string {
  let outcome: RecoveredNode | string = 'nothing';
  recover(disk, (error, node) => {
    outcome = error?.message ?? node ?? 'nothing';
  });
  disk.drain();
  return outcome;
}

function terms(outcome: RecoveredNode | string): readonly number[] | string {
  return typeof outcome === 'string' ? outcome : outcome.entries.map(({ term }) => term);
}

describe('recovery', () => {
  it('treats an empty disk as a new node', () => {
    expect(recovered()).toEqual({
      hardState: { term: 0, votedFor: null },
      entries: [],
      incarnation: 0,
      position: WAL_START,
      repairedBytes: 0,
      state: null,
    });
  });

  it('returns the latest incarnation, term and vote', () => {
    disk.put(
      FIRST,
      encode(
        { type: 'incarnation', incarnation: 1 },
        { type: 'hardState', hardState: { term: 1, votedFor: 2 } },
        { type: 'incarnation', incarnation: 2 },
        { type: 'hardState', hardState: { term: 3, votedFor: null } },
      ),
    );
    const hardState = { term: 3, votedFor: null };
    expect(recovered()).toMatchObject({ hardState, incarnation: 2, entries: [] });
  });

  it('applies truncations in order with the entries', () => {
    const truncation = { type: 'truncate', from: 2 } as const;
    disk.put(FIRST, encode(entry(1), entry(2), entry(3), truncation, entry(2, 2), entry(3, 2)));
    expect(terms(recovered())).toEqual([1, 2, 2]);
  });

  it('reads all segments in order and continues at the end of the last', () => {
    const last = putTwoSegments([entry(1), entry(2)], [entry(3)]);
    const outcome = recovered();
    expect(terms(outcome)).toEqual([1, 1, 1]);
    expect(outcome).toMatchObject({ position: { segment: 2, bytes: last.length } });
  });

  it('ignores files with other names', () => {
    disk.put('notes.txt', Buffer.from('x'));
    disk.put('wal-1.log.bak', Buffer.from('x'));
    expect(recovered()).toMatchObject({ incarnation: 0 });
  });

  it('drops a torn tail of the last segment for good', () => {
    const whole = encode(entry(1), entry(2));
    disk.put(
      FIRST,
      Buffer.concat([whole, encode(entry(3)).subarray(HEADER_BYTES, HEADER_BYTES + 7)]),
    );
    const position = { segment: 1, bytes: whole.length };
    expect(recovered()).toMatchObject({ repairedBytes: 7, position });
    disk.cutPower();
    expect(disk.bytesOf(FIRST)).toEqual(whole);
    expect(recovered()).toMatchObject({ repairedBytes: 0, position });
  });

  it('reports an incomplete record in an earlier segment as corruption', () => {
    putTwoSegments([entry(1)], [entry(2)]);
    const whole = disk.bytesOf(FIRST);
    disk.put(FIRST, Buffer.concat([whole, Buffer.alloc(7, 1)]));
    const where = `${FIRST}, byte ${whole.length} of ${whole.length + 7}`;
    expect(recovered()).toBe(
      `the log is corrupted at ${where}: a record is incomplete; ${REPLACE_ADVICE}`,
    );
  });

  it('reports corruption with file and byte, and changes nothing', () => {
    const bytes = encode(entry(1), entry(2), entry(3));
    const start = encode(entry(1)).length;
    bytes.writeUInt8(bytes.readUInt8(start + 12) ^ 1, start + 12);
    disk.put(FIRST, bytes);
    expect(recovered()).toContain(`corrupted at ${FIRST}, byte ${start} of ${bytes.length}`);
    expect(disk.bytesOf(FIRST)).toEqual(bytes);
    expect(disk.journal).toEqual(['list', `read ${FIRST}`]);
  });

  it('detects by the next header that a segment lost complete records at its end', () => {
    putTwoSegments([entry(1), entry(2)], [entry(3)]);
    const shorter = encode(entry(1));
    const { length } = disk.bytesOf(FIRST);
    disk.put(FIRST, shorter);
    const problem = `it continues from byte ${length} of the log, but ${FIRST} ends at ${shorter.length}`;
    expect(recovered()).toContain(
      `${SECOND}, byte 0 of ${disk.bytesOf(SECOND).length}: ${problem}`,
    );
  });

  it('detects by its header a segment of another log, or one with a wrong name', () => {
    putTwoSegments([entry(1)], [entry(2)]);
    disk.put(FIRST, makeSegment([entry(1, 2)]).bytes);
    expect(recovered()).toContain(`its CRC does not continue that of ${FIRST}`);
    disk.put(SECOND, disk.bytesOf(FIRST));
    expect(recovered()).toContain(
      `${SECOND}, byte 0 of ${disk.bytesOf(FIRST).length}: its header says that it is segment 1`,
    );
  });

  it('restarts a last segment that has no complete header', () => {
    const first = makeSegment([entry(1)]);
    disk.put(FIRST, first.bytes);
    disk.put(SECOND, makeSegment([entry(2)], first.next).bytes.subarray(0, HEADER_BYTES - 1));
    const { position, crc } = first.next;
    expect(recovered()).toMatchObject({
      repairedBytes: HEADER_BYTES - 1,
      position: { segment: 2, bytes: 0, position, crc },
    });
  });

  it('names a missing segment', () => {
    putThreeSegments();
    disk.remove(SECOND, () => {});
    expect(recovered()).toBe(`${SECOND} is missing: entries 1 to 2 are lost; ${REPLACE_ADVICE}`);
  });

  it.each([
    { what: 'an entry', records: [entry(1), entry(3)], at: 3 },
    { what: 'a repeated entry', records: [entry(1), entry(1)], at: 1 },
    { what: 'a truncation', records: [entry(1), { type: 'truncate', from: 5 } as const], at: 5 },
  ])('reports $what that leaves a gap, with its index', ({ records, at }) => {
    disk.put(FIRST, encode(...records));
    const where = `${FIRST}, byte ${encode(entry(1)).length}`;
    expect(recovered()).toContain(where);
    expect(recovered()).toContain(`: entry ${at} leaves a gap in the log`);
  });

  it('reports a disk that cannot be read', () => {
    disk.put(FIRST, encode(entry(1)));
    disk.failing = 'read';
    expect(recovered()).toBe('EIO');
  });
});

describe('everything recovered is durable', () => {
  it('if a killed process had written but not synced it', () => {
    disk.put(FIRST, encode(entry(1), entry(2)), encode(entry(1)).length);
    expect(terms(recovered())).toEqual([1, 1]);
    disk.cutPower();
    expect(terms(recovered())).toEqual([1, 1]);
  });

  it('if a killed process had created the segment but not synced its name', () => {
    disk.put(SECOND, putTwoSegments([entry(1)], [entry(2)]), 0);
    expect(terms(recovered())).toEqual([1, 1]);
    disk.cutPower();
    expect(terms(recovered())).toEqual([1, 1]);
  });

  it('if a sync failed: the lost pages can still be read, but no later sync writes them', () => {
    disk.put(FIRST, encode(entry(1), entry(2)), encode(entry(1)).length);
    disk.failing = `sync ${FIRST}`;
    disk.syncFile(FIRST, () => {});
    disk.drain();
    disk.failing = null;
    for (let start = 0; start < 2; start++) {
      expect(terms(recovered())).toEqual([1, 1]);
      disk.cutPower();
    }
    expect(terms(recovered())).toEqual([1, 1]);
    expect(disk.names).toEqual([FIRST]);
  });

  it('after a crash or power cut at any moment of the start', () => {
    const steps = ['list', 'read', 'read', 'append', 'sync', 'rename', 'sync directory'].length;
    for (let done = 0; done <= steps; done++) {
      for (const keepsNames of [null, false, true]) {
        disk = new TestDisk();
        const last = putTwoSegments([entry(1)], [entry(2), entry(3)]);
        disk.put(SECOND, Buffer.concat([last, Buffer.from([1])]), last.length);
        recover(disk, () => {});
        for (let call = 0; call < done; call++) disk.next();
        if (keepsNames === null) disk.kill();
        else disk.cutPower(keepsNames);
        expect(terms(recovered()), `after ${done} calls`).toEqual([1, 1, 1]);
        expect(disk.names).toEqual([FIRST, SECOND]);
        expect(disk.bytesOf(SECOND)).toEqual(last);
      }
    }
  });

  it.each([`append ${FIRST}.tmp`, `sync ${FIRST}.tmp`, `rename ${FIRST}.tmp`, 'sync directory'])(
    'reports a failed %s during the start',
    (call) => {
      const bytes = Buffer.concat([encode(entry(1)), Buffer.from([1])]);
      disk.put(FIRST, bytes);
      disk.failing = call;
      expect(recovered()).toBe('EIO');
      disk.cutPower();
      expect(disk.bytesOf(FIRST)).toEqual(bytes);
    },
  );
});
