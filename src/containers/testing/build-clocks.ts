import { join } from 'node:path';
import { execa } from 'execa';
import { packageFolder } from '../../base/package-folder.ts';

export async function canRun(compiler: string): Promise<boolean> {
  const { failed } = await execa(compiler, ['--version'], { reject: false });
  return process.platform === 'linux' && !failed;
}

/** Fills a folder of this machine with what a node finds in `CLOCK_FOLDER`. */
export async function buildClocks(folder: string, compiler = 'gcc'): Promise<void> {
  const script = join(packageFolder(), 'docker/clock/build');
  await execa('sh', [script, folder], { env: { CC: compiler } });
}
