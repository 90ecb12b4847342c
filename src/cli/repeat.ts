import { dirname, join } from 'node:path';
import type { CommandModule } from 'yargs';
import { parseDurationMs } from '../base/duration.ts';
import { messageOf, UsageError } from '../base/errors.ts';
import { getTraits } from '../contract/runtime.ts';
import { judgeBug } from '../nightly/bugs/fix.ts';
import { addRepeats, readNightFolder } from '../nightly/night-folder.ts';
import { updatePage } from '../nightly/pages/update-page.ts';
import { type RepeatOutcome, repeatFailure } from '../nightly/repeat/repeat.ts';
import { onlyThisVersion } from '../nightly/repeat/subject.ts';
import { fitMachine } from '../run/plan/fit-machine.ts';
import { planRun } from '../run/plan/plan.ts';
import { makeFolders, RUN_FILES, readRunFile } from '../run/records/folder.ts';
import { countClusters, NIGHTLY_OPTIONS, readJobs } from './nightly/options.ts';
import { repeatCommand as formatRunCommand, STORE_FLAGS } from './nightly/store.ts';
import { Interrupt } from './process/interrupt.ts';
import { openPage } from './process/open-page.ts';
import { debugRun, requireDebuggable } from './repeat/debug.ts';
import {
  type FoundSubject,
  findSubject,
  NoSuchFailure,
  useScenario,
} from './repeat/find-subject.ts';
import { RepeatView, wordOutcome } from './repeat/repeat-view.ts';
import { print, printJson, tell } from './terminal/print.ts';
import { formatClock } from './terminal/text.ts';
import {
  describeOptions,
  type Flags,
  introduce,
  JSON_OPTION,
  listing,
  OPEN_OPTION,
  RESULTS_OPTION,
} from './usage/help.ts';

const BUDGET = '30m';
/** The answer is known by then, so nobody should have to wait long. */
const MEASURE_MS = { simulated: 60_000, real: 300_000 };

const OPTIONS = {
  bisect: {
    type: 'boolean',
    default: false,
    describe: 'Use the exit codes that git bisect run expects, and record nothing',
  },
  debug: {
    type: 'boolean',
    default: false,
    describe:
      'For a JavaScript node in the simulator: pause in the debugger at the line that sends the forbidden message or the wrong answer',
  },
  scenario: {
    type: 'string',
    describe:
      'Try to reproduce the bug with this scenario file. If that works, the scenario also helps to verify a fix',
  },
  budget: {
    type: 'string',
    defaultDescription: `${BUDGET}; once the bug is reproduced, up to 5m more (1m in the simulator) to measure its rate`,
    describe: 'Wall-clock time limit for all runs; at least one run is always made',
  },
  ...STORE_FLAGS,
  jobs: NIGHTLY_OPTIONS.jobs,
  results: {
    ...RESULTS_OPTION,
    describe: 'Folder with the results of nightly, such as the artifact of a CI job',
  },
  open: { ...OPEN_OPTION, describe: 'If the bug is reproduced, show its report in your browser' },
  json: JSON_OPTION,
} as const;

type RepeatArguments = Flags<typeof OPTIONS> & { readonly bug: string };

const CODES = { fixed: 0, reproduced: 1, 'cannot tell yet': 2 } as const;
/** Git skips a commit after the first, and gives up after the second. */
const BISECT = { skip: 125, abort: 128 } as const;

const CODE_TEXTS = [
  ['0', 'fixed: enough new seeds passed that the bug would have appeared'],
  ['1', 'reproduced'],
  [
    '2',
    `cannot tell yet. --bisect exits with ${BISECT.skip} instead, and also when the store does not start`,
  ],
  ['3', 'error: splitbrain or the machine failed'],
  [
    '64',
    `wrong arguments. --bisect exits with ${BISECT.abort} if there is no such bug, or after Ctrl-C`,
  ],
] as const;

const STOP_TEXTS = {
  first: 'Stopping. The runs so far still count.',
  second: 'Stopping without a result.',
};

export const repeatCommand: CommandModule<object, RepeatArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'repeat <bug> [options]',
      about:
        'Try to reproduce a bug on the current code, first with the seeds that failed before, then with new seeds. One passing seed proves nothing: the rarer the bug, the more seeds must pass before the bug counts as fixed.',
      example: ['repeat', 'stale-read'],
    })
      .positional('bug', {
        type: 'string',
        demandOption: true,
        describe: 'Bug name as printed by nightly, or the folder or seed of a failed run',
      })
      .options(describeOptions(OPTIONS))
      .epilogue(listing('Exit codes', CODE_TEXTS)) as never,
  handler: async (args) => {
    if (args.bisect) {
      process.exitCode = await bisect(args);
      return;
    }
    const found = useScenario(await findSubject(args.bug, args, args.results), args.scenario);
    if (args.debug) requireDebuggable(found.system);
    const { outcome } = await repeat(args, found);
    if (args.debug && outcome.example?.run)
      await debug(found, join(args.results, outcome.example.run));
    process.exitCode = CODES[outcome.result];
  },
};

