import { crc32, createGunzip } from 'node:zlib';
import { createConversionError } from '../file-format-error.ts';
import { unpackedWith, withFile } from './standard-input.ts';

/** Packed data ends too early. Everything before its end was yielded. */
export class CutOff extends Error {
  readonly packing: string;

  constructor(packing: string, options?: ErrorOptions) {
    super(`the ${packing} file is cut off`, options);
    this.packing = packing;
  }
}

/** Packed data was changed, so what was unpacked of it may be wrong. */
export class Damaged extends Error {}

type Chunks = AsyncIterable<Buffer>;

/** The first file in the archive that Excel writes. */
const EXCEL = '[Content_Types].xml';
/** The directory of a zip archive is within so many bytes of its end. */
const ZIP_TAIL_BYTES = 1 << 17;
const ZSTD_MAGIC = 0xfd2fb528;
/** The limit of the `zstd` program too. The decoder allocates a whole window at once. */
const MAX_WINDOW_BYTES = 1 << 27;

/** Returns how to unpack a file that begins like this; null if it is not packed, or not in one of these ways. */
export function unpackerFor(beginning: Buffer, file: string): ((chunks: Chunks) => Chunks) | null {
  const text = beginning.toString('latin1', 0, 4);
  if (text.startsWith('\x1f\x8b')) return gunzip;
  if (text === 'PK\x03\x04') return (chunks) => unzip(chunks, file);
  const magic = text.length < 4 ? 0 : beginning.readUInt32LE();
  return magic === ZSTD_MAGIC || isSkippable(magic) ? (chunks) => unzstd(chunks, file) : null;
}

function damaged(packing: string, why = 'its checksum is wrong'): Error {
  return new Damaged(`the ${packing} file is damaged: ${why}; copy or pack it again`);
}

/** Node's stream would drop the last chunks if the file is cut off, unless each one is taken at once. */
async function* gunzip(chunks: Chunks): Chunks {
  const unpacked: Buffer[] = [];
  const stream = createGunzip().on('data', (chunk) => unpacked.push(chunk));
  const ended = new Promise<Error | null>((resolve) => {
    stream.once('end', () => resolve(null)).on('error', resolve);
  });
  let length = 0;
  for await (const chunk of chunks) {
    if (stream.bytesWritten === length) {
      await Promise.race([ended, new Promise((resolve) => stream.write(chunk, resolve))]);
      if (stream.errored !== null) throw damaged('gzip', stream.errored.message);
    }
    // Tapes and `dd` pad a file with zeros. zlib stops there, and would ignore whatever follows.
    const unread = chunk.subarray(Math.max(0, stream.bytesWritten - length));
    if (unread.some((byte) => byte !== 0)) throw damaged('gzip', 'there is data after its end');
    length += chunk.length;
    yield* unpacked.splice(0);
  }
  stream.end();
  const cause = await ended;
  yield* unpacked;
  if (cause !== null) throw new CutOff('gzip', { cause });
}

/** Libraries are loaded when they are needed: most files are not packed with these. */
async function* unzip(chunks: Chunks, archive: string): Chunks {
  const { Unzip, UnzipInflate } = await import('fflate');
  const unpacked: Buffer[] = [];
  let name: string | null = null;
  let checksum = 0;
  const stream = new Unzip((file) => {
    if (file.name.endsWith('/') || file.name.startsWith('__MACOSX/')) return;
    if (name === EXCEL) throw new Error('it is a file of Excel; save it as CSV');
    if (name !== null) {
      const what = `a zip archive of several files, such as ${name} and ${file.name}`;
      throw new Error(`it is ${what}; unpack it: ${unpackedWith('unzip -d unpacked', archive)}`);
    }
    name = file.name;
    file.ondata = (error, chunk) => {
      if (error !== null) throw damaged('zip', error.message);
      if (chunk.length > 0) checksum = crc32(chunk, checksum);
      unpacked.push(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length));
    };
    file.start();
  });
  stream.register(UnzipInflate);
  let tail = Buffer.alloc(0);
  for await (const chunk of chunks) {
    stream.push(chunk);
    tail = Buffer.concat([tail.subarray(-ZIP_TAIL_BYTES), chunk]);
    yield* unpacked.splice(0);
  }
  // Each entry of the directory has the checksum of a file, 16 bytes after its mark.
  const checksums = [...tail.toString('latin1').matchAll(new RegExp(`${'PK\x01\x02'}.{16}`, 'gs'))];
  if (checksums.length === 0) throw new CutOff('zip');
  if (!checksums.some(({ index }) => tail.readUInt32LE(index + 16) === checksum))
    throw damaged('zip');
}

/**
 * Walks through the frames of RFC 8878, because the decoder does not check their checksums. It gets one block at a time:
 * a few kilobytes can unpack to gigabytes.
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
    if (magic.readUInt32LE() !== ZSTD_MAGIC) throw damaged('zstd', 'there is data after its end');
    const [unpacked, hash] = [[] as Uint8Array[], create64()];
    const decoder = new Decompress((block) => unpacked.push(block));
    const header = await takeFrameHeader(bytes, file);
    // The decoder is told that there is no checksum.
    decoder.push(Buffer.concat([magic, Buffer.of(header.readUInt8() & ~4), header.subarray(1)]));
    for (let isLast = false; !isLast; ) {
      const head = await bytes.take(3);
      const bits = head.readUIntLE(0, 3);
      isLast = (bits & 1) === 1;
      // A block of type 1 is one byte, repeated.
      const content = await bytes.take((bits & 6) === 2 ? 1 : bits >> 3);
      decoder.push(Buffer.concat([head, content]), isLast);
      for (const block of unpacked.splice(0)) {
        hash.update(block);
        yield Buffer.from(block.buffer, block.byteOffset, block.length);
      }
    }
    if ((header.readUInt8() & 4) === 0) continue;
    const checksum = (await bytes.take(4)).readUInt32LE();
    if (checksum !== Number(BigInt.asUintN(32, hash.digest()))) throw damaged('zstd');
  }
}

function isSkippable(magic: number): boolean {
  return magic >>> 4 === 0x184d2a5;
}

async function takeFrameHeader(bytes: ZstdBytes, file: string): Promise<Buffer> {
  const flags = (await bytes.take(1)).readUInt8();
  // The window of a single segment is its whole content.
  const isSingle = (flags & 32) !== 0;
  const sizeBytes = flags >> 6 === 0 ? Number(isSingle) : 1 << (flags >> 6);
  const rest = await bytes.take(Number(!isSingle) + ((1 << (flags & 3)) >> 1) + sizeBytes);
  const window = isSingle
    ? rest.subarray(-sizeBytes).reduceRight((sum, byte) => sum * 256 + byte, 0)
    : 2 ** (10 + (rest.readUInt8() >> 3));
  if (window <= MAX_WINDOW_BYTES) return Buffer.concat([Buffer.of(flags), rest]);
  const advice =
    'cannot be read: its zstd window is larger than 128 MiB, which is the limit; unpack it';
  const converter = withFile('zstd -dc --long=31', file);
  throw createConversionError({ file, line: null }, { advice, converter });
}

/** Hands out the bytes of a zstd file in pieces of any size. */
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
    if (!(await this.has(count))) throw new CutOff('zstd');
    const taken = this.#rest.subarray(0, count);
    this.#rest = this.#rest.subarray(count);
    return taken;
  }
}
