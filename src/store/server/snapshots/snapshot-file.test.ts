import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { snapshotFile } from '../testing/snapshot.ts';
import { readSnapshotFile, snapshotName, snapshotsAmong, temporaryName } from './snapshot-file.ts';

const SEED = 20_260_105;
const NAME = snapshotName(7);

/** Any well-formed text. */
const part = fc.string({ unit: 'grapheme', maxLength: 30 });
const parts = fc.array(part, { minLength: 1, maxLength: 5 });

describe(`a snapshot file (seed ${SEED})`, () => {
  it('returns the parts as they were written', () => {
    const property = fc.property(parts, (all) => {
      expect(readSnapshotFile(NAME, snapshotFile(...all))).toEqual({ parts: all });
    });
    fc.assert(property, { seed: SEED });
  });

  it('reports any changed byte as corruption, with its place', () => {
    const property = fc.property(
      parts,
      fc.nat(),
      fc.integer({ min: 1, max: 255 }),
      (all, at, by) => {
        const bytes = snapshotFile(...all);
        const changed = at % bytes.length;
        bytes.writeUInt8(bytes.readUInt8(changed) ^ by, changed);
        const read = readSnapshotFile(NAME, bytes);
        expect(read).toMatchObject({ corruption: { file: NAME, bytes: bytes.length } });
        expect('corruption' in read && read.corruption.offset).toBeLessThanOrEqual(changed);
      },
    );
    fc.assert(property, { seed: SEED });
  });

  it('reports a truncated file and trailing bytes as corruption', () => {
    const bytes = snapshotFile('one', 'two');
    for (let length = 0; length < bytes.length; length++) {
      expect(readSnapshotFile(NAME, bytes.subarray(0, length))).toHaveProperty('corruption');
    }
    const longer = Buffer.concat([bytes, Buffer.from([0])]);
    const corruption = { offset: bytes.length, problem: 'there are bytes after its end' };
    expect(readSnapshotFile(NAME, longer)).toMatchObject({ corruption });
  });

  it('reports parts from two files, or in the wrong order, as corruption', () => {
    const whole = snapshotFile('one', 'two');
    const other = snapshotFile('six', 'two');
    const first = snapshotFile('one').length - snapshotFile().length;
    const mixed = Buffer.concat([whole.subarray(0, first), other.subarray(first)]);
    expect(readSnapshotFile(NAME, mixed)).toMatchObject({ corruption: { offset: first } });
    expect(readSnapshotFile(NAME, whole.subarray(first))).toMatchObject({
      corruption: { offset: 0 },
    });
  });

  it('is recognized by its name, and so is an unfinished one', () => {
    const names = ['wal-00000001.log', temporaryName(9), snapshotName(12), snapshotName(9), 'x'];
    expect(snapshotsAmong(names)).toEqual({
      snapshots: [snapshotName(9), snapshotName(12)],
      temporary: [temporaryName(9)],
    });
  });
});
