import { closeSync, createReadStream, openSync, readSync } from 'node:fs';
import { createConversionError, FileFormatError } from '../file-format-error.ts';
import { CorruptionError, CutOffError, findDecompressor } from './decompress.ts';
import {
  appendArgument,
  formatConverter,
  formatExtraction,
  isRegularFile,
  STANDARD_INPUT,
} from './standard-input.ts';

const CHUNK_BYTES = 1 << 16;
/**
 * How many bytes from the start of a file are needed to detect its compression. Waiting for more
 * would delay the check of a history that is still being written to a pipe.
 */
const MAGIC_BYTES = 6;
/** Limits nested compression, to protect against an archive that contains itself. */
const MAX_COMPRESSION_LAYERS = 2;

/** A copy of the bytes read from a pipe, so that the input can be read a second time. */
export interface PipeCopy {
  readonly chunks: Buffer[];
  isComplete: boolean;
}

/** Each entry: a description, the file's magic bytes as Latin-1, and the command to unpack it. */
const UNSUPPORTED_COMPRESSIONS = [
  ['compressed with xz', '\xfd7zXZ\0', 'xz -dc'],
  ['compressed with lzma', ']\0\0', 'xz -dc'],
  ['compressed with bzip2', 'BZh', 'bzip2 -dc'],
  ['compressed with lz4', '\x04"M\x18', 'lz4 -dc'],
  ['a 7z archive', "7z\xbc\xaf'\x1c", '7z x -so'],
] as const;
/** The UTF-16 and UTF-32 encodings. For example, PowerShell 5 writes UTF-16 files with `>`. */
type WideEncoding = 'utf-16le' | 'utf-16be' | 'utf-32le' | 'utf-32be';

const UTF_32_BYTES = 4;
/** The most arguments to spread into one function call. More could overflow the stack. */
const MAX_CALL_ARGUMENTS = 8_192;

/**
 * Reads a file or standard input as chunks of UTF-8. Compression, UTF-16 and UTF-32 are detected
 * from the content, not from the file name.
 *
 * @throws FileFormatError if the file cannot be read or decompressed
 */
export async function* readChunks(file: string, copy?: PipeCopy): AsyncGenerator<Buffer> {
  const source = copy === undefined ? open(file) : openWithCopy(file, copy);
  try {
    yield* decodeChunks(source, file, MAX_COMPRESSION_LAYERS);
  } catch (cause) {
    if (cause instanceof FileFormatError) throw cause;
    if (cause instanceof CutOffError) {
      const problem = `the ${cause.compression} file is cut off; --allow-truncated reads what there is`;
      throw new FileFormatError(file, null, problem, { cause, facts: { kind: 'cut off' } });
    }
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT')
      throw new FileFormatError(file, null, 'there is no such file or folder', { cause });
    const why = cause instanceof Error ? cause.message : String(cause);
    const kind = cause instanceof CorruptionError ? 'corrupted' : 'malformed';
    throw new FileFormatError(file, null, `cannot be read: ${why}`, { cause, facts: { kind } });
  } finally {
    // Close the input even if the caller stops early. An open stdin would keep the process alive.
    await source.return(undefined);
  }
}

async function* open(file: string): AsyncGenerator<Buffer> {
  if (file === STANDARD_INPUT) return yield* process.stdin;
  if (!isRegularFile(file)) return yield* createReadStream(file);
  // Handing each read to another thread costs more than the read.
  const descriptor = openSync(file, 'r');
  try {
    for (;;) {
      const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
      const length = readSync(descriptor, chunk);
      if (length === 0) return;
      yield chunk.subarray(0, length);
    }
  } finally {
    closeSync(descriptor);
  }
}

async function* openWithCopy(file: string, copy: PipeCopy): AsyncGenerator<Buffer> {
  if (copy.isComplete) return yield* copy.chunks;
  for await (const chunk of open(file)) {
    copy.chunks.push(chunk);
    yield chunk;
  }
  copy.isComplete = true;
}

async function* decodeChunks(
  chunks: AsyncIterable<Buffer>,
  file: string,
  layersLeft: number,
): AsyncGenerator<Buffer> {
  const rest = chunks[Symbol.asyncIterator]();
  const beginning = await readMagicBytes(rest);
  const all = prependChunk(beginning, rest);
  const decompress = layersLeft === 0 ? null : findDecompressor(beginning, file);
  if (decompress !== null) return yield* decodeChunks(decompress(all), file, layersLeft - 1);
  refuseBinaryFormats(beginning, file);
  const encoding = detectWideEncoding(beginning);
  yield* encoding === null ? all : convertToUtf8(encoding, all);
}

