import { type Command, KV_RULES, type KvResult, type KvRules, type KvStore } from '../kv/index.ts';
import { type Entry, RULES, type Rules } from '../raft/index.ts';
import type { Host } from './host.ts';

/**
 * Rules that a server follows above the Raft core. Each has a name so that tests can break one at a
 * time, as with `src/store/raft/rules.ts`.
 */
export interface NodeRules {
  /** Raft's timeouts and leases use the monotonic clock. The wall clock may jump. */
  timeMs(host: Host): number;

  /** Writes are synced before the server sends anything that depends on them (Figure 2). */
  readonly syncsBeforeReply: boolean;
  /** Syncs the folder after creating a segment. Otherwise a power cut may remove the file. */
  readonly syncsNewSegment: boolean;
  /** A server stops when a write or a sync fails, because nobody knows what is on disk then. */
  readonly stopsAfterDiskError: boolean;
  /** The log on disk also records which entries were removed from it. */
  readonly logsTruncation: boolean;
  /** A restarted server removes a torn tail, and syncs what it has read before it relies on it. */
  readonly rewritesLastSegment: boolean;
  /**
   * An unreadable record with valid ones after it is no torn tail, so the server does not start.
   */
  readonly refusesCorruptedLog: boolean;

  /** The label of a snapshot: the last entry that was applied (§7). */
  snapshotIndex(appliedIndex: number, commitIndex: number): number;
  /** Log entries are removed only after the snapshot that covers them is durable (§7). */
  readonly compactsOnlyWhenDurable: boolean;
  /** A snapshot from the leader replaces the whole state: keys and sessions (Figure 13). */
  installedState(current: KvStore, snapshot: KvStore): KvStore;

  /** The leader appends a command as it is. It is evaluated only when it is applied. */
  proposedCommand(command: Command, store: KvStore): Command;
  /** What a client is answered before its command is committed: nothing. */
  earlyAnswer(command: Command, index: number): KvResult | null;
  /** Whether a read can be served: its read index must be applied (§8; thesis 6.4). */
  mayServeRead(appliedIndex: number, readIndex: number): boolean;
  /** Whether an entry completes the pending command at its index: the terms must match. */
  completesCommand(proposedTerm: number, entry: Entry): boolean;
  /**
   * Whether pending commands fail definitely when the leadership ends. They must not, because they
   * may still be committed.
   */
  readonly leadershipLossIsDefinite: boolean;
}

/** All rules that a server follows. */
export interface AllRules {
  readonly raft: Rules;
  readonly node: NodeRules;
  readonly kv: KvRules;
}

/** Rules to override, to inject a bug. The others are those of the paper. */
export type ServerRules = { readonly [Part in keyof AllRules]?: Partial<AllRules[Part]> };

export const NODE_RULES: NodeRules = {
  timeMs: (host) => host.monotonicMs(),
  syncsBeforeReply: true,
  syncsNewSegment: true,
  stopsAfterDiskError: true,
  logsTruncation: true,
  rewritesLastSegment: true,
  refusesCorruptedLog: true,
  snapshotIndex: (appliedIndex) => appliedIndex,
  compactsOnlyWhenDurable: true,
  installedState: (_current, snapshot) => snapshot,
  proposedCommand: (command) => command,
  earlyAnswer: () => null,
  mayServeRead: (appliedIndex, readIndex) => appliedIndex >= readIndex,
  completesCommand: (proposedTerm, entry) => proposedTerm === entry.term,
  leadershipLossIsDefinite: false,
};

/** The source of each rule. */
export const NODE_RULE_SOURCES: Readonly<Record<keyof NodeRules, string>> = {
  timeMs: 'thesis 6.4.1 leases assume a bound on clock drift, which a wall clock does not have',
  syncsBeforeReply:
    'Figure 2: persistent state is updated on stable storage before responding to RPCs; §5',
  syncsNewSegment: 'Figure 2: the log is persistent state, and so is the name of its file',
  stopsAfterDiskError: 'Figure 2: a server responds only after its state is on stable storage',
  logsTruncation: 'Figure 2: log[] is persistent state, also after AppendEntries 3 deletes entries',
  rewritesLastSegment: 'Figure 2: a restarted server continues with what is on stable storage',
  refusesCorruptedLog: 'Figure 2: log[] is persistent state, so no entry may vanish unnoticed',
  snapshotIndex:
    '§7 the last included index is the last entry in the log that the snapshot replaces',
  compactsOnlyWhenDurable:
    '§7 the current system state is written to a snapshot on stable storage, then the log up to it is discarded',
  installedState: 'Figure 13, InstallSnapshot 8: reset the state machine using snapshot contents',
  proposedCommand: '§5.3 each server applies the same commands in the same order; thesis 6.3',
  earlyAnswer:
    '§5.3 the leader returns the result once the entry was safely replicated and applied',
  mayServeRead:
    'thesis 6.4 the leader waits for its state machine to advance at least as far as the readIndex',
  completesCommand:
    '§5.3 an entry is identified by its index and its term: the log matching property; §8',
  leadershipLossIsDefinite:
    '§8 a leader that lost its leadership may have committed the entry before it could respond',
};

/** Completes some overridden rules with the correct ones. */
export function withDefaults({ raft, node, kv }: ServerRules): AllRules {
  return {
    raft: override(RULES, raft),
    node: override(NODE_RULES, node),
    kv: override(KV_RULES, kv),
  };
}

function override<T extends object>(rules: T, overrides?: Partial<T>): T {
  return overrides === undefined ? rules : { ...rules, ...overrides };
}
