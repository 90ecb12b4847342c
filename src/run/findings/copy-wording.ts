import type { CopiedPath } from '../../contract/copied-path.ts';

const MAX_NAMED = 5;

/**
 * Describes what a run has substituted for the user's files: one phrase for copies, and one for
 * missing paths.
 */
export function describeCopies(copies: readonly CopiedPath[] = []): string[] {
  const existing = copies.filter(({ bytes }) => bytes !== null);
  const missing = copies.filter(({ bytes }) => bytes === null);
  const kibibytes = Math.ceil(existing.reduce((sum, { bytes }) => sum + (bytes ?? 0), 0) / 1024);
  const size = kibibytes < 1024 ? `${kibibytes} KiB` : `${Math.round(kibibytes / 1024)} MiB`;
  const keys = kibibytes === 0 ? '' : '. Keys got a prefix, so that old data is never read';
  return [
    ...(existing.length > 0 ? [`private copies of ${listPaths(existing)}: ${size}${keys}`] : []),
    ...(missing.length > 0 ? [`empty volumes for ${listPaths(missing)}`] : []),
  ];
}

/** Paths that services share come first, because a partition does not cut that channel. */
function listPaths(copies: readonly CopiedPath[]): string {
  const named = copies
    .toSorted((a, b) => b.services.length - a.services.length)
    .slice(0, MAX_NAMED)
    .map(({ path, services }) =>
      services.length > 1 ? `${path} (shared by ${services.join(', ')})` : path,
    );
  const more = copies.length - named.length;
  return `${named.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}
