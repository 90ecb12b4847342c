import { INITIAL_VALUE, NONE } from './columns.ts';
import type { CasCycle, WrongOrder } from './conflict.ts';
import type { Readers } from './readers.ts';
import type { Register } from './register.ts';

/**
 * A block is a write, the chain of cas operations that builds on it, and the reads of all their
 * values. For example: `write(1)`, `read 1`, `cas(1, 2)`, `read 2`. A block is contiguous in every
 * linearization. The first block starts with the initial value instead of a write.
 *
 * The arrays below are indexed by block id, which is the id of the block's first write.
 */
export interface WriteBlocks {
  /**
   * For each block, its operation that returned first. NONE for the block that starts with the
   * register's initial value.
   */
  readonly firstReturned: Int32Array;
  /**
   * For each block, its operation that was called last. It is NONE for the block of the initial
   * value if no operation read that value.
   */
  readonly lastCalled: Int32Array;
}

/**
 * Groups each write with the cas operations that build on it and the reads of their values (see
 * `WriteBlocks`). It can find two kinds of violation:
 *
 * - `WrongOrder`: for example, a read of 1 returned before write(1) was called.
 * - `'cas cycle'`: for example, cas(1, 2) and cas(2, 1) both succeeded, but nothing else wrote 1 or
 *   2.
 */
export function findBlocks(
  register: Register,
  readers: Readers,
): WriteBlocks | WrongOrder | 'cas cycle' {
  const { columns, required, writers } = register;
  const { isRequired } = required;
  const { versionWritten, writerByVersion } = writers;
  const firstReturned = new Int32Array(writerByVersion.length).fill(NONE);
  const lastCalled = new Int32Array(writerByVersion.length).fill(NONE);
  const walker = new BlockWalker(register, readers);
  let problem = walker.walk(INITIAL_VALUE);
  lastCalled[INITIAL_VALUE] = walker.lastCalled;
  for (let at = 0; at < isRequired.length && problem === null; at++) {
    const isWrite = columns.valueRead[at] === NONE;
    if (isRequired[at] === 0 || !isWrite) continue;
    const version = versionWritten[at] as number;
    problem = walker.walk(version);
    firstReturned[version] = walker.firstReturned;
    lastCalled[version] = walker.lastCalled;
  }
  if (problem !== null) return problem;
  return walker.casCount === readers.casCount ? { firstReturned, lastCalled } : 'cas cycle';
}

/**
 * Finds a cycle of cas operations by following each cas to the writer of the value that it read.
 *
 * @throws Error if there is no cycle, which is a bug in the caller
 */
export function findCasCycle({ columns, writers, required }: Register): CasCycle {
  const { valueRead, valueWritten } = columns;
  /** For each operation, `start + 1` of the walk that visited it, or 0 if no walk has. */
  const visitedFrom = new Int32Array(valueRead.length);
  for (let start = 0; start < valueRead.length; start++) {
    const path: number[] = [];
    let at = start;
    while (isCas(at) && visitedFrom[at] === 0) {
      visitedFrom[at] = start + 1;
      path.push(at);
      at = writers.writerByVersion[valueRead[at] as number] as number;
    }
    if (!isCas(at) || visitedFrom[at] !== start + 1) continue;
    return { kind: 'cas cycle', members: path.slice(path.indexOf(at)).reverse() };
  }
  throw new Error('internal error: a cas is in no block and in no cycle');

  function isCas(at: number): boolean {
    return (
      at !== NONE &&
      required.isRequired[at] === 1 &&
      valueRead[at] !== NONE &&
      valueWritten[at] !== NONE
    );
  }
}

/** Visits the operations of a block, to find the two that bound its zone. */
class BlockWalker {
  /** Results of the last `walk`: the operation that returned first, and the one called last. */
  firstReturned = NONE;
  lastCalled = NONE;
  /** The number of cas operations that all calls of `walk` have visited together. */
  casCount = 0;
  readonly #calledAtReturn: Int32Array;
  readonly #writers: Register['writers'];
  readonly #readers: Readers;

  constructor({ columns, writers }: Register, readers: Readers) {
    this.#calledAtReturn = columns.calledAtReturn;
    this.#writers = writers;
    this.#readers = readers;
  }

  /**
   * Visits a write and everything that builds on it, such as write(1), the reads of 1, cas(1, 2),
   * the reads of 2. Returns a violation if this order contradicts real time. Reads of the same
   * value can happen in any order.
   */
  walk(first: number): WrongOrder | null {
    const writers = this.#writers;
    const readers = this.#readers;
    this.firstReturned = NONE;
    this.lastCalled = NONE;
    if (first !== INITIAL_VALUE) this.#visit(writers.writerByVersion[first] as number);
    for (let version = first; ; ) {
      const read = readers.firstReturned[version] as number;
      if (read !== NONE) {
        if (this.#precedesPrevious(read)) return wrongOrder(this.lastCalled, read);
        this.#visit(read);
        this.lastCalled = Math.max(this.lastCalled, readers.lastCalled[version] as number);
      }
      const cas = readers.replacedBy[version] as number;
      if (cas === NONE) break;
      if (this.#precedesPrevious(cas)) return wrongOrder(this.lastCalled, cas);
      this.#visit(cas);
      this.casCount += 1;
      version = writers.versionWritten[cas] as number;
    }
    if (first === INITIAL_VALUE) this.firstReturned = NONE;
    return null;
  }

  /** True if the operation returned before the call of an operation that must precede it. */
  #precedesPrevious(at: number): boolean {
    return (this.#calledAtReturn[at] as number) <= this.lastCalled;
  }

  #visit(at: number): void {
    const calledAtReturn = this.#calledAtReturn;
    const isFirst =
      this.firstReturned === NONE ||
      (calledAtReturn[at] as number) < (calledAtReturn[this.firstReturned] as number);
    if (isFirst) this.firstReturned = at;
    this.lastCalled = Math.max(this.lastCalled, at);
  }
}

function wrongOrder(first: number, second: number): WrongOrder {
  return { kind: 'wrong order', first, second };
}
