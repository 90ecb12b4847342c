import yargs, { type Argv, type CommandModule } from 'yargs';
import { forReader } from '../base/command-line.ts';
import type { VerdictFile } from '../run/records/results.ts';
import { MISTAKES } from '../store/server/mistakes.ts';
import { withCommonOptions } from './options.ts';
import { EXIT_CODES } from './process/exit-codes.ts';
import { OPTIONS, type RunArguments } from './run/arguments.ts';
import { TARGET_OPTIONS } from './run/target.ts';
import { runSeed } from './run.ts';
import { shrinkExample } from './shrink.ts';
import { print, printLine } from './terminal/print.ts';
import { describeOptions, introduce, OPEN_OPTION, RESULTS_OPTION } from './usage/help.ts';

/** The flags of `demo`. */
interface DemoArguments {
  readonly cluster: 'sim' | 'docker';
  readonly results: string;
  readonly open: boolean;
}

const MISTAKE = 'unconfirmed-read';
const SEED = 1;
const RUN_FLAGS = `--mistake ${MISTAKE} --faults partition --workload register --nodes 3 --no-shrink`;
/** A seed does not repeat a run in containers, so that run gets several tries at the mistake. */
const LENGTH_FLAGS = { sim: '--duration 30s', docker: '--duration 5m --stop-on-violation' };

export const demoCommand: CommandModule<object, DemoArguments> = {
  builder: (parser) =>
    introduce(parser, {
      usage: 'demo [options]',
      about:
        'Plant a textbook mistake in the bundled Raft store, catch it with a partition, shrink the run, and show its report. Exits with 0 only if the mistake was caught.',
      example: ['demo'],
    }).options(
      describeOptions({
        cluster: {
          ...TARGET_OPTIONS.cluster,
          default: 'sim',
          describe:
            'Where the nodes run: sim (a simulator; takes seconds) or docker (takes minutes)',
        },
        results: RESULTS_OPTION,
        open: {
          ...OPEN_OPTION,
          default: true,
          describe: 'Show the report in your browser; --no-open only prints its path',
        },
      }),
    ) as unknown as Argv<DemoArguments>,
  handler: async ({ cluster, results, open }) => {
    print(`This demo plants a mistake in the bundled Raft store: ${MISTAKES[MISTAKE].what}.`);
    print('As a result, a leader that is cut off by a partition can return stale values.');
    print('');
    const flags = `--cluster ${cluster} ${RUN_FLAGS} ${LENGTH_FLAGS[cluster]}`;
    const { outcome, isInterrupted } = await runSeed({ ...parseRunFlags(flags), results }, SEED);
    const { folder, verdict } = outcome;
    process.exitCode = chooseExitCode(verdict);
    print('');
    if (process.exitCode !== 0) return print('This run did not catch the mistake.');
    if (isInterrupted) return;
    await shrinkExample({ run: folder, results, open, budget: undefined, jobs: undefined });
    print('');
    print('The checker caught the mistake. To test your own store, start with:');
    printLine(`  ${forReader.command('init', 'my-store', '--compose', 'compose.yaml')}`);
  },
};

function parseRunFlags(flags: string): RunArguments {
  const parser = yargs(flags.split(' '));
  return withCommonOptions<RunArguments>(parser, { ...TARGET_OPTIONS, ...OPTIONS }).parseSync();
}

/** Only a history that is not linearizable is a success. A valid run has missed the mistake. */
export function chooseExitCode({ verdict, check }: Pick<VerdictFile, 'verdict' | 'check'>): number {
  if (verdict === 'violation' && check?.verdict === 'violation') return 0;
  return verdict === 'error' ? EXIT_CODES.error : EXIT_CODES.inconclusive;
}
