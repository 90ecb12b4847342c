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
const ZSTD_MAGIC = 0xfd2fb528;
/**
 * The largest zstd window (the buffer for back-references) that a file may ask for. The decoder
 * allocates the whole window at once. The `zstd` program has the same limit.
 */
const MAX_WINDOW_BYTES = 1 << 27;

/** Picks gzip, zip or zstd by the first bytes of a file. Returns null for anything else. */
export function findDecompressor(
  beginning: Buffer,
  file: string,
): ((chunks: Chunks) => Chunks) | null {
  const text = beginning.toString('latin1', 0, 4);
  if (text.startsWith('\x1f\x8b')) return gunzip;
  if (text === 'PK\x03\x04') return (chunks) => unzip(chunks, file);
  const magic = text.length < 4 ? 0 : beginning.readUInt32LE();
  return magic === ZSTD_MAGIC || isSkippable(magic) ? (chunks) => unzstd(chunks, file) : null;
}

function createCorruptionError(compression: string, why = 'its checksum is wrong'): Error {
  return new CorruptionError(`the ${compression} file is damaged: ${why}; copy or pack it again`);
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

/** Extracts the only file in a zip archive. `fflate` is loaded lazily, because zip is rare. */
async function* unzip(chunks: Chunks, archive: string): Chunks {
  const { Unzip, UnzipInflate } = await import('fflate');
  const { crc32 } = await import('node:zlib');
  const output: Buffer[] = [];
  let name: string | null = null;
  let checksum = 0;
  const stream = new Unzip((file) => {
    if (file.name.endsWith('/') || file.name.startsWith('__MACOSX/')) return;
    if (name === EXCEL_MARKER) throw new Error('it is a file of Excel; save it as CSV');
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

/**
 * Decompresses zstd (RFC 8878). The `fzstd` decoder does not verify checksums, so this function
 * parses the frames and verifies them itself. It feeds the decoder one block at a time, because a
 * few kilobytes of input can expand to gigabytes.
 */
async function* unzstd(chunks: Chunks, file: string): Chunks {
  const [{ Decompress }, xxhash] = await Promise.all([import('fzstd'), import('xxhash-wasm')]);
  const { create64 } = await xxhash.default();
  const bytes = new ZstdBytes(chunks);
  while (await bytes.has(1)) {
    const magic = await bytes.take(4);
    if (isSkippable(magic.readUInt32LE())) {
      await bytes.take((await bytes.take(4)).readUInt32LE());
      continue;
    }
    if (magic.readUInt32LE() !== ZSTD_MAGIC)
      throw createCorruptionError('zstd', 'there is data after its end');
    const output = [] as Uint8Array[];
    const hash = create64();
    const decoder = new Decompress((block) => output.push(block));
    const header = await takeFrameHeader(bytes, file);
    // Clear the checksum flag, because the checksum is verified below and not by the decoder.
    decoder.push(Buffer.concat([magic, Buffer.of(header.readUInt8() & ~4), header.subarray(1)]));
    for (let isLast = false; !isLast; ) {
      const head = await bytes.take(3);
      const bits = head.readUIntLE(0, 3);
      isLast = (bits & 1) === 1;
      // A run-length block (type 1) stores a single byte, whatever its size field says.
      const content = await bytes.take((bits & 6) === 2 ? 1 : bits >> 3);
      decoder.push(Buffer.concat([head, content]), isLast);
      for (const block of output.splice(0)) {
        hash.update(block);
        yield Buffer.from(block.buffer, block.byteOffset, block.length);
      }
    }
    if ((header.readUInt8() & 4) === 0) continue;
    const checksum = (await bytes.take(4)).readUInt32LE();
    if (checksum !== Number(BigInt.asUintN(32, hash.digest()))) throw createCorruptionError('zstd');
  }
}

function isSkippable(magic: number): boolean {
  return magic >>> 4 === 0x184d2a5;
}

async function takeFrameHeader(bytes: ZstdBytes, file: string): Promise<Buffer> {
  const flags = (await bytes.take(1)).readUInt8();
  // A single-segment frame has no window field: its window size is its content size.
  const isSingle = (flags & 32) !== 0;
  const sizeBytes = flags >> 6 === 0 ? Number(isSingle) : 1 << (flags >> 6);
  const rest = await bytes.take(Number(!isSingle) + ((1 << (flags & 3)) >> 1) + sizeBytes);
  const window = isSingle
    ? rest.subarray(-sizeBytes).reduceRight((sum, byte) => sum * 256 + byte, 0)
    : 2 ** (10 + (rest.readUInt8() >> 3));
  if (window <= MAX_WINDOW_BYTES) return Buffer.concat([Buffer.of(flags), rest]);
  const advice =
    'cannot be read: its zstd window is larger than 128 MiB, which is the limit; unpack it';
  const converter = appendArgument('zstd -dc --long=31', file);
  throw createConversionError({ file, line: null }, { advice, converter });
}

/** Buffers a stream of chunks, so that the caller can take an exact number of bytes. */
class ZstdBytes {
  readonly #chunks: AsyncIterator<Buffer>;
  #rest: Buffer = Buffer.alloc(0);

  constructor(chunks: Chunks) {
    this.#chunks = chunks[Symbol.asyncIterator]();
  }

  async has(count: number): Promise<boolean> {
    const parts = [this.#rest];
    let { length } = this.#rest;
    while (length < count) {
      const next = await this.#chunks.next();
      if (next.done === true) return false;
      parts.push(next.value);
      length += next.value.length;
    }
    if (parts.length > 1) this.#rest = Buffer.concat(parts);
    return true;
  }

  async take(count: number): Promise<Buffer> {
    if (!(await this.has(count))) throw new CutOffError('zstd');
    const taken = this.#rest.subarray(0, count);
    this.#rest = this.#rest.subarray(count);
    return taken;
  }
}
