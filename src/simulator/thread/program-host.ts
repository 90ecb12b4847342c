import type { DiskAnswer, ProgramDisk } from '../disk/disk-call.ts';
import { type Host, ProgramMemory } from '../wasi/calls/host.ts';
import { InputBuffer } from './input-buffer.ts';
import {
  type Order,
  type Request,
  readClocks,
  readOrder,
  readStreamBytes,
  writeRequest,
} from './messages.ts';
import { OutputWriter } from './output-records.ts';
import { ProgramClock } from './program-clock.ts';
import { type SharedMemory, SIMULATOR, TURN } from './shared-memory.ts';

const BUSY_NS = 10e9;
const BUSY_HINT =
  'splitbrain: this program has worked for 10 s of simulated time without waiting for anything. Programs that wait in a loop may never read their input here. In Go, use channels or time.Sleep with at least 1 ms instead of runtime.Gosched.\n';

/** Thrown through a program to end it. */
export class Stopped extends Error {}

/**
 * What one run of a program reaches through its calls. The thread of the node stops while the
 * simulator has the turn.
 */
export class ProgramHost implements Host {
  readonly memory: ProgramMemory = new ProgramMemory();
  readonly clock: ProgramClock = new ProgramClock();
  readonly input: InputBuffer = new InputBuffer();
  readonly disk: ProgramDisk = {
    call: (call) => this.#ask({ kind: 'disk', call }) as DiskAnswer,
  };
  /** What the simulator ordered at the beginning. */
  readonly order: Order;
  readonly #shared: SharedMemory;
  readonly #output: OutputWriter;
  #isStopped = false;
  #hasHint = false;

  constructor(shared: SharedMemory) {
    this.#shared = shared;
    this.#output = new OutputWriter(shared);
    this.order = this.#takeTurn();
  }

  spend(ns: number): void {
    this.clock.spend(ns);
    if (!this.clock.isFarAhead) return;
    if (this.clock.busyNs > BUSY_NS && !this.#hasHint) {
      this.#hasHint = true;
      this.write(2, Buffer.from(BUSY_HINT));
    }
    this.wait(this.clock.monotonicNs(), false);
  }

  wait(deadlineNs: number, wakesOnInput: boolean): void {
    this.#ask({ kind: 'wait', deadlineNs, wakesOnInput });
  }

  write(stream: 1 | 2, bytes: Uint8Array): void {
    const { nowNs: atNs } = this.clock;
    for (let done = 0; done < bytes.length; ) {
      const length = this.#output.write({ stream, atNs, bytes: bytes.subarray(done) });
      if (length === 0) this.#ask({ kind: 'flush' });
      done += length;
    }
  }

  /** The program is over. Returns when the simulator starts the next one. */
  end(request: Request): void {
    this.#giveTurn(request);
  }

  #ask(request: Request): DiskAnswer | null {
    // A program may catch what was thrown to stop it, and go on.
    if (this.#isStopped) throw new Stopped();
    this.#giveTurn(request);
    const order = this.#takeTurn();
    if (order.kind === 'continue') return order.answer;
    this.#isStopped = true;
    throw new Stopped();
  }

  #giveTurn(request: Request): void {
    const { state } = this.#shared;
    writeRequest(this.#shared, request, this.clock.nowNs, this.#output.take());
    Atomics.store(state, TURN, SIMULATOR);
    Atomics.notify(state, TURN);
    waitForTurn(this.#shared);
  }

  #takeTurn(): Order {
    const { input } = this.#shared;
    this.clock.continueAt(readClocks(this.#shared));
    this.input.add(input.slice(0, readStreamBytes(this.#shared)));
    return readOrder(this.#shared);
  }
}

/** Returns when the simulator has given an order. */
export function waitForTurn({ state }: SharedMemory): void {
  // A notification may be an old one, from before the last turn of the simulator.
  while (Atomics.load(state, TURN) === SIMULATOR) Atomics.wait(state, TURN, SIMULATOR);
}
