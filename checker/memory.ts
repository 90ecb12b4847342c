/**
 * The memory budget that all searches of a check share. Each search reserves the estimated size of
 * its own data. The memory that the history takes is not counted.
 */
export class Memory {
  readonly limitBytes: number;
  #usedBytes = 0;

  constructor(limitBytes: number) {
    this.limitBytes = limitBytes;
  }

  /** Reserves memory. Returns false if that would exceed the budget. */
  take(bytes: number): boolean {
    if (this.#usedBytes + bytes > this.limitBytes) return false;
    this.#usedBytes += bytes;
    return true;
  }

  giveBack(bytes: number): void {
    this.#usedBytes -= bytes;
  }
}
