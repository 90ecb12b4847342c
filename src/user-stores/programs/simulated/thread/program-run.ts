import type { Timer } from '../../../../base/clock.ts';
import { formatSeconds, NS_PER_MS } from '../../../../base/time.ts';
import type { SimClock } from '../../../../runtimes/simulator/sim-clock.ts';
import type { VirtualTime } from '../../../../runtimes/simulator/virtual-time.ts';
import type { MachineEvents, ProgramExit } from '../../machine.ts';
import type { DiskAnswer, DiskCall } from '../disk/disk-call.ts';
import type { SimProgramDisk } from '../disk/sim-program-disk.ts';
import { PendingInput } from './input-buffer.ts';
import {
  BLOCKING,
  type ClockReadings,
  CONTINUE,
  type Instruction,
  type ProgramStart,
  type ThreadRequest,
  type TicketedAnswer,
} from './messages.ts';
import type { NodeThread, ThreadFailure } from './node-thread.ts';
import { copyBytes } from './shared-memory.ts';

/** The parts of a machine that a program runs on. */
export interface Parts {
  readonly virtualTime: VirtualTime;
  readonly clock: SimClock;
  readonly disk: SimProgramDisk;
  readonly thread: NodeThread;
}

/**
 * One run of a program, from its start to its end. Between its turns, the program waits for
 * something.
 */
export class ProgramRun {
  readonly #parts: Parts;
  readonly #events: MachineEvents;
  readonly #lines: OutputLines;
  readonly #input = new PendingInput();
  /** Disk calls that have completed in the background. The program gets one after each wait. */
  readonly #completions: TicketedAnswer[] = [];
  /** What will wake the program: the end of its sleep, or input. */
  #alarms: Timer[] = [];
  #wakesOnInput = false;
  #isPaused = false;
  /** The instruction with which the program continues after its pause. */
  #postponed: Instruction | null = null;
  /** The program's own time. It may be ahead of the simulator's. */
  #reachedNs: number;
  #state: 'new' | 'started' | 'over' = 'new';

  constructor(parts: Parts, events: MachineEvents, program: ProgramStart, startNs: number) {
    this.#parts = parts;
    this.#events = events;
    this.#lines = new OutputLines((line, atNs) => {
      if (!this.isOver) events.line(line, atNs);
    });
    this.#reachedNs = startNs;
    this.#wakeSoon({ kind: 'start', program });
  }

  get isOver(): boolean {
    return this.#state === 'over';
  }

  get reachedNs(): number {
    return this.#reachedNs;
  }

  write(line: string): void {
    this.#input.add(`${line}\n`);
    if (this.#wakesOnInput) this.#wakeSoon(CONTINUE);
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    if (this.#postponed !== null) this.#wakeSoon(this.#postponed);
    this.#postponed = null;
  }

  /** A clock was set. A sleeping program must compute its deadline again. */
  noteNewTime(): void {
    if (this.#alarms.length > 0) this.#wakeSoon(CONTINUE);
  }

  kill(): void {
    if (this.isOver) return;
    if (this.#state === 'started') this.#parts.thread.stop(this.#clocks());
    this.#finish();
  }

  #wakeSoon(instruction: Instruction): void {
    const { virtualTime } = this.#parts;
    this.#wakesOnInput = false;
    const delayNs = this.#reachedNs - virtualTime.nowNs();
    this.#alarms.push(virtualTime.after(delayNs, () => this.#continue(instruction)));
  }

  #continue(instruction: Instruction): void {
    this.#cancelAlarms();
    // The thread may belong to the next run by now.
    if (this.isOver) return;
    if (this.#isPaused) this.#postponed = instruction;
    else if (instruction !== CONTINUE) this.#work(instruction);
    else this.#work({ kind: 'continue', answer: this.#completions.shift() ?? null });
  }

  /** Lets the program work until it has to wait. */
  #work(instruction: Instruction): void {
    const { thread } = this.#parts;
    this.#state = 'started';
    for (let next: Instruction | null = instruction; next !== null; ) {
      const turn = thread.run(next, this.#clocks(), this.#input);
      if ('what' in turn) return this.#fail(turn);
      this.#reachedNs = turn.endNs;
      for (const { stream, atNs, bytes } of turn.output) {
        if (this.isOver) return;
        if (stream === 1) this.#lines.add(bytes, atNs);
        else this.#events.log(Buffer.from(bytes), atNs);
      }
      if (this.isOver) return;
      next = this.#handle(turn.request);
    }
  }

  /** Returns the next instruction if the program continues at once, otherwise null. */
  #handle(request: ThreadRequest): Instruction | null {
    if (this.#lines.isTooLong) {
      this.kill();
      this.#events.ended({
        what: 'wrote a line of more than 64 MiB to standard output, which is the limit',
      });
      return null;
    }
    switch (request.kind) {
      case 'flush':
        return CONTINUE;
      case 'wait':
        this.#sleep(request.deadlineNs, request.wakesOnInput);
        return null;
      case 'disk':
        this.#callDisk(request.call, request.ticket);
        return request.ticket === BLOCKING ? null : CONTINUE;
      case 'ended':
        this.#lines.end();
        if (!this.isOver) this.#parts.thread.stop(this.#clocks());
        this.#end(request.exit);
        return null;
      case 'stopped':
        return null;
    }
  }

  #callDisk(call: DiskCall, ticket: number): void {
    const { virtualTime, disk } = this.#parts;
    disk.call(call, this.#reachedNs - virtualTime.nowNs(), (answer) => {
      const completion = toCompletion(answer, ticket);
      if (ticket === BLOCKING) return this.#continue({ kind: 'continue', answer: completion });
      this.#completions.push(completion);
      if (this.#wakesOnInput) this.#wakeSoon(CONTINUE);
    });
  }

  #sleep(deadlineNs: number, wakesOnInput: boolean): void {
    const { clock } = this.#parts;
    if (deadlineNs !== Number.POSITIVE_INFINITY) {
      const delayMs = Math.max(0, deadlineNs / NS_PER_MS - clock.monotonicMs());
      this.#alarms.push(clock.setTimer(delayMs, () => this.#continue(CONTINUE)));
    }
    this.#wakesOnInput = wakesOnInput;
    const hasNews = !this.#input.isEmpty || this.#completions.length > 0;
    if (wakesOnInput && hasNews) this.#wakeSoon(CONTINUE);
  }

  #fail({ what, circumstance = '', detail }: ThreadFailure): void {
    const { virtualTime, thread } = this.#parts;
    thread.end();
    const when = `at ${formatSeconds(virtualTime.nowNs(), 1)} of simulated time`;
    this.#end({ what: `${what} ${when}${circumstance}`, detail });
  }

  #end(exit: ProgramExit): void {
    if (this.isOver) return;
    this.#finish();
    this.#events.ended(exit);
  }

  #finish(): void {
    this.#state = 'over';
    this.#cancelAlarms();
    this.#parts.disk.kill();
  }

  #cancelAlarms(): void {
    for (const alarm of this.#alarms) alarm.cancel();
    this.#alarms = [];
    this.#wakesOnInput = false;
  }

  /** The clocks when the program continues. */
  #clocks(): ClockReadings {
    const { virtualTime, clock } = this.#parts;
    const nowNs = Math.max(virtualTime.nowNs(), this.#reachedNs);
    const monotonicMs = clock.monotonicMs();
    const aheadNs = (nowNs - virtualTime.nowNs()) * clock.rate;
    return {
      nowNs,
      monotonicNs: monotonicMs * NS_PER_MS + aheadNs,
      rate: clock.rate,
      // Whole microseconds hide the rounding errors of the sum.
      wallMinusMonotonicMs: Math.round((clock.wallMs() - monotonicMs) * 1_000) / 1_000,
    };
  }
}

