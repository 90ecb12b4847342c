import type { JsonKey } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import type { SettledOperations } from './settled-queue.ts';

/**
 * Tracks the values that can still be read from a register. It groups the values and their
 * operations into blocks: chains such as write(1), cas(1, 2), cas(2, 3).
 */
export class ReadableBlocks {
  /** All readable values, including those of pending and info writes. */
  readonly #values = new Map<JsonKey, Value>();
  readonly #active: ActiveBlocks = new ActiveBlocks();

  /** @param initial the register's first value */
  constructor(initial: JsonKey) {
    const value = makeValue(initial, null, undefined);
    this.#values.set(initial, value);
    this.#active.add(makeBlock(value));
  }

  get size(): { blocks: number; values: number } {
    return { blocks: this.#active.count, values: this.#values.size };
  }

  /**
   * Records the value of a write that was just called. Returns false if the value is a duplicate of
   * one that is still readable.
   */
  addValue(key: JsonKey, writer: Operation, replacedKey: JsonKey | undefined): boolean {
    if (this.#values.has(key)) return false;
    this.#values.set(key, makeValue(key, writer, replacedKey));
    return true;
  }

  /**
   * Records that a read, a write or a successful cas has returned.
   *
   * @param key the value that the operation read or wrote
   * @returns false on a violation, such as a read of a value that nobody wrote
   */
  passReturn(operation: Operation, key: JsonKey, isRead: boolean): boolean {
    const value = this.#values.get(key);
    if (value === undefined || operation.callAt > value.closedAt) return false;
    const block = value.block ?? this.#addToBlock(value);
    if (block === null) return false;
    if (isRead) value.reads.push(operation);
    if (block.firstReturnAt === Number.POSITIVE_INFINITY) this.#active.add(block);
    block.firstReturnAt = Math.min(block.firstReturnAt, operation.returnAt);
    block.lastCallAt = Math.max(block.lastCallAt, operation.callAt);
    // After write(1), cas(1, 2), cas(2, 3), seeing 3 proves that 1 and 2 are overwritten. Walk back
    // and mark them. Stop at a value that is marked already: all earlier values are marked too.
    let { previous } = value;
    for (; previous?.closedAt === Number.POSITIVE_INFINITY; previous = previous.previous) {
      previous.closedAt = operation.returnAt;
    }
    return this.#active.update(block);
  }

  /**
   * True if a failed cas(1, 2) is sure to be linearizable. That is so if it was called before the
   * write of 1 was, or if it returned after 1 was overwritten.
   *
   * @param key the value that the cas expected: 1 in this example
   */
  hasRoomFor(failedCas: Operation, key: JsonKey): boolean {
    const value = this.#values.get(key);
    if (value === undefined || (value.writer?.callAt ?? -1) > failedCas.callAt) return true;
    const closedAt = Math.min(value.closedAt, value.block?.closedAt ?? Number.POSITIVE_INFINITY);
    return closedAt <= failedCas.returnAt;
  }

  /**
   * Removes and returns the operations that are settled: no future operation can precede them.
   *
   * @param pendingSince the call time of the oldest pending operation that is not `info`
   */
  settle(pendingSince: number): SettledOperations[] {
    const settled = this.#settleBlocks(({ closedAt }) => closedAt < pendingSince);
    const { only } = this.#active;
    if (only === null) return settled;
    const operations = this.#settleStartOf(only, pendingSince);
    const { firstReturnAt, lastCallAt } = only;
    return [...settled, { operations, firstReturnAt, lastCallAt, isPart: true }];
  }

  /** Removes and returns the operations of all remaining blocks, at the end of the history. */
  settleAll(): SettledOperations[] {
    return this.#settleBlocks(() => true);
  }

  #settleBlocks(isComplete: (block: Block) => boolean): SettledOperations[] {
    return this.#active.remove(isComplete).map(({ first, firstReturnAt, lastCallAt }) => {
      const operations: Operation[] = [];
      for (let value: Value | null = first; value !== null; value = value.next) {
        for (const operation of listUnsettledOperations(value)) operations.push(operation);
        this.#values.delete(value.key);
      }
      return { operations, firstReturnAt, lastCallAt, isPart: false };
    });
  }

  /**
   * Removes and returns the oldest operations of a chain that is still growing, such as write(1),
   * cas(1, 2), cas(2, 3), and so on. An operation is removed once no future operation can precede
   * it. This keeps an endless chain from filling the memory.
   *
   * @param block the chain; no other block may be active
   */
  #settleStartOf(block: Block, pendingSince: number): Operation[] {
    const settled: Operation[] = [];
    for (; block.first.closedAt < pendingSince; block.first = block.first.next as Value) {
      for (const operation of listUnsettledOperations(block.first)) settled.push(operation);
      this.#values.delete(block.first.key);
    }
    const { first } = block;
    first.previous = null;
    const firstRecent = first.reads.findIndex(({ returnAt }) => returnAt >= pendingSince);
    const count = firstRecent === -1 ? first.reads.length : firstRecent;
    if (count === 0) return settled;
    const reads = first.reads.splice(0, count);
    if (!first.isWriterSettled && first.writer !== null) settled.push(first.writer);
    first.isWriterSettled = true;
    return settled.concat(reads);
  }

  /**
   * Links a value to the chain of writes that produced it, and returns that chain. If cas(1, 2)
   * wrote the value, then 1 is linked first, and so on back to a plain write or a linked value.
   *
   * @returns null on a violation, such as two cas operations that both replaced 1
   */
  #addToBlock(value: Value): Block | null {
    const chain: Value[] = [];
    let last = value;
    while (last.block === null && last.replacedKey !== undefined) {
      chain.push(last);
      const replaced = this.#values.get(last.replacedKey);
      const isCycle = chain.length > this.#values.size;
      if (replaced === undefined || isCycle) return null;
      last = replaced;
    }
    const block = last.block ?? makeBlock(last);
    // Two cas operations cannot both replace the same value.
    if (last.next !== null && chain.length > 0) return null;
    for (let next = chain.pop(); next !== undefined; next = chain.pop()) {
      next.block = block;
      next.previous = last;
      last.next = next;
      block.lastCallAt = Math.max(block.lastCallAt, next.writer?.callAt ?? block.lastCallAt);
      last = next;
    }
    return block;
  }
}

