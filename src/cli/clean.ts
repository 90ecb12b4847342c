import type { CommandModule } from 'yargs';
import { forReader } from '../base/command-line.ts';
import { clean } from '../runtimes/containers/leftovers/clean.ts';
import { print } from './terminal/print.ts';
import { describeOptions, introduce } from './usage/help.ts';

/** The flags of `clean`. */
interface CleanArguments {
  readonly all: boolean;
}

export const cleanCommand: CommandModule<object, CleanArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'clean [options]',
      about:
        "Remove the containers, networks and volumes left behind by killed runs. The nodes' records are first saved to each run's folder. Runs in progress are left alone.",
      example: ['clean'],
    }).options(
      describeOptions({
        all: {
          type: 'boolean',
          default: false,
          describe: 'Also stop runs in progress, and remove containers whose files cannot be saved',
        },
      }),
    ),
  handler: async ({ all }) => {
    const { removed, inUse, unsaved } = await clean(all);
    for (const name of removed.containers) print(`removed container ${name}`);
    for (const name of removed.networks) print(`removed network ${name}`);
    for (const name of removed.volumes) print(`removed volume ${name}`);
    for (const { runId, why } of inUse) print(`kept ${runId}: ${why}`);
    for (const { runId, why } of unsaved) {
      print(`${all ? 'lost' : 'kept'} the traces of ${runId}, which could not be saved: ${why}`);
    }
    const hasKeptTraces = unsaved.length > 0 && !all;
    if (hasKeptTraces) {
      print(
        `To save the traces to their run's folder, run: ${forReader.command('report')} <folder>`,
      );
    }
    if (inUse.length > 0 || hasKeptTraces) {
      print(`To remove everything, run: ${forReader.command('clean', '--all')}`);
    } else if (Object.values(removed).flat().length === 0) {
      print('There is nothing to remove.');
    }
  },
};
