import type { CommandModule } from 'yargs';
import { forReader } from '../base/command-line.ts';
import { UsageError } from '../base/errors.ts';
import { initSystem } from '../systems/compose/index.ts';
import { initProgram } from '../systems/maelstrom/index.ts';
import { initGitHub, type NewWorkflow } from './init/init-github.ts';
import { buildLab, prepareLab } from './init/init-lab.ts';
import { BUDGET } from './init/workflow-text.ts';
import { print } from './terminal/print.ts';
import { describeOptions, introduce } from './usage/help.ts';

interface InitArguments {
  readonly folder: string | undefined;
  readonly compose: string;
  readonly node: string | undefined;
  readonly lab: string | undefined;
  readonly build: string | undefined;
  readonly github: boolean;
  readonly machines: number;
}

export const initCommand: CommandModule<object, InitArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'init [folder] [options]',
      about:
        'Create splitbrain.yaml, which describes your own store, and client.mjs, a template for its client. Your compose file is not changed. With --node, only splitbrain.yaml is needed. With --lab, copy and compile the Raft of a lab. With --github, write a workflow that tests the store every night. Your own files are never overwritten.',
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
          lab: {
            type: 'string',
            requiresArg: true,
            describe:
              "Instead of --compose: the folder of a lab of MIT's course 6.5840 or 6.824, from 2018 to 2025. Needs Go. Repeat the command after each change of the lab",
          },
          github: {
            type: 'boolean',
            default: false,
            describe: 'Write .github/workflows/nightly.yml instead',
          },
          build: {
            type: 'string',
            requiresArg: true,
            defaultDescription: 'found for Go, Rust and labs',
            describe: 'With --github: the command that builds your program before each night',
          },
          machines: {
            type: 'number',
            requiresArg: true,
            default: 1,
            describe: 'With --github: how many machines share the work of a night',
          },
        }),
      ),
  handler: async ({ folder, compose, node, lab, github, machines, build }) => {
    if (lab !== undefined && (github || node !== undefined)) {
      throw new UsageError(
        `--lab does not work with ${github ? '--github' : '--node'}. Run it alone first.`,
      );
    }
    if (github) return showWorkflow(initGitHub('.', machines, folder, build));
    if (build !== undefined)
      throw new UsageError('--build works only with --github. Leave it out.');
    if (folder === undefined) {
      throw new UsageError(`init needs a new folder: ${forReader.command('init', 'my-store')}`);
    }
    if (lab !== undefined) return await initLab(folder, lab);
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

async function initLab(folder: string, lab: string): Promise<void> {
  const raft = prepareLab(folder, lab);
  const program = await buildLab(folder);
  print(`${forReader.path(program)}: the Raft in '${raft}', with a key-value store on top`);
  print(`To test it, run: ${forReader.command('run', '--system', forReader.path(folder))}`);
  print('After each change of your Raft, repeat this init.');
}

function showWorkflow({ file, store, packageFile, build }: NewWorkflow): void {
  print(`${file}: every night at 02:17 UTC, ${BUDGET} for the store in '${store}'`);
  if (build !== null) print(`Before each night, it runs: ${build}`);
  const files = packageFile === null ? 'it' : `it, and also ${packageFile}`;
  print(`Commit ${files}. To start a night by hand, run: gh workflow run nightly.yml`);
}
