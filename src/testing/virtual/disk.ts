import type { NodePoints, Trap } from '../../contract/crash-points.ts';
import type { DiskProblem } from '../../contract/system.ts';
import type { VirtualMachine } from './machine.ts';

/** The crash points of one virtual node, and the faults that delay or fail its calls. */
export class VirtualDisk implements NodePoints {
  readonly calls: Map<string, number> = new Map();
  held: string | null = null;
  /** Whether the call that is held was made. */
  isAfterCall = false;
  affectedCalls = 0;
  /** Whether the node's current process has seen a sync fail. */
  hasFailedSync = false;
  readonly #machine: VirtualMachine;
  #problem: DiskProblem = {};
  #isFailureDue = false;
  #trap: Trap | null = null;
  #skipped = 0;

  constructor(machine: VirtualMachine) {
    this.#machine = machine;
  }

  async setTrap(trap: Trap | null): Promise<void> {
    if (trap === null || this.#trap === null) [this.held, this.#skipped] = [null, 0];
    this.#trap = trap;
    this.isAfterCall = trap?.isAfter === true;
  }

  setProblem(problem: DiskProblem): void {
    if (problem.failsNextSync !== this.#problem.failsNextSync)
      this.#isFailureDue = problem.failsNextSync === true;
    this.#problem = problem;
  }

  /** Resolves with whether the call has succeeded. */
  async call(point: string): Promise<boolean> {
    this.calls.set(point, (this.calls.get(point) ?? 0) + 1);
    const { latencyMs = 0, isStalled } = this.#problem;
    const fails = this.#isFailureDue && point.startsWith('sync:');
    if (fails || isStalled || latencyMs > 0) this.affectedCalls += 1;
    if (fails) {
      [this.hasFailedSync, this.#isFailureDue] = [true, false];
      return false;
    }
    const trap = this.#trap;
    if (trap && trap.points.includes(point) !== trap.isExcept && this.#skipped++ >= trap.skips)
      this.held ??= point;
    if (latencyMs > 0) await this.#machine.sleep(latencyMs);
    const isHeld = () => this.held === point || (this.held !== null && this.#trap?.hold === 'disk');
    await this.#machine.until(() => !this.#problem.isStalled && !isHeld());
    return true;
  }
}
