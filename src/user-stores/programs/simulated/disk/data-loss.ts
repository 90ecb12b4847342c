import type { Random } from '../../../../base/random.ts';

/** A change that a power cut may undo. */
export interface UnsyncedChange {
  /** How much memory it keeps, to be able to undo it. */
  readonly keptBytes: number;
}

/**
 * How much a program may change without a sync before the oldest changes reach the disk on their
 * own, as on Linux.
 */
const MAX_BYTES = 64 << 20;
const BYTES_PER_CHANGE = 100;

/** Changes that were not synced, oldest first. */
export class Unsynced<T extends UnsyncedChange> {
  #changes: T[] = [];
  #keptBytes = 0;

  get changes(): readonly T[] {
    return this.#changes;
  }

  add(change: T): void {
    this.#changes.push(change);
    this.#keptBytes += change.keptBytes + BYTES_PER_CHANGE;
    if (this.#keptBytes <= MAX_BYTES) return;
    this.#changes = this.#changes.slice(Math.ceil(this.#changes.length / 2));
    this.#keptBytes = this.#changes.reduce((sum, c) => sum + c.keptBytes + BYTES_PER_CHANGE, 0);
  }

  clear(): void {
    this.#changes = [];
    this.#keptBytes = 0;
  }
}

/** A disk writes a sector whole, or not at all. */
export const SECTOR_BYTES = 512;
/**
 * Linux copies a write page by page. Only between two pages does it notice a kill, or that the disk
 * is full.
 */
export const PAGE_BYTES = 4096;

/**
 * Draws how many bytes of an interrupted write are done: none, all, or those before a boundary
 * between two units.
 *
 * @param from where the write begins in its file
 */
export function drawTornLength(
  from: number,
  length: number,
  unitBytes: number,
  random: Random,
): number {
  const first = Math.floor(from / unitBytes);
  const end = length === 0 ? first : Math.ceil((from + length) / unitBytes);
  const boundary = random.between(first, end) * unitBytes;
  return Math.min(length, Math.max(0, boundary - from));
}
