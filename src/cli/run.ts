import { join } from 'node:path';
import type { CommandModule } from 'yargs';
import { plural } from '../../checker/plural.ts';
import { forFile, forReader } from '../base/command-line.ts';
import { checkCount } from '../base/count.ts';
import { formatSeconds } from '../base/time.ts';
import { expectedIn } from '../report/sections/expected-violation.ts';
import { writeReport } from '../report/write.ts';
import { describeLatencies, describeMessages } from '../run/findings/propagation-wording.ts';
import { describeRefusals } from '../run/findings/wording.ts';
import { type PlannedRun, planRun } from '../run/plan/plan.ts';
import { RUN_FILES } from '../run/records/folder.ts';
import { describeLogs, executeRun, type RunOutcome } from '../run/run.ts';
import {
  type CommonArguments,
  commandOf,
  readRunOptions,
  seedOf,
  withCommonOptions,
} from './options.ts';
import { chooseExitCode, EXIT_CODES } from './process/exit-codes.ts';
import { Interrupt } from './process/interrupt.ts';
import {
  describePlan,
  describeRemarks,
  describeRules,
  describeSituations,
  formatSeedTotals,
  groupFailures,
  printSeed,
  type SeedResult,
  summarizeScenario,
} from './run/output.ts';
import { shrinkFailure } from './run/shrink-failure.ts';
import {
  chooseTarget,
  describeLocalStore,
  TARGET_OPTIONS,
  type TargetArguments,
  type TestedStore,
  targetWords,
  withLocalStore,
} from './run/target.ts';
import { print, printJson, printLine, tell } from './terminal/print.ts';
import { progressView } from './terminal/progress.ts';
import { blindLines, verdictLines } from './terminal/verdict-lines.ts';
import { type Flags, introduce } from './usage/help.ts';

const OPTIONS = {
  seeds: {
    type: 'number',
    default: 1,
    describe: 'How many runs to make, with consecutive seeds from --seed on',
  },
  shrink: {
    type: 'boolean',
    default: true,
    describe:
      'After a violation in the simulator, look for the simplest run that fails in the same way; --no-shrink does not',
  },
  'default-faults': {
    type: 'string',
    describe:
      'Like --faults, but only for the bundled store, and --faults or --scenario replaces it. npm start passes it',
  },
} as const;

type RunArguments = CommonArguments & TargetArguments & Flags<typeof OPTIONS>;

export const runCommand: CommandModule<object, RunArguments> = {
  builder: (yargs) =>
    withCommonOptions(
      introduce(yargs, {
        usage: 'run [options]',
        about:
          'Start a cluster, inject faults while clients use it, and check that all answers are linearizable. Without --node or --system, this tests the store of the nearest splitbrain.yaml in your project, or else the bundled one.',
        example: ['run', '--faults', 'crash,skew'],
      }),
      { ...TARGET_OPTIONS, ...OPTIONS },
    ),
  handler: async (given) => {
    const args = withDefaultFaults(await withLocalStore(given));
    const seed = seedOf(args);
    const count = checkCount('--seeds', args.seeds, 1, MAX_SEEDS);
    if (args.system !== given.system && !args.json) tell(describeLocalStore(args.system));
    if (count > 1) return await runSeeds(args, seed, count);
    const done = await runOnce(args, await chooseTarget(args), seed, args.quiet || args.json);
    const { outcome, report } = done;
    const repeat = commandOf(forReader, args, seed);
    if (args.json) printJsonOf(outcome, report, repeat);
    else printOutcome(done, args.quiet, repeat);
    if (canShrink(args, done)) await shrinkOnce(args, done);
    process.exitCode = EXIT_CODES[outcome.verdict.verdict];
  },
};

const MAX_SEEDS = 10_000;

/** A script cannot pass `--faults`, because a scenario or another store after it may not allow them. */
function withDefaultFaults(args: RunArguments): RunArguments {
  const { faults, scenario, system, node } = args;
  const isChosen = [faults, scenario, system, node].some((flag) => flag !== undefined);
  return isChosen ? args : { ...args, faults: args['default-faults'] };
}

