import TinyQueue from 'tinyqueue';
import { NS_PER_MS } from '../../../../base/time.ts';
import type { DiskAnswer, DiskCall } from '../disk/disk-call.ts';
import type { TicketedAnswer } from '../thread/messages.ts';
import type { ProgramHost } from '../thread/program-host.ts';

/** A callback that waits for its turn. */
export interface LoopTask {
  /** Null after it has run, or was cancelled. */
  action: (() => void) | null;
  /** Whether it keeps the program from ending. */
  hasRef: boolean;
}

/** A task that becomes ready at some moment. */
interface Alarm {
  readonly dueNs: number;
  readonly sequence: number;
  readonly task: LoopTask;
}

/** Who reads standard input. */
export interface Reader {
  readonly isReading: boolean;
  /** Whether reading keeps the program from ending. */
  readonly hasRef: boolean;
  push(bytes: Buffer): void;
}

/** Computing takes no time, but callbacks and calls do. So a busy wait ends. */
const TASK_NS = 1_000;
const CALL_NS = 50;
/** So many calls take about 9 s of simulated time, because they get slower: see `ProgramClock`. */
const MAX_CALLS_PER_TASK = 500_000;
/** A pipe holds this much, so a chunk of input can end in the middle of a line. */
const PIPE_BYTES = 1 << 16;

