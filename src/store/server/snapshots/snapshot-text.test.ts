import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { makeSnapshot } from '../testing/snapshot.ts';
import {
  formatLabel,
  LineReader,
  PART_LENGTH,
  PartSplitter,
  parseLabel,
  SnapshotParser,
} from './snapshot-text.ts';

const SEED = 20_260_105;

function split(...pieces: readonly string[]): string[] {
  const splitter = new PartSplitter(PART_LENGTH);
  return [...pieces.flatMap((piece) => splitter.add(piece)), splitter.end()];
}

describe(`the text of a snapshot (seed ${SEED})`, () => {
  it('is split into parts of limited length that add up to the original', () => {
    const length = fc.integer({ min: 0, max: 3 * PART_LENGTH });
    const property = fc.property(fc.array(length, { maxLength: 4 }), (lengths) => {
      const pieces = lengths.map((each, i) => String(i).repeat(each));
      const parts = split(...pieces);
      expect(parts.join('')).toBe(pieces.join(''));
      expect(parts.every((part) => part.length <= PART_LENGTH)).toBe(true);
    });
    fc.assert(property, { seed: SEED, numRuns: 20 });
  });

  it('is never split within a surrogate pair', () => {
    const parts = split('x'.repeat(PART_LENGTH - 1), '😀😀');
    expect(parts.map((part) => part.isWellFormed())).toEqual([true, true]);
    expect(parts[1]).toBe('😀😀');
  });

  it('is restored line by line, however it was split', () => {
    const lines = fc.array(fc.string({ maxLength: 5 }).map((text) => JSON.stringify(text)));
    const property = fc.property(lines, fc.integer({ min: 1, max: 7 }), (all, size) => {
      const reader = new LineReader();
      const text = all.map((line) => `${line}\n`).join('');
      const read: string[] = [];
      for (let at = 0; at < text.length; at += size)
        read.push(...reader.add(text.slice(at, at + size)));
      expect(read).toEqual(all);
      expect(reader.rest).toBe('');
    });
    fc.assert(property, { seed: SEED });
  });

  it('starts with a label that must match the expected index', () => {
    const configuration = { voters: [1, 2], outgoing: [3], learners: [4] };
    const line = formatLabel({ format: 1, index: 7, term: 2, configuration });
    expect(parseLabel(line, 7)).toMatchObject({ term: 2, configuration });
    expect(() => parseLabel(line, 8)).toThrow(
      'the snapshot of entry 8 has a label for entry 7 of term 2',
    );
    const unknown = line.replace('"learners":[4]', '"learners":4');
    for (const none of ['', '{"format":2}', 'null', unknown]) {
      expect(() => parseLabel(none, 7)).toThrow('does not start with a label');
    }
  });

  it('is refused if it is incomplete or does not match its state hash', () => {
    const { text } = makeSnapshot(7, 2, [{ command: { op: 'put', key: 'x', value: 1 } }]);
    const read = (given: string) => {
      const parser = new SnapshotParser(7);
      parser.add(given);
      return parser.finish();
    };
    expect(read(text).store.get('x')).toBe(1);
    expect(() => read(text.slice(0, -1))).toThrow('the snapshot of entry 7 is incomplete');
    expect(() => read('')).toThrow('incomplete');
    expect(() => read(text.replace('"value":1', '"value":2'))).toThrow('state hash');
  });
});
