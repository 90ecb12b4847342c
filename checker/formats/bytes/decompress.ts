import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import type { Zstd } from '@hpcc-js/wasm-zstd';
import type { Entry } from 'yauzl';
import { createConversionError } from '../file-format-error.ts';
import { appendArgument, formatExtraction, STANDARD_INPUT } from './standard-input.ts';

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
/** The last record of a zip archive. Its last two bytes are the length of a comment that follows. */
const ZIP_END = { signature: 'PK\x05\x06', bytes: 22 };
/** The methods that `unzip` knows: stored, Deflate, Deflate64 and bzip2. */
const UNZIP_METHODS = [0, 8, 9, 12];
/** A step of Deflate expands to at most 17 MB. */
const ZIP_STEP_BYTES = 1 << 14;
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
 * Extracts the only file in a zip archive. Only the directory at the end of an archive says for
 * certain where a file ends, so the compressed bytes are held in memory.
 */
async function* unzip(chunks: Chunks, file: string): Chunks {
  const parts: Buffer[] = [];
  for await (const chunk of chunks) parts.push(chunk);
  const archive = Buffer.concat(parts.splice(0));
  const directory = await readZipDirectory(archive);
  if (directory === null) return yield* salvageZip(archive);
  const [entry, other] = directory.entries.filter((one) => isContent(String(one.fileNameRaw)));
  if (entry === undefined) return;
  if (String(entry.fileNameRaw) === EXCEL_MARKER)
    throw new Error('it is an Excel file; save it as CSV');
  if (other !== undefined) {
    const what = `a zip archive of several files, such as ${entry.fileNameRaw} and ${other.fileNameRaw}`;
    throw new Error(`it is ${what}; unpack it: ${formatExtraction('unzip -d unpacked', file)}`);
  }
  if (!entry.canDecodeFileData()) throw explainZipMethod(entry, file);
  const { crc32 } = await import('node:zlib');
  let checksum = 0;
  try {
    for await (const chunk of await directory.zip.openReadStreamPromise(entry)) {
      checksum = crc32(chunk, checksum);
      yield chunk;
    }
  } catch (error) {
    throw createCorruptionError('zip', (error as Error).message);
  }
  if (checksum !== entry.crc32) throw createCorruptionError('zip');
}

/** Whether an entry is neither a folder nor the metadata that macOS adds. */
function isContent(name: string): boolean {
  return !/[/\\]$|^__MACOSX\//.test(name);
}

/** Null if the archive has no directory, because it is cut off. */
async function readZipDirectory(archive: Buffer) {
  const { fromBufferPromise } = await import('yauzl');
  const last = archive.lastIndexOf(ZIP_END.signature);
  const end = last + ZIP_END.bytes;
  if (last < 0 || end > archive.length) return null;
  // `yauzl` refuses the zeros with which `tar` fills its last block, and names such as `../a`.
  const unpadded = archive.subarray(0, end + archive.readUInt16LE(end - 2));
  // The compressed bytes of an archive that is cut off may have the signature by chance.
  const zip = await fromBufferPromise(unpadded, { decodeStrings: false }).catch(() => null);
  if (zip === null) return null;
  const entries: Entry[] = [];
  try {
    for await (const entry of zip.eachEntry()) entries.push(entry);
  } catch (error) {
    throw createCorruptionError('zip', (error as Error).message);
  }
  return { zip, entries };
}

function explainZipMethod(entry: Entry, file: string): Error {
  const what = entry.isEncrypted() ? 'has a password' : 'is not compressed with Deflate';
  const program = UNZIP_METHODS.includes(entry.compressionMethod) ? 'unzip -p' : '7z x -so';
  const archive = file === STANDARD_INPUT ? 'FILE' : file;
  return createConversionError(
    { file, line: null },
    {
      advice: `cannot be read: it is a zip archive that ${what}; unpack it`,
      converter: appendArgument(program, archive),
    },
  );
}

/**
 * Yields what is left of the first file in an archive without a directory. `fflate` guesses where
 * that file ends, so it is of no use for an intact archive.
 *
 * @throws CutOffError after the last chunk
 */
async function* salvageZip(archive: Buffer): Chunks {
  const { Unzip, UnzipInflate } = await import('fflate');
  const output: Buffer[] = [];
  let hasFile = false;
  let isOver = false;
  const stream = new Unzip((file) => {
    if (hasFile || !isContent(file.name)) return;
    hasFile = true;
    file.ondata = (error, chunk, isLast) => {
      if (error === null) output.push(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length));
      isOver ||= error !== null || isLast;
    };
    if (file.compression === 0 || file.compression === UnzipInflate.compression) file.start();
  });
  stream.register(UnzipInflate);
  for (let at = 0; at < archive.length && !isOver; at += ZIP_STEP_BYTES) {
    stream.push(archive.subarray(at, at + ZIP_STEP_BYTES));
    yield* output.splice(0);
  }
  throw new CutOffError('zip');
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
