import { constants, isUtf8 } from 'node:buffer';
import { createConversionError, type FileFormatError } from '../file-format-error.ts';
import { type PipeCopy, readChunks } from './chunks.ts';
import { formatConverter } from './standard-input.ts';

export const NEWLINE = 0x0a;
/** The character before each value in a JSON text sequence (RFC 7464), as `jq --seq` writes it. */
const RECORD_SEPARATOR = '\x1e';

/** A line of a file, without its newline. */
export interface FileLine {
  readonly text: string;
  /** Counts from 1. */
  readonly number: number;
  /** Whether the line ends with a newline. Only the last line of a file can lack one. */
  readonly ended: boolean;
}

/** A block of complete lines from a file, or the file's last line if it has no newline. */
export interface Piece {
  /** The lines, without the newline after the last one. */
  readonly bytes: Buffer;
  readonly ended: boolean;
}

/**
 * Reads files in large blocks of complete lines. A line may begin in one file and end in the next.
 *
 * @param begin called before each file is read
 * @throws FileFormatError if a file cannot be read
 */
export async function* readPieces(
  files: readonly string[],
  begin?: () => void,
  copy?: PipeCopy,
): AsyncGenerator<Piece> {
  let rest: Buffer[] = [];
  let restBytes = 0;
  for (const file of files) {
    begin?.();
    for await (const chunk of normalizeNewlines(readChunks(file, copy))) {
      const end = chunk.lastIndexOf(NEWLINE);
      if (end < 0) {
        rest.push(chunk);
        restBytes += chunk.length;
        if (restBytes > constants.MAX_STRING_LENGTH) throw createLongLineError(file);
        continue;
      }
      if (restBytes + end > constants.MAX_STRING_LENGTH) throw createLongLineError(file);
      const whole = chunk.subarray(0, end);
      yield { bytes: rest.length === 0 ? whole : Buffer.concat([...rest, whole]), ended: true };
      rest = end + 1 < chunk.length ? [chunk.subarray(end + 1)] : [];
      restBytes = chunk.length - end - 1;
    }
  }
  const bytes = Buffer.concat(rest);
  if (bytes.length > 0) yield { bytes, ended: false };
}

/**
 * Converts CR line endings, which Excel for Mac writes, to LF. If the first line ends with LF or
 * CRLF, the file passes through unchanged.
 */
async function* normalizeNewlines(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let hasReturns: boolean | null = null;
  /** A CR at the end of a chunk is held back, because an LF may follow in the next chunk. */
  let held = '';
  for await (const chunk of chunks) {
    if (hasReturns === false) {
      yield chunk;
      continue;
    }
    const text: string = held + chunk.toString('latin1');
    held = text.endsWith('\r') ? '\r' : '';
    const end = /\r?\r?\n|\r(?=[^\r])/.exec(text)?.[0];
    if (end !== undefined) hasReturns ??= !end.endsWith('\n');
    if (hasReturns === false) held = '';
    const whole = text.slice(0, text.length - held.length);
    yield Buffer.from(hasReturns ? whole.replaceAll(/\r\n?/g, '\n') : whole, 'latin1');
  }
  if (held !== '') yield Buffer.of(NEWLINE);
}

function createLongLineError(file: string): FileFormatError {
  const advice = 'has a line of more than 512 MiB, which is the limit; write one object per line';
  const converter = formatConverter("jq -c '.[]'", file);
  return createConversionError({ file, line: null }, { advice, converter });
}

/**
 * Decodes a block of lines as UTF-8. Removes the byte order mark at the start of the file, and the
 * `\x1e` that `jq --seq` writes at the start of a line.
 *
 * @param before the number of lines before this block
 * @throws FileFormatError if a complete line is not valid UTF-8
 */
export function decodePiece(piece: Piece, file: string, before: number): string {
  refuseOtherEncodings(piece, file, before);
  const text = new TextDecoder('utf-8', { ignoreBOM: before > 0 }).decode(piece.bytes);
  if (!text.includes(RECORD_SEPARATOR)) return text;
  return `\n${text}`.replaceAll(`\n${RECORD_SEPARATOR}`, '\n').slice(1);
}

/** A truncated line may end in the middle of a character, so it need not be valid UTF-8. */
export function refuseOtherEncodings({ bytes, ended }: Piece, file: string, before: number): void {
  if (!ended || isUtf8(bytes)) return;
  const lines = bytes.toString('latin1').split('\n');
  const line = before + 1 + lines.findIndex((text) => !isUtf8(Buffer.from(text, 'latin1')));
  const advice = 'expected text in UTF-8, got other bytes; if it is Latin-1, convert it';
  const converter = formatConverter('iconv -f ISO-8859-1 -t UTF-8', file);
  throw createConversionError({ file, line }, { advice, converter });
}

/** Splits text into numbered lines. The first line gets the number `before + 1`. */
export function splitLines(text: string, ended: boolean, before: number): FileLine[] {
  if (!ended) return [{ text, number: before + 1, ended }];
  return text.split('\n').map((line, index) => ({ text: line, number: before + 1 + index, ended }));
}

/** @param beforeParse called before each block of lines is decoded. It may throw to stop reading */
export async function* readLines(
  file: string,
  beforeParse?: (file: string, bytes: number) => void,
): AsyncGenerator<FileLine> {
  let before = 0;
  for await (const piece of readPieces([file])) {
    beforeParse?.(file, piece.bytes.length);
    const lines = splitLines(decodePiece(piece, file, before), piece.ended, before);
    before += lines.length;
    yield* lines;
  }
}
