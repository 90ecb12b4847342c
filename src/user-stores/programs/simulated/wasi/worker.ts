import { workerData } from 'node:worker_threads';
import { messageOf } from '../../../../base/errors.ts';
import { ABORTED_CODE } from '../../../../base/uncaught.ts';
import { exitWithCode, type ProgramExit } from '../../machine.ts';
import type { ProgramStart, ThreadRequest } from '../thread/messages.ts';
import { announceThread, ProgramHost, Stopped } from '../thread/program-host.ts';
import type { ThreadData } from '../thread/shared-memory.ts';
import { type CallHost, MAX_MEMORY_BYTES, ProgramMemory } from './calls/host.ts';
import { wasiCalls } from './calls/imports.ts';
import { ExitSignal } from './calls/process-calls.ts';

const BUSY_NS = 10e9;
const BUSY_HINT =
  'splitbrain: this program has worked for 10 s of simulated time without waiting for anything. Programs that wait in a loop may never read their input here. In Go, use channels or time.Sleep with at least 1 ms instead of runtime.Gosched.\n';

/**
 * What the WASI calls of one program work on. It also warns of a program that waits in a busy loop.
 */
class WasiHost extends ProgramHost implements CallHost {
  readonly memory = new ProgramMemory();
  #hasHint = false;

  override spend(ns: number): void {
    super.spend(ns);
    if (this.#hasHint || this.clock.busyNs <= BUSY_NS) return;
    this.#hasHint = true;
    this.write(2, Buffer.from(BUSY_HINT));
  }
}

const { shared, program: module } = workerData as ThreadData<WebAssembly.Module>;
// The innermost frames of a panic belong to the runtime of the language.
Error.stackTraceLimit = 30;
announceThread(shared);
for (;;) {
  const host = new WasiHost(shared);
  const { instruction } = host;
  host.end(instruction.kind === 'start' ? run(host, instruction.program) : { kind: 'stopped' });
}

function run(host: WasiHost, program: ProgramStart): ThreadRequest {
  try {
    const imports = { wasi_snapshot_preview1: wasiCalls(host, program) };
    const { exports } = new WebAssembly.Instance(module, imports);
    host.memory.attach(exports.memory as WebAssembly.Memory);
    (exports._start as () => void)();
    return { kind: 'ended', exit: exitWithCode(0) };
  } catch (error) {
    if (error instanceof Stopped) return { kind: 'stopped' };
    return { kind: 'ended', exit: addMemoryLimit(toExit(error), host.memory) };
  }
}

function toExit(error: unknown): ProgramExit {
  if (error instanceof ExitSignal) return exitWithCode(error.exitCode);
  const detail = explainTrap(error);
  if (!isTrap(error)) return { what: 'crashed', detail };
  // The other frames are ours, and differ between machines.
  const stack = (error.stack ?? '').split('\n').filter((line) => line.includes('wasm://'));
  const uncaught = { reason: `a trap: ${detail}`, stack };
  return { what: 'crashed', detail, code: ABORTED_CODE, uncaught };
}

/** A program sees the limit only as an allocation that fails, and most then abort. */
function addMemoryLimit(exit: ProgramExit, memory: ProgramMemory): ProgramExit {
  const mebibytes = Math.floor(memory.bytes.length / 2 ** 20);
  // An allocator that doubles its memory fails from half of the limit on.
  if (exit.code === 0 || 2 * memory.bytes.length < MAX_MEMORY_BYTES) return exit;
  const hint =
    memory.bytes.length === MAX_MEMORY_BYTES
      ? 'It had reached the limit of 1 GiB of memory'
      : `It had ${mebibytes} MiB of memory, and an allocation beyond the limit of 1 GiB fails`;
  return { ...exit, detail: exit.detail === undefined ? hint : `${exit.detail}. ${hint}` };
}

function isTrap(error: unknown): error is Error {
  return error instanceof WebAssembly.RuntimeError || isStackOverflow(error);
}

function isStackOverflow(error: unknown): boolean {
  return error instanceof RangeError && error.message.includes('call stack');
}

function explainTrap(error: unknown): string {
  const message = messageOf(error);
  if (isStackOverflow(error)) return 'stack overflow. Does a function call itself without end?';
  if (message === 'unreachable') return 'it reached "unreachable", as after a panic or abort()';
  return message;
}
