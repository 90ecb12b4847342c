import type { Argv, CommandModule } from 'yargs';
import { plural } from '../../checker/plural.ts';
import { UsageError } from '../base/errors.ts';
import { scenarioPath } from '../nemesis/scenario/named-scenarios.ts';
import { type PlanOptions, planRun } from '../run/plan/plan.ts';
import {
  chooseTarget,
  nameStore,
  STORE_OPTIONS,
  type StoreArguments,
  TARGET_OPTIONS,
  type TargetArguments,
  withLocalStore,
} from './run/target.ts';
import { print } from './terminal/print.ts';
import { describeOptions, introduce } from './usage/help.ts';

/** The arguments of the command that checks a scenario file. */
interface CheckArguments extends TargetArguments, Pick<StoreArguments, 'nodes'> {
  readonly file: string;
}

const NODES_OPTION = {
  ...STORE_OPTIONS.nodes,
  defaultDescription: 'as in the file, or 5',
};

const checkCommand: CommandModule<object, CheckArguments> = {
  command: 'check <file>',
  describe: 'Check a scenario file without running it',
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'scenario check <file> [options]',
      about:
        'Check that a scenario file is valid and that the store supports everything in it. Errors show the line and how to fix it.',
      example: ['scenario', 'check', 'mine.yaml', '--system', 'my-store'],
    })
      .positional('file', { type: 'string', demandOption: true, describe: 'The YAML or JSON file' })
      .options(
        describeOptions({ ...TARGET_OPTIONS, nodes: NODES_OPTION }),
      ) as unknown as Argv<CheckArguments>,
  handler: async (given) => {
    const { file, ...args } = await withLocalStore(given);
    const { nodes } = args;
    const target = await chooseTarget(args);
    const { scenario, system } = check(args.system !== undefined, {
      seed: 1,
      ...target,
      scenario: scenarioPath(file),
      ...(nodes !== undefined && { nodes }),
    });
    const { everyMs, steps } = scenario.chains?.classic?.file ?? scenario;
    const repeats = everyMs === undefined ? '' : `, repeated every ${everyMs / 1000} s`;
    const store = nameStore(args, system);
    print(`${file} is valid for ${store}: ${plural(steps.length, 'step')}${repeats}.`);
  },
};

/** Errors say which store was assumed, because its nodes and abilities may be the whole problem. */
function check(hasSystem: boolean, options: PlanOptions): ReturnType<typeof planRun> {
  try {
    return planRun(options);
  } catch (error) {
    if (hasSystem || !(error instanceof UsageError)) throw error;
    const hint = 'checked for the bundled store; for your own, add --system FOLDER';
    throw new UsageError(`${error.message} (${hint})`);
  }
}

export const scenarioCommand: CommandModule = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'scenario <command>',
      about: 'Check a scenario file. To run it, use: splitbrain run --scenario FILE',
      example: ['scenario', 'check', 'mine.yaml'],
    })
      .command(checkCommand)
      .demandCommand(1),
  handler: () => {},
};
