import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { writePage } from '../page.ts';
import { BUGS } from './bugs.ts';
import { bodyOf } from './page.ts';
import { runBug, type TrackedRun } from './run-bug.ts';

const SEEDS = 10;

/**
 * `npm run bench -- track-record [--quick] [--only etcd#20418]`: looks for known bugs in releases of other stores that have them,
 * and in releases that do not, with up to ten seeds each. Takes about an hour, and writes its page after
 * each run. Runs that are in `results/benchmarks/track-record.json` are not repeated: delete it to measure again.
 * With `--quick`, it makes one run of each release and writes no page.
 */
export async function benchTrackRecord(
  root: string,
  folder: string,
  { isQuick, only }: { readonly isQuick: boolean; readonly only?: string | undefined },
): Promise<void> {
  const bugs = BUGS.filter(({ id }) => only === undefined || id.startsWith(only));
  const runs = isQuick ? [] : [...earlierRuns(root)];
  for (const { program } of bugs) if (program !== undefined) buildProgram(join(root, program));
  for (let seed = 1; seed <= (isQuick ? 1 : SEEDS); seed++) {
    for (const bug of bugs.filter(({ seeds = SEEDS }) => seed <= seeds)) {
      for (const release of [bug.brokenRelease, bug.fixedRelease]) {
        const isDone = (run: TrackedRun) =>
          run.bug === bug.id && run.release === release && run.seed === seed;
        if (runs.some(isDone)) continue;
        const run = await runBug(root, join(folder, 'runs'), bug, release, seed);
        runs.push(run);
        const time = run.foundS === null ? '' : ` after ${run.foundS} s`;
        process.stdout.write(`${bug.id} in ${release}, seed ${seed}: ${run.verdict}${time}\n`);
        if (!isQuick) publish(root, runs);
      }
    }
  }
  process.stdout.write(`\n${bodyOf(runs)}\n`);
}

/** Builds the program of a folder, under the name of the folder. */
function buildProgram(folder: string): void {
  const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm' };
  execFileSync('go', ['build', '-o', `${basename(folder)}.wasm`, '.'], { cwd: folder, env });
}

function earlierRuns(root: string): readonly TrackedRun[] {
  const file = join(root, 'results/benchmarks/track-record.json');
  if (!existsSync(file)) return [];
  return (JSON.parse(readFileSync(file, 'utf8')) as { readonly runs: readonly TrackedRun[] }).runs;
}

function publish(root: string, runs: readonly TrackedRun[]): void {
  writePage(root, {
    name: 'track-record',
    title: 'Known bugs that splitbrain finds',
    command: 'npm run bench -- track-record',
    other:
      'unmodified releases, etcd and PostgreSQL in containers behind Toxiproxy 2.12.0, hashicorp/raft in the simulator',
    intro: `Each bug has a scenario, a file
that says step by step what happens to the store. It runs on a release that has the bug, and on one in which it is
fixed; if there is none, on the same release without what the bug needs. A run lasts at most as long as the scenario says, and ends when a violation is found.`,
    body: bodyOf(runs),
    data: { runs },
  });
}
