import type { Options } from 'yargs';
import { isForSingleOperations } from '../../../checker/transactions/consistency.ts';
import { transactions } from '../../../workloads/transactions/transactions.ts';
import type { CommandStyle } from '../../base/command-line.ts';
import { parseDurationMs } from '../../base/duration.ts';
import { UsageError } from '../../base/errors.ts';
import type { Settings, System } from '../../contract/system.ts';
import type { RunNeeds } from '../../nemesis/scenario/scenario.ts';
import { bundledSystem } from '../../systems/index.ts';
import { STORE_OPTIONS, type StoreArguments, storeSettings } from './store-options.ts';

/** The options that choose what is tested, as yargs returns them. */
export interface TargetArguments {
  readonly cluster?: 'sim' | 'docker' | undefined;
  readonly system?: string | undefined;
  readonly node?: string | undefined;
  readonly latency?: string | undefined;
  /** An array if the option is repeated. */
  readonly set?: string | readonly string[] | undefined;
}

export const TARGET_OPTIONS: Readonly<Record<keyof TargetArguments, Options>> = {
  cluster: {
    type: 'string',
    requiresArg: true,
    choices: ['sim', 'docker'],
    defaultDescription: 'sim',
    describe:
      'Where the nodes of the bundled store run: sim (a fast simulator in this process) or docker',
  },
  system: {
    type: 'string',
    requiresArg: true,
    defaultDescription: 'the bundled Raft store',
    describe: 'Folder with the splitbrain.yaml of your own store',
  },
  node: {
    type: 'string',
    requiresArg: true,
    describe:
      "Test a program that speaks Maelstrom's protocol, instead of --system: give the command that starts one node, or a .wasm, .js or .ts file to run in the simulator",
  },
  latency: {
    type: 'string',
    requiresArg: true,
    describe: 'With --node: delay each message between nodes by this time, such as 100ms',
  },
  set: {
    type: 'string',
    requiresArg: true,
    describe:
      'With --system: a setting that its splitbrain.yaml lists, as name=value; may be repeated',
  },
};

/** The store to test, and its settings. */
export interface TestedStore {
  readonly system: System;
  readonly settings: Settings;
}

/** @throws UsageError if the options do not fit the store */
export async function chooseTarget(
  given: TargetArguments & StoreArguments & Pick<RunNeeds, 'workload' | 'consistency'>,
): Promise<TestedStore> {
  const { consistency } = given;
  const implied = isForSingleOperations(consistency) ? undefined : consistency && transactions.name;
  const args = { ...given, workload: given.workload ?? implied };
  if (args.node !== undefined) return { system: await loadNode(args.node, args), settings: {} };
  if (args.latency !== undefined) {
    throw new UsageError(
      "--latency works only with --node. In the splitbrain.yaml of a program, write 'latency: 100ms'.",
    );
  }
  if (args.system === undefined) {
    if (args.set === undefined) {
      return { system: bundledSystem(args.cluster ?? 'sim'), settings: storeSettings(args) };
    }
    throw new UsageError(
      '--set works only with --system. The bundled store has options of its own, such as --reads.',
    );
  }
  refuseMisplaced(args, '--system');
  // Runs of the bundled store start faster without this code.
  const { loadSystem } = await import('../../systems/load-system.ts');
  return { system: await loadSystem(args.system, args.workload), settings: assignedSettings(args) };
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
  const { loadProgram } = await import('../../systems/maelstrom/index.ts');
  const { latency, workload } = args;
  const latencyMs = latency === undefined ? undefined : parseDurationMs(latency, '--latency');
  return await loadProgram(command, nodes, workload, latencyMs);
}

/** @throws UsageError if there is an option of the bundled store */
function refuseMisplaced(args: TargetArguments & StoreArguments, option: string): void {
  const names = ['cluster', ...(Object.keys(STORE_OPTIONS) as (keyof StoreArguments)[])] as const;
  const misplaced = names.find((name) => args[name] !== undefined);
  if (misplaced === undefined) return;
  const fix = misplaced === 'nodes' ? "Set 'nodes' in splitbrain.yaml" : 'Leave it out';
  throw new UsageError(
    `--${misplaced} is an option of the bundled store and does not work with ${option}. ${fix}.`,
  );
}

/** The words that choose the same target again. */
export function targetWords(args: TargetArguments, path: CommandStyle['path']): string[] {
  const { cluster = 'sim', system, node, latency } = args;
  return [
    ...(node === undefined ? [] : ['--node', node]),
    ...(latency === undefined ? [] : ['--latency', latency]),
    ...(cluster === 'sim' ? [] : ['--cluster', cluster]),
    ...(system === undefined ? [] : ['--system', path(system)]),
    ...assignmentsOf(args).flatMap((assignment) => ['--set', assignment]),
  ];
}

function assignmentsOf({ set = [] }: TargetArguments): readonly string[] {
  return typeof set === 'string' ? [set] : set;
}

/**
 * What `--set` assigns.
 *
 * @throws UsageError if it is not an assignment
 */
export function assignedSettings(args: Pick<TargetArguments, 'set'>): Settings {
  return Object.fromEntries(
    assignmentsOf(args).map((assignment) => {
      const [, name, value] = /^([^=]+)=(.*)$/s.exec(assignment) ?? [];
      if (name !== undefined && value !== undefined) return [name, value];
      throw new UsageError(
        `--set: '${assignment}' has no '='. Write name=value, such as reads=stale.`,
      );
    }),
  );
}
