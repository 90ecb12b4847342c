import type { Operation } from '../operation.ts';
import { outcomeNumber } from './outcomes.ts';

/**
 * A table of operations, sorted by call time. It is stored as columns, because creating a million
 * objects would take longer than checking them.
 *
 * A position is an index into the table, from 0. A column may have unused entries at its end, so
 * read only the first `length` entries.
 */
export interface Rows extends Iterable<Operation> {
  readonly length: number;
  /** All operations as objects. The list is created on first use. */
  readonly list: readonly Operation[];
  readonly ids: Float64Array;
  readonly callsAt: Float64Array;
  readonly returnsAt: Float64Array;
  /** Each operation's outcome, stored as an index into `OUTCOMES`. */
  readonly outcomes: Uint8Array;
  /**
   * Returns a view of one operation. Do not copy it with object spread: its fields may be getters.
   */
  at(position: number): Operation;
  /** Returns a table with only the given rows of this one. */
  pick(positions: Int32Array): Rows;
  /** Iterates over the given rows of this table, in the order of `positions`. */
  inOrder(positions: ArrayLike<number>): Iterable<Operation>;
}

/** Adapts an array of operations to the `Rows` interface. */
export class ListRows implements Rows {
  readonly list: readonly Operation[];
  #columns: ListColumns | null = null;

  constructor(list: readonly Operation[]) {
    this.list = list;
  }

  get length(): number {
    return this.list.length;
  }

  get ids(): Float64Array {
    return this.#makeColumns().ids;
  }

  get callsAt(): Float64Array {
    return this.#makeColumns().callsAt;
  }

  get returnsAt(): Float64Array {
    return this.#makeColumns().returnsAt;
  }

  get outcomes(): Uint8Array {
    return this.#makeColumns().outcomes;
  }

  at(position: number): Operation {
    return this.list[position] as Operation;
  }

  pick(positions: Int32Array): Rows {
    return new ListRows(this.#pickList(positions));
  }

  inOrder(positions: ArrayLike<number>): Iterable<Operation> {
    return this.#pickList(positions);
  }

  [Symbol.iterator](): Iterator<Operation> {
    return this.list[Symbol.iterator]();
  }

  #makeColumns(): ListColumns {
    this.#columns ??= buildColumns(this.list);
    return this.#columns;
  }

  #pickList(positions: ArrayLike<number>): Operation[] {
    const picked: Operation[] = [];
    for (let at = 0; at < positions.length; at++) picked.push(this.at(positions[at] as number));
    return picked;
  }
}

type ListColumns = Pick<Rows, 'ids' | 'callsAt' | 'returnsAt' | 'outcomes'>;

function buildColumns(list: readonly Operation[]): ListColumns {
  const { length } = list;
  // The columns share one buffer, because allocating buffers is slow and many lists are short.
  const memory = new ArrayBuffer(length * 25);
  const ids = new Float64Array(memory, 0, length);
  const callsAt = new Float64Array(memory, 8 * length, length);
  const returnsAt = new Float64Array(memory, 16 * length, length);
  const outcomes = new Uint8Array(memory, 24 * length, length);
  for (let position = 0; position < length; position++) {
    const { id, callAt, returnAt, outcome } = list[position] as Operation;
    ids[position] = id;
    callsAt[position] = callAt;
    returnsAt[position] = returnAt;
    outcomes[position] = outcomeNumber(outcome);
  }
  return { ids, callsAt, returnsAt, outcomes };
}
