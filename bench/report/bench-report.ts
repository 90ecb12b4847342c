import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { syntheticHistory } from '../../checker/testing/histories/synthetic.ts';
import { launchBrowser, openPage } from '../../src/report/testing/browser.ts';
import { writeHistory } from '../checker/source.ts';
import { formatMs, Publisher } from '../page.ts';

const SIZES = [200_000, 1_000_000];
const FRAMES = 60;

/** When the explorer works, in ms since the page was opened. */
const READY = 'new Promise((resolve) => requestAnimationFrame(() => resolve(performance.now())))';
const PAINTED = `performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? -1`;
/** How long the frames take in which the picture moves. */
const PANNING = `new Promise((resolve) => {
  const press = (key, shiftKey) =>
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key, shiftKey, bubbles: true }));
  for (let zoom = 0; zoom < 6; zoom++) press('+');
  const times = [];
  let last = performance.now();
  const frame = () => {
    const now = performance.now();
    times.push(now - last);
    last = now;
    if (times.length > ${FRAMES}) return resolve(times.slice(1));
    press(times.length % 2 === 0 ? 'ArrowLeft' : 'ArrowRight', true);
    requestAnimationFrame(frame);
  };
  requestAnimationFrame(frame);
})`;

/**
 * `npm run bench -- report`: how large the pages of long histories are, and how fast a browser
 * shows them. Writes the page under `results/benchmarks/`, except with `--quick`, which leaves out
 * the longest history.
 */
export async function benchReport(root: string, folder: string, isQuick: boolean): Promise<void> {
  const publisher = isQuick ? null : await Publisher.begin(root);
  const rows: string[] = [];
  for (const size of isQuick ? SIZES.slice(0, 1) : SIZES) {
    const row = formatRow(size, await measure(root, folder, size));
    rows.push(row);
    process.stdout.write(`${row}\n`);
  }
  if (publisher === null) return;
  const page = await publisher.writePage({
    name: 'report',
    title: 'How fast are the pages of long histories?',
    command: 'npm run bench -- report',
    other: 'Chromium without a window',
    intro: `The page of \`splitbrain check HISTORY --report\`, opened from disk. The last column is for frames in which
the picture moves.`,
    body: [
      '| operations | size | first text | picture | median frame |',
      '| --- | --- | --- | --- | --- |',
      ...rows,
    ].join('\n'),
    data: { rows },
  });
  process.stdout.write(`${page}\n`);
}

/** The size of a page, and how fast a browser shows it. */
interface Measured {
  readonly mb: number;
  readonly paintMs: number;
  readonly readyMs: number;
  readonly frameMs: number;
}

async function measure(root: string, folder: string, operations: number): Promise<Measured> {
  const history = join(folder, `${operations}.jsonl`);
  const page = join(folder, `${operations}.html`);
  const plan = { operations, clients: 10, keys: 10, infoPerMille: 5, seed: 9 };
  writeHistory(history, syntheticHistory(plan));
  const command = join(root, 'bin', 'splitbrain.js');
  const { status } = spawnSync(process.execPath, [command, 'check', history, '--report', page]);
  if (status !== 0) throw new Error(`the check of ${operations} operations ended with ${status}`);
  const browser = await launchBrowser();
  try {
    const { page: tab } = await openPage(browser, page);
    const readyMs = await tab.evaluate<number>(READY);
    const paintMs = await tab.evaluate<number>(PAINTED);
    if (paintMs < 0) throw new Error('the browser did not say when it had painted the first text');
    const frames = await tab.evaluate<number[]>(PANNING);
    const frameMs = frames.sort((a, b) => a - b)[FRAMES / 2] ?? Number.NaN;
    return { mb: statSync(page).size / 1e6, paintMs, readyMs, frameMs };
  } finally {
    await browser.close();
  }
}

function formatRow(operations: number, { mb, paintMs, readyMs, frameMs }: Measured): string {
  const times = [paintMs, readyMs, frameMs].map(formatMs);
  return `| ${[operations.toLocaleString('en'), `${mb.toFixed(1)} MB`, ...times].join(' | ')} |`;
}
