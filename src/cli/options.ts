import { randomInt } from 'node:crypto';
import type { Argv, Options } from 'yargs';
import type { CommandStyle } from '../base/command-line.ts';
import { UsageError } from '../base/errors.ts';
import type { OptionRole } from '../contract/run-options.ts';
import {
  formatFlags,
  listByRole,
  RUN_OPTIONS,
  readFlags,
  SCENARIO_OPTIONS,
} from '../contract/run-options.ts';
import { formatChoice } from '../contract/store-choice.ts';
import { FAULT_KINDS, parseKinds } from '../nemesis/kinds.ts';
import {
  describeScenarios,
  isScenarioFile,
  scenarioPath,
} from '../nemesis/scenario/named-scenarios.ts';
import { readSeed } from '../nemesis/scenario/read-scenario.ts';
import type { PlanOptions } from '../run/plan/plan.ts';
import {
  hasBundledSetting,
  recordChoice,
  SETTING_OPTIONS,
  STORE_OPTIONS,
  type TargetArguments,
  type TestedStore,
} from './run/target.ts';
import { describeOptions, type Flags, JSON_OPTION, listing, RESULTS_OPTION } from './usage/help.ts';

/** Random seeds are short enough to remember. */
const MAX_RANDOM_SEED = 1_000_000;

const OUTPUT_OPTIONS = {
  results: RESULTS_OPTION,
  quiet: {
    type: 'boolean',
    default: false,
    describe: 'Print only the verdict, the store and the path of the report',
  },
  json: JSON_OPTION,
} as const;

export type CommonArguments = Flags<
  typeof RUN_OPTIONS & typeof STORE_OPTIONS & typeof OUTPUT_OPTIONS
>;

const VERDICT_CODES: readonly (readonly [string, string])[] = [
  ['0', 'valid'],
  ['1', 'violation: the store is broken'],
  ['2', 'inconclusive: the run proves nothing'],
  ['3', 'error: splitbrain or the machine failed, which says nothing about the store'],
  ['64', 'wrong arguments'],
];

const listFlags = (...roles: readonly OptionRole[]) => listByRole(...roles).map(({ flag }) => flag);

/** The groups of the help page, in its order. Any other flag is in the last one. */
const GROUPS: Readonly<Record<string, readonly string[]>> = {
  'Options:': [
    'cluster',
    'faults',
    'seed',
    'reads',
    'open',
    'system',
    'node',
    'duration',
    'seeds',
    'jobs',
  ],
  'Options for the store and its faults:': [
    'set',
    ...listFlags('store'),
    'nodes',
    'latency',
    'speed',
    'scenario',
  ],
  'Options for the clients:': listFlags('promise', 'load'),
  'Options for the bundled store:': [
    ...Object.keys(SETTING_OPTIONS).filter((name) => name !== 'reads'),
    'default-faults',
  ],
};
const LAST_GROUP = 'Options for the result:';

/**
 * Adds the flags that all commands with runs share, and the lists at the end of their help.
 *
 * @param own the command's own options
 */
export function withCommonOptions<A extends CommonArguments>(
  yargs: Argv<object>,
  own: Readonly<Record<string, Options>>,
): Argv<A> {
  const lists = [
    listing('Faults', Object.entries(FAULT_KINDS)),
    listing('Scenarios', describeScenarios()),
    listing('Exit codes', VERDICT_CODES),
  ];
  const all = Object.entries({ ...own, ...RUN_OPTIONS, ...SETTING_OPTIONS, ...OUTPUT_OPTIONS });
  const grouped = Object.values(GROUPS).flat();
  const others = all.map(([name]) => name).filter((name) => !grouped.includes(name));
  for (const [title, names] of Object.entries({ ...GROUPS, [LAST_GROUP]: others })) {
    const options = names.flatMap((name) => all.filter(([flag]) => flag === name));
    yargs.options(describeOptions(Object.fromEntries(options), title));
  }
  return yargs.epilogue(lists.join('\n\n')) as unknown as Argv<A>;
}

/** The seed from the command line or from the scenario, or a random one. */
export function seedOf(args: Pick<CommonArguments, 'seed' | 'scenario'>): number {
  const seed = args.seed ?? seedOfScenario(args.scenario);
  if (seed === undefined) return randomInt(1, MAX_RANDOM_SEED);
  if (Number.isInteger(seed) && seed >= 0 && seed < 2 ** 32) return seed;
  throw new UsageError(`--seed must be a whole number from 0 to ${2 ** 32 - 1}`);
}

function seedOfScenario(scenario: string | undefined): number | undefined {
  if (scenario === undefined) return undefined;
  const seed = readSeed(scenarioPath(scenario));
  // Anything else is refused when the whole file is read.
  return typeof seed === 'number' ? seed : undefined;
}

/**
 * Converts the flags of a command into the options of a run.
 *
 * @throws UsageError if a value is not valid for its option
 */
export function readRunOptions(
  args: CommonArguments,
  seed: number,
  target: TestedStore,
): PlanOptions {
  const faults =
    args.faults === undefined ? undefined : parseKinds(args.faults, target.system.ownFaults);
  return { ...readFlags(RUN_OPTIONS, { ...args, faults }), seed, ...target };
}

/**
 * The command that repeats a run. It names the options that a user chose; the seed repeats the
 * others.
 */
export function commandOf(
  { command, path }: CommandStyle,
  args: Partial<CommonArguments> & TargetArguments,
  seed: number,
): string {
  const { scenario, results } = args;
  const options = {
    ...SCENARIO_OPTIONS,
    ...STORE_OPTIONS,
    ...RUN_OPTIONS,
    results: RESULTS_OPTION,
  };
  const words = formatFlags(options, {
    ...args,
    seed: undefined,
    results: results === undefined ? undefined : path(results),
    scenario: scenario !== undefined && isScenarioFile(scenario) ? path(scenario) : scenario,
  });
  // A setting of the bundled store already chooses it.
  const isImplied = hasBundledSetting(args) && args.cluster !== 'docker';
  const target = isImplied ? [] : formatChoice(recordChoice(args, path));
  return command('run', '--seed', String(seed), ...target, ...words);
}
