import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CommandDecoder } from './record-codec.ts';

const SEED = 20_261_126;

/** Bytes between two commands that are not valid text, like record frames. */
const FRAME = Buffer.from([0xff, 0xfe, 0x00, 0xe4, 0x80]);

interface Laid {
  readonly bytes: Buffer;
  readonly places: readonly { readonly from: number; readonly to: number }[];
}

function layOut(commands: readonly string[]): Laid {
  const places: { from: number; to: number }[] = [];
  const pieces: Buffer[] = [];
  let at = 0;
  for (const command of commands) {
    const text = Buffer.from(command);
    places.push({ from: at + FRAME.length, to: at + FRAME.length + text.length });
    pieces.push(FRAME, text);
    at += FRAME.length + text.length;
  }
  return { bytes: Buffer.concat(pieces), places };
}

function readAll({ bytes, places }: Laid): string[] {
  const text = new CommandDecoder(bytes);
  return places.map(({ from, to }) => text.decode(from, to));
}

describe(`decoding the commands in a segment (seed ${SEED})`, () => {
  it('returns commands as written, with and without non-ASCII characters', () => {
    const command = fc.oneof(
      fc.string({ unit: 'binary-ascii', maxLength: 40 }),
      fc.string({ unit: 'grapheme', maxLength: 40 }),
    );
    const property = fc.property(fc.array(command, { maxLength: 20 }), (commands) => {
      expect(readAll(layOut(commands))).toEqual(commands);
    });
    fc.assert(property, { seed: SEED, numRuns: 300 });
  });

  it('finds a non-ASCII character at any position', () => {
    const commands = Array.from({ length: 12 }, (_, i) => `${'a'.repeat(i)}é${'b'.repeat(11 - i)}`);
    expect(readAll(layOut(commands))).toEqual(commands);
  });

  it('decodes a segment that is longer than one piece', () => {
    const commands = Array.from({ length: 30 }, (_, i) => `${i}:`.padEnd(50_000 + i, `${i % 10}`));
    expect(readAll(layOut(commands))).toEqual(commands);
  });

  it('decodes a command that is longer than one piece', () => {
    const commands = ['before', 'x'.repeat(2_000_000), 'behind'];
    expect(readAll(layOut(commands))).toEqual(commands);
  });

  it('decodes in any order, and from a slice of a larger buffer', () => {
    const commands = Array.from({ length: 30 }, (_, i) => `${i}:`.padEnd(50_000, 'x'));
    const { bytes, places } = layOut(commands);
    const text = new CommandDecoder(Buffer.concat([Buffer.from('é..'), bytes]).subarray(4));
    const backwards = places.toReversed().map(({ from, to }) => text.decode(from, to));
    expect(backwards).toEqual(commands.toReversed());
  });
});
