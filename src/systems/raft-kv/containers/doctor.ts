import { hasImage, type ImageWaiting } from '../../../runtimes/containers/engine/images.ts';
import { type Check, check, surveyMachine } from '../../../runtimes/containers/machine/survey.ts';
import { nodeImageName } from './node-image.ts';

/** Tries whether this machine can run the bundled store in containers. Never rejects. */
export async function checkPrerequisites(
  onDelay: ImageWaiting['onDelay'],
  onCheck?: (check: Check) => void,
): Promise<readonly Check[]> {
  const checks = await surveyMachine(onDelay, onCheck);
  const [engine] = checks;
  if (engine?.ok !== true) return checks;
  const image = await check('node image', describeNodeImage);
  onCheck?.(image);
  return [...checks, image];
}

/** A missing or outdated image is not a problem, because the next run builds it. */
async function describeNodeImage(): Promise<string> {
  const image = await nodeImageName();
  if (await hasImage(image)) return image;
  return `${image} is not built yet; the next run with --cluster docker builds it`;
}
