import type { JsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { type Block, listUnsettledOperations, makeBlock, makeValue, type Value } from './block.ts';
import type { SettledOperations } from './settled-queue.ts';

/**
 * Tracks the values that can still be read from a register. The values are grouped into blocks:
 * chains such as write(1), cas(1, 2), cas(2, 3). An operation joins the block of the value that it
 * read or wrote. If real-time order forbids that, the history is not linearizable.
 */
export class Blocks {
  /** All readable values, including those of pending and crashed writes. */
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
   * Registers the value of a new write. Returns false if the same value can still be read from an
   * earlier write, because reads would then be ambiguous.
   */
  addValue(key: JsonKey, writer: Operation, replacedKey: JsonKey | undefined): boolean {
    if (this.#values.has(key)) return false;
    this.#values.set(key, makeValue(key, writer, replacedKey));
    return true;
  }

  /**
   * Processes the return of an operation that read or wrote the value `key`.
   *
   * If `key` is not in `#values`, the answer is impossible. Either no write of that value has been
   * called, or the value was overwritten before this operation was called.
   *
   * @returns false if no order explains the answer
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
    // Mark the earlier values in the cas chain as overwritten. Stop at one that is marked already,
    // because all values before it are marked too.
    let { previous } = value;
    for (; previous?.closedAt === Number.POSITIVE_INFINITY; previous = previous.previous) {
      previous.closedAt = operation.returnAt;
    }
    return this.#active.update(block);
  }

  /**
   * True if a failed cas is sure to fit into the linearization. It needs a moment at which the
   * register does not hold `key`, the value that the cas expected. Such a moment exists if `key`
   * was written after the cas was called, or overwritten before the cas returned.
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
   * @param pendingSince the call time of the oldest pending operation that has not crashed
   */
  settle(pendingSince: number): SettledOperations[] {
    const settled = this.#settleBlocks(({ closedAt }) => closedAt < pendingSince);
    const { only } = this.#active;
    if (only === null) return settled;
    const operations = this.#settleStartOf(only, pendingSince);
    const { firstReturnAt, lastCallAt } = only;
    return [...settled, { operations, firstReturnAt, lastCallAt, isPart: true }];
  }

  /**
   * Removes and returns all operations known to have taken effect. Call it after the last event.
   */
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
   * Removes and returns the first operations of `block`, as far as their order is final. This keeps
   * a block from growing forever, for example if every write is a cas.
   *
   * @param block must be the only active block, so that no other block can precede it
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
   * Adds a value to its block, once the value's writer has certainly taken effect. If cas(1, 2)
   * wrote the value, then the write of 1 took effect too, so 1 is added first.
   *
   * @returns the block; null if the cas cannot have succeeded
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
    // Two cas operations cannot both replace the value `last`.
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
 * Holds each block from its first return until its position in the linearization is final.
 *
 * 1. Block X must precede block Y if an operation of X returned before one of Y was called.
 * 2. An order exists unless two blocks must precede each other (Gibbons and Korach 1997).
 * 3. So if X must precede Y, no operation that is called after Y's first return can join X. That
 *    time is X's `closedAt`.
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
   * Updates each block's `closedAt` after an operation has joined the block `grown`.
   *
   * @returns false if two blocks must now precede each other, which is a violation
   */
  update(grown: Block): boolean {
    for (const block of this.#blocks) {
      if (block.firstReturnAt >= grown.lastCallAt || block === grown) continue;
      block.closedAt = Math.min(block.closedAt, grown.firstReturnAt);
      if (block.lastCallAt > block.closedAt) return false;
    }
    return grown.lastCallAt <= grown.closedAt;
  }

  /** Removes the blocks that match, and returns them. */
  remove(matches: (block: Block) => boolean): Block[] {
    const removed = this.#blocks.filter(matches);
    if (removed.length === 0) return removed;
    this.#blocks = this.#blocks.filter((block) => !matches(block));
    return removed;
  }
}
