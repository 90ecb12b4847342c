import type { Timer } from '../../../../base/clock.ts';
import type { DiskProblem } from '../../../../base/disk-problem.ts';
import type { Random } from '../../../../base/random.ts';
import { NS_PER_MS } from '../../../../base/time.ts';
import type { NodeDisk } from '../../../../contract/system.ts';
import type { DiskMoment } from '../../../../runtimes/simulator/ambush.ts';
import type { DiskState } from '../../../../runtimes/simulator/probes.ts';
import type { SimClock } from '../../../../runtimes/simulator/sim-clock.ts';
import {
  SLOW_SYNC_PERCENT,
  SLOW_SYNC_US,
  SYNC_US,
  WRITE_US,
} from '../../../../runtimes/simulator/sim-disk.ts';
import type { VirtualTime } from '../../../../runtimes/simulator/virtual-time.ts';
import { drawTornLength, PAGE_BYTES } from './data-loss.ts';
import {
  CURRENT,
  type DiskAnswer,
  type DiskCall,
  diskCall,
  END,
  OPEN,
  type ProgramDiskOperation,
} from './disk-call.ts';
import { ERRNO } from './errno.ts';
import { answerCall, failure } from './operations.ts';
import { FileTree } from './volume.ts';

/** Calls that need no disk, because the system remembers what they ask for. */
const REMEMBERED: ReadonlySet<ProgramDiskOperation> = new Set([
  'open',
  'close',
  'read',
  'stat',
  'list',
]);

/** Calls after which data is on the disk. */
const SYNCING: ReadonlySet<ProgramDiskOperation> = new Set(['sync', 'write through']);

/** A call that the disk has not answered yet. */
interface Pending {
  readonly call: DiskCall;
  readonly done: (answer: DiskAnswer) => void;
  /** null while the disk is stalled. */
  timer: Timer | null;
}

/**
 * The disk of a node that runs a program: its content, how long calls take, and what is wrong with
 * it. Calls that overlap complete in any order, as in a pool of threads.
 */
export class SimProgramDisk {
  /** Called after a change, before the program learns of it. It may kill the program. */
  onChange: (moment: DiskMoment) => void = () => {};
  /** Called when a fault makes a call fail. */
  onFailure: (call: 'write' | 'sync') => void = () => {};
  readonly #syncLatencyUs: number;
  readonly #volume = new FileTree();
  readonly #virtualTime: VirtualTime;
  readonly #clock: SimClock;
  readonly #random: Random;
  readonly #pending = new Set<Pending>();
  /** The position of each cursor that has moved. */
  readonly #cursors = new Map<number, number>();
  #problem: DiskProblem = {};
  /** Whether the first write to the full disk has used what space was left. */
  #isFilled = false;
  #affectedCalls = 0;
  #hasFailedSync = false;

  /** @param syncLatencyMs how much longer a sync takes than on an SSD, at most */
  constructor(virtualTime: VirtualTime, clock: SimClock, random: Random, syncLatencyMs = 0) {
    this.#syncLatencyUs = Math.round(1000 * syncLatencyMs);
    this.#virtualTime = virtualTime;
    this.#clock = clock;
    this.#random = random;
  }

  /** How many calls were delayed or refused because of a problem. */
  get affectedCalls(): number {
    return this.#affectedCalls;
  }

  get files(): NodeDisk {
    return this.#volume;
  }

  get names(): readonly string[] {
    return this.#volume.names;
  }

  get state(): DiskState {
    const isWriting = [...this.#pending].some(({ call }) => isWrite(call));
    return {
      hasUnsynced: isWriting || this.#volume.hasUnsynced,
      hasFailedSync: this.#hasFailedSync,
    };
  }

  setProblem(problem: DiskProblem): void {
    this.#problem = problem;
    this.#isFilled = false;
    const { latencyMs = 0, isStalled = false } = problem;
    if (isStalled) return;
    for (const pending of this.#pending) {
      if (pending.timer === null) this.#begin(pending, latencyMs * NS_PER_MS);
    }
  }

  /** @param inNs when the program makes the call, from now */
  call(call: DiskCall, inNs: number, done: (answer: DiskAnswer) => void): void {
    const pending = { call, done, timer: null };
    this.#pending.add(pending);
    const { isStalled = false, latencyMs = 0 } = REMEMBERED.has(call.operation)
      ? {}
      : this.#problem;
    if (isStalled || latencyMs > 0) this.#affectedCalls += 1;
    if (!isStalled) this.#begin(pending, inNs + latencyMs * NS_PER_MS);
  }

  /**
   * The program died. The oldest write in progress is done up to the end of a page, whole, or not
   * at all. Later ones have not begun.
   */
  kill(): void {
    const call = [...this.#pending].find(({ call }) => isWrite(call))?.call;
    for (const { timer } of this.#pending) timer?.cancel();
    this.#pending.clear();
    if (call !== undefined && !this.#problem.isFull) {
      const written = drawTornLength(
        this.#findStart(call),
        call.bytes.length,
        PAGE_BYTES,
        this.#random,
      );
      this.#answer({ ...call, operation: 'write', bytes: call.bytes.subarray(0, written) });
    }
    this.#cursors.clear();
    this.#volume.closeAll();
  }

  /** The power failed: chance decides how much remains of everything that was not synced. */
  cutPower(): void {
    this.kill();
    this.#hasFailedSync = false;
    this.#volume.cutPower(this.#random);
  }

  #begin(pending: Pending, inNs: number): void {
    const { call, done } = pending;
    pending.timer = this.#virtualTime.after(inNs + this.#durationUs(call) * 1e3, () => {
      this.#pending.delete(pending);
      const answer = this.#run(call);
      const moment = findMoment(call, answer);
      if (moment !== null) this.onChange(moment);
      done(answer);
    });
  }

