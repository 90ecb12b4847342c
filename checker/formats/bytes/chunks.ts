import { isUtf8 } from 'node:buffer';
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
/** Text has no bytes below this one. */
const TAB = 9;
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

/** How many bytes decide whether a file is plain text. A tar archive has zeros within these. */
const SAMPLE_BYTES = 512;

/** The commands that unpack what we cannot, by the extension of the format. */
const UNPACKERS: ReadonlyMap<string | undefined, readonly [what: string, program: string]> =
  new Map([
    ['xz', ['compressed with xz', 'xz -dc']],
    ['bz2', ['compressed with bzip2', 'bzip2 -dc']],
    ['lz4', ['compressed with lz4', 'lz4 -dc']],
    ['7z', ['a 7z archive', '7z x -so']],
  ]);

/**
 * Reads a file or standard input as chunks of UTF-8. Compression and UTF-16 are detected from the
 * content, not from the file name.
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
  if (file.endsWith('.fressian') || beginning.toString('latin1', 0, MAGIC_BYTES) === 'JEPSEN')
    throw new Error('it is a Jepsen binary file; use history.edn from the same folder');
  // The libraries below take longer to load than a small history takes to check.
  const sample = beginning.subarray(0, SAMPLE_BYTES);
  if (isUtf8(sample) && sample.every((byte) => byte >= TAB)) return yield* all;
  const { fileTypeFromBuffer } = await import('file-type/core');
  const { ext: type } = (await fileTypeFromBuffer(sample)) ?? {};
  const decompress = layersLeft === 0 ? null : findDecompressor(type, sample, file);
  if (decompress !== null) return yield* decodeChunks(decompress(all), file, layersLeft - 1);
  refuseBinaryFormats(type, file);
  const { getBOMEncoding } = await import('@exodus/bytes/encoding-lite.js');
  const encoding = getBOMEncoding(sample) ?? 'utf-8';
  if (new TextDecoder(encoding).decode(sample).slice(0, 2).includes('\0'))
    throw new Error(
      'it is in UTF-32, in UTF-16 without a byte order mark, or not text; save it as UTF-8',
    );
  if (encoding === 'utf-8') return yield* all;
  const decoder = new TextDecoder(encoding, { fatal: true });
  for await (const chunk of all) yield Buffer.from(decoder.decode(chunk, { stream: true }));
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
function refuseBinaryFormats(type: string | undefined, file: string): void {
  if (type === 'sqlite') {
    const command = appendArgument('sqlite3 -json', file);
    throw new Error(`it is an SQLite database; write its table as JSON: ${command} 'SELECT …'`);
  }
  if (type === 'tar') {
    throw new Error(
      `it is a tar archive; unpack it: ${formatExtraction('tar -C unpacked -xf', file)}`,
    );
  }
  const [what, program] = UNPACKERS.get(type) ?? [];
  if (program === undefined) return;
  const advice = `cannot be read: it is ${what}; unpack it`;
  throw createConversionError(
    { file, line: null },
    { advice, converter: formatConverter(program, file) },
  );
}
