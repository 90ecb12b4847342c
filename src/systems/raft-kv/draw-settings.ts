import type { Random } from '../../base/random.ts';
import type { Settings } from '../../contract/system.ts';
import { MISTAKE_NAMES, MISTAKES } from '../../store/server/mistakes.ts';
import type { InternalSettings, SimSettings } from './other-settings.ts';
import type { ReadMode, StoreSettings } from './settings.ts';

const READS: readonly ReadMode[] = ['index', 'index', 'lease', 'lease', 'log'];
/** Clocks of real machines drift by less. */
const DRIFT_PPM = 1000;
/** If clocks may drift more, a lease is too short to be of any use. */
const MAX_DRIFT_PPM = 500_000;

/**
 * Entries between two snapshots; 0: no snapshots. With small numbers, nodes take many snapshots,
 * and send them to nodes that were cut off.
 */
const SNAPSHOT_EVERY = [0, 20, 50, 100, 250, 250, 1000];

/**
 * By default, sessions live longer than the run. With short timeouts, some clients return with an
 * expired session.
 */
const SESSION_TIMEOUTS_MS = [undefined, undefined, 500, 2000];

/**
 * Small sizes make a small state behave like a large one: it has many parts and segments, and
 * commands arrive while it is written. Half of the seeds keep the server's own size.
 */
const SIZES = {
  entriesPerApplySlice: [1, 8],
  entriesPerRequest: [1, 4],
  snapshotPartLength: [200, 4000],
  segmentBytes: [5000, 100_000],
} as const;

/**
 * Limits that only a store under heavy load reaches, unless they are small. A command has about 100
 * characters. Most of them slow the store down, so few seeds draw each.
 */
const LIMITS = {
  requestLength: [1, 300],
  uncommittedLength: [200, 1000, 5000],
  laggingLength: [0, 1000],
} as const;
/**
 * How much may be under way to a follower. Only if requests can be large: with a few entries in
 * each round trip, retries fill the log faster than it is committed, and even a correct store never
 * serves again.
 */
const WINDOWS = { inflightRequests: [1, 2], inflightLength: [1, 300] } as const;
/**
 * Snapshots are also due after so many bytes of the log. Only if the user has not said when they
 * are.
 */
const SNAPSHOT_BYTES = { snapshotEveryWalBytes: [10_000] } as const;
const LIMIT_PERCENT = 20;

/** No snapshots, no expired sessions, large parts, and every safeguard. */
export const PLAIN_SETTINGS: Partial<StoreSettings> = {
  reads: 'index',
  snapshotEvery: 0,
  sessionTimeoutMs: 3_600_000,
  entriesPerApplySlice: 1000,
  entriesPerRequest: 1000,
  requestLength: 1_000_000,
  inflightRequests: 16,
  inflightLength: 8_000_000,
  uncommittedLength: 64_000_000,
  laggingLength: 32_000_000,
  snapshotEveryWalBytes: 0,
  snapshotPartLength: 1_000_000,
  segmentBytes: 100_000_000,
  preVote: true,
  checkQuorum: true,
};
export const PLAIN_MACHINES: SimSettings = {
  sendsBytes: false,
};

/**
 * Draws settings. The store must be linearizable with all of them. Those that the user chose
 * replace the others.
 */
export function drawSettings(
  chosen: Settings,
  random: Random,
  clockDriftPpm: number,
): Partial<StoreSettings> {
  const snapshotEvery = random.fork('snapshots').pick(SNAPSHOT_EVERY);
  const sessionTimeoutMs = random.fork('sessions').pick(SESSION_TIMEOUTS_MS);
  const sizes = { ...drawSome(SIZES, 50, random), ...drawSome(LIMITS, LIMIT_PERCENT, random) };
  const { entriesPerRequest, requestLength } = { ...sizes, ...chosen };
  const hasSmallRequests = (entriesPerRequest ?? requestLength) !== undefined;
  return {
    ...drawReads(chosen, random.fork('reads'), clockDriftPpm),
    snapshotEvery,
    ...(sessionTimeoutMs !== undefined && { sessionTimeoutMs }),
    ...sizes,
    ...(!hasSmallRequests && drawSome(WINDOWS, LIMIT_PERCENT, random)),
    ...(chosen.snapshotEvery === undefined && drawSome(SNAPSHOT_BYTES, LIMIT_PERCENT, random)),
    ...drawSafeguards(random.fork('safeguards')),
  };
}

/**
 * Sometimes turns off two rules of the thesis that Raft does not need for safety. Pre-vote protects
 * a working leader, and check-quorum removes one that lost its majority. Both can hide bugs in the
 * rules that safety depends on.
 */
function drawSafeguards(random: Random): InternalSettings {
  return {
    ...(random.chance(30) && { preVote: false }),
    ...(random.chance(30) && { checkQuorum: false }),
  };
}

/** @param percent how often each setting is drawn. Otherwise it keeps the server's default */
function drawSome(
  choices: Readonly<Record<string, readonly number[]>>,
  percent: number,
  random: Random,
): Partial<StoreSettings> {
  const drawn = Object.entries(choices).flatMap(([name, values]) => {
    const each = random.fork(name);
    return each.chance(percent) ? [[name, each.pick(values)]] : [];
  });
  return Object.fromEntries(drawn);
}

/** Lease reads are linearizable only if no clock drifts more than `maxClockDriftPpm`. */
function drawReads(
  chosen: Settings,
  random: Random,
  clockDriftPpm: number,
): Partial<StoreSettings> {
  if (chosen.maxClockDriftPpm !== undefined) return {};
  const isLeaseUseful = clockDriftPpm <= MAX_DRIFT_PPM;
  const limit = { maxClockDriftPpm: Math.max(DRIFT_PPM, clockDriftPpm) };
  if (chosen.reads !== undefined) return chosen.reads === 'lease' && isLeaseUseful ? limit : {};
  const mistake = MISTAKE_NAMES.find((name) => name === chosen.mistake);
  const reads = (mistake && MISTAKES[mistake].reads) ?? random.pick(READS);
  if (reads !== 'lease') return { reads };
  return isLeaseUseful ? { reads, ...limit } : { reads: 'index' };
}
