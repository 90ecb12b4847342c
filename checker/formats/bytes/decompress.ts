import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import type { Zstd } from '@hpcc-js/wasm-zstd';
import { createConversionError } from '../file-format-error.ts';
import { appendArgument, formatExtraction } from './standard-input.ts';

/** The compressed data ends too early. All data before the cut has been yielded. */
export class CutOffError extends Error {
  readonly compression: string;

  constructor(compression: string, options?: ErrorOptions) {
    super(`the ${compression} file is cut off`, options);
    this.compression = compression;
  }
}

/** The compressed data is corrupted, so the output yielded so far may be wrong. */
export class CorruptionError extends Error {}

type Chunks = AsyncIterable<Buffer>;

/** An .xlsx file is a zip archive whose first entry has this name. */
const EXCEL_MARKER = '[Content_Types].xml';
/** The central directory of a zip archive is expected within this many bytes of the end. */
const ZIP_TAIL_BYTES = 1 << 17;
/** zstd is unpacked in such small steps, because 4 bytes can expand to 128 KiB. */
const ZSTD_STEP_BYTES = 512;
/** The magic numbers of zstd's skippable frames, without their last digit. */
const ZSTD_SKIPPABLE = 0x184d2a5;

/**
 * Picks gzip, zip or zstd. Returns null for anything else.
 *
 * @param type the extension of the file's format, if `file-type` knows it
 */
export function findDecompressor(
  type: string | undefined,
  beginning: Buffer,
  file: string,
): ((chunks: Chunks) => Chunks) | null {
  if (type === 'gz' || type === 'tar.gz') return gunzip;
  if (type === 'zip' || type === 'xlsx') return (chunks) => unzip(chunks, file);
  // `pzstd` begins with a skippable frame, which `file-type` does not know.
  const isSkippable = beginning.length >= 4 && beginning.readUInt32LE() >>> 4 === ZSTD_SKIPPABLE;
  return type === 'zst' || isSkippable ? (chunks) => unzstd(chunks, file) : null;
}

function createCorruptionError(compression: string, why = 'its checksum is wrong'): Error {
  return new CorruptionError(
    `the ${compression} file is damaged: ${why}; copy or compress it again`,
  );
}

/**
 * Decompresses gzip. It collects the output in an array as it arrives, because Node's gunzip stream
 * discards unread output if the file is truncated.
 */
async function* gunzip(chunks: Chunks): Chunks {
  const { createGunzip } = await import('node:zlib');
  const output: Buffer[] = [];
  const stream = createGunzip().on('data', (chunk) => output.push(chunk));
  const ended = new Promise<Error | null>((resolve) => {
    stream.once('end', () => resolve(null)).on('error', resolve);
  });
  let length = 0;
  for await (const chunk of chunks) {
    if (stream.bytesWritten === length) {
      await Promise.race([ended, new Promise((resolve) => stream.write(chunk, resolve))]);
      if (stream.errored !== null) throw createCorruptionError('gzip', stream.errored.message);
    }
    // Zero padding (from tapes or `dd`) may follow the gzip data. Refuse any other trailing bytes,
    // which zlib would silently ignore.
    const unread = chunk.subarray(Math.max(0, stream.bytesWritten - length));
    if (unread.some((byte) => byte !== 0))
      throw createCorruptionError('gzip', 'there is data after its end');
    length += chunk.length;
    yield* output.splice(0);
  }
  stream.end();
  const cause = await ended;
  yield* output;
  if (cause !== null) throw new CutOffError('gzip', { cause });
}

/**
 * Extracts the only file in a zip archive. `fflate` can read a pipe and an archive that is cut off,
 * but it verifies no checksum.
 */
async function* unzip(chunks: Chunks, archive: string): Chunks {
  const { Unzip, UnzipInflate } = await import('fflate');
  const { crc32 } = await import('node:zlib');
  const output: Buffer[] = [];
  let name: string | null = null;
  let checksum = 0;
  const stream = new Unzip((file) => {
    if (file.name.endsWith('/') || file.name.startsWith('__MACOSX/')) return;
    if (name === EXCEL_MARKER) throw new Error('it is an Excel file; save it as CSV');
    if (name !== null) {
      const what = `a zip archive of several files, such as ${name} and ${file.name}`;
      throw new Error(
        `it is ${what}; unpack it: ${formatExtraction('unzip -d unpacked', archive)}`,
      );
    }
    name = file.name;
    file.ondata = (error, chunk) => {
      if (error !== null) throw createCorruptionError('zip', error.message);
      if (chunk.length > 0) checksum = crc32(chunk, checksum);
      output.push(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length));
    };
    file.start();
  });
  stream.register(UnzipInflate);
  let tail = Buffer.alloc(0);
  for await (const chunk of chunks) {
    stream.push(chunk);
    tail = Buffer.concat([tail.subarray(-ZIP_TAIL_BYTES), chunk]);
    yield* output.splice(0);
  }
  // Each entry of the central directory has its file's checksum at offset 16.
  const checksums = [...tail.toString('latin1').matchAll(new RegExp(`${'PK\x01\x02'}.{16}`, 'gs'))];
  if (checksums.length === 0) throw new CutOffError('zip');
  if (!checksums.some(({ index }) => tail.readUInt32LE(index + 16) === checksum))
    throw createCorruptionError('zip');
}

/** Decoders that no file is using. */
const idleDecoders: Zstd[] = [];
let decoderCount = 0;

/** A copy of the library has one decoder, so each file that is read at the same time loads its own. */
async function loadDecoder(): Promise<Zstd> {
  const url = pathToFileURL(createRequire(import.meta.url).resolve('@hpcc-js/wasm-zstd'));
  const library: { Zstd: typeof Zstd } = await import(`${url}?copy=${decoderCount++}`);
  return await library.Zstd.load();
}

async function* unzstd(chunks: Chunks, file: string): Chunks {
  const decoder = idleDecoders.pop() ?? (await loadDecoder());
  const decode = (bytes: Buffer) => {
    try {
      return decoder.decompressChunk(bytes);
    } catch (error) {
      throw explainZstdError(error as Error, file);
    }
  };
  try {
    decoder.resetDecompression();
    for await (const chunk of chunks) {
      for (let at = 0; at < chunk.length; at += ZSTD_STEP_BYTES) {
        const { buffer, byteOffset, length } = decode(chunk.subarray(at, at + ZSTD_STEP_BYTES));
        if (length > 0) yield Buffer.from(buffer, byteOffset, length);
      }
    }
    try {
      decoder.decompressEnd();
    } catch (cause) {
      throw new CutOffError('zstd', { cause });
    }
  } finally {
    idleDecoders.push(decoder);
  }
}

function explainZstdError({ message }: Error, file: string): Error {
  const why = message.replace(/^\w+ failed: /, '');
  if (!why.includes('too much memory')) return createCorruptionError('zstd', why);
  const advice =
    'cannot be read: its zstd window is larger than 128 MiB, which is the limit; unpack it';
  const converter = appendArgument('zstd -dc --long=31', file);
  return createConversionError({ file, line: null }, { advice, converter });
}
