import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
import { FileFormatError } from '../../../checker/formats/file-format-error.ts';
import { tell } from '../terminal/print.ts';

const MIB = 2 ** 20;
/** What V8 keeps of its heap for new objects. */
const YOUNG_BYTES = 48 * MIB;
/** At its limit, V8 ends the process with a stack trace of C++, and nothing can catch that. */
const REFUSED_SHARE = 0.8;
/** The check needs memory too, and cannot be interrupted to say so. */
const WARNED_SHARE = 0.5;

/**
 * Makes a function to call before each piece of a file is parsed. It warns once if Node's heap gets full, and throws a
 * HeapError if it is about to run out.
 */
export function watchHeap(): (file: string, bytes: number) => void {
  const limit = getHeapStatistics().heap_size_limit - YOUNG_BYTES;
  const mebibytes = Math.round(limit / MIB);
  const fix = `raise it with NODE_OPTIONS=--max-old-space-size=${4 * mebibytes}, or pass --stream`;
  let hasWarned = false;
  return (file, bytes) => {
    const old = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.startsWith('new_'));
    // The text of the piece, and objects of about twice its size.
    const used = old.reduce((sum, space) => sum + space.space_used_size, 3 * bytes);
    if (used >= REFUSED_SHARE * limit) {
      const problem = `needs more memory than Node's heap of ${mebibytes} MiB has`;
      throw new FileFormatError(file, null, `${problem}; ${fix}`, {
        facts: { kind: 'out of memory' },
      });
    }
    if (used < WARNED_SHARE * limit || hasWarned) return;
    hasWarned = true;
    tell(`Node's heap of ${mebibytes} MiB is half full. If it runs out, ${fix}.`);
  };
}
