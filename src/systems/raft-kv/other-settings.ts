import { checkCount } from '../../base/count.ts';
import { UsageError } from '../../base/errors.ts';
import type { Settings } from '../../contract/system.ts';
import type { ServerConfig } from '../../store/server/protocol.ts';

/** Server settings that are usually drawn from the seed. Clients see no difference. */
export type InternalSettings = Partial<
  Pick<
    ServerConfig,
    | 'entriesPerRequest'
    | 'entriesPerApplySlice'
    | 'requestLength'
    | 'inflightRequests'
    | 'inflightLength'
    | 'uncommittedLength'
    | 'laggingLength'
    | 'snapshotEveryWalBytes'
    | 'snapshotPartLength'
    | 'segmentBytes'
    | 'preVote'
    | 'checkQuorum'
  >
>;

/** Settings that exist only in the simulator. Default: a local network and a fast disk. */
export type SimSettings = {
  /** How much longer each sync of a disk takes, at most. */
  readonly syncLatencyMs?: number;
  /** How much longer each message takes. */
  readonly linkLatencyMs?: number;
  /** Whether everything that is sent goes through the code for sockets. */
  readonly sendsBytes?: boolean;
};

type OtherSettings = InternalSettings & SimSettings;
/** `switch`: true or false. A number: the least value. */
type SettingRanges<S> = Readonly<Record<keyof S, 'switch' | number>>;

const OF_SERVERS: SettingRanges<InternalSettings> = {
  preVote: 'switch',
  checkQuorum: 'switch',
  entriesPerRequest: 1,
  entriesPerApplySlice: 1,
  requestLength: 1,
  inflightRequests: 1,
  inflightLength: 1,
  uncommittedLength: 1,
  laggingLength: 0,
  snapshotEveryWalBytes: 0,
  snapshotPartLength: 2,
  segmentBytes: 1,
};
const OF_SIMULATOR: SettingRanges<SimSettings> = {
  syncLatencyMs: 0,
  linkLatencyMs: 0,
  sendsBytes: 'switch',
};

/** The settings that have no option of the command line. Files can choose them. */
const LIMITS = { sim: { ...OF_SERVERS, ...OF_SIMULATOR }, docker: OF_SERVERS } as const;

export function otherSettingNames(cluster: 'sim' | 'docker'): readonly string[] {
  return Object.keys(LIMITS[cluster]);
}

/**
 * Picks the settings that have no flag of their own, and checks their ranges.
 *
 * @throws UsageError for a wrong value
 */
export function chooseOtherSettings(chosen: Settings, cluster: 'sim' | 'docker'): OtherSettings {
  const known = Object.entries(LIMITS[cluster]).filter(([name]) => chosen[name] !== undefined);
  return Object.fromEntries(known.map(([name, limit]) => [name, check(name, chosen[name], limit)]));
}

function check(name: string, value: unknown, limit: 'switch' | number): unknown {
  if (limit !== 'switch') return checkCount(name, value, limit, 1_000_000_000);
  if (typeof value === 'boolean') return value;
  throw new UsageError(`${name} must be true or false, not ${value}`);
}