async function runSeeds(args: RunArguments, first: number, count: number): Promise<void> {
  const results: SeedResult[] = [];
  const limits = new Set<string>();
  let hasShrunk = false;
  // Scripts rely on one result for each seed.
  const stopsAtViolation = args['stop-on-violation'] && !args.quiet && !args.json;
  // Loading a program compiles it and tries it out, so all seeds share that.
  const program = args.node === undefined ? null : await chooseTarget(args);
  // A signal between two seeds must also lead to the totals.
  let interrupt: Interrupt | undefined;
  for (let seed = first; seed < first + count; seed++) {
    const target = program ?? (await chooseTarget(args));
    interrupt ??= new Interrupt(() => {});
    const done = await runOnce(args, target, seed, true, interrupt);
    const result = { seed, ...done };
    results.push(result);
    if (args.json) printJsonOf(result.outcome, result.report, commandOf(forReader, args, seed));
    else {
      if (seed === first) printRecognition(done.planned);
      printSeed(result);
      for (const limit of done.outcome.verdict.invariants?.limits ?? []) {
        if (!limits.has(limit)) print(`  unchecked   ${limit}`);
        limits.add(limit);
      }
    }
    // Those that come later often have the same cause.
    if (!hasShrunk && canShrink(args, done)) {
      interrupt.release();
      interrupt = undefined;
      await shrinkOnce(args, done);
      hasShrunk = true;
    }
    const isViolation = done.outcome.verdict.verdict === 'violation';
    if (done.isInterrupted || (isViolation && stopsAtViolation)) break;
  }
  interrupt?.release();
  if (!args.json) {
    print(args.scenario === undefined ? formatSeedTotals(results) : summarizeScenario(results));
    const all = results.map(({ outcome }) => outcome.verdict);
    const evidence = [...describeSituations(results), ...describeRules(all), ...blindLines(all)];
    for (const line of [...groupFailures(results), ...evidence]) print(line);
  }
  const verdicts = results.map(({ outcome }) => outcome.verdict.verdict);
  process.exitCode = chooseExitCode(verdicts);
}

/** A run that has its verdict and its page. */
interface FinishedRun {
  readonly planned: PlannedRun;
  readonly outcome: RunOutcome;
  readonly report: string;
  /** Whether the user stopped it. */
  readonly isInterrupted: boolean;
}

/** Whether a run failed, unexpectedly, where it can be repeated exactly. */
function canShrink({ shrink, quiet, json }: RunArguments, done: FinishedRun): boolean {
  const { planned, outcome, isInterrupted } = done;
  const { run, verdict } = outcome;
  const isFailure = verdict.verdict === 'violation' && expectedIn(run, verdict) === undefined;
  const isWanted = shrink && !quiet && !json && !isInterrupted && verdict.ending.how !== 'failed';
  return isWanted && isFailure && planned.system.makeClusterInMemory !== undefined;
}

async function shrinkOnce(args: RunArguments, { planned, outcome }: FinishedRun): Promise<void> {
  const { folder, verdict } = outcome;
  const target = targetWords(args, forFile.path);
  await shrinkFailure({ folder, plan: planned, verdict, target, startedAt: new Date() });
}

