import { Memory } from '../../memory.ts';

/** Threads reserve whole blocks, so that they rarely compete for the counter. */
const BLOCKS = 2 ** 16;

/**
 * One memory budget for the searches of all threads, as if they ran in a single one. With a fixed
 * share for each thread, a hard object would get less memory on a machine with more cores.
 */
export class SharedBudget extends Memory {
  readonly #allBlocks: Int32Array;
  #ownBytes = 0;

  /** @param counter one 32-bit integer that all threads share, zero at first */
  constructor(limitBytes: number, counter: SharedArrayBuffer) {
    super(limitBytes);
    this.#allBlocks = new Int32Array(counter);
  }

  override take(bytes: number): boolean {
    const more = this.#countBlocks(this.#ownBytes + bytes) - this.#countBlocks(this.#ownBytes);
    if (more !== 0 && !this.#reserve(more)) return false;
    this.#ownBytes += bytes;
    return true;
  }

  override giveBack(bytes: number): void {
    this.take(-bytes);
  }

  #reserve(blocks: number): boolean {
    for (;;) {
      const used = Atomics.load(this.#allBlocks, 0);
      if (used + blocks > BLOCKS) return false;
      if (Atomics.compareExchange(this.#allBlocks, 0, used, used + blocks) === used) return true;
    }
  }

  #countBlocks(bytes: number): number {
    return Math.ceil((bytes / Math.max(1, this.limitBytes)) * BLOCKS);
  }
}
