import { spawnSync } from 'node:child_process';
import { copyFileSync, writeFileSync } from 'node:fs';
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
const REPORT = /(\S*report\.html)\s*$/;

const STALE_READS = ['--reads', 'stale', '--workload', 'register', '--faults', 'partition'];

/** Makes the pictures of README.md, and those of `docs/break-a-rule.md` with the commands on that page. */
export async function makePictures(root: string, folder: string): Promise<void> {
  const writePage = (...args: readonly string[]) => {
    const command = [join(root, 'bin', 'splitbrain.js'), ...args];
    // Otherwise, pages would show absolute paths.
    const env = { ...process.env, INIT_CWD: folder };
    const { stdout } = spawnSync(process.execPath, command, { cwd: folder, env, encoding: 'utf8' });
    process.stdout.write(`${stdout}\n`);
    return resolve(folder, REPORT.exec(stdout)?.[1] ?? '');
  };
  const run = (...args: readonly string[]) =>
    writePage('run', '--nodes', '3', '--seed', SEED, ...args);
  const browser = await Browser.start(980, 900);
  const photograph = async (page: string, name: string, selector: string) => {
    await browser.open(pathToFileURL(page).href);
    await browser.evaluate(`new Promise((resolve) => setTimeout(resolve, 500))`);
    await browser.evaluate(`document.querySelector('.unfold')?.click()`);
    await browser.evaluate(`document.querySelector('#check')?.remove()`);
    writeFileSync(join(root, 'docs', 'images', `${name}.png`), await browser.picture(selector));
  };
  try {
    copyFileSync(
      join(dirname(run(...STALE_READS)), 'history.jsonl'),
      join(folder, 'history.jsonl'),
    );
    await photograph(
      writePage('check', 'history.jsonl', '--report', 'report.html'),
      'stale-read',
      'main',
    );
    for (const mistake of MISTAKE_NAMES) {
      await photograph(run('--mistake', mistake, ...OPTIONS[mistake]), mistake, '.story');
    }
  } finally {
    await browser.close();
  }
}
