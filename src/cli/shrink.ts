import { join } from 'node:path';
import type { Argv, CommandModule } from 'yargs';
import { forFile } from '../base/command-line.ts';
import { parseDurationMs } from '../base/duration.ts';
import { getTraits } from '../contract/runtime.ts';
import { aimSearch } from '../nightly/bugs/enter-search.ts';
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
import { findExample, findInNights, saveSearch } from './shrink/find-example.ts';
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

/** A search in the simulator keeps none of its runs. */
const NO_RUNS = { trials: [], others: [], obstacle: null };

export const shrinkCommand: CommandModule<object, ShrinkArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'shrink [run] [options]',
      about:
        'Reduce a failed run to a few faults that still cause the same failure, and save them as a minimal scenario with a report. Outside the simulator, also measure how often that scenario fails. Nights shrink each new bug automatically, and splitbrain run shrinks failures in the simulator. Unless you pass --node or --system, this starts the program or store recorded in the run.',
      example: ['shrink', '5'],
    })
      .positional('run', {
        type: 'string',
        describe:
          'Bug name, run folder, or seed, which selects the latest run with that seed (default: the latest run)',
      })
      .options(
        describeOptions({
          node: { ...TARGET_OPTIONS.node, defaultDescription: 'same as the run' },
          system: { ...TARGET_OPTIONS.system, defaultDescription: 'same as the run' },
          set: TARGET_OPTIONS.set,
          budget: {
            type: 'string',
            defaultDescription: `${PLAYED_BUDGET_MS / 60_000}m; in the simulator ${SIMULATED_LIMIT_S}s of CPU time`,
            describe: 'Wall-clock time limit for the whole search',
          },
          jobs: {
            ...NIGHTLY_OPTIONS.jobs,
            describe: 'Number of parallel runs, for your own store in containers',
          },
          results: RESULTS_OPTION,
          open: OPEN_OPTION,
        }),
      ) as unknown as Argv<ShrinkArguments>,
  handler: shrinkExample,
};

/** Shrinks a failed run or an example of a bug, and prints the result. */
export async function shrinkExample(args: ShrinkArguments): Promise<void> {
  const folder = findExample(args.run, args.results);
  const budgetMs = args.budget === undefined ? undefined : parseDurationMs(args.budget, '--budget');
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
  const findBug = () => findInNights(folder, args.run ?? '', own);
  const known = await findBug();
  const outcome = getTraits(system).isRepeatable
    ? {
        ...NO_RUNS,
        simplest: await shrinkFailure(
          { folder, plan, verdict, store, startedAt: new Date() },
          budgetMs,
        ),
      }
    : await shrinkAndShow({
        folder,
        system,
        source,
        clusters,
        budgetMs: budgetMs ?? PLAYED_BUDGET_MS,
        ...(known && aimSearch(known, known.pastNights.ledger.bugs)),
      });
  const { simplest } = outcome;
  // A night may have begun meanwhile, or the user may have saved a fix.
  const example = await findBug();
  if (example !== null && example.version.version === known?.version.version)
    saveSearch(example, outcome);
  else if (simplest !== null && readNightFolder(join(folder, '..')) !== null)
    tell(
      'This scenario was not saved with any bug, because a night is in progress, the store has changed, or this is a different store.',
    );
  if (args.open) await openPage(join(simplest?.folder ?? folder, RUN_FILES.report));
}

/** Another build of the program gets the same network as the run had. */
function withLatency(args: TargetArguments, run: RunFile): TargetArguments {
  return args.node === undefined ? args : { ...args, latency: run.store?.latency };
}