  #durationUs({ operation }: DiskCall): number {
    if (!SYNCING.has(operation)) return this.#random.between(WRITE_US.from, WRITE_US.to);
    const { from, to } = this.#random.chance(SLOW_SYNC_PERCENT) ? SLOW_SYNC_US : SYNC_US;
    return this.#random.between(from, to + this.#syncLatencyUs);
  }

  #run(call: DiskCall): DiskAnswer {
    const { isFull = false, failsNextSync = false } = this.#problem;
    if (isFull && this.#needsSpace(call)) return this.#writeToFullDisk(call);
    if (!failsNextSync || !this.#syncsFile(call)) return this.#answer(call);
    if (isWrite(call)) this.#answer({ ...call, operation: 'write' });
    this.#affectedCalls += 1;
    this.#problem = { ...this.#problem, failsNextSync: false };
    this.#volume.file(call.node).content.failSync();
    this.#hasFailedSync = true;
    this.onFailure('sync');
    return failure(ERRNO.io);
  }

  /** The program may have closed the file while the call was on its way. */
  #syncsFile(call: DiskCall): boolean {
    if (!SYNCING.has(call.operation)) return false;
    const { errno, isFolder } = this.#stat(call);
    return errno === ERRNO.success && !isFolder;
  }

  /** A file that does not grow has its space already. */
  #needsSpace(call: DiskCall): boolean {
    if (call.operation === 'resize') return call.length > this.#stat(call).size;
    if (!isWrite(call) || call.bytes.length === 0) return false;
    return this.#findStart(call) + call.bytes.length > this.#stat(call).size;
  }

  /** The first write may use the last space, and be done partly. */
  #writeToFullDisk(call: DiskCall): DiskAnswer {
    this.onFailure('write');
    this.#affectedCalls += 1;
    const { length } = call.bytes;
    const roomBytes = this.#isFilled
      ? 0
      : drawTornLength(this.#findStart(call), length, PAGE_BYTES, this.#random);
    this.#isFilled = true;
    if (roomBytes === 0 || roomBytes === length) return failure(ERRNO.nospc);
    return this.#answer({ ...call, bytes: call.bytes.subarray(0, roomBytes) });
  }

  #findStart(call: DiskCall): number {
    if (call.position === CURRENT) return this.#cursors.get(call.cursor) ?? 0;
    return call.position === END ? this.#stat(call).size : call.position;
  }

  #stat({ node }: DiskCall): DiskAnswer {
    return this.#answer(diskCall('stat', { node }));
  }

  #answer(call: DiskCall): DiskAnswer {
    if (call.cursor === 0) return answerCall(this.#volume, call, this.#clock.wallMs());
    const position = this.#findStart(call);
    const answer = answerCall(this.#volume, { ...call, position }, this.#clock.wallMs());
    if (call.operation === 'close') this.#cursors.delete(call.cursor);
    else this.#cursors.set(call.cursor, position + answer.length + answer.bytes.length);
    return answer;
  }
}

function findMoment(call: DiskCall, { errno }: DiskAnswer): DiskMoment | null {
  const { operation, length } = call;
  if (errno !== ERRNO.success) return errno === ERRNO.io ? 'failedSync' : null;
  if (isWrite(call)) return 'write';
  if (operation === 'rename') return 'rename';
  const empties = operation === 'open' && (length & OPEN.truncate) !== 0;
  return empties || operation === 'resize' || operation === 'remove file' ? 'truncate' : null;
}

function isWrite({ operation }: DiskCall): boolean {
  return operation === 'write' || operation === 'write through';
}
