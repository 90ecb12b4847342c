import { randomInt } from 'node:crypto';
import type { Argv, Options } from 'yargs';
import { CONSISTENCIES, DEFAULT_CONSISTENCY } from '../../checker/transactions/consistency.ts';
import { workloads } from '../../workloads/index.ts';
import { OWN_WORKLOAD } from '../../workloads/own/own-operations.ts';
import type { CommandStyle } from '../base/command-line.ts';
import { parseDurationMs } from '../base/duration.ts';
import { UsageError } from '../base/errors.ts';
import { FAULT_KINDS, parseKinds } from '../nemesis/kinds.ts';
import {
  describeScenarios,
  isScenarioFile,
  scenarioPath,
} from '../nemesis/scenario/named-scenarios.ts';
import { readSeed } from '../nemesis/scenario/read-scenario.ts';
import type { PlanOptions } from '../run/plan/plan.ts';
import { DRAWN, STORE_OPTIONS, type StoreArguments } from './run/store-options.ts';
import { type TargetArguments, type TestedStore, targetWords } from './run/target.ts';
import { describeOptions, listing, RESULTS_OPTION } from './usage/help.ts';

const USUAL_DURATION = '60s';
/** Random seeds are short enough to remember. */
const MAX_RANDOM_SEED = 1_000_000;

/** The options of every run, as yargs returns them. */
export interface CommonArguments extends StoreArguments {
  readonly seed?: number | undefined;
  readonly duration?: string | undefined;
  readonly workload?: string | undefined;
  readonly consistency?: string | undefined;
  readonly faults?: string | undefined;
  readonly scenario?: string | undefined;
  readonly concurrency?: number | undefined;
  readonly rate?: number | undefined;
  readonly keys?: number | undefined;
  readonly 'stop-on-violation': boolean;
  readonly results: string;
  readonly quiet: boolean;
  readonly json: boolean;
}

const COMMON: Readonly<Record<Exclude<keyof CommonArguments, keyof StoreArguments>, Options>> = {
  duration: {
    type: 'string',
    requiresArg: true,
    defaultDescription: `${USUAL_DURATION}, or as long as the faults need; from 30s for a program that is a Raft`,
    describe: 'Length of one run, such as 90s or 10m, at least 10s; virtual time in the simulator',
  },
  seed: {
    type: 'number',
    requiresArg: true,
    defaultDescription: 'random',
    describe:
      'Seed of all random choices. With the same options, it repeats a run exactly in the simulator; in containers, only its faults and requests',
  },
  faults: {
    type: 'string',
    requiresArg: true,
    defaultDescription: DRAWN,
    describe: 'Kinds of fault from the list below, separated by commas, or none',
  },
  scenario: {
    type: 'string',
    requiresArg: true,
    describe:
      'Instead of --faults: a scenario named below, a file, or the scenario.json of an earlier run',
  },
  'stop-on-violation': {
    type: 'boolean',
    default: false,
    describe:
      'Check while the run goes on, and end it at the first violation; later seeds then run only with --json or --quiet',
  },
  workload: {
    type: 'string',
    requiresArg: true,
    choices: [...workloads.map(({ name }) => name), OWN_WORKLOAD],
    defaultDescription: DRAWN,
    describe: `Workload of the clients: ${workloads.map(({ name }) => name).join(', ')}; or ${OWN_WORKLOAD}, for the operations that splitbrain.yaml names`,
  },
  consistency: {
    type: 'string',
    requiresArg: true,
    choices: CONSISTENCIES,
    defaultDescription: `as in splitbrain.yaml, or ${DEFAULT_CONSISTENCY}`,
    describe: `Check this instead of linearizability: ${CONSISTENCIES.join(', ')}. All but sequential and causal run transactions`,
  },
  concurrency: {
    type: 'number',
    requiresArg: true,
    defaultDescription: DRAWN,
    describe: 'Number of clients',
  },
  rate: {
    type: 'number',
    requiresArg: true,
    defaultDescription: DRAWN,
    describe: 'Maximum operations per second, of all clients together',
  },
  keys: {
    type: 'number',
    requiresArg: true,
    defaultDescription: DRAWN,
    describe: 'Number of keys in use at the same time',
  },
  results: RESULTS_OPTION,
  quiet: {
    type: 'boolean',
    default: false,
    describe: 'Print only the verdict and the path of the report',
  },
  json: { type: 'boolean', default: false, describe: 'Print the result as JSON' },
};

const VERDICT_CODES: readonly (readonly [string, string])[] = [
  ['0', 'valid'],
  ['1', 'violation: the store is broken'],
  ['2', 'inconclusive: the run proves nothing'],
  ['3', 'error: splitbrain or the machine failed, which says nothing about the store'],
  ['64', 'wrong arguments'],
];
const VERDICT_LISTING: string = listing('Exit codes', VERDICT_CODES);

/**
 * Adds the options that `run` and `nightly` share.
 *
 * @param own the command's own options, which come first. They replace shared ones of the same name
 */
export function withCommonOptions<A extends CommonArguments>(
  yargs: Argv<object>,
  own: Readonly<Record<string, Options>>,
): Argv<A> {
  const lists = [
    listing('Faults', Object.entries(FAULT_KINDS)),
    listing('Scenarios', describeScenarios()),
    VERDICT_LISTING,
  ];
  return yargs
    .options(describeOptions({ ...own, ...COMMON, ...own }))
    .options(describeOptions(STORE_OPTIONS, 'Options of the bundled store:'))
    .epilogue(lists.join('\n\n')) as unknown as Argv<A>;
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

/** @throws UsageError if a value is not valid for its option */
export function runOptionsOf(
  args: CommonArguments,
  seed: number,
  target: TestedStore,
): PlanOptions {
  const { nodes, workload, consistency, scenario, concurrency, rate, keys, duration } = args;
  const durationMs = duration === undefined ? undefined : parseDurationMs(duration, '--duration');
  const faults = args.faults === undefined ? undefined : parseKinds(args.faults);
  const chosen = {
    nodes,
    workload,
    consistency,
    faults,
    scenario,
    concurrency,
    rate,
    keys,
    durationMs,
  };
  return {
    seed,
    ...target,
    stopOnViolation: args['stop-on-violation'],
    ...Object.fromEntries(Object.entries(chosen).filter(([, value]) => value !== undefined)),
  };
}

/** The command that repeats a run. It names the options that a user chose; the seed repeats the others. */
export function commandOf(
  { command, path }: CommandStyle,
  args: CommonArguments & TargetArguments,
  seed: number,
): string {
  const words = [...targetWords(args, path), ...changedOptions(args, path)];
  return command('run', '--seed', String(seed), ...words);
}

function changedOptions(args: CommonArguments, path: CommandStyle['path']): string[] {
  const named = ['duration', 'nodes', 'workload', 'reads', 'max-clock-drift-ppm'] as const;
  const others = [
    'consistency',
    'snapshot-every',
    'session-timeout',
    'mistake',
    'faults',
    'scenario',
    'concurrency',
    'rate',
    'keys',
    'stop-on-violation',
    'results',
  ] as const;
  const { scenario } = args;
  const written = {
    ...args,
    results: path(args.results),
    scenario: scenario !== undefined && isScenarioFile(scenario) ? path(scenario) : scenario,
  };
  return [...named, ...others].flatMap((name) => {
    const value = written[name];
    const option = { ...COMMON, ...STORE_OPTIONS }[name];
    const byDefault = option.default ?? option.defaultDescription;
    if (value === undefined || String(value) === String(byDefault)) return [];
    return value === true ? [`--${name}`] : [`--${name}`, String(value)];
  });
}
