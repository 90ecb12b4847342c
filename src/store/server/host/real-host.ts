import { randomInt } from 'node:crypto';
import type { NodeId, RaftMessage } from '../../raft/messages.ts';
import type { Disk, Host, Timer } from '../host.ts';
import type { TraceRecord } from '../trace.ts';
import type { Uptime } from './uptime.ts';

/** The parts that a `RealHost` is made of. */
export interface HostParts {
  readonly id: NodeId;
  readonly disk: Disk;
  /** Read before every step; null if the trace does not need it. */
  readonly uptime: Uptime | null;
  readonly send: (to: NodeId, message: RaftMessage) => void;
  readonly trace: (record: TraceRecord) => void;
  readonly fatal: (reason: string) => void;
}

/**
 * The Host of a real process: libc's clocks, the kernel's random numbers, sockets and files. Both
 * clocks go through libc, so that a run can skew them in a container.
 */
export class RealHost implements Host {
  readonly id: NodeId;
  readonly disk: Disk;
  readonly #parts: HostParts;
  #latestMs = 0;

  constructor(parts: HostParts) {
    this.id = parts.id;
    this.disk = parts.disk;
    this.#parts = parts;
  }

  /** Never goes backwards, whatever the machine's clock does. */
  monotonicMs(): number {
    this.#parts.uptime?.update();
    this.#latestMs = Math.max(this.#latestMs, performance.now());
    return this.#latestMs;
  }

  wallMs(): number {
    return Date.now();
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    // The shortest timer takes a millisecond.
    if (delayMs <= 0) {
      const immediate = setImmediate(callback);
      return { cancel: () => clearImmediate(immediate) };
    }
    const timer = setTimeout(callback, delayMs);
    return { cancel: () => clearTimeout(timer) };
  }

  randomInt(limit: number): number {
    return randomInt(limit);
  }

  send(to: NodeId, message: RaftMessage): void {
    this.#parts.send(to, message);
  }

  trace(record: TraceRecord): void {
    this.#parts.trace(record);
  }

  fatal(reason: string): void {
    this.#parts.fatal(reason);
  }
}
