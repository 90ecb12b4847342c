import yargs, { type CommandModule } from 'yargs';
import { introduce } from './usage/help.ts';

/** Replaces the completion command of yargs, which prints its script even with `--help`. */
export const completionCommand: CommandModule = {
  builder: (parser) =>
    introduce(parser, {
      usage: 'completion',
      about:
        'Print a completion script for your shell. For bash, append it to ~/.bashrc, and open a new terminal.',
      example: ['completion'],
    }),
  handler: () => {
    yargs().scriptName('splitbrain').showCompletionScript();
  },
};
