import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
import { FileFormatError } from '../../../checker/formats/file-format-error.ts';
import { tell } from '../terminal/print.ts';

const MIB = 2 ** 20;
/** The part of the heap that V8 reserves for its young generation. */
const YOUNG_BYTES = 48 * MIB;
/** Stop at this share of the heap. At the limit, V8 aborts with an error that cannot be caught. */
const REFUSED_SHARE = 0.8;
/**
 * Warn early, because the check itself needs memory too and cannot be interrupted for a warning.
 */
const WARNED_SHARE = 0.5;

/**
 * Creates the `beforeParse` hook. It warns once when Node's heap is half full, and throws a
 * FileFormatError before the heap runs out.
 */
export function watchHeap(): (file: string, bytes: number) => void {
  const limit = getHeapStatistics().heap_size_limit - YOUNG_BYTES;
  const mebibytes = Math.round(limit / MIB);
  const fix = `raise it with NODE_OPTIONS=--max-old-space-size=${4 * mebibytes}, or pass --stream`;
  let hasWarned = false;
  return (file, bytes) => {
    const old = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.startsWith('new_'));
    // Reserve three times the piece's size: once for its text, and twice for the parsed objects.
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
