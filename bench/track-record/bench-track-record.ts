import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UsageError } from '../../src/base/errors.ts';
import { toDeadlineMs } from '../mutants/options.ts';
import { Publisher, type Stamp } from '../page.ts';
import { BUGS, type DefaultNight, hasScenario, type ReleasedBug } from './bugs.ts';
import { formatPage, formatTable, type TrackRecord } from './page.ts';
import { runBug, type TrackedRun } from './run-bug.ts';
import { isSameStore, NIGHT_DESIGN, runNight, showsBug, type TrackedNight } from './run-night.ts';

const TRIES = 5;

/** The flags of `bench track-record`. */
interface TrackRecordOptions {
  readonly quick?: boolean | undefined;
  /** Ids or their beginnings, separated by commas. Default: all bugs. */
  readonly only?: string | undefined;
  /** The number of runs of each scenario on each release. */
  readonly seeds?: string | undefined;
  /** The number of default nights on each release that has a bug. */
  readonly nights?: string | undefined;
  /** How many runs or nights go on at the same time. */
  readonly jobs?: string | undefined;
  /** Nothing begins later than this. */
  readonly minutes?: string | undefined;
}

type Trial = () => Promise<TrackedRun | TrackedNight>;

/**
 * `npm run bench -- track-record`: looks for known bugs of other stores, five times in each way:
 * with a default night on a release that has the bug, and with its scenario on that release and on
 * one without it. That takes about eight hours. The page is written whenever nothing is running, so
 * the same command continues after an interruption. Runs of scenarios are replaced if the code has
 * changed since. Nights of one design add up, so `--nights` is their total. With `--quick`, it runs
 * each scenario once, and writes no page.
 */
export async function benchTrackRecord(
  root: string,
  folder: string,
  options: TrackRecordOptions,
): Promise<void> {
  const bugs = chooseBugs(options.only);
  const seeds = parseCount('seeds', options.seeds, options.quick ? 1 : TRIES);
  const nights = parseCount('nights', options.nights, options.quick ? 0 : TRIES);
  const jobs = Math.max(1, parseCount('jobs', options.jobs, 1));
  const untilMs = toDeadlineMs(options.minutes);
  if (Number.isNaN(untilMs)) throw new UsageError('--minutes takes a number.');
  for (const { program } of bugs.filter(hasScenario))
    if (program !== undefined) buildProgram(join(root, program));
  const publisher = options.quick ? null : await Publisher.begin(root);
  // Nights are kept, so that the cause of a find can be checked.
  const nightsFolder = join(root, 'results', 'track-record');
  if (nights > 0) mkdirSync(nightsFolder, { recursive: true });
  let record = readRecord(root);
  const isCurrent = (stamp: Stamp) => publisher?.isCurrent(stamp) === true;
  const done = {
    runs: record.runs.filter(isCurrent),
    nights: record.nights,
  };

  // The bugs take turns, so each has its share if the time is up.
  function* planTrials(): Generator<Trial> {
    for (let number = 1; number <= Math.max(nights, seeds); number++) {
      for (const wanted of number <= nights ? groupNights(bugs) : []) {
        if (done.nights.some((night) => isSameStore(night, wanted[0]) && night.number === number))
          continue;
        yield () => runNight(root, nightsFolder, wanted, number);
      }
      for (const bug of number <= seeds ? bugs.filter(hasScenario) : []) {
        const runs = done.runs.filter((run) => run.bug === bug.id && run.seed === number);
        for (const release of [bug.brokenRelease, bug.fixedRelease]) {
          if (runs.some((run) => run.release === release)) continue;
          yield () => runBug(root, join(folder, 'runs'), bug, release, number);
        }
      }
    }
  }

  const trials = planTrials();
  const results: (TrackedRun | TrackedNight)[] = [];
  let running = 0;
  const work = async () => {
    for (const trial of trials) {
      if (performance.now() >= untilMs) return;
      running++;
      const result = await trial();
      process.stdout.write(`${describeResult(result)}\n`);
      results.push(result);
      if (--running > 0 || publisher === null) continue;
      const stamp = await publisher.stamp();
      record = addResults(record, results.splice(0), { ...stamp, jobs }, isCurrent);
      await publisher.writePage(formatPage(record), stamp);
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));
  if (publisher !== null) process.stdout.write(`\n${formatTable(record)}\n`);
}

