import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';

/** With more changes than this, the result is null, because hashing them would take too long. */
const MAX_OUTPUT_BYTES = 100_000_000;

/**
 * The commit that is checked out in a folder, such as `db6aeec`. Changes that are not committed add
 * a hash, as in `db6aeec+1f2e3d`. Null outside of a repository, or without git.
 */
export function commitOf(folder: string): string | null {
  const git = (...args: string[]) =>
    execFileSync('git', ['-C', folder, ...args], {
      stdio: ['ignore', 'pipe', 'ignore'],
      maxBuffer: MAX_OUTPUT_BYTES,
    });
  try {
    const commit = git('rev-parse', '--short', 'HEAD').toString().trim();
    const changes = git('diff', 'HEAD');
    if (changes.length === 0) return commit;
    return `${commit}+${createHash('sha256').update(changes).digest('hex').slice(0, 6)}`;
  } catch {
    return null;
  }
}

/** The path from the root of a repository to a folder in it, such as `test/`. Otherwise empty. */
export function findPathInRepository(folder: string): string {
  const { stdout } = spawnSync('git', ['-C', folder, 'rev-parse', '--show-prefix']);
  return stdout?.toString().trim() ?? '';
}
