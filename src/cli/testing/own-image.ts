import { execa } from 'execa';
import { packageFolder } from '../../base/package-folder.ts';
import { baseImage } from '../../runtimes/containers/engine/images.ts';

/**
 * Builds the image of splitbrain itself, and returns its name. Several test files need it, so it
 * stays for the next one, and so does its first stage. Older versions are removed.
 */
export async function buildOwnImage(): Promise<string> {
  const image = 'splitbrain:test';
  const build = 'docker build --build-arg BASE="$1" --file docker/Dockerfile';
  const script = [
    // If the old image loses its last tag, the engine may remove layers on which it is unpacking
    // the new one.
    'for name in "$0" "$0-build"; do docker tag "$name" "$name-old" || true; done',
    `${build} --target build --tag "$0-build" .`,
    `${build} --tag "$0" .`,
    '{ docker rmi "$0-old" "$0-build-old" || true; }',
    'docker image prune --force --filter label=org.opencontainers.image.title=splitbrain',
    'docker image prune --force --filter label=splitbrain.image=build',
  ].join(' && ');
  // With the lock, the second of two builds at the same time finds everything in the cache. macOS
  // has no flock.
  const lock = process.platform === 'linux' ? ['flock', 'docker/Dockerfile'] : [];
  await execa('env', [...lock, 'sh', '-c', script, image, baseImage()], { cwd: packageFolder() });
  return image;
}
