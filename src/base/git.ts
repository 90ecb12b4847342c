import { spawnSync } from 'node:child_process';

/** What a Git command printed. */
export interface GitResult {
  /** Null if the command failed, printed too much, or Git is not installed. */
  readonly output: string | null;
  /** In English, whatever the user's language. */
  readonly error: string;
}

const MAX_OUTPUT_BYTES = 500_000_000;

/** Runs Git in a folder. It never throws. */
export function runGit(folder: string, args: readonly string[], input = ''): GitResult {
  const { status, stdout, stderr } = spawnSync('git', ['-C', folder, ...args], {
    input,
    encoding: 'utf8',
    maxBuffer: MAX_OUTPUT_BYTES,
    env: { ...process.env, LC_ALL: 'C' },
  });
  return { output: status === 0 ? stdout : null, error: status ? stderr.trim() : '' };
}
