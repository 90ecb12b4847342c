import type { RaftConfig, Rules } from '../raft/index.ts';
import type { ServerConfig } from './protocol.ts';

const ENTRIES_PER_REQUEST = 256;
/**
 * Maximum length of the commands in one request. Far below the frame limit of the host, even if
 * every character takes three bytes.
 */
const MAX_COMMAND_LENGTH_PER_APPEND = 1024 * 1024;

/**
 * Maximum number of unanswered requests with entries to one follower, and total length of their
 * commands. If one request is lost or overtaken, the follower rejects all that come after it, and
 * they are sent again: a higher number would cost more than it gains.
 */
const MAX_INFLIGHT_REQUESTS = 16;
const MAX_INFLIGHT_LENGTH = 8 * 1024 * 1024;
/**
 * If more data than this is uncommitted, the cluster cannot keep up and clients are refused as
 * busy.
 */
const MAX_UNCOMMITTED_LENGTH = 64 * 1024 * 1024;
/** Maximum length of entries that stay in memory for lagging followers. */
const MAX_LAGGING_LENGTH = 32 * 1024 * 1024;

/**
 * The configuration of the Raft core, with defaults for everything that the server's configuration
 * leaves out.
 */
export function makeRaftConfig(
  config: ServerConfig,
  rules: Rules,
  incarnation: number,
  randomInt: (limit: number) => number,
): RaftConfig {
  const { id, members, electionTimeoutMs, heartbeatMs, reads, maxClockDriftPpm } = config;
  const { preVote = true, checkQuorum = true, leaderStickiness = true } = config;
  const lease = reads === 'lease' && maxClockDriftPpm !== undefined ? { maxClockDriftPpm } : null;
  return {
    id,
    members,
    electionTimeoutMs,
    heartbeatMs,
    preVote,
    checkQuorum,
    leaderStickiness,
    lease,
    incarnation,
    maxEntriesPerAppend: config.entriesPerRequest ?? ENTRIES_PER_REQUEST,
    maxInflightRequests: config.inflightRequests ?? MAX_INFLIGHT_REQUESTS,
    maxInflightLength: config.inflightLength ?? MAX_INFLIGHT_LENGTH,
    maxUncommittedLength: config.uncommittedLength ?? MAX_UNCOMMITTED_LENGTH,
    maxLaggingLength: config.laggingLength ?? MAX_LAGGING_LENGTH,
    maxCommandLengthPerAppend: config.requestLength ?? MAX_COMMAND_LENGTH_PER_APPEND,
    rules,
    randomInt,
  };
}