async function runOnce(
  args: RunArguments,
  chosen: TestedStore,
  seed: number,
  isSilent: boolean,
  seriesInterrupt?: Interrupt,
): Promise<FinishedRun> {
  const planned = planRun(readRunOptions(args, seed, chosen));
  const { system } = planned;
  const view = progressView(isSilent, process.stderr);
  const interrupt = seriesInterrupt ?? new Interrupt(() => view.end());
  const isBundled = args.system === undefined && args.node === undefined;
  const store = isBundled ? 'the bundled store' : system.name;
  if (!isSilent) {
    for (const line of describePlan(planned.config, store)) print(line);
    printRecognition(planned);
    const isDrawn = args.faults === undefined && args.scenario === undefined;
    for (const line of describeRemarks(planned, isDrawn)) print(line);
  }
  const running = executeRun({
    ...planned,
    results: args.results,
    command: commandOf(forFile, args, seed),
    target: targetWords(args, forFile.path),
    startedAt: new Date(),
    stop: interrupt.stop,
    onProgress: (progress) => view.show(progress),
    onDelay: (reason) => {
      if (!isSilent) tell(`  start       ${reason} ...`);
    },
    onCluster: (started) => interrupt.watch(started),
    onViolation: (foundNs) => {
      if (isSilent) return;
      view.end();
      tell(violationText(foundNs));
    },
  });
  // The view would keep the process alive, also after a failure.
  const outcome = await running.finally(() => view.end());
  const report = await writeReport(outcome.folder);
  if (interrupt !== seriesInterrupt) interrupt.release();
  return { planned, outcome, report, isInterrupted: interrupt.stop.stopped };
}

function violationText(foundNs: number): string {
  const foundAt = formatSeconds(foundNs, 1);
  return `Found a violation at ${foundAt}. Healing the faults and checking the whole history.`;
}

function printJsonOf({ folder, run, verdict }: RunOutcome, report: string, command: string): void {
  const history = join(folder, RUN_FILES.history);
  const { leaders, clocks, ...rest } = verdict;
  const { seed } = run.config;
  printJson({ ...rest, seed, folder, history, report, command });
}

/** A verdict must not rest on a guess that the user has not seen. */
function printRecognition({ system }: PlannedRun): void {
  if (system.raft !== undefined) print(`  Raft        ${system.raft}`);
}

function printOutcome(done: FinishedRun, isQuiet: boolean, repeat: string): void {
  const { planned, outcome, report } = done;
  const { run, verdict } = outcome;
  for (const line of verdictLines(verdict)) print(line);
  const logs = verdict.phases.length === 0 ? describeLogs(outcome.folder) : null;
  if (logs !== null) printLine(`  start       ${logs}`);
  if (isQuiet && (verdict.invariants?.findings.length ?? 0) > 0) printRecognition(planned);
  const expected = expectedIn(run, verdict);
  if (expected !== undefined) print(`  expected    because the run used ${expected.option}`);
  if (verdict.refusals !== undefined) print(`  simulator   ${describeRefusals(verdict.refusals)}`);
  if (!isQuiet) {
    const { ok, fail, info } = verdict.operations;
    const effective = verdict.faults.filter((fault) => fault.hadEffect).length;
    const skipped = verdict.faults.filter((fault) => fault.state === 'skipped').length;
    if (verdict.stream !== undefined) print(`  live check  ${verdict.stream.detail}`);
    print(`  operations  ${ok} ok, ${fail} fail, ${info} info`);
    if (verdict.propagation !== undefined) {
      print(`  messages    ${describeMessages(verdict.propagation)}`);
      print(`  latency     ${describeLatencies(verdict.propagation)}`);
    }
    if (verdict.rateShortfall !== null) print(`  rate        ${verdict.rateShortfall}`);
    print(
      `  faults      ${verdict.faults.length - skipped} done, ${effective} had an effect${skipped === 0 ? '' : `, ${skipped} skipped`}`,
    );
    const { total: rounds, happened, problem } = verdict.rounds;
    if (rounds > 1) print(`  scenario    happened in ${happened} of ${rounds} rounds`);
    if (happened > 0 && problem !== undefined)
      print(`              most common problem: ${problem}`);
    if (verdict.leaderChanges !== null) {
      const { total, duringFaults } = verdict.leaderChanges;
      print(
        `  leader      seen to change ${plural(total, 'time')}, ${duringFaults} of them during faults`,
      );
    }
    for (const line of describeRules([verdict])) print(line);
    printLine(`  repeat      ${repeat}`);
  }
  printLine(`  report      ${forReader.path(report)}`);
}
