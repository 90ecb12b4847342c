import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { FIRST_HEADER, makeSegment, recordsOf } from '../testing/segment.ts';
import { HEADER_BYTES } from './record-codec.ts';
import type { WalRecord } from './record-types.ts';

const SEED = 20_260_104;

const count = fc.nat({ max: 2 ** 40 });
/** Any UTF-16 text, including lone surrogates. */
const command = fc.string({ unit: 'binary', maxLength: 40 });
const nodes = fc.array(fc.nat(), { maxLength: 5 });
const hardState = fc.record({
  term: count,
  votedFor: fc.option(fc.integer({ min: 1, max: 9 })),
});
const record: fc.Arbitrary<WalRecord> = fc.oneof(
  fc.record({ type: fc.constant('incarnation' as const), incarnation: count }),
  fc.record({ type: fc.constant('hardState' as const), hardState }),
  fc.record({ type: fc.constant('truncate' as const), from: count }),
  fc.record({
    type: fc.constant('snapshot' as const),
    index: count,
    term: count,
    keepsSuffix: fc.boolean(),
  }),
  fc.record({
    type: fc.constant('entry' as const),
    entry: fc.record({ index: count, term: count, command }),
  }),
  fc.record({
    type: fc.constant('entry' as const),
    entry: fc.record({
      index: count,
      term: count,
      command: fc.constant(''),
      configuration: fc.record({ voters: nodes, outgoing: nodes, learners: nodes }),
    }),
  }),
);
const records = fc.array(record, { minLength: 1, maxLength: 6 });

function encode(all: readonly WalRecord[]): Buffer {
  return makeSegment(all).bytes;
}

/** Where each record ends. */
function listEnds(all: readonly WalRecord[]): number[] {
  return all.map((_, at) => encode(all.slice(0, at + 1)).length);
}

/** How many records end within `length` bytes, and where the last of them ends. */
function wholeUpTo(ends: readonly number[], length: number): { whole: number; bytes: number } {
  const whole = ends.filter((end) => end <= length).length;
  return { whole, bytes: ends[whole - 1] ?? (length < HEADER_BYTES ? 0 : HEADER_BYTES) };
}

/** Where the last record starts. */
function lastAt(all: readonly WalRecord[]): number {
  return encode(all.slice(0, -1)).length;
}

