import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UsageError } from '../../src/base/errors.ts';
import { toDeadlineMs } from '../mutants/options.ts';
import { isStamped, type Page, Publisher } from '../page.ts';
import { BUGS, type KnownBug } from './bugs.ts';
import { formatBody, type PublishedRun } from './page.ts';
import { runBug } from './run-bug.ts';

const SEEDS = 5;

/** The flags of `bench track-record`. */
interface TrackRecordOptions {
  readonly quick?: boolean | undefined;
  /** Beginnings of ids, separated by commas. Default: all bugs. */
  readonly only?: string | undefined;
  /** The number of runs of each release. */
  readonly seeds?: string | undefined;
  /** No run begins later than this. */
  readonly minutes?: string | undefined;
}

/**
 * `npm run bench -- track-record`: looks for known bugs in releases of other stores that have them,
 * and in releases that do not, with five seeds each. Takes about an hour, and writes its page
 * after each run. So the same command continues after an interruption. A bug's runs are replaced if
 * the code has changed since; the rows of other bugs stay. With `--quick`, it makes one run of each
 * release and writes no page.
 */
export async function benchTrackRecord(
  root: string,
  folder: string,
  options: TrackRecordOptions,
): Promise<void> {
  const bugs = chooseBugs(options.only);
  const maxSeeds = Number(options.seeds ?? (options.quick === true ? 1 : SEEDS));
  const untilMs = toDeadlineMs(options.minutes);
  if (!(Number.isInteger(maxSeeds) && maxSeeds > 0) || Number.isNaN(untilMs)) {
    throw new UsageError('--seeds takes a whole number from 1, and --minutes a number.');
  }
  const publisher = options.quick === true ? null : await Publisher.begin(root);
  let runs = publisher === null ? [] : earlierRuns(root);
  const outdated = new Set(runs.filter((run) => publisher?.isCurrent(run) !== true));
  for (const { program } of bugs) if (program !== undefined) buildProgram(join(root, program));
  for (const { bug, release, seed } of planRuns(bugs, maxSeeds)) {
    if (performance.now() >= untilMs) break;
    runs = runs.filter((run) => run.bug !== bug.id || !outdated.has(run));
    if (runs.some((run) => run.bug === bug.id && run.release === release && run.seed === seed))
      continue;
    const run = await runBug(root, join(folder, 'runs'), bug, release, seed);
    const time = run.foundS === null ? '' : ` after ${run.foundS} s`;
    process.stdout.write(`${bug.id} in ${release}, seed ${seed}: ${run.verdict}${time}\n`);
    if (publisher === null) continue;
    const stamp = await publisher.stamp();
    runs = [...runs, { ...run, ...stamp }];
    await publisher.writePage(pageOf(runs), stamp);
  }
  if (publisher !== null) process.stdout.write(`\n${formatBody(runs)}\n`);
}

function chooseBugs(only = ''): readonly KnownBug[] {
  const starts = only.split(',');
  const unknown = starts.find((start) => !BUGS.some(({ id }) => id.startsWith(start)));
  if (unknown === undefined)
    return BUGS.filter(({ id }) => starts.some((start) => id.startsWith(start)));
  throw new UsageError(
    `--only: no bug begins with '${unknown}'. Bugs: ${BUGS.map(({ id }) => id).join(', ')}`,
  );
}

/** The bugs take turns, so each has its share if the time is up. */
function* planRuns(bugs: readonly KnownBug[], maxSeeds: number) {
  for (let seed = 1; seed <= maxSeeds; seed++) {
    for (const bug of bugs) {
      for (const release of [bug.brokenRelease, bug.fixedRelease]) yield { bug, release, seed };
    }
  }
}

/** Builds the program of a folder, under the name of the folder. */
function buildProgram(folder: string): void {
  const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm' };
  execFileSync('go', ['build', '-o', `${basename(folder)}.wasm`, '.'], { cwd: folder, env });
}

function earlierRuns(root: string): readonly PublishedRun[] {
  const file = join(root, 'results/benchmarks/track-record.json');
  if (!existsSync(file)) return [];
  const { runs } = JSON.parse(readFileSync(file, 'utf8')) as {
    readonly runs: readonly PublishedRun[];
  };
  return runs.filter(isStamped);
}

function pageOf(runs: readonly PublishedRun[]): Page {
  return {
    name: 'track-record',
    title: 'Known bugs that splitbrain finds',
    command: 'npm run bench -- track-record',
    other:
      'unmodified releases, etcd, NATS and PostgreSQL in containers behind Toxiproxy 2.12.0, hashicorp/raft in the simulator',
    intro: `Each bug has a scenario, a file
that says step by step what happens to the store. It runs on a release that has the bug, and on one in which it is
fixed; if there is none, on the same release without what the bug needs. A run lasts at most as long as the scenario says, and ends when a violation is found.
Each row says how many runs were made, with the seeds from 1 on, and at which commit. The machine below is that of the newest rows.`,
    body: formatBody(runs),
    data: { runs },
  };
}
