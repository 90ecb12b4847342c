import type { CommandModule } from 'yargs';
import { parseShard } from '../nightly/shards/shard.ts';
import { tellGitHub } from './nightly/github.ts';
import { mergeCommand } from './nightly/merge.ts';
import { notifyAfter } from './nightly/on-failure.ts';
import { NIGHTLY_OPTIONS } from './nightly/options.ts';
import { podCommand } from './nightly/pod/pod.ts';
import { runAndShow } from './nightly/run-night.ts';
import { EXIT_CODES } from './process/exit-codes.ts';
import { openPage } from './process/open-page.ts';
import {
  describeOptions,
  type Flags,
  introduce,
  listing,
  OPEN_OPTION,
  onlyHere,
} from './usage/help.ts';

const OPTIONS = {
  ...NIGHTLY_OPTIONS,
  open: { ...OPEN_OPTION, describe: 'Show the report in your browser when the night ends' },
} as const;

const NIGHT_CODES = [
  ['0', 'valid: every claim has enough valid runs, or only known bugs violate it'],
  ['1', 'violation: the store has a bug that splitbrain.yaml does not list'],
  ['2', 'inconclusive: a claim needs more runs, or a fix is not verified yet'],
  ['3', 'error: the self-check failed, or runs kept ending with errors'],
  ['64', 'wrong arguments'],
] as const;

export const nightlyCommand: CommandModule<object, Flags<typeof OPTIONS>> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'nightly [options]',
      about:
        'Test the claims in a store\'s splitbrain.yaml, such as "reads are linearizable", with as many runs as fit into --budget. These runs together are called a night. The report shows which claims hold and what has broken since the previous night. To resume an interrupted night, run the same command again.',
      example: ['nightly', '--budget', '6h'],
    })
      .command(mergeCommand)
      .command(podCommand)
      .options(onlyHere(describeOptions(OPTIONS)))
      .epilogue(listing('Exit codes', NIGHT_CODES)) as never,
  handler: (args) =>
    notifyAfter(args['on-failure'], async () => {
      const shard = args.shard === undefined ? undefined : parseShard(args.shard);
      const { outcome } = await runAndShow(args, shard);
      process.exitCode = EXIT_CODES[outcome.page.verdict];
      // For shards, this is done when they are merged.
      if (shard === undefined) tellGitHub(outcome.page);
      if (args.open) await openPage(outcome.index);
      return outcome;
    }),
};