describe(`reading a segment of the write-ahead log (seed ${SEED})`, () => {
  it('returns all records as they were written, at any position in a log', () => {
    const headers = fc.record({
      segment: fc.integer({ min: 1, max: 2 ** 32 - 1 }),
      position: fc.nat({ max: 2 ** 47 }),
      crc: fc.nat({ max: 2 ** 32 - 1 }),
      incarnation: count,
      hardState,
      lastIndex: count,
    });
    const property = fc.property(records, headers, (all, header) => {
      const { bytes, next } = makeSegment(all, header);
      const ended = { header, validBytes: bytes.length, crc: next.crc, end: 'clean' };
      expect(recordsOf(bytes)).toEqual({ records: all, ended });
    });
    fc.assert(property, { seed: SEED, numRuns: 300 });
  });

  it('returns all complete records of a truncated segment and reports a torn tail', () => {
    const property = fc.property(records, (all) => {
      const bytes = encode(all);
      const ends = listEnds(all);
      for (let length = 0; length < bytes.length; length++) {
        const { whole, bytes: validBytes } = wholeUpTo(ends, length);
        const end = validBytes === length ? 'clean' : 'torn';
        const { records: found, ended } = recordsOf(bytes.subarray(0, length));
        expect(found).toEqual(all.slice(0, whole));
        expect(ended).toMatchObject({ validBytes, end });
      }
    });
    fc.assert(property, { seed: SEED, numRuns: 40 });
  });

  it('reports a changed byte before the last record as corruption, with its offset', () => {
    const property = fc.property(
      fc.array(record, { minLength: 2, maxLength: 5 }),
      fc.nat(),
      fc.integer({ min: 1, max: 255 }),
      (all, drawn, flip) => {
        const bytes = encode(all);
        const at = drawn % lastAt(all);
        bytes.writeUInt8(bytes.readUInt8(at) ^ flip, at);
        const { whole, bytes: validBytes } = wholeUpTo(listEnds(all), at);
        const { records: found, ended } = recordsOf(bytes);
        expect(found).toEqual(all.slice(0, whole));
        expect(ended).toMatchObject({ validBytes, end: 'corrupted' });
      },
    );
    fc.assert(property, { seed: SEED, numRuns: 500 });
  });

  it('loses only the last record if a byte in it changed', () => {
    const property = fc.property(records, fc.nat(), (all, drawn) => {
      const bytes = encode(all);
      const last = lastAt(all);
      const at = last + (drawn % (bytes.length - last));
      bytes.writeUInt8(bytes.readUInt8(at) ^ 0x40, at);
      const { records: found, ended } = recordsOf(bytes);
      expect(found).toEqual(all.slice(0, -1));
      expect(ended).toMatchObject({ validBytes: last, end: 'torn' });
    });
    fc.assert(property, { seed: SEED, numRuns: 300 });
  });

  it('reports a missing or repeated record in the middle as corruption', () => {
    const property = fc.property(
      fc.array(record, { minLength: 4, maxLength: 6 }),
      fc.nat(),
      fc.boolean(),
      (all, drawn, isDoubled) => {
        const bytes = encode(all);
        const place = 1 + (drawn % (all.length - 3));
        const from = encode(all.slice(0, place)).length;
        const to = encode(all.slice(0, place + 1)).length;
        const rest = bytes.subarray(isDoubled ? from : to);
        const wrong = Buffer.concat([bytes.subarray(0, isDoubled ? to : from), rest]);
        const validBytes = isDoubled ? to : from;
        expect(recordsOf(wrong).ended).toMatchObject({ validBytes, end: 'corrupted' });
      },
    );
    fc.assert(property, { seed: SEED, numRuns: 200 });
  });
});

describe('a torn tail is not reported as corruption', () => {
  const whole: WalRecord = { type: 'entry', entry: { index: 1, term: 1, command: 'x' } };
  const others = (command: string) =>
    encode([whole, { ...whole, entry: { index: 2, term: 1, command } }]);
  const torn = { header: FIRST_HEADER, validBytes: encode([whole]).length, end: 'torn' };

  it('if the disk left zeros', () => {
    const bytes = Buffer.concat([encode([whole]), Buffer.alloc(5000)]);
    expect(recordsOf(bytes).ended).toMatchObject(torn);
    expect(recordsOf(Buffer.alloc(5000)).ended).toMatchObject({ header: null, end: 'torn' });
  });

  it('if any pages of the last write are missing', () => {
    const lengths = fc.array(fc.nat({ max: 5000 }), { minLength: 1, maxLength: 10 });
    const pages = fc.array(fc.nat({ max: 8 }), { minLength: 1, maxLength: 4 });
    const property = fc.property(lengths, fc.nat(), pages, (some, drawn, missing) => {
      const all = some.map((length) => ({
        ...whole,
        entry: { ...whole.entry, command: 'x'.repeat(length) },
      }));
      const synced = all.slice(0, drawn % all.length);
      const syncedBytes = synced.length === 0 ? 0 : encode(synced).length;
      const bytes = encode(all);
      for (const page of missing)
        bytes.subarray(Math.max(syncedBytes, page * 4096), (page + 1) * 4096).fill(0);
      const { records: found, ended } = recordsOf(bytes);
      expect(ended.end).not.toBe('corrupted');
      expect(found.slice(0, synced.length)).toEqual(synced);
    });
    fc.assert(property, { seed: SEED, numRuns: 1000 });
  });

  it('if its command contains the bytes of valid records as JSON', () => {
    const inner = JSON.stringify(encode([whole, whole, whole]).toString('latin1'));
    const bytes = others(inner);
    expect(recordsOf(bytes.subarray(0, bytes.length - 1)).ended).toMatchObject(torn);
  });

  it('if it is long, and the check stays fast', () => {
    const bytes = others('\u0001"\\0'.repeat(200_000));
    expect(recordsOf(bytes.subarray(0, bytes.length - 1)).ended).toMatchObject(torn);
  });
});
