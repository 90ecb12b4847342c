import type { Skew } from '../../../../base/clock.ts';
import type { DiskProblem } from '../../../../base/disk-problem.ts';
import type { Random } from '../../../../base/random.ts';
import type { NodeDisk } from '../../../../contract/system.ts';
import type { DiskState } from '../../../../runtimes/simulator/probes.ts';
import { SimClock } from '../../../../runtimes/simulator/sim-clock.ts';
import type { VirtualTime } from '../../../../runtimes/simulator/virtual-time.ts';
import type { MachineEvents, NodeMachine } from '../../machine.ts';
import { DATA_FOLDER } from '../disk/disk-call.ts';
import { SimProgramDisk } from '../disk/sim-program-disk.ts';
import type { NodeThread } from './node-thread.ts';
import { ProgramRun } from './program-run.ts';
import type { ThreadPool } from './thread-pool.ts';

/** The program that one simulated machine runs, and its surroundings. */
export interface SimMachineOptions {
  /** Machines can share it. */
  readonly program: ThreadPool;
  /** What follows the name of the program on its command line. */
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly virtualTime: VirtualTime;
  /** For this machine only. */
  readonly random: Random;
  readonly syncLatencyMs?: number | undefined;
  readonly events: MachineEvents;
}

/** A simulated machine that runs a program in WebAssembly or JavaScript, in virtual time. */
export class SimMachine implements NodeMachine {
  readonly #options: SimMachineOptions;
  readonly #clock: SimClock;
  readonly #disk: SimProgramDisk;
  #thread: NodeThread | null = null;
  #run: ProgramRun | null = null;
  #starts = 0;
  #isClosed = false;

  constructor(options: SimMachineOptions) {
    this.#options = options;
    this.#clock = new SimClock(options.virtualTime);
    this.#disk = new SimProgramDisk(
      options.virtualTime,
      this.#clock,
      options.random.fork('disk'),
      options.syncLatencyMs,
    );
    this.#disk.onChange = (moment) => options.events.changedDisk?.(moment);
    this.#disk.onFailure = (call) => options.events.diskFailed?.(call);
  }

  get isUp(): boolean {
    return this.#run !== null && !this.#run.isOver;
  }

  get files(): readonly string[] {
    return this.#disk.names;
  }

  get clock(): { readonly monotonicMs: number; readonly wallMs: number } {
    return { monotonicMs: this.#clock.monotonicMs(), wallMs: this.#clock.wallMs() };
  }

  get affectedDiskCalls(): number {
    return this.#disk.affectedCalls;
  }

  get disk(): NodeDisk {
    return this.#disk.files;
  }

  get diskState(): DiskState {
    return this.#disk.state;
  }

  start(): void {
    if (this.isUp || this.#isClosed) return;
    const { virtualTime, events, args = [], env = {}, random } = this.#options;
    const { seed } = random.fork(`start ${this.#starts++}`);
    const places = { PWD: DATA_FOLDER, SPLITBRAIN_DATA: DATA_FOLDER };
    const program = { args: ['node', ...args], env: { ...env, ...places }, seed };
    this.#releaseThread();
    this.#thread = this.#options.program.take();
    const parts = { virtualTime, clock: this.#clock, disk: this.#disk, thread: this.#thread };
    // The time of the program before may have been ahead.
    const startNs = Math.max(virtualTime.nowNs(), this.#run?.reachedNs ?? 0);
    this.#run = new ProgramRun(parts, events, program, startNs);
  }

  write(line: string): void {
    if (this.isUp) this.#run?.write(line);
  }

  async kill(): Promise<void> {
    this.#run?.kill();
  }

  pause(): void {
    this.#run?.pause();
  }

  resume(): void {
    this.#run?.resume();
  }

  async powerCut(): Promise<void> {
    this.#run?.kill();
    this.#disk.cutPower();
  }

  skew({ offsetMs, rate }: Skew): void {
    if (offsetMs !== undefined) this.#clock.setOffset(offsetMs);
    if (rate !== undefined) this.#clock.setRate(rate);
    this.#run?.noteNewTime();
  }

  setDiskProblem(problem: DiskProblem): void {
    this.#disk.setProblem(problem);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#run?.kill();
    this.#releaseThread();
  }

  #releaseThread(): void {
    if (this.#thread !== null) this.#options.program.giveBack(this.#thread);
    this.#thread = null;
  }
}
