import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { isForSingleOperations } from '../../../checker/other-criteria/transactions/consistency.ts';
import { transactions } from '../../../workloads/transactions/transactions.ts';
import { type CommandStyle, findStoredPath, forReader } from '../../base/command-line.ts';
import { parseDurationMs } from '../../base/duration.ts';
import { UsageError } from '../../base/errors.ts';
import { packageFolder } from '../../base/package-folder.ts';
import type { RunNeeds } from '../../contract/run-options.ts';
import { DRAWN, type OptionTable, RUN_OPTIONS, readFlags } from '../../contract/run-options.ts';
import type { StoreChoice, StoreSource } from '../../contract/store-choice.ts';
import type { Settings, System } from '../../contract/system.ts';
import { MISTAKE_NAMES, MISTAKES } from '../../store/server/mistakes.ts';
import { definitionFile, findLocalDefinition } from '../../systems/find-definition.ts';
import { bundledSystem } from '../../systems/index.ts';
import { READ_MODES } from '../../systems/raft-kv/settings.ts';
import type { WithEngine } from '../../user-stores/compose/engine.ts';
import type { Flags } from '../usage/help.ts';

/** The options that choose what is tested. */
export const TARGET_OPTIONS = {
  cluster: {
    type: 'string',
    choices: ['sim', 'docker'],
    describe: 'Test the bundled store in sim (a fast in-process simulator; the default) or docker',
  },
  system: {
    type: 'string',
    defaultDescription: 'the nearest in the project, searching up from the current folder',
    describe: "Folder with your own store's splitbrain.yaml",
  },
  node: {
    type: 'string',
    describe:
      "Test a program that speaks Maelstrom's protocol, instead of --system: give the command that starts one node, or a .wasm, .js or .ts file to run in the simulator",
  },
  latency: {
    type: 'string',
    describe: 'With --node: delay each message between nodes by this long, such as 100ms',
  },
  set: {
    type: 'string',
    describe: "Choose a setting from your store's splitbrain.yaml, as name=value; may be repeated",
  },
} as const satisfies OptionTable;

/** The settings of the bundled store. */
export const SETTING_OPTIONS = {
  reads: {
    type: 'string',
    choices: READ_MODES,
    defaultDescription: DRAWN,
    describe:
      'How the store answers reads: index (after a majority confirms the leader), log (as a log entry), lease (by the leader alone), or stale (by any node; broken on purpose, and never chosen by a seed)',
  },
  'max-clock-drift-ppm': {
    type: 'number',
    defaultDescription: "the run's own clock drift",
    describe: 'How much clock drift lease reads tolerate, in parts per million, such as 1000',
  },
  'snapshot-every': {
    type: 'number',
    defaultDescription: DRAWN,
    describe: "Number of log entries between a node's snapshots; 0 turns snapshots off",
  },
  'session-timeout': {
    type: 'string',
    isDuration: true,
    defaultDescription: DRAWN,
    describe: 'Time after which the store forgets an idle client session',
  },
  mistake: {
    type: 'string',
    choices: MISTAKE_NAMES,
    describe: `Break a Raft rule to see why it is needed: ${MISTAKE_NAMES.map((name) => `${name} (${MISTAKES[name].what})`).join(', ')}`,
  },
} as const satisfies OptionTable;

export const STORE_OPTIONS = { nodes: RUN_OPTIONS.nodes, ...SETTING_OPTIONS };

export type TargetArguments = Omit<Flags<typeof TARGET_OPTIONS>, 'set'> &
  WithEngine & {
    /** An array if the option is repeated. */
    readonly set?: string | readonly string[] | undefined;
  };
export type StoreArguments = Flags<typeof STORE_OPTIONS>;

/** The system that a command tests, with its settings. */
export interface TestedStore {
  readonly system: System;
  readonly settings: Settings;
}

/** Says which file `withLocalStore` has found. */
export function describeLocalStore(system = '.'): string {
  const file = forReader.path(relative('', definitionFile(system)));
  return `Using the store of ${dirname(file) === '.' ? './' : ''}${file}.`;
}

/** Flags that may choose a store. `--nodes` does not: it fits a user's store just as well. */
type ChoosingArguments = TargetArguments & Flags<typeof SETTING_OPTIONS>;

/** Whether one of the bundled store's settings is given, such as `--reads`. */
export function hasBundledSetting(args: Flags<typeof SETTING_OPTIONS>): boolean {
  return Object.entries(args).some(
    ([name, value]) => name in SETTING_OPTIONS && value !== undefined,
  );
}

/**
 * Sets `system` to the folder of the project's nearest `splitbrain.yaml`, if that describes a store
 * and no flag chooses another one.
 *
 * @throws UsageError if that file is not YAML, or it is not clear which file is meant
 */
