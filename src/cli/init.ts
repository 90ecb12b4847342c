import type { CommandModule } from 'yargs';
import { forReader } from '../base/command-line.ts';
import { UsageError } from '../base/errors.ts';
import { initSystem } from '../systems/compose/index.ts';
import { initProgram } from '../systems/maelstrom/index.ts';
import { initGitHub, type NewWorkflow } from './init/init-github.ts';
import { BUDGET } from './init/workflow-text.ts';
import { print } from './terminal/print.ts';
import { describeOptions, introduce } from './usage/help.ts';

interface InitArguments {
  readonly folder: string | undefined;
  readonly compose: string;
  readonly node: string | undefined;
  readonly github: boolean;
  readonly machines: number;
}

export const initCommand: CommandModule<object, InitArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'init [folder] [options]',
      about:
        'Create splitbrain.yaml, which describes your own store, and client.mjs, a template for its client. Your compose file is not changed. With --node, only splitbrain.yaml is needed. With --github, write a workflow that tests the store every night. Files that exist are never overwritten.',
      example: ['init', 'my-store', '--compose', 'compose.yaml'],
    })
      .positional('folder', {
        type: 'string',
        describe:
          'New folder for both files; required without --github. With --github: the folder that has your splitbrain.yaml, if there are several',
      })
      .options(
        describeOptions({
          compose: {
            type: 'string',
            requiresArg: true,
            default: 'compose.yaml',
            describe: 'Compose file that starts the store',
          },
          node: {
            type: 'string',
            requiresArg: true,
            describe:
              "Instead of --compose: a program that speaks Maelstrom's protocol, as for the command run",
          },
          github: {
            type: 'boolean',
            default: false,
            describe: 'Write .github/workflows/nightly.yml instead',
          },
          machines: {
            type: 'number',
            requiresArg: true,
            default: 1,
            describe: 'With --github: how many machines share the work of a night',
          },
        }),
      ),
  handler: ({ folder, compose, node, github, machines }) => {
    if (github) return showWorkflow(initGitHub('.', machines, folder));
    if (folder === undefined) {
      throw new UsageError(`init needs a new folder: ${forReader.command('init', 'my-store')}`);
    }
    if (node !== undefined) {
      print(`${forReader.path(initProgram(folder, node))}: three nodes of '${node}'`);
      print(`To test them, run: ${forReader.command('run', '--system', forReader.path(folder))}`);
      return;
    }
    const { definitionFile, clientFile, nodes, port } = initSystem(folder, compose);
    const where = port === null ? 'on a port that you have to fill in' : `on port ${port}`;
    print(`${forReader.path(definitionFile)}: ${nodes.join(', ')} ${where}`);
    print(`${forReader.path(clientFile)}: fill in how to read and write`);
    print(`To check both, run: ${forReader.command('doctor', '--system', forReader.path(folder))}`);
  },
};

function showWorkflow({ file, store, packageFile }: NewWorkflow): void {
  print(`${file}: every night at 02:17 UTC, ${BUDGET} for the store in '${store}'`);
  const files = packageFile === null ? 'it' : `it, and also ${packageFile}`;
  print(`Commit ${files}. To start a night by hand, run: gh workflow run nightly.yml`);
}
