import type { KvStore } from '../kv/index.ts';
import type { Cause, Configuration, RaftTraceEvent, Role } from '../raft/index.ts';

export type { Role };

/**
 * One line of a server's trace, `nodes/<id>.jsonl`. The trace is enough to check Raft's invariants
 * offline. The host adds `node` and `time` (nanoseconds: since the start of the run in the
 * simulator, since 1970 by the node's wall clock in a container).
 *
 * In a container with lease reads, the host also adds the kernel's `uptimeMs` to leases and role
 * changes and its `bootId` to starts. They put the events of several nodes in order.
 */
export type TraceRecord = {
  readonly incarnation: number;
  readonly term: number;
  /** The message that made the server do this, if one did. */
  readonly cause?: Cause;
  /** The entry after which the log begins. Only in the events that can change it. */
  readonly logBase?: readonly [index: number, term: number];
} & TraceEvent;

export type TraceEvent =
  | RaftTraceEvent
  /** A server started with this vote and log from its disk. */
  | {
      readonly ev: 'start';
      readonly lastIndex: number;
      readonly lastTerm: number;
      readonly votedFor: number | null;
      /** Bytes of a torn tail that were dropped. */
      readonly repairedBytes: number;
      /** The membership according to its disk. */
      readonly configuration: Configuration;
    }
  /**
   * This node sent its vote in term `voteTerm`. Traced when sending, not when deciding: a vote that
   * was lost in a crash before anyone received it was never cast. By then the node may know a later
   * term.
   */
  | { readonly ev: 'vote'; readonly voteTerm: number; readonly votedFor: number }
  /**
   * All entries up to `index` are applied, and the state has this hash. `firstApplications` lists
   * the session commands that were applied for the first time, each as [index, session, sequence
   * number].
   */
  | (StateAt & {
      readonly ev: 'apply';
      readonly firstApplications?: readonly (readonly [number, number, number])[];
    })
  /** A snapshot was started, of the state after entry `index`. */
  | (StateAt & { readonly ev: 'capture' })
  /** The state was replaced by a snapshot, from its own disk or from its leader. */
  | (StateAt & { readonly ev: 'restore' })
  /**
   * A server stopped because its disk was full or failed. The message is from the operating system.
   */
  | { readonly ev: 'diskFailed'; readonly message: string }
  /**
   * A server did not start because its log or snapshot is corrupted. If a server never started,
   * `incarnation` and `term` are 0 in this event and in all others that say why.
   */
  | { readonly ev: 'corrupted'; readonly message: string }
  /** A server stopped because an assertion failed. */
  | { readonly ev: 'assertion'; readonly message: string }
  /** A server stopped because of an unexpected error. */
  | { readonly ev: 'fatal'; readonly message: string };

/** The state after the entry at `index`. */
interface StateAt {
  readonly index: number;
  readonly stateHash: string;
  readonly stateParts?: KvStore['stateParts'];
}

export function summarizeState({ stateHash, stateParts }: KvStore): Omit<StateAt, 'index'> {
  return { stateHash, stateParts };
}
