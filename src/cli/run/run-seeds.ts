import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { forFile, forReader } from '../../base/command-line.ts';
import { getTraits } from '../../contract/runtime.ts';
import { type PlannedRun, planRun } from '../../run/plan/plan.ts';
import { RUN_FILES, readDiagnosis } from '../../run/records/folder.ts';
import { type RunAttempt, requireStarted } from '../../run/run.ts';
import { unpackError } from '../../run/simulate/sent-error.ts';
import { Series, type StopFlag } from '../../run/simulate/series.ts';
import type { Workers } from '../../run/simulate/simulator-pool.ts';
import { recordSeed } from '../../seed-task.ts';
import { commandOf, readRunOptions } from '../options.ts';
import { chooseExitCode, EXIT_CODES } from '../process/exit-codes.ts';
import { Interrupt } from '../process/interrupt.ts';
import { print } from '../terminal/print.ts';
import { type SeriesProgress, seriesProgress } from '../terminal/progress.ts';
import { blindLines } from '../terminal/verdict-lines.ts';
import type { RunArguments } from './arguments.ts';
import {
  canShrink,
  describeTested,
  printJsonOf,
  printRecognition,
  shrinkOnce,
} from './finished-run.ts';
import {
  describeRules,
  describeSituations,
  formatSeedTotals,
  groupFailures,
  printSeed,
  type SeedResult,
  summarizeScenario,
} from './output.ts';
import { prepareTarget } from './prepare-target.ts';
import { describeSource, nameStore, recordChoice, type TestedStore } from './target.ts';

/**
 * Runs consecutive seeds, prints their results in order, and sets the exit code.
 *
 * @returns the report of the first run with the most serious verdict
 * @throws UsageError if the options do not fit the store, or it does not start
 */
export async function runSeeds(args: RunArguments, seeds: SeedRange): Promise<string | undefined> {
  const { results, isInterrupted } = await new SeedRunner(
    args,
    await prepareTarget(args, seeds.firstSeed),
    seeds,
  ).run();
  if (!args.json && results.length > 0) printTotals(args, results);
  const verdicts = results.map(({ outcome }) => outcome.verdict.verdict);
  // A signal between two runs interrupts neither, but the seeds that are left have not passed.
  const isCutShort = isInterrupted && results.length < seeds.count;
  process.exitCode = chooseExitCode(isCutShort ? [...verdicts, 'inconclusive'] : verdicts);
  const worst = chooseExitCode(verdicts);
  return results.find(({ outcome }) => EXIT_CODES[outcome.verdict.verdict] === worst)?.report;
}

/** Which seeds to run, and how many at a time in the simulator. */
interface SeedRange {
  readonly firstSeed: number;
  readonly count: number;
  readonly jobs: number;
}

/** Makes the runs of `--seeds`: prints each, shrinks the first failure, and reacts to Ctrl-C. */
class SeedRunner {
  readonly #args: RunArguments;
  readonly #target: TestedStore;
  readonly #seeds: SeedRange;
  /** Its result is null if a run was stopped before it began. */
  readonly #series: Series<RunAttempt | null>;
  readonly #progress: SeriesProgress | null;
  readonly #printedLimits = new Set<string>();
  #hasDiagnosed = false;
  #interrupt: Interrupt;

