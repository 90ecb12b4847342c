import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { MISTAKE_NAMES } from '../../src/systems/raft-kv/mistakes.ts';
import { Browser } from './browser.ts';

const OPTIONS: Readonly<Record<(typeof MISTAKE_NAMES)[number], readonly string[]>> = {
  'forgotten-vote': ['--faults', 'crash'],
  'figure-8': [],
  'long-lease': ['--reads', 'lease', '--max-clock-drift-ppm', '1000', '--faults', 'pause'],
};
const SEED = '1';
/** The path of the simplest run's report, in the last line. */
const REPORT = /(\S+report\.html)\s*$/;

/**
 * `npm run bench -- pictures`: makes the pictures of `docs/break-a-rule.md` with the commands on
 * that page.
 */
export async function makePictures(root: string, folder: string): Promise<void> {
  const browser = await Browser.start(980, 900);
  try {
    for (const mistake of MISTAKE_NAMES) {
      const args = [
        'run',
        '--mistake',
        mistake,
        '--nodes',
        '3',
        ...OPTIONS[mistake],
        '--seed',
        SEED,
      ];
      const command = [join(root, 'bin', 'splitbrain.js'), ...args, '--results', folder];
      const { stdout } = spawnSync(process.execPath, command, { encoding: 'utf8' });
      process.stdout.write(`${stdout}\n`);
      const [, report = ''] = REPORT.exec(stdout) ?? [];
      await browser.open(pathToFileURL(resolve(report)).href);
      await browser.evaluate(`new Promise((resolve) => setTimeout(resolve, 500))`);
      await browser.evaluate(`document.querySelector('.unfold')?.click()`);
      const picture = join(root, 'docs', 'images', `${mistake}.png`);
      mkdirSync(dirname(picture), { recursive: true });
      writeFileSync(picture, await browser.picture('.story'));
    }
  } finally {
    await browser.close();
  }
}
