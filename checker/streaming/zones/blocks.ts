import type { JsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { type Block, makeBlock, makeValue, unsettledOperationsOf, type Value } from './block.ts';
import type { SettledOperations } from './settled-queue.ts';

/**
 * The values of a register that can still be read, in their blocks. The values of an operation
 * decide to which block it belongs, and real time decides whether that is possible.
 */
export class Blocks {
  /** Includes the values of writes that are pending or crashed. */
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
   * @returns false if the value can still be read from an earlier write: a read would not tell them
   * apart
   */
  addValue(key: JsonKey, writer: Operation, replacedKey: JsonKey | undefined): boolean {
    if (this.#values.has(key)) return false;
    this.#values.set(key, makeValue(key, writer, replacedKey));
    return true;
  }

  /**
   * Takes the return of an operation that read or wrote a value.
   *
   * If the value is unknown, no operation that was called so far wrote it, or it was settled before
   * this operation was called. The answer is impossible in both cases.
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
    // If a value is closed, so are all values before it, and the loop can stop.
    let { previous } = value;
    for (; previous?.closedAt === Number.POSITIVE_INFINITY; previous = previous.previous) {
      previous.closedAt = operation.returnAt;
    }
    return this.#active.update(block);
  }

  /**
   * Whether every order has room for a failed cas, because the register certainly did not hold the
   * value at one end of it: at its call, if the value's write was called later, or at its return,
   * if the value was closed by then.
   */
  hasRoomFor(failedCas: Operation, key: JsonKey): boolean {
    const value = this.#values.get(key);
    if (value === undefined || (value.writer?.callAt ?? -1) > failedCas.callAt) return true;
    const closedAt = Math.min(value.closedAt, value.block?.closedAt ?? Number.POSITIVE_INFINITY);
    return closedAt <= failedCas.returnAt;
  }

  /**
   * Removes operations that no later operation can precede. A block is complete if every operation
   * that was called before it closed has returned. Then every block that must come before it is
   * complete as well.
   *
   * @param pendingSince when the oldest pending operation was called, without crashed ones
   */
  settle(pendingSince: number): SettledOperations[] {
    const settled = this.#settleBlocks(({ closedAt }) => closedAt < pendingSince);
    const { only } = this.#active;
    if (only === null) return settled;
    const operations = this.#settleStartOf(only, pendingSince);
    const { firstReturnAt, lastCallAt } = only;
    return [...settled, { operations, firstReturnAt, lastCallAt, isPart: true }];
  }

  /** Must be called after the last event. Removes all operations that happened. */
  settleAll(): SettledOperations[] {
    return this.#settleBlocks(() => true);
  }

  #settleBlocks(isComplete: (block: Block) => boolean): SettledOperations[] {
    return this.#active.remove(isComplete).map(({ first, firstReturnAt, lastCallAt }) => {
      const operations: Operation[] = [];
      for (let value: Value | null = first; value !== null; value = value.next) {
        for (const operation of unsettledOperationsOf(value)) operations.push(operation);
        this.#values.delete(value.key);
      }
      return { operations, firstReturnAt, lastCallAt, isPart: false };
    });
  }

  /**
   * Removes the complete part at the start of the only active block. Without this, a block could
   * grow forever: if a value is read again and again, or if every write is a cas. It is safe,
   * because every pending operation was called after the block's first return, so all other blocks
   * must come after it.
   */
  #settleStartOf(block: Block, pendingSince: number): Operation[] {
    const settled: Operation[] = [];
    for (; block.first.closedAt < pendingSince; block.first = block.first.next as Value) {
      for (const operation of unsettledOperationsOf(block.first)) settled.push(operation);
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
   * Puts a value into its block, now that its writer certainly happened. If the writer is a cas,
   * the value that it replaced was there as well, and so on.
   *
   * @returns null if that is impossible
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
    // Another cas has replaced this value already.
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
 * The blocks that have had a return and can still grow, and what real time says about their order.
 *
 * Block X must come before Y if an operation of X returned before one of Y was called: if X's first
 * return is before Y's last call (Gibbons and Korach 1997). The blocks can be ordered unless two of
 * them must each come before the other. So X is closed as soon as a block that must come after it
 * has had a return: an operation of X that is called later would make the two contradict each
 * other.
 *
 * There are never more active blocks than operations were pending at one time. Of any two of them,
 * each was last called before the other's first return. So when the earliest of these returns came,
 * each block had an operation pending.
 */
class ActiveBlocks {
  #blocks: Block[] = [];

  get count(): number {
    return this.#blocks.length;
  }

  /** The block, if there is exactly one. */
  get only(): Block | null {
    const [only, other] = this.#blocks;
    return only === undefined || other !== undefined ? null : only;
  }

  add(block: Block): void {
    this.#blocks.push(block);
  }

  /**
   * Must be called when a block has grown.
   *
   * @returns false if the blocks cannot be ordered any more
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
