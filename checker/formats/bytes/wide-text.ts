/** An encoding that programs on Windows write, such as PowerShell 5 with `>`; or `iconv` and Python on request. */
export type WideEncoding = 'utf-16le' | 'utf-16be' | 'utf-32le' | 'utf-32be';

/** In bytes. */
const UTF_32 = 4;
/** A call takes only so many arguments. */
const MAX_AT_ONCE = 8_192;

/**
 * Recognizes UTF-16 and UTF-32 by the byte order mark; or by the first characters, which are ASCII in every format.
 * UTF-8 has no zero bytes there.
 */
export function wideEncodingIn(beginning: Buffer): WideEncoding | null {
  const [a, b, c, d] = beginning;
  if (b === 0 && c === 0 && d === 0) return 'utf-32le';
  if (a === 0 && b === 0 && c === 0) return 'utf-32be';
  if (a === 0xff && b === 0xfe) return c === 0 && d === 0 ? 'utf-32le' : 'utf-16le';
  if (a === 0xfe && b === 0xff) return 'utf-16be';
  if (a === 0 && b === 0 && c === 0xfe && d === 0xff) return 'utf-32be';
  if (a !== 0 && b === 0 && c !== 0 && d === 0) return 'utf-16le';
  return a === 0 && b !== 0 && c === 0 && d !== 0 ? 'utf-16be' : null;
}

/** Converts to UTF-8, without the byte order mark. Half a character at the end of a file is left out. */
export async function* fromWide(
  encoding: WideEncoding,
  chunks: AsyncIterable<Buffer>,
): AsyncGenerator<Buffer> {
  if (encoding === 'utf-32le' || encoding === 'utf-32be') {
    return yield* fromUtf32(encoding === 'utf-32le', chunks);
  }
  const decoder = new TextDecoder(encoding, { fatal: true });
  for await (const chunk of chunks) yield Buffer.from(decoder.decode(chunk, { stream: true }));
}

async function* fromUtf32(
  isLittle: boolean,
  chunks: AsyncIterable<Buffer>,
): AsyncGenerator<Buffer> {
  let rest: Buffer = Buffer.alloc(0);
  let isFirst = true;
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([rest, chunk]);
    const points: number[] = [];
    for (let at = 0; at + UTF_32 <= bytes.length; at += UTF_32) {
      points.push(isLittle ? bytes.readUInt32LE(at) : bytes.readUInt32BE(at));
    }
    rest = bytes.subarray(points.length * UTF_32);
    if (isFirst && points[0] === 0xfeff) points.shift();
    isFirst &&= points.length === 0;
    for (let from = 0; from < points.length; from += MAX_AT_ONCE) {
      yield Buffer.from(String.fromCodePoint(...points.slice(from, from + MAX_AT_ONCE)));
    }
  }
}
