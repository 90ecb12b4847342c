import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { beginCommand } from '../../../base/once-per-command.ts';
import { withFakeDocker } from '../engine/testing/fake-docker.ts';
import { ensureBuilt, ensureClusterImages } from './images.ts';

/** Has no image of `db`, and writes down what it pulls. */
const DOCKER = `case "$*" in
  'image inspect db') exit 1 ;;
  pull*) echo "$*" >> "$FOLDER/pulled" ;;
esac`;

test('images are pulled for the platform in the compose file', () =>
  withFakeDocker(DOCKER, async (folder) => {
    const services = { db: { image: 'db', platform: 'linux/arm64' } };
    const needs = {
      hasLauncher: false,
      signal: new AbortController().signal,
      onDelay: () => {},
    };
    await ensureClusterImages({ services, volumes: {}, networks: {} }, needs);
    const pulled = readFileSync(join(folder, 'pulled'), 'utf8');
    expect(pulled).toBe('pull --quiet --platform linux/arm64 db\n');
  }));

test("a command builds the user's images once for each set of arguments, and again after a collision", () =>
  withFakeDocker('', async () => {
    beginCommand();
    const build = vi.fn(async () => {}).mockRejectedValueOnce(new Error('image: already exists'));
    for (const version of [1, 1, 2, 1, 2]) {
      const services = { a: { build: { context: '.', args: { version } } } };
      await ensureBuilt(
        { services, volumes: {}, networks: {} },
        'a',
        new AbortController().signal,
        build,
      );
    }
    expect(build).toHaveBeenCalledTimes(3);
  }));