/** Reads until there are enough bytes to detect the format. A pipe may deliver them one by one. */
async function readMagicBytes(chunks: AsyncIterator<Buffer>): Promise<Buffer> {
  let beginning: Buffer = Buffer.alloc(0);
  while (beginning.length < MAGIC_BYTES) {
    const next = await chunks.next();
    if (next.done === true) break;
    beginning = beginning.length === 0 ? next.value : Buffer.concat([beginning, next.value]);
  }
  return beginning;
}

async function* prependChunk(first: Buffer, rest: AsyncIterator<Buffer>): AsyncGenerator<Buffer> {
  if (first.length > 0) yield first;
  for (let next = await rest.next(); next.done !== true; next = await rest.next()) yield next.value;
}

/** Throws if the file has a known binary format. The message says how to convert it. */
function refuseBinaryFormats(beginning: Buffer, file: string): void {
  const text = beginning.toString('latin1', 0, 512);
  if (file.endsWith('.fressian') || text.startsWith('JEPSEN')) {
    throw new Error('it is a Jepsen binary file; use history.edn from the same folder');
  }
  if (text.startsWith('SQLite format 3')) {
    const command = appendArgument('sqlite3 -json', file);
    throw new Error(`it is a database of SQLite; write its table as JSON: ${command} 'SELECT …'`);
  }
  if (text.startsWith('ustar', 257)) {
    throw new Error(
      `it is a tar archive; unpack it: ${formatExtraction('tar -C unpacked -xf', file)}`,
    );
  }
  const [what, , program] =
    UNSUPPORTED_COMPRESSIONS.find(([, magic]) => text.startsWith(magic)) ?? [];
  if (program === undefined) return;
  const advice = `cannot be read: it is ${what}; unpack it`;
  throw createConversionError(
    { file, line: null },
    { advice, converter: formatConverter(program, file) },
  );
}

/**
 * Detects UTF-16 and UTF-32 by the byte order mark, or by zero bytes in the first characters. Every
 * history format starts with ASCII, which has no zero bytes in UTF-8.
 */
function detectWideEncoding(beginning: Buffer): WideEncoding | null {
  const [a, b, c, d] = beginning;
  if (b === 0 && c === 0 && d === 0) return 'utf-32le';
  if (a === 0 && b === 0 && c === 0) return 'utf-32be';
  if (a === 0xff && b === 0xfe) return c === 0 && d === 0 ? 'utf-32le' : 'utf-16le';
  if (a === 0xfe && b === 0xff) return 'utf-16be';
  if (a === 0 && b === 0 && c === 0xfe && d === 0xff) return 'utf-32be';
  if (a !== 0 && b === 0 && c !== 0 && d === 0) return 'utf-16le';
  return a === 0 && b !== 0 && c === 0 && d !== 0 ? 'utf-16be' : null;
}

/**
 * Converts UTF-16 or UTF-32 to UTF-8. It drops the byte order mark, and any incomplete character at
 * the end of the file.
 */
async function* convertToUtf8(
  encoding: WideEncoding,
  chunks: AsyncIterable<Buffer>,
): AsyncGenerator<Buffer> {
  if (encoding === 'utf-32le' || encoding === 'utf-32be') {
    return yield* convertUtf32(encoding === 'utf-32le', chunks);
  }
  const decoder = new TextDecoder(encoding, { fatal: true });
  for await (const chunk of chunks) yield Buffer.from(decoder.decode(chunk, { stream: true }));
}

async function* convertUtf32(
  isLittle: boolean,
  chunks: AsyncIterable<Buffer>,
): AsyncGenerator<Buffer> {
  let rest: Buffer = Buffer.alloc(0);
  let isFirst = true;
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([rest, chunk]);
    const points: number[] = [];
    for (let at = 0; at + UTF_32_BYTES <= bytes.length; at += UTF_32_BYTES) {
      points.push(isLittle ? bytes.readUInt32LE(at) : bytes.readUInt32BE(at));
    }
    rest = bytes.subarray(points.length * UTF_32_BYTES);
    if (isFirst && points[0] === 0xfeff) points.shift();
    isFirst &&= points.length === 0;
    for (let from = 0; from < points.length; from += MAX_CALL_ARGUMENTS) {
      yield Buffer.from(String.fromCodePoint(...points.slice(from, from + MAX_CALL_ARGUMENTS)));
    }
  }
}
