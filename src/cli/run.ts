import { join } from 'node:path';
import type { CommandModule } from 'yargs';
import { plural } from '../../checker/plural.ts';
import { forFile, forReader } from '../base/command-line.ts';
import { checkCount } from '../base/count.ts';
import { getMachine } from '../base/machine.ts';
import { formatSeconds } from '../base/time.ts';
import { formatChoice } from '../contract/store-choice.ts';
import { expectedIn } from '../report/sections/expected-violation.ts';
import { writeReport } from '../report/write.ts';
import { describeLatencies, describeMessages } from '../run/findings/propagation-wording.ts';
import { describeRefusals } from '../run/findings/wording.ts';
import { planRun } from '../run/plan/plan.ts';
import { RUN_FILES, readDiagnosis } from '../run/records/folder.ts';
import { describeLogs, executeRun } from '../run/run.ts';
import { chooseJobs } from '../run/simulate/jobs.ts';
import { commandOf, readRunOptions, seedOf, withCommonOptions } from './options.ts';
import { EXIT_CODES } from './process/exit-codes.ts';
import { Interrupt } from './process/interrupt.ts';
import { openPage } from './process/open-page.ts';
import { OPTIONS, type RunArguments } from './run/arguments.ts';
import {
  canShrink,
  describeTested,
  type FinishedRun,
  printJsonOf,
  printRecognition,
  shrinkOnce,
} from './run/finished-run.ts';
import {
  describePlan,
  describeRemarks,
  describeRounds,
  describeRules,
  stepLines,
} from './run/output.ts';
import { prepareTarget } from './run/prepare-target.ts';
import { runSeeds } from './run/run-seeds.ts';
import {
  describeLocalStore,
  nameStore,
  recordChoice,
  TARGET_OPTIONS,
  type TestedStore,
  withLocalStore,
} from './run/target.ts';
import { print, printLine, tell } from './terminal/print.ts';
import { progressView } from './terminal/progress.ts';
import { verdictLines } from './terminal/verdict-lines.ts';
import { introduce } from './usage/help.ts';

export const runCommand: CommandModule<object, RunArguments> = {
  builder: (yargs) =>
    withCommonOptions(
      introduce(yargs, {
        usage: 'run [options]',
        about:
          'Start a cluster, inject faults while clients use it, and check that all answers are linearizable. Without --node or --system, this tests the store described by the nearest splitbrain.yaml in your project, or the bundled store if there is none.',
        example: ['run', '--faults', 'crash,skew'],
      }),
      { ...TARGET_OPTIONS, ...OPTIONS },
    ),
  handler: async (given) => {
    const args = withDefaultFaults(await withLocalStore(given));
    const seed = seedOf(args);
    const count = checkCount('--seeds', args.seeds, 1, MAX_SEEDS);
    const jobs = chooseJobs('--jobs', args.jobs);
    if (args.system !== given.system && !args.json) tell(describeLocalStore(args.system));
    const report =
      count > 1
        ? await runSeeds(args, { firstSeed: seed, count, jobs })
        : (await runSeed(args, seed)).report;
    if (args.open && report !== undefined) await openPage(report);
  },
};

const MAX_SEEDS = 10_000;

/**
 * A script cannot pass `--faults`, because a scenario or another store after it may not allow them.
 */
function withDefaultFaults(args: RunArguments): RunArguments {
  const { faults, scenario, system, node } = args;
  const isChosen = [faults, scenario, system, node].some((flag) => flag !== undefined);
  return isChosen ? args : { ...args, faults: args['default-faults'] };
}

/** Makes a single run, prints its result and sets the exit code. */
export async function runSeed(args: RunArguments, seed: number): Promise<FinishedRun> {
  const done = await runOnce(args, await prepareTarget(args, seed), seed, args.quiet || args.json);
  const { outcome, report } = done;
  const repeat = commandOf(forReader, args, seed);
  if (args.json) printJsonOf(outcome, report, repeat);
  else printOutcome(args, done, repeat);
  if (canShrink(args, done)) await shrinkOnce(args, done);
  process.exitCode = EXIT_CODES[outcome.verdict.verdict];
  return done;
}

async function runOnce(
  args: RunArguments,
  chosen: TestedStore,
  seed: number,
  isSilent: boolean,
): Promise<FinishedRun> {
  const planned = planRun(readRunOptions(args, seed, chosen));
  const { system } = planned;
  const view = progressView(isSilent, process.stderr, planned.config.cluster === 'sim');
  const interrupt = new Interrupt(() => view.end());
  if (!isSilent) {
    for (const line of describePlan(planned.config, nameStore(args, system))) print(line);
    printRecognition(planned);
    const isDrawn = args.faults === undefined && args.scenario === undefined;
    for (const line of describeRemarks(planned, isDrawn)) print(line);
  }
  const running = executeRun({
    ...planned,
    results: args.results,
    command: commandOf(forFile, args, seed),
    store: recordChoice(args, forFile.path),
    startedAt: getMachine(system).readDate(),
    stop: interrupt.stop,
    writePage: writeReport,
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
  const report = join(outcome.folder, RUN_FILES.report);
  interrupt.release();
  return { planned, outcome, report, isInterrupted: interrupt.stop.stopped };
}

function violationText(foundNs: number): string {
  const foundAt = formatSeconds(foundNs, 1);
  return `Found a violation at ${foundAt}. Healing the faults and checking the whole history.`;
}

function printOutcome(args: RunArguments, done: FinishedRun, repeat: string): void {
  const { quiet: isQuiet } = args;
  const { planned, outcome, report } = done;
  const { run, verdict } = outcome;
  for (const line of verdictLines(verdict, readDiagnosis(outcome.folder))) print(line);
  const logs = verdict.phases.length === 0 ? describeLogs(outcome.folder) : null;
  if (logs !== null) printLine(`  start       ${logs}`);
  if (isQuiet && (verdict.invariants?.findings.length ?? 0) > 0) printRecognition(planned);
  const expected = expectedIn(run, verdict);
  if (verdict.refusals !== undefined) print(`  simulator   ${describeRefusals(verdict.refusals)}`);
  if (isQuiet) print(`  store       ${describeTested(args, planned)}`);
  else {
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
    const { total: rounds, happened, blind = 0, problem } = verdict.rounds;
    if (rounds > 1) print(`  scenario    ${describeRounds(verdict.rounds)}`);
    if (happened + blind > 0 && problem !== undefined)
      print(`              most common problem: ${problem}`);
    for (const line of stepLines(verdict)) printLine(line);
    if (verdict.leaderChanges !== null) {
      const { total, duringFaults } = verdict.leaderChanges;
      print(`  leader      ${plural(total, 'change')} observed, ${duringFaults} during faults`);
    }
    for (const line of describeRules([verdict])) print(line);
    printLine(`  repeat      ${repeat}`);
    if (verdict.findings?.[0]?.kind === 'fast clock') {
      const scenario = forReader.path(join(outcome.folder, RUN_FILES.scenario));
      const words = [
        ...formatChoice(recordChoice(args, forReader.path)),
        '--scenario',
        scenario,
        '--speed',
        '1',
      ];
      printLine(`  at speed 1  ${forReader.command('run', ...words)}`);
    } else if (
      verdict.verdict === 'violation' &&
      verdict.sites !== undefined &&
      expected === undefined
    ) {
      printLine(`  shrink      ${forReader.command('shrink', forReader.path(outcome.folder))}`);
    }
  }
  printLine(`  report      ${forReader.path(report)}`);
}
