import { cpSync, existsSync, linkSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa, execaNode } from 'execa';
import { readNightFolders } from '../../src/nightly/night-folder.ts';
import { RUN_FILES } from '../../src/run/records/folder.ts';
import { ofType, type RunObservation } from '../../src/run/records/records.ts';
import { countTakeovers } from '../../src/run/watch.ts';
import { formatRatio, Publisher, table } from '../page.ts';

/** The last release before crash points, and before faults ended when the store had reacted. */
const PEER = '103a1085';
const NIGHT = ['nightly', '--system', 'examples/etcd', '--jobs', '1'];
const LOOK_MS = 1_000;

/** What a night has done to its store. */
interface Pace {
  readonly sentence: string;
  readonly verdict: string;
  readonly minutes: number;
  readonly runs: number;
  readonly effectiveFaults: number;
  readonly leaderChanges: number;
}

/**
 * `npm run bench -- pace [--quick]`: counts the faults and changes of leader in a default night of
 * `examples/etcd`, here and in an earlier release. With `--quick`, the nights last three minutes
 * instead of ten, and no page is written.
 */
export async function benchPace(root: string, folder: string, isQuick: boolean): Promise<void> {
  const peer = join(folder, 'peer');
  await execa('git', ['clone', '--quiet', '--no-checkout', root, peer]);
  await execa('git', ['checkout', '--quiet', PEER], { cwd: peer });
  await execa('npm', ['ci'], { cwd: peer });
  for (const cwd of [peer, root]) await buildImages(cwd, join(folder, 'first-runs'));
  const publisher = isQuick ? null : await Publisher.begin(root);
  const options = isQuick ? ['--budget', '3m'] : [];
  const [before, now] = await Promise.all([
    measureNight(peer, join(folder, 'before'), options, root),
    measureNight(root, join(folder, 'now'), options, root),
  ]);
  const body = formatPace(before, now);
  process.stdout.write(`${body}\n`);
  await publisher?.writePage({
    name: 'pace',
    title: 'How hard a night hits a store in containers',
    command: 'npm run bench -- pace',
    other: `splitbrain at ${PEER}; etcd as in examples/etcd/compose.yaml`,
    intro: `Each version makes one night of its own \`examples/etcd\`, both at the same time:
\`npx splitbrain ${NIGHT.join(' ')}\`. All runs count, and so does the time to start and stop their clusters.`,
    body,
    data: { before, now },
  });
}

/** A first run builds what is missing, which must not count as the time of a night. */
async function buildImages(cwd: string, results: string): Promise<void> {
  const run = ['run', '--system', 'examples/etcd', '--duration', '10s', '--results', results];
  await execaNode('bin/splitbrain.js', [...run, '--faults', 'skew,power-cut'], {
    cwd,
    reject: false,
  });
}

/**
 * A night deletes the folders of most runs, so a hard link keeps what each has observed. A night with a
 * violation is copied to the results of `root`, for somebody to follow up.
 */
async function measureNight(
  cwd: string,
  folder: string,
  options: readonly string[],
  root: string,
): Promise<Pace> {
  const [results, links] = [join(folder, 'results'), join(folder, 'links')];
  mkdirSync(links, { recursive: true });
  const startMs = performance.now();
  const words = [...NIGHT, ...options, '--results', results];
  const command = execaNode('bin/splitbrain.js', words, { cwd, reject: false });
  while ((await Promise.race([command, sleep(LOOK_MS)])) === undefined) {
    for (const { folder: night } of readNightFolders(results)) linkObservations(night, links);
  }
  const minutes = (performance.now() - startMs) / 60_000;
  const [stored] = readNightFolders(results);
  const { stdout, stderr } = await command;
  if (stored === undefined || stored.night.verdict === 'error')
    throw new Error(`${stdout}\n${stderr}`);
  if (stored.night.verdict === 'violation') {
    const kept = join(root, 'results', basename(stored.folder));
    cpSync(stored.folder, kept, { recursive: true });
    process.stdout.write(`${stored.night.sentence}\nThis night is kept in ${kept}\n`);
  }
  const runs = readdirSync(links).map((name) => readObservations(join(links, name)));
  const add = (count: (run: RunObservation[]) => number) =>
    runs.reduce((sum, run) => sum + count(run), 0);
  return {
    sentence: stored.night.sentence,
    verdict: stored.night.verdict,
    minutes,
    runs: runs.length,
    effectiveFaults: add(countEffectiveFaults),
    leaderChanges: add((run) => countTakeovers(run, () => true)),
  };
}

function linkObservations(night: string, links: string): void {
  for (const run of readdirSync(night)) {
    const [file, link] = [join(night, run, RUN_FILES.observations), join(links, run)];
    if (existsSync(file) && !existsSync(link)) linkSync(file, link);
  }
}

function readObservations(file: string): RunObservation[] {
  const lines = readFileSync(file, 'utf8').split('\n').filter(Boolean);
  return lines.map((line) => JSON.parse(line));
}

/** A fault is recorded again with each change, and its last record counts. */
function countEffectiveFaults(run: readonly RunObservation[]): number {
  const last = new Map(ofType(run, 'fault').map(({ fault }) => [fault.id, fault]));
  return [...last.values()].filter(({ hadEffect }) => hadEffect).length;
}

function formatPace(before: Pace, now: Pace): string {
  const compare = (name: string, key: 'effectiveFaults' | 'leaderChanges') => [
    name,
    before[key],
    now[key],
    formatRatio(now[key] / now.minutes / (before[key] / before.minutes)),
  ];
  return table(
    ['', PEER, 'this version', 'ratio for the same time'],
    [
      ['minutes', before.minutes.toFixed(1), now.minutes.toFixed(1), ''],
      ['runs', before.runs, now.runs, ''],
      ['verdict', before.verdict, now.verdict, ''],
      compare('faults with an effect', 'effectiveFaults'),
      compare('changes of leader', 'leaderChanges'),
    ],
  );
}
