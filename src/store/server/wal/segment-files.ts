import type { Disk } from '../host.ts';

/** File name of a segment. Sorting the names sorts the numbers. */
export function segmentName(number: number): string {
  return `wal-${String(number).padStart(8, '0')}.log`;
}

/** The segments among the files of a folder, in order. */
export function segmentsAmong(names: readonly string[]): string[] {
  return names.filter((name) => /^wal-\d+\.log$/.test(name)).sort();
}

/** The number in a segment's file name; 0 if there is no name. */
export function segmentNumber(name: string | undefined): number {
  return Number(/\d+/.exec(name ?? '')?.[0] ?? 0);
}

/**
 * Splits sorted segment names into the last run of consecutive numbers and the stale segments
 * before it. A power cut can bring back segments that were already removed.
 */
export function separateStaleSegments(names: readonly string[]): {
  segments: string[];
  stale: string[];
} {
  let from = Math.max(0, names.length - 1);
  while (from > 0 && names[from - 1] === segmentName(segmentNumber(names[from]) - 1)) from--;
  return { segments: names.slice(from), stale: names.slice(0, from) };
}

/** One segment file, and the index of the last entry before it. */
export interface Segment {
  readonly number: number;
  readonly lastIndexBefore: number;
}

/** Keeps track of a log's segment files and removes obsolete ones. */
export class SegmentFiles {
  readonly #disk: Disk;
  readonly #onError: (error: Error) => void;
  readonly #segments: Segment[];
  #durableNumber: number;
  /** A durable snapshot covers the entries up to this index. */
  #coveredIndex = 0;

  /** @param segments existing segments in order, all durable */
  constructor(disk: Disk, segments: readonly Segment[], onError: (error: Error) => void) {
    this.#disk = disk;
    this.#segments = [...segments];
    this.#durableNumber = segments.at(-1)?.number ?? 0;
    this.#onError = onError;
  }

  begin(number: number, lastIndexBefore: number): void {
    this.#segments.push({ number, lastIndexBefore });
  }

  /** The segment with this number is durable, including its file name. */
  onDurable(number: number): void {
    this.#durableNumber = number;
    this.#remove();
  }

  /**
   * Removes segments whose entries are all covered by a durable snapshot.
   *
   * @param index last entry that the snapshot covers
   */
  removeCovered(index: number): void {
    this.#coveredIndex = Math.max(this.#coveredIndex, index);
    this.#remove();
  }

  /**
   * Removes covered segments, each only after the next one is durable, because that one's header
   * summarizes the segments before it. The oldest goes first, so that a power cut that undoes some
   * removals leaves no gap.
   */
  #remove(): void {
    const isReady = ({ number, lastIndexBefore }: Segment) =>
      number <= this.#durableNumber && lastIndexBefore <= this.#coveredIndex;
    const done = (error: Error | null) => {
      if (error !== null) this.#onError(error);
    };
    let removed = 0;
    for (let next = this.#segments[1]; next && isReady(next); next = this.#segments[1]) {
      const first = this.#segments.shift();
      if (first !== undefined) this.#disk.remove(segmentName(first.number), done);
      removed += 1;
    }
    if (removed > 0) this.#disk.syncDirectory(done);
  }
}
