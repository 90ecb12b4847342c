import { join } from 'node:path';
import { execa } from 'execa';

/**
 * Checks out and builds an earlier commit of splitbrain in `folder`.
 *
 * @returns the folder of its package
 */
export async function installPeer(root: string, folder: string, commit: string): Promise<string> {
  const peer = join(folder, 'peer');
  await execa('git', ['clone', '--quiet', '--no-checkout', root, peer]);
  await execa('git', ['checkout', '--quiet', commit], { cwd: peer });
  await execa('npm', ['ci'], { cwd: peer });
  return peer;
}
