import { readlinkSync } from 'node:fs';
import type { ProgramExit } from '../../machine.ts';
import type { DiskAnswer, DiskCall, ProgramDisk } from '../disk/disk-call.ts';
import { InputBuffer } from './input-buffer.ts';
import {
  BLOCKING,
  type Instruction,
  readClocks,
  readInstruction,
  readStreamBytes,
  type ThreadRequest,
  type TicketedAnswer,
  writeRequest,
} from './messages.ts';
import { OutputRecords } from './output-records.ts';
import { ProgramClock } from './program-clock.ts';
import {
  copyBytes,
  type SharedMemory,
  SIMULATOR,
  THREAD_ID,
  TURN,
  UNKNOWN_ID,
} from './shared-memory.ts';

/** Programs in JavaScript get a simulated `Atomics.wait`. */
const { wait: waitForChange } = Atomics;

/** A program that makes this many calls after its end catches `Stopped` in a loop. */
const MAX_LATE_CALLS = 1000;

/** Thrown through a program to end it. */
export class Stopped extends Error {}

/**
 * What one run of a program reaches through its calls. The thread of the node stops while the
 * simulator has the turn.
 */
export class ProgramHost {
  readonly clock: ProgramClock = new ProgramClock();
  readonly input: InputBuffer = new InputBuffer();
  readonly disk: ProgramDisk = {
    call: (call) => this.#ask({ kind: 'disk', call, ticket: BLOCKING }) as DiskAnswer,
  };
  /** Disk calls that have completed in the background, oldest first. */
  readonly completions: TicketedAnswer[] = [];
  /** What the simulator asked for at the beginning. */
  readonly instruction: Instruction;
  readonly #shared: SharedMemory;
  readonly #output: OutputRecords;
  #isStopped = false;
  #lateCalls = 0;

  constructor(shared: SharedMemory) {
    this.#shared = shared;
    this.#output = new OutputRecords(shared);
    this.instruction = this.#takeTurn();
  }

  /** Whether the program has ended or was killed. Its code may still be unwinding. */
  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** Lets a call take some time. Others have their turn if the program is far ahead of them. */
  spend(ns: number): void {
    this.clock.spend(ns);
    if (this.clock.isFarAhead) this.wait(this.clock.monotonicNs(), false);
  }

  /**
   * Waits until a time on the monotonic clock. It may return earlier: when a clock was set, or with
   * `wakesOnInput` when input arrives or a disk call completes.
   */
  wait(deadlineNs: number, wakesOnInput: boolean): void {
    const answer = this.#ask({ kind: 'wait', deadlineNs, wakesOnInput });
    if (answer !== null) this.completions.push({ ...answer, bytes: answer.bytes.slice() });
  }

  /** Starts a disk call in the background. Its answer will be in `completions`. */
  startDiskCall(call: DiskCall, ticket: number): void {
    this.#ask({ kind: 'disk', call, ticket });
  }

  /** Ends the program from within. @throws Stopped always */
  exit(exit: ProgramExit): never {
    this.#ask({ kind: 'ended', exit });
    throw new Stopped();
  }

  write(stream: 1 | 2, bytes: Uint8Array): void {
    if (this.#isStopped) this.#refuseLateCall();
    const { nowNs: atNs } = this.clock;
    for (let done = 0; done < bytes.length; ) {
      const length = this.#output.write(stream, atNs, done === 0 ? bytes : bytes.subarray(done));
      if (length === 0) this.#ask({ kind: 'flush' });
      done += length;
    }
  }

  /** Like `write`, in UTF-8. */
  writeText(stream: 1 | 2, text: string): void {
    if (this.#isStopped || !this.#output.writeText(stream, this.clock.nowNs, text)) {
      this.write(stream, Buffer.from(text));
    }
  }

  /** The program is over. Returns when the simulator starts the next one. */
  end(request: ThreadRequest): void {
    this.#giveTurn(request);
  }

  #ask(request: ThreadRequest): TicketedAnswer | null {
    // A program may catch what was thrown to stop it, and go on.
    if (this.#isStopped) this.#refuseLateCall();
    this.#giveTurn(request);
    const instruction = this.#takeTurn();
    if (instruction.kind === 'continue') return instruction.answer;
    this.#isStopped = true;
    throw new Stopped();
  }

  /**
   * A program that never stops would use a core, and at last all memory. So its thread sleeps until
   * the pool ends it.
   */
  #refuseLateCall(): never {
    if (++this.#lateCalls > MAX_LATE_CALLS)
      waitForChange(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    throw new Stopped();
  }

  #giveTurn(request: ThreadRequest): void {
    const { state } = this.#shared;
    writeRequest(this.#shared, request, this.clock.nowNs, this.#output.take());
    Atomics.store(state, TURN, SIMULATOR);
    Atomics.notify(state, TURN);
    waitForTurn(this.#shared);
  }

  #takeTurn(): Instruction {
    const { input } = this.#shared;
    this.clock.continueAt(readClocks(this.#shared));
    const length = readStreamBytes(this.#shared);
    if (length > 0) this.input.add(copyBytes(input, 0, length));
    return readInstruction(this.#shared);
  }
}

/** The first call of a new thread. Returns when the simulator has given an instruction. */
export function announceThread(shared: SharedMemory): void {
  Atomics.store(shared.state, THREAD_ID, findThreadId());
  Atomics.notify(shared.state, THREAD_ID);
  waitForTurn(shared);
}

/** The operating system's id of this thread, for measuring its CPU time. Only Linux has it. */
function findThreadId(): number {
  try {
    return Number(readlinkSync('/proc/thread-self').split('/').at(-1));
  } catch {
    return UNKNOWN_ID;
  }
}

function waitForTurn({ state }: SharedMemory): void {
  // A notification may be an old one, from before the last turn of the simulator.
  while (Atomics.load(state, TURN) === SIMULATOR) waitForChange(state, TURN, SIMULATOR);
}
