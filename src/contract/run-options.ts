import {
  CONSISTENCIES,
  DEFAULT_CONSISTENCY,
} from '../../checker/other-criteria/transactions/consistency.ts';
import { workloads } from '../../workloads/list.ts';
import { OWN_WORKLOAD } from '../../workloads/own/own-operations.ts';
import { parseDurationMs } from '../base/duration.ts';
import type { Latency, Settings } from './system.ts';

// Flags, help, claims, the key `run` of scenario files, the configuration of a run, the command
// that repeats it, a store's version and the reference all derive from the tables in this file.

/** One option of a run. Its flag, its help and its key in a scenario derive from this. */
export interface OptionDefinition {
  readonly type: 'string' | 'number' | 'boolean';
  /** Users write it with a unit, and its property has milliseconds. */
  readonly isDuration?: true;
  readonly describe: string;
  readonly choices?: readonly string[];
  /** The value must be a whole number from 1 to this. */
  readonly max?: number;
  readonly default?: unknown;
  readonly defaultDescription?: string;
}

/** By the name of the flag. */
export type OptionTable = Readonly<Record<string, OptionDefinition>>;

/**
 * What an option of a run or a key of `splitbrain.yaml` decides:
 *
 * - `store`: which code is tested. Another value can fix a bug, so it counts for the store's
 *   version.
 * - `promise`: what is claimed. A bug says nothing about a claim with another value.
 * - `method` and `load`: how the store is tested. Another value fixes nothing.
 *
 * A claim can have the options of the first two roles.
 */
export type OptionRole = 'store' | 'promise' | 'method' | 'load';

/** An option that a run has whatever its store is. */
export interface RunOption extends OptionDefinition {
  readonly role: OptionRole;
  /** What a file must have, as the end of the sentence "expected …". */
  readonly expected?: string;
}

/** The run options that a scenario needs. Options on the command line override them. */
export interface RunNeeds {
  readonly seed?: number | undefined;
  /**
   * The length of the run, without the final reads. In the simulator, this is virtual time.
   * Default: 60 s, or longer if the faults need more time.
   */
  readonly durationMs?: number | undefined;
  /** The number of nodes. */
  readonly nodes?: number | undefined;
  /** The name of the workload, such as `register`. */
  readonly workload?: string | undefined;
  /**
   * The consistency to check, such as `serializable`. It selects the workload with transactions.
   */
  readonly consistency?: string | undefined;
  /** The number of clients. */
  readonly concurrency?: number | undefined;
  /** Operations per second, of all clients together. */
  readonly rate?: number | undefined;
  /** How many keys are in use at any time. */
  readonly keys?: number | undefined;
  /**
   * Only in containers: how many times as fast the clocks of all services run. Default: the
   * system's, but 1 with a scenario.
   */
  readonly speed?: number | undefined;
  /**
   * Only for a compose file: the values of a setting that the nodes move through, such as
   * `version=1.4..1.5`.
   */
  readonly upgrade?: string | undefined;
  /** Only in the simulator. With a scenario, the default is none. */
  readonly latency?: Latency | undefined;
  /** The store's own settings. */
  readonly settings?: Settings | undefined;
}

export const DRAWN = 'chosen by the seed';

const WORKLOADS = workloads.map(({ name }) => name);

/** The options that a scenario can set, too. */
export const SCENARIO_OPTIONS = {
  seed: {
    role: 'method',
    type: 'number',
    defaultDescription: 'random',
    describe:
      'Seed for all random choices. The same seed and options reproduce a run exactly in the simulator, but only its faults and requests in containers',
  },
  duration: {
    role: 'method',
    type: 'string',
    isDuration: true,
    defaultDescription:
      '60s, or as long as the faults need; as little as 30s for a program that implements Raft',
    describe:
      'Length of each run, such as 90s or 10m (minimum 10s). In the simulator, this is virtual time',
  },
  nodes: {
    role: 'method',
    type: 'number',
    defaultDescription: DRAWN,
    describe: 'Number of nodes, from 3 to 9; with --node, from 1 to 50',
  },
  workload: {
    role: 'promise',
    expected: 'a workload, such as set-full',
    type: 'string',
    choices: [...WORKLOADS, OWN_WORKLOAD],
    defaultDescription: DRAWN,
    describe: `Client workload: ${WORKLOADS.join(', ')}; or ${OWN_WORKLOAD}, for the operations set in splitbrain.yaml`,
  },
  consistency: {
    role: 'promise',
    expected: `one of ${CONSISTENCIES.join(', ')}`,
    type: 'string',
    choices: CONSISTENCIES as readonly string[],
    defaultDescription: `as in splitbrain.yaml, or ${DEFAULT_CONSISTENCY}`,
    describe: `Check this consistency model instead of linearizability: ${CONSISTENCIES.join(', ')}. Clients run transactions, except with sequential and causal`,
  },
  concurrency: {
    role: 'load',
    type: 'number',
    max: 100,
    defaultDescription: DRAWN,
    describe: 'Number of clients',
  },
  rate: {
    role: 'load',
    type: 'number',
    max: 100_000,
    defaultDescription: DRAWN,
    describe: 'Maximum operations per second across all clients',
  },
  keys: {
    role: 'load',
    type: 'number',
    max: 1000,
    defaultDescription: DRAWN,
    describe: 'Number of keys in use at the same time',
  },
  speed: {
    role: 'method',
    expected: 'a clock speed factor, as a whole number from 1 to 20',
    type: 'number',
    max: 20,
    defaultDescription:
      'as in the scenario if you pass one, otherwise as in splitbrain.yaml; 1 if not set there',
    describe:
      'In containers: speed up the clocks of all services by this factor; 1 is normal speed',
  },
  upgrade: {
    role: 'store',
    expected: 'a setting and two of its values, such as version=1.4..1.5',
    type: 'string',
    describe:
      'For a compose file: do a rolling upgrade from one value of a setting to another, such as version=1.4..1.5. Use 1.4..1.5..1.4 to also roll back',
  },
} as const satisfies Record<string, RunOption>;