/**
 * The blocks that are not linearized yet. A block is a write, the cas operations that build on it,
 * and the reads of their values. It is added here when one of its operations returns.
 *
 * Block X must precede block Y if an operation of X returned before one of Y was called. If Y must
 * also precede X, the history is not linearizable (Gibbons and Korach 1997).
 */
class ActiveBlocks {
  #blocks: Block[] = [];

  get count(): number {
    return this.#blocks.length;
  }

  get only(): Block | null {
    const [only, other] = this.#blocks;
    return only === undefined || other !== undefined ? null : only;
  }

  add(block: Block): void {
    this.#blocks.push(block);
  }

  /**
   * Updates the other blocks after `grown` has gained an operation. A block that must precede
   * `grown` has to be over by the first return in `grown`, so its `closedAt` is lowered to that
   * time.
   *
   * @returns false on a violation: two blocks must each precede the other
   */
  update(grown: Block): boolean {
    for (const block of this.#blocks) {
      if (block.firstReturnAt >= grown.lastCallAt || block === grown) continue;
      block.closedAt = Math.min(block.closedAt, grown.firstReturnAt);
      if (block.lastCallAt > block.closedAt) return false;
    }
    return grown.lastCallAt <= grown.closedAt;
  }

  remove(matches: (block: Block) => boolean): Block[] {
    const removed = this.#blocks.filter(matches);
    if (removed.length === 0) return removed;
    this.#blocks = this.#blocks.filter((block) => !matches(block));
    return removed;
  }
}

/**
 * A register value, with the operations that wrote and read it. It is tracked from the call of its
 * write until it can no longer be read.
 */
interface Value {
  readonly key: JsonKey;
  /** The write or cas that wrote the value; null for the initial value. */
  readonly writer: Operation | null;
  /** The value that the writer replaces: 1 for cas(1, 2). Undefined for a plain write. */
  readonly replacedKey: JsonKey | undefined;
  /**
   * The write and cas chain that this value belongs to. Null until the write surely took effect.
   */
  block: Block | null;
  /** True once the position of `writer` in the linearization is final. */
  isWriterSettled: boolean;
  /** The completed reads of this value that are not linearized yet, sorted by return time. */
  readonly reads: Operation[];
  /** The values before and after this one: after cas(1, 2), the `next` of 1 is 2. */
  previous: Value | null;
  next: Value | null;
  /**
   * The time by which a cas has certainly overwritten this value; Infinity if not known yet. A read
   * that is called later must not return this value.
   */
  closedAt: number;
}

/**
 * A block is a chain of register values: one write, followed by successful cas operations. For
 * example, write(1), cas(1, 2) and cas(2, 3) make the block 1, 2, 3. The operations that write or
 * read these values are contiguous in every linearization.
 */
interface Block {
  /** The oldest value still kept. In write(1), cas(1, 2), it is 2 once 1 is fully linearized. */
  first: Value;
  /** The earliest return among the block's operations; -Infinity for the initial value's block. */
  firstReturnAt: number;
  /** The latest call among the block's operations. */
  lastCallAt: number;
  /**
   * The time by which a later write has certainly overwritten this block's last value; Infinity if
   * not known yet. An operation that is called after this time cannot belong to this block.
   */
  closedAt: number;
}

/** Creates the `Value` for a write or cas that was just called. */
function makeValue(
  key: JsonKey,
  writer: Operation | null,
  replacedKey: JsonKey | undefined,
): Value {
  // The fields are listed one by one, because object spread is slow in this hot path.
  return {
    key,
    writer,
    replacedKey,
    block: null,
    isWriterSettled: writer === null,
    reads: [],
    previous: null,
    next: null,
    closedAt: Number.POSITIVE_INFINITY,
  };
}

/** Starts a chain of values (`Block`) at `first`. The register must surely have held that value. */
function makeBlock(first: Value): Block {
  const lastCallAt = first.writer?.callAt ?? Number.NEGATIVE_INFINITY;
  const firstReturnAt = first.writer === null ? lastCallAt : Number.POSITIVE_INFINITY;
  const block = { first, firstReturnAt, lastCallAt, closedAt: Number.POSITIVE_INFINITY };
  first.block = block;
  return block;
}

/** Returns the operations on this value that are not linearized yet: the write, then the reads. */
function listUnsettledOperations({ writer, isWriterSettled, reads }: Value): readonly Operation[] {
  return writer === null || isWriterSettled ? reads : [writer, ...reads];
}
