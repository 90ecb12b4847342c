import type { Timer } from '../../base/clock.ts';
import type { Disk } from '../../base/disk.ts';
import type { NodeId, RaftMessage } from '../raft/messages.ts';
import type { TraceRecord } from './trace.ts';

export type { Timer } from '../../base/clock.ts';
export type { Disk, DiskCallback } from '../../base/disk.ts';

/**
 * Everything a server needs from its environment: clocks, timers, randomness, the network and a
 * disk. Implemented by the simulator and, for real processes, in `host/`. The server does not know
 * which one it runs on.
 *
 * Callbacks are always asynchronous: never called before the call that they were passed to returns.
 */
export interface Host {
  readonly id: NodeId;
  /**
   * Milliseconds since some fixed moment. Never goes backwards. Raft's timers use only this clock.
   */
  monotonicMs(): number;
  /** Milliseconds since 1970 according to this machine. May jump in both directions. */
  wallMs(): number;
  /** With a delay of 0, `callback` runs after all events that are already due. */
  setTimer(delayMs: number, callback: () => void): Timer;
  /** A random integer from 0 to `limit - 1`. */
  randomInt(limit: number): number;
  /**
   * Sends a message to a peer. It arrives at most once, and nobody reports whether it did. Requests
   * use this node's own connection to the peer, replies the peer's connection to this node.
   */
  send(to: NodeId, message: RaftMessage): void;
  readonly disk: Disk;
  /** Writes an event to this node's trace. The host adds the time. */
  trace(record: TraceRecord): void;
  /** Ends the process, because of a bug or a failed disk. */
  fatal(reason: string): void;
}
