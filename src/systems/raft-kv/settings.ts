import { checkCount } from '../../base/count.ts';
import { UsageError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import type { Settings, SettingsNotes } from '../../contract/system.ts';
import { MISTAKE_NAMES, MISTAKES, type MistakeName } from '../../store/server/mistakes.ts';
import { type NodeId, READ_MODES, type ReadMode } from '../../store/server/protocol.ts';
import {
  chooseOtherSettings,
  type InternalSettings,
  otherSettingNames,
  type SimSettings,
} from './other-settings.ts';

export { READ_MODES, type ReadMode };

/** The settings of the bundled store, as `run.json` has them. */
export type StoreSettings = InternalSettings &
  SimSettings & {
    readonly reads: ReadMode;
    /** Needed for reads by lease: how far clocks may be off the true rate. */
    readonly maxClockDriftPpm?: number;
    /** Entries between two snapshots of a node; 0: none. Default: the server's. */
    readonly snapshotEvery?: number;
    /** When sessions that nobody uses expire. Default: the server's. */
    readonly sessionTimeoutMs?: number;
    readonly electionTimeoutMs: number;
    readonly heartbeatMs: number;
    /** The nodes that vote at first. Default: all. */
    readonly members?: readonly NodeId[];
    /** A rule of Raft that the servers break. */
    readonly mistake?: MistakeName;
  };

/** `snapshotEvery` is so small that a node which was cut off for a few seconds needs a snapshot. */
const SETTING_DEFAULTS = { reads: 'index', snapshotEvery: 250 } as const;

/** The settings that have an option of the command line. */
const OPTIONS = {
  reads: '--reads',
  maxClockDriftPpm: '--max-clock-drift-ppm',
  snapshotEvery: '--snapshot-every',
  sessionTimeoutMs: '--session-timeout',
  mistake: '--mistake',
} as const;

/**
 * Checks what a user chose, and adds the defaults.
 *
 * @param timing depends on where the nodes run
 * @throws UsageError for an unknown setting or a wrong value
 */
export function chooseSettings(
  given: Settings,
  timing: Pick<StoreSettings, 'electionTimeoutMs' | 'heartbeatMs'>,
  cluster: 'sim' | 'docker',
): StoreSettings {
  const chosen = withTypes(given);
  const names = [...Object.keys(OPTIONS), ...otherSettingNames(cluster)];
  const unknown = Object.keys(chosen).find((name) => !names.includes(name));
  if (unknown !== undefined) {
    throw new UsageError(
      `the bundled store has no setting '${unknown}'.${suggest(unknown, names)} Choose from ${names.join(', ')}.`,
    );
  }
  const { snapshotEvery = SETTING_DEFAULTS.snapshotEvery, sessionTimeoutMs } = chosen;
  return {
    ...chooseReads(chosen),
    snapshotEvery: checkCount(OPTIONS.snapshotEvery, snapshotEvery, 0, 1_000_000_000),
    ...(sessionTimeoutMs !== undefined && {
      sessionTimeoutMs: checkCount(
        OPTIONS.sessionTimeoutMs,
        sessionTimeoutMs,
        0,
        Number.MAX_SAFE_INTEGER,
      ),
    }),
    ...chooseMistake(chosen),
    ...chooseOtherSettings(chosen, cluster),
    ...timing,
  };
}

/** @throws UsageError if there is no such mistake */
function chooseMistake({ mistake: wanted }: Settings): Pick<StoreSettings, 'mistake'> {
  if (wanted === undefined) return {};
  const mistake = MISTAKE_NAMES.find((name) => name === wanted);
  if (mistake !== undefined) return { mistake };
  throw new UsageError(
    `${OPTIONS.mistake} must be one of ${MISTAKE_NAMES.join(', ')}, not ${wanted}`,
  );
}

/** Files keep a value as text if it is written in an unusual form, such as `1e3` or `True`. */
function withTypes(settings: Settings): Settings {
  return Object.fromEntries(
    Object.entries(settings).map(([name, value]) => {
      if (typeof value !== 'string' || value.trim() === '') return [name, value];
      if (/^(true|false)$/i.test(value)) return [name, value.toLowerCase() === 'true'];
      return [name, Number.isNaN(Number(value)) ? value : Number(value)];
    }),
  );
}

/**
 * Lease reads are correct only while clocks drift less than a limit, so the user must set this
 * limit.
 */
function chooseReads(chosen: Settings): Pick<StoreSettings, 'reads' | 'maxClockDriftPpm'> {
  const { reads: wanted = SETTING_DEFAULTS.reads, maxClockDriftPpm } = chosen;
  const reads = READ_MODES.find((mode) => mode === wanted);
  if (reads === undefined) {
    throw new UsageError(`${OPTIONS.reads} must be one of ${READ_MODES.join(', ')}, not ${wanted}`);
  }
  const option = OPTIONS.maxClockDriftPpm;
  if (reads !== 'lease') {
    if (maxClockDriftPpm === undefined) return { reads };
    throw new UsageError(
      `${option} works only with --reads lease. Leave it out, or choose --reads lease.`,
    );
  }
  if (maxClockDriftPpm === undefined) {
    throw new UsageError(
      `--reads lease needs ${option}, such as 1000. Reads may be stale if clocks drift more.`,
    );
  }
  return { reads, maxClockDriftPpm: checkCount(option, maxClockDriftPpm, 0, 999_999) };
}

const READS: Readonly<Record<ReadMode, string>> = {
  log: 'every read is an entry in the log',
  index: 'the leader answers after a majority has confirmed that it still leads',
  lease: 'the leader answers alone as long as no other node can have been elected',
  stale: 'any node answers from its local data; not linearizable',
};

/** What the settings of the bundled store mean for the answers that clients get. */
export function explainSettings(
  { reads, maxClockDriftPpm = 0, mistake }: StoreSettings,
  clockDriftPpm: number,
): SettingsNotes {
  const meanings = {
    reads: READS[reads],
    ...(mistake !== undefined && { mistake: MISTAKES[mistake].what }),
  };
  if (reads === 'lease' && clockDriftPpm > maxClockDriftPpm) {
    return {
      meanings,
      expectedViolation: {
        reason: `A clock of this run was off by ${clockDriftPpm} ppm, so a lease could end too late.`,
        option: `--max-clock-drift-ppm ${maxClockDriftPpm}`,
        instead: `--max-clock-drift-ppm ${clockDriftPpm}`,
      },
    };
  }
  if (reads !== 'stale') return { meanings };
  return {
    meanings,
    expectedViolation: {
      reason: 'Any node answers reads from its local data, which may be out of date.',
      option: '--reads stale',
      instead: '--reads index',
    },
  };
}
