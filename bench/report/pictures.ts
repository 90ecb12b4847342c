import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { launchBrowser, openPage } from '../../src/report/testing/browser.ts';
import { MISTAKE_NAMES } from '../../src/systems/raft-kv/mistakes.ts';

const OPTIONS: Readonly<Record<(typeof MISTAKE_NAMES)[number], readonly string[]>> = {
  'forgotten-vote': ['--faults', 'crash'],
  'figure-8': [],
  'long-lease': ['--reads', 'lease', '--max-clock-drift-ppm', '1000', '--faults', 'pause'],
};
const SEED = '1';
/** The path of the simplest run's report, in the last line. */
const REPORT = /(\S*report\.html)\s*$/;

const STALE_READS = [
  '--seed',
  '5',
  '--reads',
  'stale',
  '--workload',
  'register',
  '--faults',
  'partition',
];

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
  const run = (...args: readonly string[]) => writePage('run', '--nodes', '3', ...args);
  const browser = await launchBrowser();
  const photograph = async (file: string, name: string) => {
    const { page } = await openPage(browser, file);
    const path = join(root, 'docs', 'images', `${name}.png`);
    // The command of a simplest run has a path of this machine.
    await (name === 'stale-read' ? page : page.locator('.picture').first()).screenshot({ path });
  };
  try {
    await photograph(run(...STALE_READS), 'stale-read');
    for (const mistake of MISTAKE_NAMES) {
      await photograph(run('--seed', SEED, '--mistake', mistake, ...OPTIONS[mistake]), mistake);
    }
  } finally {
    await browser.close();
  }
}
