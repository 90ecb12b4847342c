import { createReadStream } from 'node:fs';
import { Readable } from 'node:stream';
import { FileFormatError } from '../file-format-error.ts';
import { refuseKnown } from './refuse-known.ts';
import { STANDARD_INPUT } from './standard-input.ts';
import { CutOff, Damaged, unpackerFor } from './unpack.ts';
import { fromWide, wideEncodingIn } from './wide-text.ts';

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
