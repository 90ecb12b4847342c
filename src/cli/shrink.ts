import { join } from 'node:path';
import type { Argv, CommandModule } from 'yargs';
import { forFile } from '../base/command-line.ts';
import { parseDurationMs } from '../base/duration.ts';
import { getTraits } from '../contract/runtime.ts';
import { readChoice } from '../contract/store-choice.ts';
import { aimSearch, enterSearch } from '../nightly/bugs/enter-search.ts';
import { Journal } from '../nightly/journal.ts';
import { readNightFolder } from '../nightly/night-folder.ts';
import { PLAYED_BUDGET_MS } from '../nightly/runs/shrink-played.ts';
import { RUN_FILES, readRunFile } from '../run/records/folder.ts';
import type { RunFile } from '../run/records/results.ts';
import { readFailure } from '../run/shrink/played/read-failure.ts';
import { countClusters, NIGHTLY_OPTIONS } from './nightly/options.ts';
import { openPage } from './process/open-page.ts';
import { SIMULATED_LIMIT_S, shrinkFailure } from './run/shrink-failure.ts';
import { announce, readStoredTarget } from './run/stored-target.ts';
import {
  chooseTarget,
  describeSource,
  recordChoice,
  TARGET_OPTIONS,
  type TargetArguments,
} from './run/target.ts';
import { findExample, findInLastNight } from './shrink/find-example.ts';
import { shrinkAndShow } from './shrink/shrink-and-show.ts';
import { tell } from './terminal/print.ts';
import { describeOptions, introduce, OPEN_OPTION, RESULTS_OPTION } from './usage/help.ts';

/** The arguments of `shrink`. */
interface ShrinkArguments extends Pick<TargetArguments, 'node' | 'system' | 'set' | 'engine'> {
  readonly run: string | undefined;
  readonly results: string;
  readonly budget: string | undefined;
  readonly jobs: number | undefined;
  readonly open: boolean;
}

export const shrinkCommand: CommandModule<object, ShrinkArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'shrink [run] [options]',
      about:
        'Find a few faults of a failed run that still fail in the same way, and write them as a minimal scenario, with a report. Outside the simulator, also measure how often they fail. A night does this for each new bug, and run does it in the simulator. Unless you pass --node or --system, it starts the program or the store that the run names.',
      example: ['shrink', '5'],
    })
      .positional('run', {
        type: 'string',
        describe:
          'Name of a bug, or the folder or seed of a run; if several runs had this seed, the latest (default: the latest run)',
      })
      .options(
        describeOptions({
          node: { ...TARGET_OPTIONS.node, defaultDescription: 'that of the run' },
          system: { ...TARGET_OPTIONS.system, defaultDescription: 'that of the run' },
          set: TARGET_OPTIONS.set,
          budget: {
            type: 'string',
            defaultDescription: `${PLAYED_BUDGET_MS / 60_000}m; in the simulator ${SIMULATED_LIMIT_S}s of CPU time`,
            describe: 'Real time for the whole search',
          },
          jobs: {
            ...NIGHTLY_OPTIONS.jobs,
            describe: 'How many runs of your own store in containers go on at the same time',
          },
          results: RESULTS_OPTION,
          open: OPEN_OPTION,
        }),
      ) as unknown as Argv<ShrinkArguments>,
  handler: async (args) => {
    const folder = findExample(args.run, args.results);
    const budgetMs =
      args.budget === undefined ? undefined : parseDurationMs(args.budget, '--budget');
    const { scenario, verdict } = await readFailure(folder);
    const run = readRunFile(folder);
    const { config } = run;
    const isSame = args.node === undefined && args.system === undefined;
    const own = isSame ? { ...readStoredTarget(run), engine: args.engine } : withLatency(args, run);
    if (isSame) announce(own);
    const nodes = own.node === undefined ? undefined : config.nodes.length;
    const chosen = { ...own, workload: config.workload, nodes };
    const { system } = await chooseTarget(chosen);
    const source = describeSource(chosen);
    const clusters = await countClusters(args, system, source);
    const plan = { system, config, scenario };
    const store = recordChoice(own, forFile.path);
    const simplest = getTraits(system).isRepeatable
      ? await shrinkFailure({ folder, plan, verdict, store, startedAt: new Date() }, budgetMs)
      : await shrinkForBug(
          { folder, system, source, clusters, budgetMs: budgetMs ?? PLAYED_BUDGET_MS },
          args.run ?? '',
          own,
        );
    if (args.open) await openPage(join(simplest?.folder ?? folder, RUN_FILES.report));
  },
};

/** Shrinks a run that no seed repeats. If the last night has made it, its bug gets the result. */
async function shrinkForBug(
  request: Parameters<typeof shrinkAndShow>[0],
  name: string,
  own: TargetArguments,
) {
  const { folder } = request;
  const known = await findInLastNight(folder, name, own);
  const outcome = await shrinkAndShow({
    ...request,
    ...(known && aimSearch(known, known.ledger.bugs)),
  });
  // A night may have begun meanwhile.
  const example = await findInLastNight(folder, name, own);
  if (example !== null) enterSearch(new Journal(example.last, example.before), example, outcome);
  else if (outcome.simplest !== null && readNightFolder(join(folder, '..')) !== null) {
    tell(
      'The bug does not get this scenario: its night is not over, another has followed, or the store has changed.',
    );
  }
  return outcome.simplest;
}

/** Another build of the program gets the same network as the run had. */
function withLatency(args: TargetArguments, run: RunFile): TargetArguments {
  return args.node === undefined ? args : { ...args, latency: readChoice(run)?.latency };
}
