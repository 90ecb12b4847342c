import type { Operation } from '../../../core/history/operation.ts';

/**
 * Operations that are ready to be linearized, because no future operation can precede them. They
 * belong to one `Block`, such as write(1), read 1, cas(1, 2), and are in linearization order.
 */
export interface SettledOperations {
  readonly operations: readonly Operation[];
  /** The earliest return in the whole block. */
  readonly firstReturnAt: number;
  /** The latest call in the whole block. */
  readonly lastCallAt: number;
  /** True if `operations` is only the start of its `Block`. The rest must be linearized next. */
  readonly isPart: boolean;
}

/**
 * Holds settled operations until they are appended to the linearization. An operation is settled
 * once no future operation can precede it.
 */
export class SettledQueue {
  #waiting: SettledOperations[] = [];
  /** The number of operations in the queue. */
  operations = 0;

  add(settled: readonly SettledOperations[]): void {
    for (const group of settled) {
      if (group.operations.length === 0) continue;
      this.#waiting.push(group);
      this.operations += group.operations.length;
    }
  }

  /**
   * Removes and returns a group of operations that can come next in the linearization; null if
   * there is none yet.
   *
   * @param canBegin says whether a group's first operation can be appended now
   */
  next(canBegin: (operation: Operation) => boolean): SettledOperations | null {
    const part = this.#waiting.findIndex(({ isPart }) => isPart);
    const candidates = part === -1 ? this.#waiting : this.#waiting.slice(0, Math.max(1, part));
    const [earliest, second] = findTwoEarliestReturns(candidates);
    let next: SettledOperations | null = null;
    for (const candidate of candidates) {
      const othersReturnAt = candidate.firstReturnAt === earliest ? second : earliest;
      if (othersReturnAt < candidate.lastCallAt || !canBegin(candidate.operations[0] as Operation))
        continue;
      if (next === null || candidate.firstReturnAt < next.firstReturnAt) next = candidate;
    }
    if (next === null) return null;
    this.#waiting = this.#waiting.filter((group) => group !== next);
    this.operations -= next.operations.length;
    return next;
  }

  clear(): void {
    this.#waiting = [];
    this.operations = 0;
  }
}

function findTwoEarliestReturns(candidates: readonly SettledOperations[]): [number, number] {
  let earliest = Number.POSITIVE_INFINITY;
  let second = Number.POSITIVE_INFINITY;
  for (const { firstReturnAt } of candidates) {
    if (firstReturnAt < earliest) [earliest, second] = [firstReturnAt, earliest];
    else second = Math.min(second, firstReturnAt);
  }
  return [earliest, second];
}