function parseCount(flag: string, text: string | undefined, usual: number): number {
  if (text === undefined) return usual;
  if (/^\d+$/.test(text)) return Number(text);
  throw new UsageError(`--${flag} takes a whole number.`);
}

function chooseBugs(only = ''): readonly ReleasedBug[] {
  const starts = only.split(',');
  const choose = (start: string) =>
    BUGS.find(({ id }) => id === start) ?? BUGS.filter(({ id }) => id.startsWith(start));
  const unknown = starts.find((start) => !BUGS.some(({ id }) => id.startsWith(start)));
  if (unknown === undefined) return [...new Set(starts.flatMap(choose))];
  throw new UsageError(
    `--only: no bug begins with '${unknown}'. Bugs: ${BUGS.map(({ id }) => id).join(', ')}`,
  );
}

/** Bugs of the same store share their nights, also those that were not asked for. */
function groupNights(bugs: readonly ReleasedBug[]): [DefaultNight, ...DefaultNight[]][] {
  const listNights = (some: readonly ReleasedBug[]) =>
    some.flatMap(({ night }) => (typeof night === 'string' ? [] : night));
  return listNights(bugs)
    .filter((night, i, all) => all.findIndex((other) => isSameStore(night, other)) === i)
    .map((night) => [night, ...listNights(BUGS).filter((other) => isSameStore(night, other))]);
}

/** Builds the program of a folder, under the name of the folder. */
function buildProgram(folder: string): void {
  const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm' };
  execFileSync('go', ['build', '-o', `${basename(folder)}.wasm`, '.'], { cwd: folder, env });
}

function describeResult(result: TrackedRun | TrackedNight): string {
  if ('bug' in result) {
    const time = result.foundS === null ? '' : ` after ${result.foundS} s`;
    return `${result.bug} in ${result.release}, seed ${result.seed}: ${result.verdict}${time}`;
  }
  const found = BUGS.flatMap(({ id, night }) => {
    if (typeof night === 'string' || !isSameStore(night, result)) return [];
    const first = result.violations.find((violation) => showsBug(night, violation));
    return `${id} ${first === undefined ? 'not found' : `after ${first.foundS} s`}`;
  });
  return `night ${result.number}: ${found.join(', ')}`;
}

function readRecord(root: string): TrackRecord {
  const file = join(root, 'results/benchmarks/track-record.json');
  const stored: Partial<TrackRecord> = existsSync(file)
    ? JSON.parse(readFileSync(file, 'utf8'))
    : {};
  const nights = (stored.nights ?? []).filter(({ design }) => design === NIGHT_DESIGN);
  return { runs: stored.runs ?? [], nights };
}

/**
 * A new run replaces those of its bug that other code has made. A new night replaces none, so that
 * no miss is hidden.
 */
export function addResults(
  { runs, nights }: TrackRecord,
  results: readonly (TrackedRun | TrackedNight)[],
  conditions: Stamp & { readonly jobs: number },
  isCurrent: (stamp: Stamp) => boolean,
): TrackRecord {
  const stamped = results.map((result) => ({ ...result, ...conditions }));
  const newRuns = stamped.filter((result) => 'bug' in result);
  const newNights = stamped.filter((result) => 'system' in result);
  return {
    runs: [
      ...runs.filter((run) => !newRuns.some(({ bug }) => bug === run.bug) || isCurrent(run)),
      ...newRuns,
    ],
    nights: [...nights, ...newNights],
  };
}