  constructor(args: RunArguments, target: TestedStore, seeds: SeedRange) {
    this.#args = args;
    this.#target = target;
    this.#seeds = seeds;
    const store = nameStore(args, target.system);
    this.#progress =
      args.quiet || args.json ? null : seriesProgress(store, seeds.count, process.stderr);
    this.#series = new Series({
      ...seeds,
      jobs: getTraits(target.system).runsInWorker ? seeds.jobs : 1,
      run: (seed, stop, workers) => this.#attempt(seed, stop, workers),
      onProgress: (ended) => this.#progress?.show(ended),
      discard: (attempt) => attempt && rmSync(attempt.folder, { recursive: true, force: true }),
    });
    this.#interrupt = this.#watchSignals();
  }

  async run(): Promise<{ results: readonly SeedResult[]; isInterrupted: boolean }> {
    try {
      this.#printHeader();
      return { results: await this.#collect(), isInterrupted: this.#interrupt.stop.stopped };
    } finally {
      this.#progress?.clear();
      this.#interrupt.release();
    }
  }

  async #collect(): Promise<readonly SeedResult[]> {
    const args = this.#args;
    // Scripts rely on one result for each seed.
    const stopsAtViolation = args['stop-on-violation'] && !args.quiet && !args.json;
    const results: SeedResult[] = [];
    let hasShrunk = false;
    for await (const attempt of this.#series) {
      if (attempt === null) continue;
      const outcome = requireStarted(attempt);
      const report = join(outcome.folder, RUN_FILES.report);
      const result = { seed: outcome.run.config.seed, outcome, report };
      results.push(result);
      this.#print(result);
      if (outcome.verdict.verdict !== 'violation') continue;
      if (stopsAtViolation) this.#series.stop();
      // Those that come later often have the same cause.
      if (!hasShrunk) hasShrunk = await this.#shrink(result);
      if (stopsAtViolation) break;
    }
    return results;
  }

  async #attempt(
    seed: number,
    stop: StopFlag,
    workers: Workers | null,
  ): Promise<RunAttempt | null> {
    const args = this.#args;
    const { system, ...options } = readRunOptions(args, seed, this.#target);
    const records = {
      results: args.results,
      command: commandOf(forFile, args, seed),
      store: recordChoice(args, forFile.path),
      startedAt: new Date(),
    };
    const task = { source: describeSource(args), options, stop, records };
    if (workers === null) {
      return await recordSeed(task, system, (cluster) => this.#interrupt.watch(cluster));
    }
    const sent = await workers.run<RunAttempt | null>(task, { name: 'recordForSeries' });
    return sent && { ...sent, refusal: unpackError(sent.refusal) as RunAttempt['refusal'] };
  }

  /** Returns false if this failure is not one to shrink. */
  async #shrink(result: SeedResult): Promise<boolean> {
    const done = { ...result, planned: this.#plan(result.seed), isInterrupted: false };
    if (!canShrink(this.#args, done)) return false;
    // The limit of the search counts the CPU time of all threads.
    await this.#series.waitUntilIdle();
    if (this.#interrupt.stop.stopped) return false;
    // Meanwhile, Ctrl-C ends only the search.
    this.#interrupt.release();
    await shrinkOnce(this.#args, done);
    this.#interrupt = this.#watchSignals();
    return true;
  }

  #plan(seed: number): PlannedRun {
    return planRun(readRunOptions(this.#args, seed, this.#target));
  }

  #watchSignals(): Interrupt {
    const stop = () => {
      this.#progress?.clear();
      this.#series.stop();
    };
    return new Interrupt(stop);
  }

  #printHeader(): void {
    const { firstSeed, count } = this.#seeds;
    // This refuses wrong options before anything is printed or started.
    const planned = this.#plan(firstSeed);
    if (this.#args.json) return;
    const store = describeTested(this.#args, planned);
    print(`Testing ${store}, with seeds ${firstSeed} to ${firstSeed + count - 1}`);
    printRecognition(planned);
  }

  #print(result: SeedResult): void {
    const { seed, outcome, report } = result;
    if (this.#args.json)
      return printJsonOf(outcome, report, commandOf(forReader, this.#args, seed));
    this.#progress?.clear();
    // The report of each later failure has its own diagnosis.
    const diagnosis = this.#hasDiagnosed || this.#args.quiet ? null : readDiagnosis(outcome.folder);
    this.#hasDiagnosed ||= diagnosis !== null;
    printSeed(result, diagnosis);
    for (const limit of outcome.verdict.invariants?.limits ?? []) {
      if (!this.#printedLimits.has(limit)) print(`  unchecked   ${limit}`);
      this.#printedLimits.add(limit);
    }
  }
}

function printTotals({ scenario }: RunArguments, results: readonly SeedResult[]): void {
  print(scenario === undefined ? formatSeedTotals(results) : summarizeScenario(results));
  const all = results.map(({ outcome }) => outcome.verdict);
  const evidence = [...describeSituations(results), ...describeRules(all), ...blindLines(all)];
  for (const line of [...groupFailures(results), ...evidence]) print(line);
}
