import type { Timer } from '../../base/clock.ts';
import { formatSeconds } from '../../base/time.ts';
import type { MachineEvents } from '../machine.ts';
import type { SimClock } from '../sim-clock.ts';
import type { Timeline } from '../timeline.ts';
import type { SimProgramDisk } from './disk/sim-program-disk.ts';
import { OutputLines } from './output-lines.ts';
import { InputBuffer } from './thread/input-buffer.ts';
import type { Clocks, Order, ProgramStart, Request } from './thread/messages.ts';
import type { NodeThread } from './thread/node-thread.ts';
import type { Failure } from './thread/wait-for-node.ts';

/** The parts of a machine that a program runs on. */
export interface Parts {
  readonly timeline: Timeline;
  readonly clock: SimClock;
  readonly disk: SimProgramDisk;
  readonly thread: NodeThread;
}

const CONTINUE: Order = { kind: 'continue', answer: null };

/** One run of a program, from its start to its end. Between its turns, the program waits for something. */
export class ProgramRun {
  readonly #parts: Parts;
  readonly #events: MachineEvents;
  readonly #lines: OutputLines;
  readonly #input = new InputBuffer();
  /** What will wake the program: the end of its sleep, or input. */
  #alarms: Timer[] = [];
  #wakesOnInput = false;
  #isPaused = false;
  /** With what the program continues after its pause. */
  #postponed: Order | null = null;
  /** How far the program's own time has come. It may be ahead of the simulator's. */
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
    this.#input.add(Buffer.from(`${line}\n`));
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

  /** A clock was set. A program that sleeps calculates anew how long. */
  noteNewTime(): void {
    if (this.#alarms.length > 0) this.#wakeSoon(CONTINUE);
  }

  kill(): void {
    if (this.isOver) return;
    if (this.#state === 'started') this.#parts.thread.stop(this.#clocks());
    this.#finish();
  }

  #wakeSoon(order: Order): void {
    const { timeline } = this.#parts;
    this.#wakesOnInput = false;
    const delayNs = this.#reachedNs - timeline.nowNs();
    this.#alarms.push(timeline.after(delayNs, () => this.#continue(order)));
  }

  #continue(order: Order): void {
    this.#cancelAlarms();
    if (this.#isPaused) this.#postponed = order;
    else this.#work(order);
  }

  /** Lets the program work until it has to wait. */
  #work(order: Order): void {
    const { thread } = this.#parts;
    this.#state = 'started';
    for (let next: Order | null = order; next !== null; ) {
      const turn = thread.run(next, this.#clocks(), this.#takeInput());
      if ('why' in turn) return this.#fail(turn);
      this.#reachedNs = turn.endNs;
      for (const { stream, atNs, bytes } of turn.output) {
        if (this.isOver) return;
        if (stream === 1) this.#lines.add(bytes, atNs);
        else this.#events.log(bytes);
      }
      if (this.isOver) return;
      next = this.#handle(turn.request);
    }
  }

  /** Returns with what the program continues at once, if it does. */
  #handle(request: Request): Order | null {
    const { timeline, disk } = this.#parts;
    if (this.#lines.isTooLong) {
      this.kill();
      this.#events.ended('wrote 64 MB to standard output without a line end');
      return null;
    }
    switch (request.kind) {
      case 'flush':
        return CONTINUE;
      case 'wait':
        this.#sleep(request.deadlineNs, request.wakesOnInput);
        return null;
      case 'disk':
        disk.call(request.call, this.#reachedNs - timeline.nowNs(), (answer) =>
          this.#continue({ kind: 'continue', answer }),
        );
        return null;
      case 'ended':
        this.#lines.end();
        this.#end(request.how);
        return null;
      case 'stopped':
        return null;
    }
  }

  #sleep(deadlineNs: number, wakesOnInput: boolean): void {
    const { clock } = this.#parts;
    if (deadlineNs !== Number.POSITIVE_INFINITY) {
      const delayMs = Math.max(0, deadlineNs / 1e6 - clock.monotonicMs());
      this.#alarms.push(clock.setTimer(delayMs, () => this.#continue(CONTINUE)));
    }
    this.#wakesOnInput = wakesOnInput;
    if (wakesOnInput && this.#input.length > 0) this.#wakeSoon(CONTINUE);
  }

  #fail({ what, why }: Failure): void {
    const { timeline, thread } = this.#parts;
    thread.end();
    this.#end(`${what} at ${formatSeconds(timeline.nowNs(), 1)} of simulated time${why}`);
  }

  #end(how: string): void {
    if (this.isOver) return;
    this.#finish();
    this.#events.ended(how);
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

  #takeInput(): Uint8Array {
    const bytes = new Uint8Array(Math.min(this.#input.length, this.#parts.thread.maxInputBytes));
    this.#input.read(bytes);
    return bytes;
  }

  /** The clocks when the program continues. */
  #clocks(): Clocks {
    const { timeline, clock } = this.#parts;
    const nowNs = Math.max(timeline.nowNs(), this.#reachedNs);
    const monotonicMs = clock.monotonicMs();
    const aheadNs = (nowNs - timeline.nowNs()) * clock.rate;
    return {
      nowNs,
      monotonicNs: monotonicMs * 1e6 + aheadNs,
      rate: clock.rate,
      // Whole microseconds hide the rounding errors of the sum.
      wallMinusMonotonicMs: Math.round((clock.wallMs() - monotonicMs) * 1_000) / 1_000,
    };
  }
}
