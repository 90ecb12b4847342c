import { join } from 'node:path';
import type { Argv, CommandModule } from 'yargs';
import { forFile } from '../base/command-line.ts';
import { UsageError } from '../base/errors.ts';
import { readScenario } from '../nemesis/scenario/read-scenario.ts';
import { RUN_FILES, readRunFile, readVerdictFile } from '../run/records/folder.ts';
import { findRun } from '../run/records/list.ts';
import type { RunFile } from '../run/records/results.ts';
import { openPage } from './process/open-page.ts';
import { shrinkFailure } from './run/shrink-failure.ts';
import { announce, readStoredTarget } from './run/stored-target.ts';
import { chooseTarget, TARGET_OPTIONS, type TargetArguments, targetWords } from './run/target.ts';
import { describeOptions, introduce, OPEN_OPTION, RESULTS_OPTION } from './usage/help.ts';

/** The arguments of `shrink`. */
interface ShrinkArguments extends Pick<TargetArguments, 'node' | 'system' | 'set'> {
  readonly run: string | undefined;
  readonly results: string;
  readonly open: boolean;
}

export const shrinkCommand: CommandModule<object, ShrinkArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'shrink [run] [options]',
      about:
        'Repeat a failed run with fewer faults, clients and operations, as long as it still fails in the same way, and write a report of the simplest one. This is also done after each run that fails in the simulator. With processes and containers, it takes up to 20 minutes. Unless you pass --node or --system, it starts the program or the store that the run names.',
      example: ['shrink', '5'],
    })
      .positional('run', {
        type: 'string',
        describe:
          'Folder of the run, or its seed; if several runs had this seed, the latest (default: the latest run)',
      })
      .options(
        describeOptions({
          node: { ...TARGET_OPTIONS.node, defaultDescription: 'that of the run' },
          system: { ...TARGET_OPTIONS.system, defaultDescription: 'that of the run' },
          set: TARGET_OPTIONS.set,
          results: RESULTS_OPTION,
          open: OPEN_OPTION,
        }),
      ) as unknown as Argv<ShrinkArguments>,
  handler: async (args) => {
    const folder = findRun(args.run, args.results);
    const verdict = readVerdictFile(folder);
    if (verdict?.verdict !== 'violation') {
      throw new UsageError(`${folder} has no violation. Only runs that failed can be shrunk.`);
    }
    const run = readRunFile(folder);
    const { config } = run;
    const isSame = args.node === undefined && args.system === undefined;
    const own = isSame ? readStoredTarget(run) : withLatency(args, run);
    if (isSame) announce(own);
    const chosen = { ...own, workload: config.workload, nodes: undefined };
    const isProgram = own.node !== undefined;
    const { system } = await chooseTarget(
      isProgram ? { ...chosen, nodes: config.nodes.length } : chosen,
    );
    const { scenario } = readScenario(join(folder, RUN_FILES.scenario), system.nodeNames);
    const plan = { system, config, scenario };
    const target = targetWords(own, forFile.path);
    const simplest = await shrinkFailure({ folder, plan, verdict, target, startedAt: new Date() });
    if (args.open) await openPage(join(simplest?.folder ?? folder, RUN_FILES.report));
  },
};

/** Another build of the program gets the same network as the run had. */
function withLatency(args: TargetArguments, run: RunFile): TargetArguments {
  if (args.node === undefined || run.target === undefined) return args;
  return { ...args, latency: readStoredTarget(run).latency };
}
