import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { StoredNight } from '../night-folder.ts';

/** How much space the valid runs of all nights may take. */
const MAX_VALID_BYTES = 200_000_000;

/** Removes the oldest valid runs beyond a limit. Failures stay, and so does what the nights have learned. */
export function pruneValidRuns(
  nights: readonly StoredNight[],
  bytesMax: number = MAX_VALID_BYTES,
): void {
  let bytes = 0;
  for (const { folder, night } of nights.toReversed()) {
    for (const { examples } of night.tallies) {
      if (examples.valid === undefined) continue;
      const run = join(folder, examples.valid);
      bytes += sizeOf(run);
      if (bytes > bytesMax) rmSync(run, { recursive: true, force: true });
    }
  }
}

/** The bytes in a folder; 0 if it is gone. */
function sizeOf(folder: string): number {
  try {
    return readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);
  } catch {
    return 0;
  }
}