export const RUN_OPTIONS = {
  ...SCENARIO_OPTIONS,
  faults: {
    role: 'method',
    type: 'string',
    defaultDescription: DRAWN,
    describe: 'Comma-separated kinds of fault from the list below, or none',
  },
  scenario: {
    role: 'method',
    type: 'string',
    describe:
      'Instead of --faults: a scenario named below, a file, or the scenario.json of an earlier run',
  },
  'stop-on-violation': {
    role: 'method',
    type: 'boolean',
    default: false,
    describe:
      'Check during the run, and stop at the first violation. This also skips the remaining --seeds, unless --json or --quiet is set',
  },
} as const satisfies Record<string, RunOption>;

/** @internal */
type OptionsWith<Trait> = {
  [Name in keyof typeof RUN_OPTIONS]: (typeof RUN_OPTIONS)[Name] extends Trait ? Name : never;
}[keyof typeof RUN_OPTIONS];

export type DrawnOption = OptionsWith<{ defaultDescription: typeof DRAWN }>;

export const DRAWN_OPTIONS = listOptions(RUN_OPTIONS)
  .filter(({ defaultDescription }) => defaultDescription === DRAWN)
  .map(({ flag }) => flag as DrawnOption);

export const COUNT_OPTIONS = listOptions(RUN_OPTIONS)
  .filter(({ max }) => max !== undefined)
  .map(({ flag }) => flag as OptionsWith<{ max: number }>);

/** The values of the options with these roles. @internal */
export type OptionsOfRole<Role extends OptionRole> = Pick<
  RunNeeds,
  OptionsWith<{ role: Role }> & keyof RunNeeds
>;

export const CLAIM_ROLES = ['store', 'promise'] as const;

export function listByRole(...roles: readonly OptionRole[]) {
  return listOptions<RunOption>(SCENARIO_OPTIONS).filter(({ role }) => roles.includes(role));
}

/** The options with these roles that have a value, in the order of the table. */
export function pickByRole<Role extends OptionRole>(
  values: OptionsOfRole<Role>,
  ...roles: readonly Role[]
): OptionsOfRole<Role> {
  const entries = listByRole(...roles).map(({ property }) => [
    property,
    (values as Values)[property],
  ]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/** Adds both names to each option: `--session-timeout` is `sessionTimeoutMs` in code. */
export function listOptions<Option extends OptionDefinition = OptionDefinition>(
  table: Readonly<Record<string, NoInfer<Option>>>,
) {
  return Object.entries(table).map(([flag, option]) => {
    const name = flag.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    return { ...option, flag, property: option.isDuration ? `${name}Ms` : name };
  });
}

type Values = Readonly<Record<string, unknown>>;

/** Turns `--session-timeout 2s` into `{ sessionTimeoutMs: 2000 }`. Missing flags are left out. */
export function readFlags(table: OptionTable, flags: Values): Values {
  const given = listOptions(table).filter(({ flag }) => flags[flag] !== undefined);
  return Object.fromEntries(
    given.map(({ flag, property, isDuration }) => [
      property,
      isDuration ? parseDurationMs(String(flags[flag]), `--${flag}`) : flags[flag],
    ]),
  );
}

/** The inverse of `readFlags`. */
export function toFlags(table: OptionTable, values: Values): Values {
  const given = listOptions(table).filter(({ property }) => values[property] !== undefined);
  return Object.fromEntries(
    given.map(({ flag, property, isDuration }) => [
      flag,
      isDuration ? `${values[property]}ms` : joinList(values[property]),
    ]),
  );
}

function joinList(value: unknown): unknown {
  return Array.isArray(value) ? value.join() || 'none' : value;
}

/** The words of a command line, without the flags that have their default. */
export function formatFlags(table: OptionTable, flags: Values): string[] {
  return Object.entries(table).flatMap(([flag, option]) =>
    [flags[flag] ?? []].flat().flatMap((value) => {
      if (value === (option.default ?? option.defaultDescription)) return [];
      return value === true ? [`--${flag}`] : [`--${flag}`, String(value)];
    }),
  );
}
