import { createReadStream } from 'node:fs';
import { Readable } from 'node:stream';
import { createConversionError, FileFormatError } from '../file-format-error.ts';
import { CutOff, Damaged, unpackerFor } from './decompress.ts';
import { pipedThrough, STANDARD_INPUT, unpackedWith, withFile } from './standard-input.ts';

const CHUNK_BYTES = 1 << 16;
/** So many bytes show how a file is packed. To wait for more would hold back the events of a live history. */
const BEGINNING_BYTES = 6;
/** A packed file in a packed file is enough. Some files contain themselves. */
const MAX_UNPACKED = 2;

/** The bytes of a pipe, which are kept so that it can be read again. */
export interface PipeCopy {
  readonly chunks: Buffer[];
  isComplete: boolean;
}

/** Kinds of files that are not read here: what they are, how they begin as Latin-1, and what unpacks them. */
const COMPRESSED = [
  ['compressed with xz', '\xfd7zXZ\0', 'xz -dc'],
  ['compressed with lzma', ']\0\0', 'xz -dc'],
  ['compressed with bzip2', 'BZh', 'bzip2 -dc'],
  ['compressed with lz4', '\x04"M\x18', 'lz4 -dc'],
  ['a 7z archive', "7z\xbc\xaf'\x1c", '7z x -so'],
] as const;
/** An encoding that programs on Windows write, such as PowerShell 5 with `>`; or `iconv` and Python on request. */
type WideEncoding = 'utf-16le' | 'utf-16be' | 'utf-32le' | 'utf-32be';

/** In bytes. */
const UTF_32 = 4;
/** A call takes only so many arguments. */
const MAX_AT_ONCE = 8_192;

/**
 * Reads a file or standard input in large chunks of UTF-8. Unpacks it, and converts UTF-16 and UTF-32, whatever its name is.
 *
 * @throws FileFormatError if the file cannot be read, or cannot be unpacked here
 */
export async function* readChunks(file: string, copy?: PipeCopy): AsyncGenerator<Buffer> {
  const source = copy?.isComplete ? Readable.from(copy.chunks) : open(file);
  try {
    yield* textIn(copy?.isComplete === false ? copyTo(copy, source) : source, file, MAX_UNPACKED);
  } catch (cause) {
    if (cause instanceof FileFormatError) throw cause;
    if (cause instanceof CutOff) {
      const problem = `the ${cause.packing} file is cut off; --allow-truncated reads what there is`;
      throw new FileFormatError(file, null, problem, { cause, facts: { kind: 'cut off' } });
    }
    const why = cause instanceof Error ? cause.message : String(cause);
    const kind = cause instanceof Damaged ? 'corrupted' : 'malformed';
    throw new FileFormatError(file, null, `cannot be read: ${why}`, { cause, facts: { kind } });
  } finally {
    // The caller may stop early, and an open standard input would keep the process alive.
    source.destroy();
  }
}

function open(file: string): Readable {
  if (file === STANDARD_INPUT) return process.stdin;
  return createReadStream(file, { highWaterMark: CHUNK_BYTES });
}

async function* copyTo(copy: PipeCopy, chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    copy.chunks.push(chunk);
    yield chunk;
  }
  copy.isComplete = true;
}

async function* textIn(
  chunks: AsyncIterable<Buffer>,
  file: string,
  unpackings: number,
): AsyncGenerator<Buffer> {
  const rest = chunks[Symbol.asyncIterator]();
  const beginning = await beginningOf(rest);
  const all = joined(beginning, rest);
  const unpack = unpackings === 0 ? null : unpackerFor(beginning, file);
  if (unpack !== null) return yield* textIn(unpack(all), file, unpackings - 1);
  refuseKnown(beginning, file);
  const encoding = wideEncodingIn(beginning);
  yield* encoding === null ? all : fromWide(encoding, all);
}

/** Standard input may begin with a short chunk. */
async function beginningOf(chunks: AsyncIterator<Buffer>): Promise<Buffer> {
  let beginning: Buffer = Buffer.alloc(0);
  while (beginning.length < BEGINNING_BYTES) {
    const next = await chunks.next();
    if (next.done === true) break;
    beginning = beginning.length === 0 ? next.value : Buffer.concat([beginning, next.value]);
  }
  return beginning;
}

async function* joined(first: Buffer, rest: AsyncIterator<Buffer>): AsyncGenerator<Buffer> {
  if (first.length > 0) yield first;
  for (let next = await rest.next(); next.done !== true; next = await rest.next()) yield next.value;
}

/**
 * Refuses files that need another program, with its command.
 *
 * @throws Error if it is such a file
 */
function refuseKnown(beginning: Buffer, file: string): void {
  const text = beginning.toString('latin1', 0, 512);
  if (file.endsWith('.fressian') || text.startsWith('JEPSEN')) {
    throw new Error('it is a Jepsen binary file; use history.edn from the same folder');
  }
  if (text.startsWith('SQLite format 3')) {
    const command = withFile('sqlite3 -json', file);
    throw new Error(`it is a database of SQLite; write its table as JSON: ${command} 'SELECT …'`);
  }
  if (text.startsWith('ustar', 257)) {
    throw new Error(`it is a tar archive; unpack it: ${unpackedWith('tar -C unpacked -xf', file)}`);
  }
  const [what, , program] = COMPRESSED.find(([, magic]) => text.startsWith(magic)) ?? [];
  if (program === undefined) return;
  const advice = `cannot be read: it is ${what}; unpack it`;
  throw createConversionError(
    { file, line: null },
    { advice, converter: pipedThrough(program, file) },
  );
}

/**
 * Recognizes UTF-16 and UTF-32 by the byte order mark; or by the first characters, which are ASCII in every format.
 * UTF-8 has no zero bytes there.
 */
function wideEncodingIn(beginning: Buffer): WideEncoding | null {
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
async function* fromWide(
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