/** Node's event loop in simulated time. A round runs timers, then I/O, then immediates. */
export class EventLoop {
  reader: Reader | null = null;
  /** Wraps each callback when it is scheduled. `AsyncLocalStorage` needs that. */
  bind: (action: () => void) => () => void = (action) => action;
  readonly #host: ProgramHost;
  readonly #alarms = new TinyQueue<Alarm>(
    [],
    (a, b) => a.dueNs - b.dueNs || a.sequence - b.sequence,
  );
  #immediates: LoopTask[] = [];
  /** What to do with the answer of each disk call in progress, by its ticket. */
  readonly #diskCalls = new Map<number, (answer: DiskAnswer) => void>();
  #sequence = 0;
  #refs = 0;
  #calls = 0;
  #phase: 'between rounds' | 'timers' | 'disk' | 'input' | 'immediates' = 'between rounds';
  /** Timers that become due later belong to the next round. */
  #roundStartNs = 0;
  /** What was ready when its phase began, and has not run yet. The next one is at the end. */
  #readyCompletions: TicketedAnswer[] = [];
  #readyImmediates: LoopTask[] = [];

  constructor(host: ProgramHost) {
    this.#host = host;
  }

  /** Lets a call of the program take some time. Ends the program if it is in an endless loop. */
  countCall(): void {
    this.#host.spend(CALL_NS);
    if (++this.#calls < MAX_CALLS_PER_TASK) return;
    this.#host.write(2, Buffer.from(`${new Error('the loop is here').stack}\n`));
    this.#host.exit({
      what: 'used its clock, streams or files 500,000 times without returning to the event loop',
      detail: 'probably an endless loop',
    });
  }

  setTimer(delayMs: number, action: () => void): LoopTask {
    const task = this.#createTask(action);
    const dueNs = this.#host.clock.monotonicNs() + delayMs * NS_PER_MS;
    this.#alarms.push({ dueNs, sequence: ++this.#sequence, task });
    return task;
  }

  setImmediate(action: () => void): LoopTask {
    const task = this.#createTask(action);
    this.#immediates.push(task);
    return task;
  }

  cancel(task: LoopTask): void {
    this.setRef(task, false);
    task.action = null;
  }

  setRef(task: LoopTask, hasRef: boolean): void {
    if (task.action === null || task.hasRef === hasRef) return;
    task.hasRef = hasRef;
    this.#refs += hasRef ? 1 : -1;
  }

  /** Calls the disk in the background. */
  callDisk(call: DiskCall, done: (answer: DiskAnswer) => void): void {
    const ticket = ++this.#sequence;
    let result: DiskAnswer;
    const finish = this.bind(() => done(result));
    this.#diskCalls.set(ticket, (answer) => {
      result = answer;
      finish();
    });
    this.#host.startDiskCall(call, ticket);
  }

  /** Blocks the whole program. */
  sleep(durationMs: number): void {
    const { clock } = this.#host;
    const deadlineNs = clock.monotonicNs() + durationMs * NS_PER_MS;
    while (!clock.hasReached(deadlineNs)) this.#host.wait(deadlineNs, false);
    this.#rest();
  }

  /** Blocks the whole program until it has input. */
  readInput(target: Uint8Array): number {
    while (this.#host.input.length === 0) this.#host.wait(Number.POSITIVE_INFINITY, true);
    this.#rest();
    return this.#host.input.read(target);
  }

  /** Whether anything can still happen that keeps the program from ending. */
  get isAlive(): boolean {
    if (this.#refs > 0 || this.#diskCalls.size > 0) return true;
    return this.reader?.isReading === true && this.reader.hasRef;
  }

  /** Waits for the next callback, and returns it. Null if nothing keeps the program from ending. */
  next(): (() => void) | null {
    let action = this.#nextInRound();
    while (action === null) {
      if (!this.isAlive) return null;
      this.#waitForWork();
      this.#roundStartNs = this.#host.clock.monotonicNs();
      this.#phase = 'timers';
      action = this.#nextInRound();
    }
    this.#calls = 0;
    this.#host.spend(TASK_NS);
    return action;
  }

  #nextInRound(): (() => void) | null {
    const { completions, input } = this.#host;
    if (this.#phase === 'timers') {
      const alarm = this.#nextAlarm();
      if (alarm !== undefined && alarm.dueNs <= this.#roundStartNs) return this.#take(alarm.task);
      this.#phase = 'disk';
      if (completions.length > 0) this.#readyCompletions = completions.splice(0).reverse();
    }
    if (this.#phase === 'disk') {
      const answer = this.#readyCompletions.pop();
      if (answer !== undefined) return this.#takeDiskCall(answer);
      this.#phase = 'input';
      if (this.#hasInput) {
        const chunk = input.take(PIPE_BYTES);
        return () => this.reader?.push(chunk);
      }
    }
    if (this.#phase === 'input') {
      this.#readyImmediates = this.#immediates.reverse();
      this.#immediates = [];
      this.#phase = 'immediates';
    }
    for (let task = this.#readyImmediates.pop(); task; task = this.#readyImmediates.pop()) {
      const action = this.#take(task);
      if (action !== null) return action;
    }
    this.#phase = 'between rounds';
    return null;
  }

  #waitForWork(): void {
    const { clock, completions } = this.#host;
    while (this.#immediates.length === 0 && completions.length === 0 && !this.#hasInput) {
      const dueNs = this.#nextAlarm()?.dueNs ?? Number.POSITIVE_INFINITY;
      if (clock.hasReached(dueNs)) return;
      this.#host.wait(dueNs, true);
      this.#rest();
    }
  }

  get #hasInput(): boolean {
    return this.#host.input.length > 0 && this.reader?.isReading === true;
  }

  #nextAlarm(): Alarm | undefined {
    while (this.#alarms.peek()?.task.action === null) this.#alarms.pop();
    return this.#alarms.peek();
  }

  #createTask(action: () => void): LoopTask {
    this.#refs += 1;
    return { action: this.bind(action), hasRef: true };
  }

  #take(task: LoopTask): (() => void) | null {
    const { action } = task;
    this.cancel(task);
    return action;
  }

  #takeDiskCall(answer: TicketedAnswer): () => void {
    const done = this.#diskCalls.get(answer.ticket);
    this.#diskCalls.delete(answer.ticket);
    return () => done?.(answer);
  }

  #rest(): void {
    this.#calls = 0;
    this.#host.clock.rest();
  }
}
