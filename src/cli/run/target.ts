import { isForSingleOperations } from '../../../checker/transactions/consistency.ts';
import { transactions } from '../../../workloads/transactions/transactions.ts';
import type { CommandStyle } from '../../base/command-line.ts';
import { parseDurationMs } from '../../base/duration.ts';
import { UsageError } from '../../base/errors.ts';
import {
  DRAWN,
  formatFlags,
  type OptionTable,
  RUN_OPTIONS,
  readFlags,
} from '../../contract/run-options.ts';
import type { Settings, System } from '../../contract/system.ts';
import type { RunNeeds } from '../../nemesis/scenario/scenario.ts';
import { bundledSystem } from '../../systems/index.ts';
import { MISTAKE_NAMES, MISTAKES } from '../../systems/raft-kv/mistakes.ts';
import { READ_MODES } from '../../systems/raft-kv/settings.ts';
import type { Flags } from '../usage/help.ts';

/** The options that choose what is tested. */
export const TARGET_OPTIONS = {
  cluster: {
    type: 'string',
    choices: ['sim', 'docker'],
    defaultDescription: 'sim',
    describe:
      'Where the nodes of the bundled store run: sim (a fast simulator in this process) or docker',
  },
  system: {
    type: 'string',
    defaultDescription: 'the bundled Raft store',
    describe: 'Folder with the splitbrain.yaml of your own store',
  },
  node: {
    type: 'string',
    describe:
      "Test a program that speaks Maelstrom's protocol, instead of --system: give the command that starts one node, or a .wasm, .js or .ts file to run in the simulator",
  },
  latency: {
    type: 'string',
    describe: 'With --node: delay each message between nodes by this time, such as 100ms',
  },
  set: {
    type: 'string',
    describe:
      'With --system: a setting that its splitbrain.yaml lists, as name=value; may be repeated',
  },
} as const satisfies OptionTable;

/** The settings of the bundled store. */
export const SETTING_OPTIONS = {
  reads: {
    type: 'string',
    choices: READ_MODES,
    defaultDescription: DRAWN,
    describe:
      'How the store answers reads: index (after a majority confirmed the leader), log (as an entry of the log), lease (by the leader alone), or stale (by any node; broken on purpose, and never chosen by a seed)',
  },
  'max-clock-drift-ppm': {
    type: 'number',
    defaultDescription: 'as much as the clocks of the run drift',
    describe: 'How much clock drift lease reads tolerate, in parts per million, such as 1000',
  },
  'snapshot-every': {
    type: 'number',
    defaultDescription: DRAWN,
    describe: 'Log entries between two snapshots of a node; 0 turns snapshots off',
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
    describe: `In the simulator: break a rule of Raft, to see what it is for: ${MISTAKE_NAMES.map((name) => `${name} (${MISTAKES[name].what})`).join(', ')}`,
  },
} as const satisfies OptionTable;

export const STORE_OPTIONS = { nodes: RUN_OPTIONS.nodes, ...SETTING_OPTIONS };

export type TargetArguments = Omit<Flags<typeof TARGET_OPTIONS>, 'set'> & {
  /** An array if the option is repeated. */
  readonly set?: string | readonly string[] | undefined;
};
export type StoreArguments = Flags<typeof STORE_OPTIONS>;

/** The system that a command tests, with its settings. */
export interface TestedStore {
  readonly system: System;
  readonly settings: Settings;
}

/**
 * Chooses the system and its settings from a command's flags.
 *
 * @throws UsageError if the options do not fit the store
 */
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
      const settings = readFlags(SETTING_OPTIONS, args) as Settings;
      return { system: bundledSystem(args.cluster ?? 'sim'), settings };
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
  const system = args.system === undefined ? undefined : path(args.system);
  return formatFlags(TARGET_OPTIONS, { ...args, system });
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
