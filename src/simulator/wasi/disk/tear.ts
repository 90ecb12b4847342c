import type { Random } from '../../../base/random.ts';

/** A disk writes a sector whole, or not at all. */
export const SECTOR_BYTES = 512;
/** Linux copies a write page by page. Only between two pages does it notice a kill, or that the disk is full. */
export const PAGE_BYTES = 4096;

/**
 * Draws how many bytes of an interrupted write are done: none, all, or those before a boundary between two units.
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
