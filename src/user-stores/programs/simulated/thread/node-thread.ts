import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ResourceLimits, Worker } from 'node:worker_threads';
import { HarnessError } from '../../../../base/errors.ts';
import { packageFolder } from '../../../../base/package-folder.ts';
import type { PendingInput } from './input-buffer.ts';
import {
  type ClockReadings,
  type Instruction,
  readNowNs,
  readRequest,
  readStreamBytes,
  type ThreadRequest,
  writeInstruction,
} from './messages.ts';
import { type Output, OutputRecords } from './output-records.ts';
import {
  asBuffer,
  NODE,
  NOT_STARTED,
  newSharedMemory,
  type SharedMemory,
  THREAD_ID,
  type ThreadData,
  TURN,
  UNKNOWN_ID,
} from './shared-memory.ts';

/** What a thread runs. */
export interface ThreadCode {
  /** The name of a file in `dist/bundle/`. */
  readonly worker: string;
  /** That file gets it in its `ThreadData`. */
  readonly program: unknown;
  readonly resourceLimits: ResourceLimits;
  /** How long the program may work without a call, in CPU time. May be Infinity. Default: 10. */
  readonly cpuLimitS?: number | undefined;
}

/** What a program did during its turn. */
export interface Turn {
  readonly request: ThreadRequest;
  /** The true time at which it ended, which may be a little later than now. */
  readonly endNs: number;
  readonly output: readonly Output[];
}

/**
 * The thread that runs the programs of one node. It works only while the simulator waits for it, so
 * that the same seed gives the same run.
 */
export class NodeThread {
  readonly #shared: SharedMemory = newSharedMemory();
  readonly #input = asBuffer(this.#shared.input);
  readonly #output = new OutputRecords(this.#shared);
  readonly #worker: Worker;
  readonly #cpuLimitS: number;
  #ending: Promise<unknown> | null = null;

  constructor({ worker, program, resourceLimits, cpuLimitS = CPU_LIMIT_S }: ThreadCode) {
    this.#cpuLimitS = cpuLimitS;
    const file = join(packageFolder(), 'dist/bundle', worker);
    if (!existsSync(file)) throw new Error(`${file} is missing: run "npm run build"`);
    const workerData: ThreadData = { shared: this.#shared, program };
    // Warnings of Node appear once in a thread, so they would depend on what it ran before.
    this.#worker = new Worker(file, {
      workerData,
      resourceLimits,
      execArgv: [],
      env: { NODE_NO_WARNINGS: '1' },
    });
    this.#worker.unref();
    // `run` notices when the thread dies.
    this.#worker.on('error', () => {});
  }

  /**
   * Lets the program work until it needs the simulator. After a failure, the thread is of no more
   * use.
   *
   * @param input the program gets as much of it as fits into one instruction
   * @throws HarnessError if the thread does not start, which says nothing about the program
   */
  run(instruction: Instruction, clocks: ClockReadings, input: PendingInput): Turn | ThreadFailure {
    this.#instruct(instruction, clocks, input.moveTo(this.#input));
    const failure = waitForNode(this.#shared, this.#cpuLimitS);
    if (failure !== null) return failure;
    const output = this.#output.read(readStreamBytes(this.#shared));
    return { request: readRequest(this.#shared), endNs: readNowNs(this.#shared), output };
  }

  /** Ends the program, which waits for an answer. */
  stop(clocks: ClockReadings): void {
    this.#instruct({ kind: 'stop' }, clocks, 0);
  }

  /**
   * Waits until the last program has stopped. False if the thread cannot run another one, for
   * example because that program ignores its end. A busy machine only costs a new thread here.
   */
  becomesIdle(): boolean {
    const { state } = this.#shared;
    if (this.#ending !== null) return false;
    while (Atomics.load(state, TURN) === NODE) {
      if (Atomics.wait(state, TURN, NODE, MAX_STOP_MS) === 'timed-out') return false;
    }
    return true;
  }

  /** Ends the thread, whatever it does. */
  end(): Promise<unknown> {
    this.#ending ??= this.#worker.terminate();
    return this.#ending;
  }

  #instruct(instruction: Instruction, clocks: ClockReadings, inputBytes: number): void {
    const { state } = this.#shared;
    writeInstruction(this.#shared, instruction, clocks, inputBytes);
    Atomics.store(state, TURN, NODE);
    Atomics.notify(state, TURN);
  }
}

const CPU_LIMIT_S = 10;
/** The limit in real time, where a thread's CPU time is unknown. */
const WALL_LIMIT_S = 60;
const POLL_MS = 500;
/** How long a program may take to stop before its thread is replaced. */
const MAX_STOP_MS = 500;

/** Why a thread does not give the turn back. Messages put the time right after `what`. */
export interface ThreadFailure {
  readonly what: string;
  readonly circumstance?: string;
  readonly detail: string;
}

const HANGS = { circumstance: ' without waiting for anything', detail: 'probably an endless loop' };

/** Returns null as soon as it is the simulator's turn. */
function waitForNode({ state }: SharedMemory, cpuLimitS: number): ThreadFailure | null {
  const wallLimitMs = cpuLimitS === Number.POSITIVE_INFINITY ? cpuLimitS : WALL_LIMIT_S * 1000;
  let wallMs = 0;
  let cpuStartMs: number | null = null;
  while (Atomics.load(state, TURN) === NODE) {
    // A notification may be an old one, from before the last turn of the node.
    if (Atomics.wait(state, TURN, NODE, POLL_MS) !== 'timed-out') continue;
    const threadId = waitForStart(state, wallLimitMs);
    if (threadId === UNKNOWN_ID) {
      wallMs += POLL_MS;
      if (wallMs < wallLimitMs) continue;
      return { what: `worked for ${WALL_LIMIT_S} s`, ...HANGS };
    }
    const cpuMs = cpuTimeMs(threadId);
    if (cpuMs === null) return { what: 'crashed', detail: 'it used too much memory' };
    cpuStartMs ??= cpuMs;
    if (cpuMs - cpuStartMs < cpuLimitS * 1000) continue;
    return { what: `worked for ${cpuLimitS} s of CPU time`, ...HANGS };
  }
  return null;
}

/** Returns the id of the thread. The time until it has one is not the program's. */
function waitForStart(state: Int32Array, limitMs: number): number {
  if (Atomics.wait(state, THREAD_ID, NOT_STARTED, limitMs) !== 'timed-out') {
    return Atomics.load(state, THREAD_ID);
  }
  throw new HarnessError(
    `the thread of a node did not start within ${WALL_LIMIT_S} s. The machine may lack CPU time or memory: try fewer --jobs`,
  );
}

/** On every machine, Linux reports CPU time in hundredths of a second. */
const TICK_MS = 10;

/** The CPU time of a thread of this process. Null if it has ended, or this is not Linux. */
function cpuTimeMs(threadId: number): number | null {
  try {
    const text = readFileSync(`/proc/self/task/${threadId}/stat`, 'latin1');
    // The name in parentheses may hold spaces. User time and system time are fields 14 and 15.
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return (Number(fields[11]) + Number(fields[12])) * TICK_MS;
  } catch {
    return null;
  }
}
