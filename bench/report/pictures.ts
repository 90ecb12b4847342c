import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UsageError } from '../../src/base/errors.ts';
import { launchBrowser, openPage } from '../../src/report/testing/browser.ts';
import { saveSample } from './samples.ts';

/** A picture in `docs/images/` or a page in `results/samples/`, and the command that makes it. */
interface Picture {
  readonly name: string;
  /** That of its guide. */
  readonly command: string;
  /** How that command must end. Default: with a violation. */
  readonly exitCode?: number;
  /** Set to keep the page itself. */
  readonly isSample?: true;
  /** Selects a part of the page. Default: its first screen. */
  readonly part?: string;
  /** The address of a tab. Default: the first. */
  readonly hash?: string;
  /** Writes the files that the guide lets its reader write. */
  prepare?(root: string, folder: string): void;
}

/** Saves the first code block of each language in a guide, under the name that is given for it. */
function saveBlocks(guide: string, files: Readonly<Record<string, string>>) {
  return (root: string, folder: string): void => {
    const page = readFileSync(join(root, 'docs', guide), 'utf8');
    for (const [language, file] of Object.entries(files)) {
      const block = page.split(`\`\`\`${language}\n`)[1]?.split('```')[0];
      writeFileSync(join(folder, file), block ?? '');
    }
  };
}

function setUpOldEtcd(root: string, folder: string): void {
  const [example, store] = [join(root, 'examples', 'etcd'), join(folder, 'my-etcd')];
  cpSync(join(example, 'one-node', 'compose.yaml'), join(store, 'compose.yaml'));
  cpSync(join(example, 'client.js'), join(store, 'client.mjs'));
  saveBlocks('run-nightly.md', { yaml: 'splitbrain.yaml' })(root, store);
}

/** Copies the example of Raft, and lets its voters compare only the lengths of logs. */
function plantVoteMistake(root: string, folder: string): void {
  cpSync(join(root, 'examples', 'raft-ts'), join(folder, 'my-raft'), { recursive: true });
  const file = join(folder, 'my-raft', 'server.ts');
  const mistake = 'const isUpToDate = lastLogIndex >= this.lastIndex;';
  writeFileSync(file, readFileSync(file, 'utf8').replace(/const isUpToDate =[^;]+;/, mistake));
}

const ETCD_SCENARIO = '--system examples/etcd --scenario examples/etcd/track-record';
const MISTAKE = 'run --nodes 3 --seed 1 --mistake';

const LOST_WRITE = `run ${ETCD_SCENARIO}/snapshot-power-cut.yaml --seed 1 --stop-on-violation`;
const RED_NIGHT = { command: 'nightly --system my-etcd --budget 5m', prepare: setUpOldEtcd };

const PICTURES: readonly Picture[] = [
  { name: 'demo', command: 'demo --no-open', exitCode: 0 },
  {
    name: 'stale-read',
    command: 'run --nodes 3 --seed 5 --reads stale --workload register --faults partition',
  },
  {
    name: 'forgotten-vote',
    command: `${MISTAKE} forgotten-vote --faults crash`,
    part: '.picture.timeline',
  },
  { name: 'figure-8', command: `${MISTAKE} figure-8`, part: '.picture.timeline' },
  {
    name: 'long-lease',
    command: `${MISTAKE} long-lease --reads lease --max-clock-drift-ppm 1000 --faults pause`,
    part: '.picture.timeline',
  },
  {
    name: 'election-restriction',
    command: 'run --node my-raft/raft.ts --seed 1',
    part: '.picture.timeline',
    prepare: plantVoteMistake,
  },
  {
    name: 'overwritten-value',
    command: 'check history.jsonl --model register',
    part: '.picture.timeline',
    prepare: saveBlocks('check-a-history.md', { json: 'history.jsonl' }),
  },
  {
    name: 'write-skew',
    command: 'check transactions.jsonl --consistency all',
    part: 'main',
    hash: '#details',
    prepare: saveBlocks('check-transactions.md', { json: 'transactions.jsonl' }),
  },
  {
    name: 'max-register',
    command: 'check scores.jsonl --model ./max-register.mjs',
    part: '.picture.timeline',
    prepare: saveBlocks('write-a-model.md', { js: 'max-register.mjs', json: 'scores.jsonl' }),
  },
  {
    name: 'etcd-snapshot',
    command: LOST_WRITE,
  },
  { name: 'repeated-event', command: `run ${ETCD_SCENARIO}/15271-repeated-events.yaml --seed 1` },
  { name: 'failed-upgrade', command: `run ${ETCD_SCENARIO}/19557-learners-again.yaml --seed 1` },
  { name: 'red-night', ...RED_NIGHT },
  { name: 'etcd-lost-write', command: LOST_WRITE, isSample: true },
  {
    name: 'valid-in-docker',
    command:
      'run --cluster docker --faults partition,crash,skew --seed 1 --workload register --nodes 3 --rate 100',
    exitCode: 0,
    isSample: true,
  },
  { name: 'night', ...RED_NIGHT, isSample: true },
];

/** The last page that a command names. After a search, that is the page of the minimal run. */
const PAGE = /\S+\.html(?![\s\S]*\.html)/;
const VIOLATION_EXIT_CODE = 1;

/**
 * Makes the manual's pictures and the samples, and prints the output of each command, which the guides quote.
 * A run in containers never repeats exactly, so renew its guide together with its picture.
 *
 * @param only names, separated by commas. Default: all
 * @throws UsageError if a command has another result than it should
 */
export async function makePictures(root: string, folder: string, only?: string): Promise<void> {
  // In a project that has installed splitbrain, pages show no path of this machine.
  mkdirSync(join(folder, 'node_modules', '.bin'), { recursive: true });
  symlinkSync(
    join(root, 'bin', 'splitbrain.js'),
    join(folder, 'node_modules', '.bin', 'splitbrain'),
  );
  symlinkSync(root, join(folder, 'node_modules', 'splitbrain'));
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
  cpSync(join(root, 'examples'), join(folder, 'examples'), { recursive: true });
  const pages = new Map<string, string>();
  const browser = await launchBrowser();
  try {
    for (const picture of PICTURES) {
      const { name, command, part, hash = '', isSample, prepare } = picture;
      if (only?.split(',').includes(name) === false) continue;
      prepare?.(root, folder);
      const file = pages.get(command) ?? writePage(root, folder, picture);
      pages.set(command, file);
      if (isSample) {
        saveSample(file, join(root, 'results', 'samples', `${name}.html`), [root, folder]);
        continue;
      }
      const { page } = await openPage(browser, file, { hash });
      const path = join(root, 'docs', 'images', `${name}.png`);
      await (part === undefined ? page : page.locator(part).first()).screenshot({ path });
    }
  } finally {
    await browser.close();
  }
}

function writePage(root: string, folder: string, picture: Picture): string {
  const { command, exitCode = VIOLATION_EXIT_CODE } = picture;
  const words = [join(root, 'bin', 'splitbrain.js'), ...command.split(' ')];
  const options = { cwd: folder, env: { ...process.env, INIT_CWD: folder } };
  const { stdout, stderr, status } = spawnSync(process.execPath, words, options);
  process.stdout.write(`$ npx splitbrain ${command}\n${stdout}\n`);
  if (status !== exitCode)
    throw new UsageError(
      `That did not exit with ${exitCode}. Some bugs need another try.\n${stderr}`,
    );
  return resolve(folder, PAGE.exec(`${stdout}`)?.[0] ?? '');
}
