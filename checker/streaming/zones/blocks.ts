import type { JsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import { type Block, listUnsettledOperations, makeBlock, makeValue, type Value } from './block.ts';
import type { SettledOperations } from './settled-queue.ts';

/**
 * Tracks the values of a register that can still be read. They are grouped into blocks: chains of
 * values linked by cas. An operation belongs to the block of its value, if real time allows that.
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
   * Processes the return of an operation that read or wrote a value.
   *
   * An unknown value makes the answer impossible: either no write of it has been called, or it was
   * overwritten for good before this operation was called.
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
   * True if a failed cas fits into every order, because the register certainly did not hold `key`
   * at the cas's call or at its return. Either the write of `key` was called after the cas was, or
   * `key` was overwritten before the cas returned.
   */
  hasRoomFor(failedCas: Operation, key: JsonKey): boolean {
    const value = this.#values.get(key);
    if (value === undefined || (value.writer?.callAt ?? -1) > failedCas.callAt) return true;
    const closedAt = Math.min(value.closedAt, value.block?.closedAt ?? Number.POSITIVE_INFINITY);
    return closedAt <= failedCas.returnAt;
  }

  /**
   * Removes and returns the settled operations: those that no future operation can precede. A block
   * is settled once every operation called before its `closedAt` has returned. All blocks that must
   * precede it are then settled too.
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

  /** Must be called after the last event. Removes all operations that happened. */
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
   * Removes the settled prefix (the operations whose order is final) of the only active block.
   * Without this, a block grows forever if one value is read repeatedly or every write is a cas. It
   * is safe because every pending operation was called after the block's first return, so all other
   * blocks must come later.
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
   * Adds a value to its block, once its writer is known to have happened. If the writer is a cas,
   * the value that it replaced must have been written too, and so on up the chain.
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
 * Block X must come before Y if X's first return is before Y's last call (Gibbons and Korach 1997).
 * The blocks can be ordered unless two of them must each come before the other. So once such a Y
 * has had a return, X is closed: a later call in X would also force Y to come before X.
 *
 * The number of active blocks never exceeds the history's concurrency. For any two of them, the
 * last call of each precedes the first return of the other. So at the earliest of these returns,
 * every block had a pending operation.
 */
class ActiveBlocks {
  #blocks: Block[] = [];

  get count(): number {
    return this.#blocks.length;
  }

  /** The only active block, or null if there are none or several. */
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
