import {
  cpSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execaNode } from 'execa';
import { readNightFolders } from '../../src/nightly/night-folder.ts';
import { RUN_FILES } from '../../src/run/records/folder.ts';
import { ofType, type RunObservation } from '../../src/run/records/records.ts';
import { countTakeovers } from '../../src/run/watch.ts';
import { copyExample } from '../copy-example.ts';
import { installPeer } from '../install-peer.ts';
import { formatRatio, Publisher, table } from '../page.ts';

/** The last release in which clocks kept the true time. */
const PEER = 'c1d8e473';
/** Examples whose elections take seconds, with their releases. */
const STORES = { nats: '2.15.3', zookeeper: '3.9.6' };
/** What the peer does not know. */
const NEWER_KEYS = { speed: undefined, workload: undefined };
const NIGHT = ['nightly', '--jobs', '1'];
const FIRST_RUN = `name: first
run: { duration: 10s }
steps: [{ skew: { target: all, offset: 1s }, for: 1s }, { power-cut: n1, for: 1s }]`;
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
 * two slow stores, here and in an earlier release. With `--quick`, the nights last five minutes
 * instead of ten, and no page is written.
 */
export async function benchPace(root: string, folder: string, isQuick: boolean): Promise<void> {
  const peer = await installPeer(root, folder, PEER);
  const pairs = Object.entries(STORES).map(([name, version]) => {
    const example = join(root, 'examples', name);
    const older = copyExample(example, join(folder, name, 'before'), { version, ...NEWER_KEYS });
    const newer = copyExample(example, join(folder, name, 'now'), { version });
    return { store: `${name} ${version}`, older, newer };
  });
  for (const { older, newer } of pairs) {
    await Promise.all([buildImages(peer, older), buildImages(root, newer)]);
  }
  const publisher = isQuick ? null : await Publisher.begin(root);
  const options = isQuick ? ['--budget', '5m'] : [];
  // Two clusters of ZooKeeper would overload a small machine, so the versions take turns.
  const earlier = await Promise.all(
    pairs.map(async (pair) => ({
      ...pair,
      before: await measureNight(peer, pair.older, options, root),
    })),
  );
  const stores = await Promise.all(
    earlier.map(async ({ store, newer, before }) => {
      const now = await measureNight(root, newer, options, root);
      process.stdout.write(`${formatPace(store, before, now)}\n`);
      return { store, before, now };
    }),
  );
  await publisher?.writePage({
    name: 'pace',
    title: 'How hard a night hits a store in containers',
    command: 'npm run bench -- pace',
    other: `splitbrain at ${PEER}`,
    intro: `One version after the other makes a night of each example, with both stores on the machine at the same time: \`npx splitbrain ${NIGHT.join(' ')}\`. The stores have their stock timeouts.
Both versions get today's files, the older one without the keys \`speed\` and \`workload\`, so it checks NATS for linearizability. All runs count, and so does the time to start and stop their clusters.`,
    body: stores.map(({ store, before, now }) => formatPace(store, before, now)).join('\n\n'),
    data: { stores },
  });
}

/** A first run builds what is missing, which must not count as the time of a night. */
async function buildImages(cwd: string, system: string): Promise<void> {
  const scenario = join(system, 'first-run.yaml');
  writeFileSync(scenario, FIRST_RUN);
  const run = ['run', '--system', system, '--results', join(system, 'first-run')];
  await execaNode('bin/splitbrain.js', [...run, '--scenario', scenario], {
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
  const words = [...NIGHT, ...options, '--system', folder, '--results', results];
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

function formatPace(store: string, before: Pace, now: Pace): string {
  const compare = (name: string, key: 'effectiveFaults' | 'leaderChanges') => [
    name,
    before[key],
    now[key],
    formatRatio(now[key] / now.minutes / (before[key] / before.minutes)),
  ];
  return table(
    [store, PEER, 'this version', 'ratio for the same time'],
    [
      ['minutes', before.minutes.toFixed(1), now.minutes.toFixed(1), ''],
      ['runs', before.runs, now.runs, ''],
      ['verdict', before.verdict, now.verdict, ''],
      compare('faults with an effect', 'effectiveFaults'),
      compare('changes of leader', 'leaderChanges'),
    ],
  );
}
