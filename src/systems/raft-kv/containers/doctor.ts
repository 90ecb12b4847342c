import { shellWord } from '../../../base/command-line.ts';
import { packageFolder } from '../../../base/package-folder.ts';
import { type Check, check, checkDocker } from '../../../runtimes/containers/engine/doctor.ts';
import { hasImage } from '../../../runtimes/containers/engine/images.ts';
import { nodeImageName } from './node-image.ts';

/** Checks whether this machine can run the bundled store in containers. Never rejects. */
export async function checkPrerequisites(): Promise<readonly Check[]> {
  const checks = await checkDocker();
  const [engine] = checks;
  return engine?.ok === true ? [...checks, await checkNodeImage()] : checks;
}

/** A missing or outdated image is not a problem, because the next run builds it. */
async function checkNodeImage(): Promise<Check> {
  return await check(
    'node image',
    () => `npm --prefix ${shellWord(packageFolder())} run build`,
    async () => {
      const image = await nodeImageName();
      if (await hasImage(image)) return image;
      return `${image} is not built yet; the next run with --cluster docker builds it`;
    },
  );
}
