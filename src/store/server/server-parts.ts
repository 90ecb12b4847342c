import { Raft, type RaftConfig, type Rules } from '../raft/index.ts';
import { Applier } from './applier.ts';
import { Clients } from './clients/clients.ts';
import type { Host } from './host.ts';
import type { ConfigurationStatus, ServerConfig, Status } from './protocol.ts';
import type { RecoveredNode } from './recovery/recovery.ts';
import type { AllRules } from './rules.ts';
import type { WalRecord } from './wal/record-types.ts';
import { Wal } from './wal/wal.ts';

/** The parts of a server that exist once its disk was read. */
export interface ServerParts {
  readonly raft: Raft;
  readonly wal: Wal;
  readonly clients: Clients;
  readonly applier: Applier;
  readonly incarnation: number;
  readonly rules: AllRules;
}

/** Called when writes to the log are done. */
export interface WalEvents {
  /** The incarnation is on disk, so the server may now send messages. */
  readonly onStarted: (parts: ServerParts) => void;
  readonly onDurable: (seq: number) => void;
  readonly onDiskFailed: (error: Error) => void;
}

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
 * Creates the parts of a server from the recovered data.
 *
 * @throws RaftAssertionError if the recovered data contradicts itself
 */
export function assembleServer(
  recovered: RecoveredNode,
  host: Host,
  config: ServerConfig,
  rules: AllRules,
  { onStarted, onDurable, onDiskFailed }: WalEvents,
): void {
  const incarnation = recovered.incarnation + 1;
  const randomInt = (limit: number) => host.randomInt(limit);
  const raft = new Raft(
    makeRaftConfig(config, rules.raft, incarnation, randomInt),
    recovered,
    rules.node.timeMs(host),
  );
  const applier = new Applier(rules.kv);
  const { state, position } = recovered;
  if (state !== null) applier.restore(state.snapshot.index, state.snapshot.term, state.store);
  const clients = new Clients(config, rules.node, raft, applier, () => host.wallMs());
  let hasStarted = false;
  const wal = new Wal(
    host.disk,
    position,
    rules.node,
    (seq) => {
      if (hasStarted) return onDurable(seq);
      hasStarted = true;
      onStarted({ raft, wal, clients, applier, incarnation, rules });
    },
    onDiskFailed,
    config.segmentBytes,
  );
  // Write the incarnation before sending anything, so that no two processes use the same number.
  wal.append(0, [{ type: 'incarnation', incarnation }, ...makeCorrections(recovered, raft)]);
  wal.flush();
}

/**
 * Log records that bring the log on disk in line with the Raft core.
 *
 * After a crash, the log may end before the snapshot or hold entries of another leader. The core
 * has resolved that in memory, and the log on disk must end where the core's log ends. Also, the
 * record with the snapshot's term may have been lost.
 */
function makeCorrections({ position, state, entries }: RecoveredNode, raft: Raft): WalRecord[] {
  const { lastIndex, hardState } = position.summary;
  const corrections: WalRecord[] = [];
  const { term, votedFor } = raft;
  if (term !== hardState.term) {
    corrections.push({ type: 'hardState', hardState: { ...hardState, term, votedFor } });
  }
  if (state === null) return corrections;
  const { snapshot } = state;
  const entryAtSnapshot = entries.find(({ index }) => index === snapshot.index);
  // If another leader's entry stays at the index of the snapshot, the next recovery would drop the
  // entries after the snapshot, although the log has the right length.
  const isFromOtherLeader = entryAtSnapshot !== undefined && entryAtSnapshot.term !== snapshot.term;
  if (isFromOtherLeader || lastIndex !== raft.lastIndex) {
    corrections.push({
      type: 'snapshot',
      index: snapshot.index,
      term: snapshot.term,
      keepsSuffix: false,
    });
  }
  return corrections;
}

/** The status of a server. */
export function collectStatus(
  { raft, applier, incarnation }: ServerParts,
  host: Host,
  links: Status['links'],
  clients: Status['clients'],
): Status {
  return {
    node: host.id,
    incarnation,
    role: raft.role,
    term: raft.term,
    electedByTransfer: raft.electedByTransfer,
    leader: raft.leader,
    lastIndex: raft.lastIndex,
    commitIndex: raft.commitIndex,
    appliedIndex: applier.appliedIndex,
    configuration: getConfigurationStatus(raft),
    snapshotIndex: raft.snapshotIndex,
    catchUp: raft.receivedSnapshotLength,
    isSendingSnapshot: raft.isSendingSnapshot,
    isTransferringLeadership: raft.isTransferringLeadership,
    stateHash: applier.store.stateHash,
    clock: { monotonicMs: host.monotonicMs(), wallMs: host.wallMs() },
    links,
    clients,
  };
}

function getConfigurationStatus({ configuration: logged, commitIndex }: Raft): ConfigurationStatus {
  const { index } = logged;
  const { voters, outgoing, learners } = logged.configuration;
  return { voters, outgoing, learners, index, isCommitted: index <= commitIndex };
}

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