/** Git takes every other exit code for a bad commit, so no error may escape. */
async function bisect(args: RepeatArguments): Promise<number> {
  let isSkippable = false;
  try {
    if (args.debug) throw new UsageError('--debug does not work with --bisect. Remove one.');
    parseDurationMs(args.budget ?? BUDGET, '--budget');
    readJobs(args);
    isSkippable = true;
    const found = useScenario(await findSubject(args.bug, args, args.results), args.scenario);
    const { name, evidence } = found.subject;
    const subject = {
      ...found.subject,
      evidence: { ...onlyThisVersion(evidence), isBisecting: true },
    };
    if (subject.isVague && evidence.badVersions.includes(evidence.version)) {
      throw new NoSuchFailure(
        `no symptom of ${name} was recorded, so no commit can count as good. First run a night that finds the bug again.`,
      );
    }
    const { outcome, isStopped } = await repeat(args, { ...found, subject });
    if (outcome.result !== 'cannot tell yet') return CODES[outcome.result];
    if (isStopped) return BISECT.abort;
    if (outcome.isUnchanged)
      tell(`This commit still counts as bad, because ${name} was seen in the same code.`);
    return outcome.isUnchanged ? CODES.reproduced : BISECT.skip;
  } catch (error) {
    tell(`splitbrain: ${messageOf(error)}`);
    return isSkippable && !(error instanceof NoSuchFailure) ? BISECT.skip : BISECT.abort;
  }
}

async function repeat(
  args: RepeatArguments,
  { subject, store, source, system, findFolder }: FoundSubject,
): Promise<{ readonly outcome: RepeatOutcome; readonly isStopped: boolean }> {
  const { results, json } = args;
  const budgetMs = parseDurationMs(args.budget ?? BUDGET, '--budget');
  const view = new RepeatView(subject.name, results, json);
  // The debugger should get the simplest run, which comes first.
  const jobs = args.debug ? 1 : readJobs(args);
  makeFolders(results);
  if (!json)
    print(`Repeating ${subject.name} on ${system.name}, version ${subject.evidence.version}`);
  view.begin(judgeBug(subject.evidence));
  const fitted = await fitMachine(system, (reason) => tell(`${reason} ...`));
  const interrupt = new Interrupt(() => view.clear(), STOP_TEXTS);
  const outcome = await repeatFailure({
    subject,
    source,
    results,
    jobs,
    clusters: await countClusters(args, system, source),
    budgetMs,
    measureMs:
      args.bisect || args.debug
        ? 0
        : args.budget === undefined
          ? MEASURE_MS[getTraits(system).hasVirtualTime ? 'simulated' : 'real']
          : budgetMs,
    systems: [fitted],
    claims: store.claims,
    stop: interrupt.stop,
    commandOf: (claim, job) => formatRunCommand(store, claim, job),
    onCluster: (cluster) => interrupt.watch(cluster),
    onProgress: (progress) => view.show(progress),
    onOverrun: (runMs) =>
      tell(`One run takes about ${formatClock(runMs)}, which is more than --budget.`),
  }).finally(() => {
    interrupt.release();
    view.clear();
  });
  if (json) printJsonOf(subject.name, outcome, results);
  else view.end(outcome);
  // A search that ends at its first failure would overstate the rate.
  if (!args.bisect && !args.debug) {
    const folder = findFolder();
    addRepeats(folder, outcome.lines);
    if (readNightFolder(folder) !== null) updatePage(dirname(folder), store);
  }
  if (args.open && outcome.example?.run)
    await openPage(join(results, outcome.example.run, RUN_FILES.report));
  return { outcome, isStopped: interrupt.stop.stopped };
}

function printJsonOf(bug: string, outcome: RepeatOutcome, results: string): void {
  const { result, runs, proof, rate, example } = outcome;
  printJson({
    bug,
    result,
    sentence: wordOutcome(bug, outcome),
    runs,
    rate: rate && { failed: rate.failed, runs: rate.runs },
    needed: proof?.needed ?? null,
    passed: proof?.passed ?? null,
    folder: example?.run ? join(results, example.run) : null,
  });
}

async function debug({ system }: FoundSubject, folder: string): Promise<void> {
  const { seed } = readRunFile(folder).config;
  await debugRun(planRun({ seed, system, scenario: join(folder, RUN_FILES.scenario) }), folder);
}
