import { closeSync, openSync, readSync, statSync } from 'node:fs';

const CHUNK_BYTES = 256 * 1024;
/** The rest of a longer line is skipped. */
const MAX_LINE_BYTES = 64 * 1024 * 1024;
const NEWLINE = 10;

/**
 * The lines of a file that a run has written, however large it is. None if there is no such file.
 *
 * @param torn whether to keep an unfinished last line, which a killed process may leave
 */
export function* readLines(file: string, torn: 'drop' | 'keep' = 'drop'): Generator<string> {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return;
  const handle = openSync(file, 'r');
  try {
    const parts: Buffer[] = [];
    for (let chunk = readChunk(handle); chunk.length > 0; chunk = readChunk(handle)) {
      let from = 0;
      for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, from)) {
        // Each line is a string of its own, because a slice would keep its whole chunk in memory.
        const line =
          parts.length === 0
            ? chunk.toString('utf8', from, end)
            : Buffer.concat([...parts.splice(0), chunk.subarray(from, end)]).toString();
        yield line.endsWith('\r') ? line.slice(0, -1) : line;
        from = end + 1;
      }
      const hasRoom = parts.length * CHUNK_BYTES < MAX_LINE_BYTES;
      if (from < chunk.length && hasRoom) parts.push(chunk.subarray(from));
    }
    if (torn === 'keep' && parts.length > 0) yield Buffer.concat(parts).toString();
  } finally {
    closeSync(handle);
  }
}

function readChunk(handle: number): Buffer {
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  return buffer.subarray(0, readSync(handle, buffer));
}
