import { readlinkSync } from 'node:fs';
import { workerData } from 'node:worker_threads';
import { messageOf } from '../../base/errors.ts';
import { exitWithCode, type ProgramExit } from '../machine.ts';
import type { ProgramStart, Request } from '../thread/messages.ts';
import { ProgramHost, Stopped, waitForTurn } from '../thread/program-host.ts';
import { type SharedMemory, THREAD_ID } from '../thread/shared-memory.ts';
import { wasiCalls } from './calls/imports.ts';
import { Exit } from './calls/process-calls.ts';

/**
 * What the thread of a node gets when it starts. It runs all programs of that node, one after the
 * other.
 */
export interface ThreadData {
  readonly shared: SharedMemory;
  readonly module: WebAssembly.Module;
}

const { shared, module } = workerData as ThreadData;
Atomics.store(shared.state, THREAD_ID, threadId());
waitForTurn(shared);
for (;;) {
  const host = new ProgramHost(shared);
  const { order } = host;
  host.end(order.kind === 'start' ? run(host, order.program) : { kind: 'stopped' });
}

function run(host: ProgramHost, program: ProgramStart): Request {
  try {
    const imports = { wasi_snapshot_preview1: wasiCalls(host, program) };
    const { exports } = new WebAssembly.Instance(module, imports);
    host.memory.attach(exports.memory as WebAssembly.Memory);
    (exports._start as () => void)();
    return { kind: 'ended', exit: exitWithCode(0) };
  } catch (error) {
    if (error instanceof Stopped) return { kind: 'stopped' };
    return { kind: 'ended', exit: toExit(error) };
  }
}

function toExit(error: unknown): ProgramExit {
  if (error instanceof Exit) return exitWithCode(error.exitCode);
  return { what: 'crashed', detail: explainTrap(error) };
}

function explainTrap(error: unknown): string {
  const message = messageOf(error);
  if (error instanceof RangeError && message.includes('call stack')) {
    return 'stack overflow. Does a function call itself without end?';
  }
  if (message === 'unreachable') return 'it reached "unreachable", as after a panic or abort()';
  return message;
}

/** The operating system's id of this thread, for measuring its CPU time. 0 except on Linux. */
function threadId(): number {
  try {
    return Number(readlinkSync('/proc/thread-self').split('/').at(-1));
  } catch {
    return 0;
  }
}
