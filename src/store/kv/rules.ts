import type { KvResult, Value } from './command.ts';

/**
 * The rules of the replicated state machine, most of them about client sessions (§8; thesis 6.3).
 * Each is a named function, as in `src/store/raft/rules.ts`. All servers must use the same ones.
 */
export interface KvRules {
  /** Every client has a session of its own, which the log index of its `open` identifies. */
  sessionKey(id: number): number;
  /** A command of an unknown or expired session is refused and not applied. */
  readonly refusesUnknownSession: boolean;
  /** A command older than the last one is refused. Its result is not stored any more. */
  refusesSequence(seq: number, lastSeq: number): boolean;
  /** If the last command is repeated, it returns the stored result and is not applied again. */
  repeatsAnswer(seq: number, lastSeq: number): boolean;
  /** The answer to a repeated command is the result of its first application. */
  repeatedAnswer(firstResult: KvResult): KvResult;
  /** The replicated time is the latest time of any leader. It never goes back. */
  replicatedTimeMs(knownMs: number, leaderMs: number): number;
  /** A session expires once its timeout has passed in replicated time. Null: it has no timeout. */
  hasExpired(expiresAtMs: number | null, replicatedTimeMs: number): boolean;
  /** Only `null` stands for no value: `0`, `""` and `false` are values. */
  isAbsent(value: Value): boolean;
  /**
   * A snapshot holds the state of one moment, although commands are applied while it is written.
   */
  readonly snapshotsOneMoment: boolean;
}

export const KV_RULES: KvRules = {
  sessionKey: (id) => id,
  refusesUnknownSession: true,
  refusesSequence: (seq, lastSeq) => seq < lastSeq,
  repeatsAnswer: (seq, lastSeq) => seq === lastSeq,
  repeatedAnswer: (firstResult) => firstResult,
  replicatedTimeMs: (knownMs, leaderMs) => Math.max(knownMs, leaderMs),
  hasExpired: (expiresAtMs, replicatedTimeMs) =>
    expiresAtMs !== null && expiresAtMs < replicatedTimeMs,
  isAbsent: (value) => value === null,
  snapshotsOneMoment: true,
};

/** Where each rule comes from. */
export const KV_RULE_SOURCES: Readonly<Record<keyof KvRules, string>> = {
  sessionKey:
    '§8 clients assign unique serial numbers; the server tracks the latest of each client',
  refusesUnknownSession:
    'thesis 6.3 without a session, a server cannot tell whether a command was applied before',
  refusesSequence:
    '§8 the state machine tracks the latest serial number of each client; thesis 6.3',
  repeatsAnswer: '§8 a command that was already executed is answered without executing it again',
  repeatedAnswer: '§8 the latest serial number of each client is stored with its response',
  replicatedTimeMs:
    'thesis 6.3 the leader adds its time to each command, so that all servers agree on it',
  hasExpired: 'thesis 6.3 servers must agree on when to expire a client’s session',
  isAbsent: '§8 a read returns the latest value that was written, whatever it is',
  snapshotsOneMoment:
    '§7 the snapshot describes the state after its last included index; thesis 5.1.2',
};
