export const READS: 'index' | 'lease' = 'index';

export const HEARTBEAT_MS = 50;
export const ELECTION_TIMEOUT_MS = 300;
/** Leases need a limit on the ratio of any two clock rates. This one allows a drift of 50%. */
const MAX_CLOCK_RATIO = 3;
export const LEASE_MS: number = ELECTION_TIMEOUT_MS / MAX_CLOCK_RATIO;
/** After this time, a node forgets a request that it could not answer. */
export const REQUEST_TIMEOUT_MS = 5000;

export const ENTRIES_PER_SNAPSHOT = 24;
export const SNAPSHOT_CHUNK_LENGTH = 128;
export const SNAPSHOT_RETRY_MS = 200;
/** How many entries may be on their way to one follower. */
export const MAX_ENTRIES_IN_FLIGHT = 32;

export const readClockMs = (): number => performance.now();
