import type { Options } from 'yargs';
import { parseDurationMs } from '../../base/duration.ts';
import type { Settings } from '../../contract/system.ts';
import { MISTAKE_NAMES, MISTAKES, type MistakeName } from '../../systems/raft-kv/mistakes.ts';
import { READ_MODES, type ReadMode } from '../../systems/raft-kv/settings.ts';

/**
 * The options of the bundled store, as yargs returns them. Undefined if the user did not name them.
 */
export interface StoreArguments {
  readonly nodes?: number | undefined;
  readonly reads?: ReadMode | undefined;
  readonly 'max-clock-drift-ppm'?: number | undefined;
  readonly 'snapshot-every'?: number | undefined;
  readonly 'session-timeout'?: string | undefined;
  readonly mistake?: MistakeName | undefined;
}

/** How `--help` shows the default of an option that the seed decides. */
export const DRAWN = 'chosen by the seed';

export const STORE_OPTIONS: Readonly<Record<keyof StoreArguments, Options>> = {
  nodes: {
    type: 'number',
    requiresArg: true,
    defaultDescription: DRAWN,
    describe: 'Number of nodes, from 3 to 9; with --node, from 1 to 50',
  },
  reads: {
    type: 'string',
    requiresArg: true,
    choices: READ_MODES,
    defaultDescription: DRAWN,
    describe:
      'How the store answers reads: index (after a majority confirmed the leader), log (as an entry of the log), lease (by the leader alone), or stale (by any node; broken on purpose, and never chosen by a seed)',
  },
  'max-clock-drift-ppm': {
    type: 'number',
    requiresArg: true,
    defaultDescription: 'as much as the clocks of the run drift',
    describe: 'How much clock drift lease reads tolerate, in parts per million, such as 1000',
  },
  'snapshot-every': {
    type: 'number',
    requiresArg: true,
    defaultDescription: DRAWN,
    describe: 'Log entries between two snapshots of a node; 0 turns snapshots off',
  },
  'session-timeout': {
    type: 'string',
    requiresArg: true,
    defaultDescription: DRAWN,
    describe: 'Time after which the store forgets an idle client session',
  },
  mistake: {
    type: 'string',
    requiresArg: true,
    choices: MISTAKE_NAMES,
    describe: `In the simulator: break a rule of Raft, to see what it is for: ${MISTAKE_NAMES.map((name) => `${name} (${MISTAKES[name].what})`).join(', ')}`,
  },
};

/** @throws UsageError if the timeout is not a duration */
export function storeSettings(args: StoreArguments): Settings {
  const timeout = args['session-timeout'];
  const settings = {
    reads: args.reads,
    maxClockDriftPpm: args['max-clock-drift-ppm'],
    snapshotEvery: args['snapshot-every'],
    mistake: args.mistake,
    sessionTimeoutMs:
      timeout === undefined ? undefined : parseDurationMs(timeout, '--session-timeout'),
  };
  return Object.fromEntries(
    Object.entries(settings).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, value]],
    ),
  );
}
