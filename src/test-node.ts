import { forFile } from './base/command-line.ts';
import { checkCount } from './base/count.ts';
import { UsageError } from './base/errors.ts';
import { formatFlags, RUN_OPTIONS, toFlags } from './contract/run-options.ts';
import { writeReport } from './report/write.ts';
import { formatAccount, formatHeadline } from './run/findings/diagnosis.ts';
import { type PlannedRun, planRun, type RunOptions } from './run/plan/plan.ts';
import { readDiagnosis } from './run/records/folder.ts';
import { executeRun } from './run/run.ts';
import { chooseJobs } from './run/simulate/jobs.ts';
import { Series } from './run/simulate/series.ts';
import { logSeries } from './run/simulate/series-log.ts';
import { judgeSeed, type SeedVerdict } from './seed-task.ts';

/**
 * What `testNode` tests, and how. Options that are left out are the same as in `splitbrain run`.
 */
export interface TestNodeOptions
  extends Pick<RunOptions, 'nodes' | 'workload' | 'durationMs' | 'rate' | 'faults'> {
  /** A `.ts`, `.js` or `.wasm` file with its arguments, as for `--node`. */
  readonly node: string;
  /** How many seeds to run. Default: 10. */
  readonly seeds?: number;
  /** The first seed. Default: 1. */
  readonly seed?: number;
  /**
   * How many seeds run at the same time. Default: one for each core, as far as the memory allows.
   */
  readonly jobs?: number;
  /** Turns off the line of progress that a long test prints now and then on standard error. */
  readonly quiet?: boolean;
  /** The name of a bundled scenario, or the path of a file. */
  readonly scenario?: string;
  /** The folder in which a failed run creates its own folder. Default: `results`. */
  readonly results?: string;
}

const SEEDS = 10;
const MAX_SEEDS = 1_000_000;

/**
 * Runs a program in the simulator, with many seeds on all cores. Call it in a test of any test
 * runner. The result does not depend on `jobs`. Only a failed run leaves files.
 *
 * @returns how many runs were valid, and how many were too weak to prove anything
 * @throws Error with the seed, the verdict and the path of the report: at the first violation or
 *   error, or if most runs were inconclusive
 * @throws UsageError if an option is wrong, or the program does not start in the simulator
 */
export async function testNode(
  options: TestNodeOptions,
): Promise<{ readonly valid: number; readonly inconclusive: number }> {
  const {
    node,
    nodes,
    seeds = SEEDS,
    seed: firstSeed = 1,
    jobs,
    quiet,
    results: _,
    ...runOptions
  } = options;
  checkCount('seeds', seeds, 1, MAX_SEEDS);
  if (typeof node !== 'string') {
    throw new UsageError("testNode needs the program to test, such as { node: 'raft.ts' }.");
  }
  // Users of the other exports do not need this code.
  const { loadProgram } = await import('./user-stores/programs/index.ts');
  const system = await loadProgram(node, nodes, options.workload);
  if (system.makeClusterInMemory === undefined) {
    throw new UsageError(
      `'${node}' runs as processes, but testNode needs the simulator. Name only the file, such as 'raft.js'.`,
    );
  }
  const log = quiet ? null : logSeries(system.name, seeds, process.stderr);
  const source = { definition: null, node, program: { nodes, workload: options.workload } };
  const series = new Series({
    firstSeed,
    count: seeds,
    jobs: chooseJobs('jobs', jobs),
    run: async (seed, stop, workers) => {
      const task = { source, options: { ...runOptions, seed }, stop };
      const running = workers?.run<SeedVerdict>(task, { name: 'judgeForSeries' });
      return { seed, verdict: await (running ?? judgeSeed(task, system)) };
    },
    onProgress: (ended) => log?.(ended),
  });
  let inconclusive = 0;
  for await (const { seed, verdict } of series) {
    if (verdict === 'valid') continue;
    if (verdict === 'inconclusive' && ++inconclusive <= seeds / 2) continue;
    series.stop();
    const plan = planRun({ ...runOptions, seed, system });
    const preface = verdict === 'inconclusive' ? 'Most runs prove nothing, such as ' : '';
    throw new Error(`${preface}${await reportFailure(plan, options)}`);
  }
  return { valid: seeds - inconclusive, inconclusive };
}

/** Repeats a run to get its records, and says where they are. */
async function reportFailure(plan: PlannedRun, options: TestNodeOptions): Promise<string> {
  const { node, results = 'results' } = options;
  const { seed } = plan.config;
  const flags = formatFlags(RUN_OPTIONS, toFlags(RUN_OPTIONS, { ...options, seed: undefined }));
  const command = forFile.command('run', '--seed', String(seed), '--node', node, ...flags);
  const { folder, verdict } = await executeRun({
    ...plan,
    results,
    command,
    store: { node },
    startedAt: new Date(),
    stop: { stopped: false },
    onProgress: () => {},
  });
  const report = await writeReport(folder);
  const diagnosis = readDiagnosis(folder);
  const lines = [
    ...(diagnosis ? formatAccount(diagnosis) : []),
    `repeat      ${command}`,
    `report      ${report}`,
  ];
  const sentence = diagnosis ? `violation: ${formatHeadline(diagnosis)}` : verdict.sentence;
  return [`seed ${seed}: ${sentence}`, ...lines].join('\n  ');
}
