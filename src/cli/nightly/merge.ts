import type { CommandModule } from 'yargs';
import { forFile } from '../../base/command-line.ts';
import { mergeShards, renewReports } from '../../nightly/shards/merge.ts';
import { EXIT_CODES } from '../process/exit-codes.ts';
import { openPage } from '../process/open-page.ts';
import { printJson } from '../terminal/print.ts';
import {
  describeOptions,
  introduce,
  JSON_OPTION,
  OPEN_OPTION,
  RESULTS_OPTION,
} from '../usage/help.ts';
import { tellGitHub } from './github.ts';
import { NightView } from './night-view.ts';
import { readStore, STORE_FLAGS, type StoreFlags } from './store.ts';

/** The arguments of `nightly merge`. */
interface MergeArguments extends StoreFlags {
  readonly folders: readonly string[];
  readonly results: string;
  readonly open: boolean;
  readonly json: boolean;
}

export const mergeCommand: CommandModule<object, MergeArguments> = {
  command: 'merge <folders..>',
  describe: 'Merge the shards from several machines',
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'nightly merge <folders..> [options]',
      about:
        'Merge the results of nightly --shard from several machines into one report, which lists any machines that did not finish.',
      example: ['nightly', 'merge', 'shards'],
    })
      // With the setting of the other commands, yargs would keep only the last folder.
      .parserConfiguration({ 'duplicate-arguments-array': true })
      .positional('folders', {
        type: 'string',
        array: true,
        demandOption: true,
        describe: "The machines' results folders, or individual night-… folders",
      })
      .options(
        describeOptions({
          ...STORE_FLAGS,
          results: {
            ...RESULTS_OPTION,
            describe: 'Folder for the merged night, alongside earlier nights',
          },
          open: OPEN_OPTION,
          json: JSON_OPTION,
        }),
      ) as never,
  handler: async ({ folders, results, json, open, ...flags }) => {
    const store = await readStore(flags);
    const command = forFile.command('nightly', 'merge', ...folders.map(forFile.path));
    const outcome = mergeShards({
      results,
      folders,
      command,
      store,
    });
    await renewReports(outcome.folder);
    if (json) printJson(outcome);
    else new NightView(false).end(outcome, false);
    tellGitHub(outcome.page);
    process.exitCode = EXIT_CODES[outcome.page.verdict];
    if (open) await openPage(outcome.index);
  },
};
