import type { Json } from '../../../checker/core/history/event.ts';
import type { NodeId, Skew } from '../../contract/system.ts';
import type { NodeClocks } from '../../runtimes/remote/observer.ts';
import { VirtualDisk } from './disk.ts';
import type { VirtualMachine } from './machine.ts';

/** One node of the virtual store: its process, its copy of the data, its clocks and its log. */
export class Replica {
  readonly node: NodeId;
  readonly name: string;
  readonly disk: VirtualDisk;
  /** Outlasts its process. */
  data: Map<string, Json> = new Map();
  /**
   * The position of the last change in `data`. Null if it has lost its disk, and needs a snapshot.
   */
  applied: number | null = 0;
  isCorrupted = false;
  term = 0;
  release = '1';
  /** How often it has started. */
  starts = 0;
  startedMs = 0;
  state: 'down' | 'starting' | 'serving' = 'down';
  isPaused = false;
  /** What the faults of its client have done. */
  isReadOnly = false;
  compactions = 0;
  readonly log: { readonly date: Date; readonly line: string }[] = [];
  onExit: (code: number) => void = () => {};
  readonly #machine: VirtualMachine;
  #clocks = { offsetMs: 0, rate: 1, gainMs: 0, sinceMs: 0 };

  constructor(node: NodeId, name: string, machine: VirtualMachine) {
    this.node = node;
    this.name = name;
    this.#machine = machine;
    this.disk = new VirtualDisk(machine);
  }

  get isAnswering(): boolean {
    return this.state === 'serving' && !this.isPaused;
  }

  get uptimeMs(): number {
    return this.#machine.nowMs() - this.startedMs;
  }

  print(...lines: readonly string[]): void {
    for (const line of lines) this.log.push({ date: this.#machine.readDate(), line });
  }

  /** Ends its process, if that runs. */
  exit(code: number, ...lastLines: readonly string[]): void {
    if (this.state === 'down') return;
    this.print(...lastLines);
    [this.state, this.isPaused] = ['down', false];
    this.onExit(code);
  }

  /**
   * Lets its process wait for something, and through a pause. Resolves with false if it has ended.
   */
  async survive(waiting?: Promise<unknown>): Promise<boolean> {
    const { starts } = this;
    await waiting;
    if (this.isPaused) await this.#machine.until(() => !this.isPaused);
    return this.starts === starts && this.state !== 'down';
  }

  /** Makes calls to its disk, and exits if one fails. Resolves like `survive`. */
  async persist(...points: readonly string[]): Promise<boolean> {
    for (const point of points) {
      const call = this.disk.call(point).then((isDone) => {
        if (!isDone) this.exit(1, `FATAL ${point}: input/output error`);
      });
      if (!(await this.survive(call))) return false;
    }
    return true;
  }

  skew(skew: Skew): void {
    const gainMs = this.readClocks().monotonicOffsetMs;
    this.#clocks = { ...this.#clocks, ...skew, gainMs, sinceMs: this.#machine.nowMs() };
  }

  readClocks(): NodeClocks {
    const { offsetMs, rate, gainMs, sinceMs } = this.#clocks;
    const driftMs = (rate - 1) * (this.#machine.nowMs() - sinceMs);
    return { wallOffsetMs: offsetMs + driftMs, monotonicOffsetMs: gainMs + driftMs };
  }
}
