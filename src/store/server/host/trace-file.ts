import { closeSync, fstatSync, mkdirSync, openSync, readSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import type { NodeId } from '../../raft/messages.ts';
import type { TraceRecord } from '../trace.ts';
import type { Uptime } from './uptime.ts';

/** Path for writing the trace to the standard output instead of a file. */
const STANDARD_OUTPUT = '-';

/**
 * Writes the node's trace as JSON lines. Lines are buffered during one turn of the event loop.
 * `flush` passes them to the kernel and is called before anything is sent or written to the disk.
 * So after a SIGKILL, the trace includes everything that other machines or the next process can
 * see.
 */
export class TraceFile {
  readonly #node: NodeId;
  readonly #wallMs: () => number;
  readonly #uptime: Uptime | null;
  readonly #descriptor: number;
  #lines = '';

  /**
   * @param path the file to append to; `-` is the standard output
   * @param wallMs the clock for the time of each line
   * @param uptime puts leases and elections of several nodes in order; null if that is not needed
   * @throws Error if the file cannot be opened
   */
  constructor(path: string, node: NodeId, wallMs: () => number, uptime: Uptime | null = null) {
    this.#node = node;
    this.#wallMs = wallMs;
    this.#uptime = uptime;
    if (path === STANDARD_OUTPUT) {
      this.#descriptor = 1;
    } else {
      mkdirSync(dirname(path), { recursive: true });
      this.#descriptor = openSync(path, 'a+');
      // Start on a new line if a killed process left an incomplete one.
      if (!endsWithNewline(this.#descriptor)) this.#lines = '\n';
    }
  }

  /** Writes one record. `time` is the node's wall clock in nanoseconds since 1970. */
  write(record: TraceRecord): void {
    if (this.#lines === '') setImmediate(() => this.flush());
    // Append six zeros as text: as a number, nanoseconds would exceed 2^53.
    const time = `${Math.round(this.#wallMs())}000000`;
    const rest = JSON.stringify(record).slice(1);
    this.#lines += `{"time":${time},"node":${this.#node},${this.#formatUptime(record)}${rest}\n`;
  }

  /**
   * For a lease, the uptime when its step began; for a role change, the uptime now. So even if the
   * process is paused in between, a lease is never traced too late and an election never too early.
   */
  #formatUptime({ ev }: TraceRecord): string {
    if (this.#uptime === null) return '';
    if (ev === 'start') return `"bootId":"${this.#uptime.bootId}",`;
    if (ev === 'lease') return `"uptimeMs":${this.#uptime.lastReadMs},`;
    return ev === 'role' ? `"uptimeMs":${this.#uptime.nowMs()},` : '';
  }

  flush(): void {
    if (this.#lines === '') return;
    const bytes = Buffer.from(this.#lines);
    this.#lines = '';
    for (let written = 0; written < bytes.length; ) {
      written += writeSync(this.#descriptor, bytes, written);
    }
  }

  close(): void {
    this.flush();
    if (this.#descriptor !== 1) closeSync(this.#descriptor);
  }
}

/** Also true for an empty file. */
function endsWithNewline(descriptor: number): boolean {
  const { size } = fstatSync(descriptor);
  const last = Buffer.alloc(1);
  return size === 0 || readSync(descriptor, last, 0, 1, size - 1) === 0 || last[0] === 0x0a;
}
