import type { CommandModule } from 'yargs';
import { forReader } from '../base/command-line.ts';
import { UsageError } from '../base/errors.ts';
import { drawableFaults } from '../nemesis/needs.ts';
import type { NewStore } from '../user-stores/common/new-store.ts';
import {
  CONTAINER_CAPABILITIES,
  describeGuess,
  initSystem,
  listQuestions,
} from '../user-stores/compose/index.ts';
import { initKubernetesSystem } from '../user-stores/kubernetes/init-system.ts';
import { initProgram } from '../user-stores/programs/index.ts';
import { initCronJob } from './init/cronjob/init-cronjob.ts';
import { initGitHub, type NewWorkflow } from './init/init-github.ts';
import { buildLab, prepareLab } from './init/init-lab.ts';
import { GITHUB_BUDGET_MINUTES } from './init/workflow-text.ts';
import { print, tell } from './terminal/print.ts';
import { describeOptions, type Flags, introduce } from './usage/help.ts';

const OPTIONS = {
  compose: {
    type: 'string',
    default: 'compose.yaml',
    describe: 'Compose file that starts the store; may be repeated to merge several files in order',
  },
  kubernetes: {
    type: 'string',
    describe: 'Instead of --compose: a running StatefulSet, such as statefulset/etcd',
  },
  context: {
    type: 'string',
    describe: 'With --kubernetes: the kubeconfig context of the cluster',
  },
  namespace: {
    type: 'string',
    describe: "With --kubernetes: the StatefulSet's namespace",
  },
  node: {
    type: 'string',
    describe: "Instead of --compose: a program that speaks Maelstrom's protocol, as in run --node",
  },
  lab: {
    type: 'string',
    describe:
      'Instead of --compose: the folder of an MIT 6.5840 or 6.824 lab (2018 to 2026). Requires Go. Rerun the command whenever you change the lab',
  },
  github: {
    type: 'boolean',
    default: false,
    describe: 'Write .github/workflows/nightly.yml instead',
  },
  build: {
    type: 'string',
    defaultDescription: 'detected for Go, Rust and labs',
    describe: 'With --github: the command that builds your program before each night',
  },
  cronjob: {
    type: 'boolean',
    default: false,
    describe: 'Write nightly.yaml and nightly.Dockerfile instead, for nights on Kubernetes',
  },
  image: {
    type: 'string',
    describe:
      'With --cronjob: the name under which your cluster pulls the image. With --kubernetes: the image that injects faults, which needs nft, sh, sleep, grep and rm',
  },
  machines: {
    type: 'number',
    default: 1,
    describe: 'With --github or --cronjob: how many machines share the work of a night',
  },
} as const;

type InitArguments = Flags<typeof OPTIONS> & { readonly folder: string | undefined };

export const initCommand: CommandModule<object, InitArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'init [folder] [options]',
      about:
        "Create splitbrain.yaml, which describes your own store, and client.mjs, a template for its client. Your compose file or cluster is not changed. With --node, only splitbrain.yaml is needed. With --lab, copy and compile a lab's Raft implementation. To test the store every night, use --github to write a workflow, or --cronjob to write a Kubernetes CronJob. Your own files are never overwritten.",
      example: ['init', 'my-store', '--compose', 'compose.yaml'],
    })
      .positional('folder', {
        type: 'string',
        describe:
          'New folder for the generated files. With --github or --cronjob it is optional, and selects the folder of your splitbrain.yaml if you have several',
      })
      .options(describeOptions(OPTIONS)),
  handler: async (args) => {
    refuseMisplaced(args);
    const { folder, compose, kubernetes, node, lab, machines, image } = args;
    if (args.github) return showWorkflow(initGitHub('.', machines, folder, args.build), machines);
    if (args.cronjob) {
      for (const line of initCronJob('.', { folder, machines, image })) print(line);
      return;
    }
    if (folder === undefined) {
      throw new UsageError(`init needs a new folder: ${forReader.command('init', 'my-store')}`);
    }
    if (lab !== undefined) return await initLab(folder, lab);
    if (node !== undefined) {
      print(`${forReader.path(initProgram(folder, node))}: three nodes of '${node}'`);
      print(`To test them, run: ${forReader.command('run', '--system', forReader.path(folder))}`);
      return;
    }
    if (kubernetes === undefined) {
      const faults = drawableFaults({ ...CONTAINER_CAPABILITIES, name: folder, cluster: 'docker' });
      const store = await initSystem(folder, compose, faults, (warning) =>
        tell(`warning: ${warning}`),
      );
      showStore(store, describeGuess(store));
      for (const line of listQuestions(store)) print(line);
    } else {
      const store = await initKubernetesSystem(folder, { ...args, kubernetes });
      showStore(store, [`  to allow tests in its namespace, run: ${store.labelCommand}`]);
    }
    print(`To check both, run: ${forReader.command('doctor', '--system', forReader.path(folder))}`);
  },
};

type OptionName = keyof InitArguments;

/** Each of these makes `init` write something else. */
const MODES: readonly OptionName[] = ['cronjob', 'kubernetes', 'lab', 'github', 'node'];
const MODES_OF_OPTIONS: readonly (readonly [OptionName, ...OptionName[]])[] = [
  ['build', 'github'],
  ['image', 'cronjob', 'kubernetes'],
  ['context', 'kubernetes'],
  ['namespace', 'kubernetes'],
];

function refuseMisplaced(args: InitArguments): void {
  const [mode, other] = MODES.filter((name) => args[name]);
  if (other !== undefined) {
    throw new UsageError(`--${mode} does not work with --${other}. Run it alone first.`);
  }
  for (const [option, ...modes] of MODES_OF_OPTIONS) {
    if (args[option] === undefined || modes.some((name) => name === mode)) continue;
    throw new UsageError(`--${option} works only with --${modes.join(' or --')}. Leave it out.`);
  }
}

function showStore(
  { definitionFile, clientFile, nodes, port }: NewStore,
  details: readonly string[],
): void {
  const where = port === null ? 'on a port that you have to fill in' : `on port ${port}`;
  print(`${forReader.path(definitionFile)}: ${nodes.join(', ')} ${where}`);
  for (const line of details) print(line);
  print(`${forReader.path(clientFile)}: fill in how to read and write`);
}

async function initLab(folder: string, lab: string): Promise<void> {
  const raft = prepareLab(folder, lab, (warning) => tell(`warning: ${warning}`));
  const program = await buildLab(folder);
  print(`${forReader.path(program)}: the Raft in '${raft}', with a key-value store on top`);
  print(`To test it, run: ${forReader.command('run', '--system', forReader.path(folder))}`);
  print('Rerun this command whenever you change your Raft code.');
}

function showWorkflow(
  { file, store, packageFile, build, context }: NewWorkflow,
  machines: number,
): void {
  const monthlyMinutes = (30 * GITHUB_BUDGET_MINUTES * machines).toLocaleString('en-US');
  print(`${file}: every night at 02:17 UTC, ${GITHUB_BUDGET_MINUTES}m for the store in '${store}'`);
  print(
    `That takes about ${monthlyMinutes} minutes a month. GitHub's free plan has 2,000 for all your private repositories.`,
  );
  if (build !== null) print(`Before each night, it runs: ${build}`);
  if (context !== undefined) {
    print(
      `It needs a kubeconfig with the context '${context}', and GitHub must reach that cluster.`,
    );
    print('To provide the kubeconfig, run: gh secret set KUBECONFIG < FILE');
  }
  const files = packageFile === null ? 'it' : `it, and also ${packageFile}`;
  print(`Commit ${files}. To start a night by hand, run: gh workflow run nightly.yml`);
}
