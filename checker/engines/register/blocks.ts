import { NONE, NULL_VALUE } from './columns.ts';
import type { CasCycle, WrongOrder } from './conflict.ts';
import type { Readers } from './readers.ts';
import type { Register } from './register.ts';

/**
 * A block is a write, the cas that replaced its value, the cas that replaced that one, and so on,
 * with the reads of all these values. Nothing else can happen in between. The first block begins
 * with the first `null` instead of a write.
 *
 * Both arrays are indexed by version and are set for the first version of each block.
 */
export interface Blocks {
  /**
   * The operation of the block that returned first; NONE for the first block, which was always
   * there.
   */
  readonly firstReturned: Int32Array;
  /** The operation of the block that was called last; NONE if nothing read the first `null`. */
  readonly lastCalled: Int32Array;
}

/**
 * Finds all blocks.
 *
 * @returns 'cas cycle' if there are cas that no block leads to
 */
export function findBlocks(
  register: Register,
  readers: Readers,
): Blocks | WrongOrder | 'cas cycle' {
  const { columns, required, writers } = register;
  const { isRequired } = required;
  const { versionWritten, writerOf } = writers;
  const firstReturned = new Int32Array(writerOf.length).fill(NONE);
  const lastCalled = new Int32Array(writerOf.length).fill(NONE);
  const walker = new BlockWalker(register, readers);
  let problem = walker.walk(NULL_VALUE);
  lastCalled[NULL_VALUE] = walker.lastCalled;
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
 * Finds a cycle of cas operations, by going from each cas to the writer of the value that it read
 * until it comes back to a cas of the same path.
 *
 * @throws Error if there is no cycle: then every cas is in a block
 */
export function findCasCycle({ columns, writers, required }: Register): CasCycle {
  const { valueRead, valueWritten } = columns;
  /** By operation: the `start` of the path that visited it, plus 1. */
  const visitedFrom = new Int32Array(valueRead.length);
  for (let start = 0; start < valueRead.length; start++) {
    const path: number[] = [];
    let at = start;
    while (isCas(at) && visitedFrom[at] === 0) {
      visitedFrom[at] = start + 1;
      path.push(at);
      at = writers.writerOf[valueRead[at] as number] as number;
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

class BlockWalker {
  /** Of the block that was walked last; see `Blocks`. */
  firstReturned = NONE;
  lastCalled = NONE;
  /** How many cas there are in all blocks so far. */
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
   * Walks through a block: its first write, the reads of that value, the cas that replaced it, the
   * reads of the new value, and so on. Reads of the same value can happen in any order.
   */
  walk(first: number): WrongOrder | null {
    const [writers, readers] = [this.#writers, this.#readers];
    this.firstReturned = NONE;
    this.lastCalled = NONE;
    if (first !== NULL_VALUE) this.#visit(writers.writerOf[first] as number);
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
    if (first === NULL_VALUE) this.firstReturned = NONE;
    return null;
  }

  /** Whether the operation returned before one was called that must come before it. */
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
