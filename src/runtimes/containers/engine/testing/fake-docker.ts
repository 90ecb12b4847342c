import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';

/**
 * Runs `work` while this shell script is the `docker` command. PATH has only this command, so that
 * a test can never reach the real engine.
 *
 * @param work gets a folder that is removed afterwards. The script knows it as `$FOLDER`
 */
export async function withFakeDocker(
  script: string,
  work: (folder: string) => Promise<void>,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-docker-'));
  writeFileSync(join(folder, 'docker'), `#!/bin/sh\n${script}`);
  chmodSync(join(folder, 'docker'), 0o755);
  vi.stubEnv('PATH', folder);
  vi.stubEnv('FOLDER', folder);
  try {
    await work(folder);
  } finally {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  }
}