function toCompletion(answer: DiskAnswer, ticket: number): TicketedAnswer {
  const { errno, node, isFolder, size, links, modifiedMs, length } = answer;
  // Another call may change the file before the program gets these bytes.
  const bytes = copyBytes(answer.bytes, 0, answer.bytes.length);
  return { ticket, errno, node, isFolder, size, links, modifiedMs, length, bytes };
}

/** A program that writes more without a line end is broken. */
const MAX_LINE_BYTES = 64 << 20;
const LINE_END = 10;

/** Splits a program's output into lines. */
class OutputLines {
  readonly #take: (line: string, atNs: number) => void;
  /** The beginning of the next line. */
  #parts: Uint8Array[] = [];
  #bytes = 0;
  #atNs = 0;

  constructor(take: (line: string, atNs: number) => void) {
    this.#take = take;
  }

  /** Whether the current line is longer than any sensible program writes. */
  get isTooLong(): boolean {
    return this.#bytes > MAX_LINE_BYTES;
  }

  /** Keeps no reference to `bytes`. */
  add(bytes: Buffer, atNs: number): void {
    this.#atNs = atNs;
    if (this.#bytes === 0 && bytes[bytes.length - 1] === LINE_END) {
      return this.#takeLines(bytes.toString());
    }
    const wholeBytes = bytes.lastIndexOf(LINE_END) + 1;
    if (wholeBytes > 0) this.#takeLines(this.#join(bytes.subarray(0, wholeBytes)));
    if (wholeBytes === bytes.length) return;
    this.#parts.push(Buffer.from(bytes.subarray(wholeBytes)));
    this.#bytes += bytes.length - wholeBytes;
  }

  /** The program has ended: what it wrote after the last line end is a line, too. */
  end(): void {
    if (this.#bytes > 0) this.#take(this.#join(), this.#atNs);
  }

  /** @param text ends with a line end */
  #takeLines(text: string): void {
    for (let from = 0; from < text.length; ) {
      const end = text.indexOf('\n', from);
      this.#take(text.slice(from, end), this.#atNs);
      from = end + 1;
    }
  }

  #join(...more: Uint8Array[]): string {
    const text = Buffer.concat([...this.#parts, ...more]).toString();
    this.#parts = [];
    this.#bytes = 0;
    return text;
  }
}
