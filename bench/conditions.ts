import { spawnSync } from 'node:child_process';
import { cpus } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { UsageError } from '../src/base/errors.ts';

/** Benchmarks write there, so that several can run in a row. */
const CODE = ['--', '.', ':!results/benchmarks'];
/** An idle Docker engine and an editor stay below this. */
const MAX_BUSY_CORES = 0.3;
/** What a benchmark has just stopped, such as containers, may be busy for a few more seconds. */
const MAX_LOOKS = 12;
const QUIET_LOOKS = 2;

/**
 * The commit that is checked out.
 *
 * @throws UsageError if there is none, or if files differ from it
 */
export function expectCleanTree(root: string): string {
  const commit = git(root, 'rev-parse', '--short', 'HEAD');
  const changes = git(root, 'status', '--porcelain', ...CODE);
  if (commit === null || changes === null) {
    throw new UsageError('Nothing is published: a page names its commit, and git knows none here.');
  }
  if (changes === '') return commit;
  throw new UsageError(
    `Nothing is published from a tree with changes. Commit them first:\n${changes}`,
  );
}

/** Whether the files are those of this commit, apart from the results of benchmarks. */
export function hasCodeOf(root: string, commit: string): boolean {
  return git(root, 'diff', '--quiet', commit, ...CODE) !== null;
}

/**
 * Must be called while the benchmark itself does nothing, so that all load is that of others.
 *
 * @throws UsageError if other programs keep the processor busy
 */
export async function expectQuietMachine(
  measure: () => Promise<number> = measureBusyCores,
): Promise<void> {
  let quiet = 0;
  let most = 0;
  for (let look = 0; look < MAX_LOOKS; look++) {
    const cores = await measure();
    most = Math.max(most, cores);
    quiet = cores <= MAX_BUSY_CORES ? quiet + 1 : 0;
    if (quiet === QUIET_LOOKS) return;
  }
  throw new UsageError(
    `Nothing is published from a busy machine: other programs use up to ${most.toFixed(1)} cores, and the limit is ${MAX_BUSY_CORES}. Stop them, or try later.`,
  );
}

/**
 * How many cores other processes use during the next second. The load average would lag by a
 * minute.
 */
async function measureBusyCores(): Promise<number> {
  const busyMs = () => {
    const all = cpus().reduce(
      (sum, { times }) => sum + times.user + times.nice + times.sys + times.irq,
      0,
    );
    const { user, system } = process.cpuUsage();
    return all - (user + system) / 1_000;
  };
  const before = busyMs();
  const startMs = performance.now();
  await setTimeout(1_000);
  return (busyMs() - before) / (performance.now() - startMs);
}

/** @returns null if git fails */
function git(root: string, ...args: readonly string[]): string | null {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trimEnd() : null;
}