export async function withLocalStore<A extends ChoosingArguments>(args: A): Promise<A> {
  const { system, node, cluster } = args;
  // The commands that nights print name the store by its path in the project.
  if (system !== undefined && !existsSync(system) && existsSync(findStoredPath(system))) {
    return { ...args, system: findStoredPath(system) };
  }
  if ((system ?? node ?? cluster) !== undefined || hasBundledSetting(args)) return args;
  const file = findLocalDefinition();
  if (file === null) return args;
  const folder = resolve(dirname(file));
  // Runs of the bundled store start faster without the code that reads the file.
  if (folder === packageFolder()) return args;
  const { isAboutBundledStore } = await import('../../systems/definition-file.ts');
  return isAboutBundledStore(file) ? args : { ...args, system: folder };
}

type LoadingArguments = TargetArguments &
  StoreArguments &
  Pick<RunNeeds, 'workload' | 'consistency'>;

/**
 * Chooses the system and its settings from a command's flags.
 *
 * @throws UsageError if the options do not fit the store
 */
export async function chooseTarget(given: LoadingArguments): Promise<TestedStore> {
  const args = { ...given, workload: chooseWorkload(given) };
  if (args.node !== undefined) return { system: await loadNode(args.node, args), settings: {} };
  if (args.latency !== undefined) {
    throw new UsageError(
      "--latency works only with --node. In the splitbrain.yaml of a program, write 'latency: 100ms'.",
    );
  }
  if (args.system === undefined) {
    if (args.set === undefined) {
      const settings = readFlags(SETTING_OPTIONS, args) as Settings;
      return { system: bundledSystem(args.cluster ?? 'sim'), settings };
    }
    throw new UsageError(
      '--set works only with a store that a splitbrain.yaml describes. The bundled store has options of its own, such as --reads.',
    );
  }
  refuseMisplaced(args, '--system');
  // Runs of the bundled store start faster without this code.
  const { loadSystem } = await import('../../user-stores/load-system.ts');
  return {
    system: await loadSystem(args.system, args.workload, args.engine),
    settings: assignedSettings(args),
  };
}

/** What a thread needs to load the same system as `chooseTarget`, if that runs in the simulator. */
export function describeSource(args: LoadingArguments): StoreSource {
  const program = {
    nodes: args.nodes,
    workload: chooseWorkload(args),
    latencyMs: readLatencyMs(args),
  };
  return { definition: args.system ?? null, node: args.node, program };
}

function chooseWorkload({ workload, consistency }: LoadingArguments): string | undefined {
  const implied = isForSingleOperations(consistency) ? undefined : consistency && transactions.name;
  return workload ?? implied;
}

function readLatencyMs({ latency }: TargetArguments): number | undefined {
  return latency === undefined ? undefined : parseDurationMs(latency, '--latency');
}

/** What to call the store in a sentence. A user's store may have the name of the bundled one. */
export function nameStore(args: TargetArguments, { name }: System): string {
  return args.system === undefined && args.node === undefined ? 'the bundled store' : name;
}

async function loadNode(
  command: string,
  args: TargetArguments & StoreArguments & { readonly workload?: string | undefined },
): Promise<System> {
  const { nodes, ...others } = args;
  if (args.system !== undefined) throw new UsageError('--node replaces --system. Remove one.');
  if (args.set !== undefined) {
    throw new UsageError('--set works only with --system. Write options of your program after it.');
  }
  refuseMisplaced(others, '--node');
  const { loadProgram } = await import('../../user-stores/programs/index.ts');
  return await loadProgram(command, nodes, args.workload, readLatencyMs(args));
}

function refuseMisplaced(args: TargetArguments & StoreArguments, option: string): void {
  const names = ['cluster', ...(Object.keys(STORE_OPTIONS) as (keyof StoreArguments)[])] as const;
  const misplaced = names.find((name) => args[name] !== undefined);
  if (misplaced === undefined) return;
  const mayBeSetting = option === '--system' && misplaced !== 'cluster';
  const instead = mayBeSetting ? ', or choose a setting of your store with --set NAME=VALUE' : '';
  throw new UsageError(
    misplaced === 'nodes'
      ? "--nodes does not work with a store that a splitbrain.yaml describes. Set 'nodes' in that file, or add --cluster sim to test the bundled store."
      : `--${misplaced} is an option of the bundled store and does not work with ${option}. Leave it out${instead}.`,
  );
}

/** What chooses the same store again, also in a folder with another store. */
export function recordChoice(args: TargetArguments, path: CommandStyle['path']): StoreChoice {
  const system = args.system === undefined ? undefined : path(args.system);
  const isBundled = system === undefined && args.node === undefined;
  const cluster = isBundled ? (args.cluster ?? 'sim') : undefined;
  const { node, latency, set } = args;
  return { cluster, system, node, latency, set: set === undefined ? set : [set].flat() };
}

export function assignedSettings(args: Pick<TargetArguments, 'set'>): Settings {
  return Object.fromEntries(
    [args.set ?? []].flat().map((assignment) => {
      const [, name, value] = /^([^=]+)=(.*)$/s.exec(assignment) ?? [];
      if (name !== undefined && value !== undefined) return [name, value];
      throw new UsageError(
        `--set: '${assignment}' has no '='. Write name=value, such as reads=stale.`,
      );
    }),
  );
}
