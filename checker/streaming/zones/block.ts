import type { JsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';

/**
 * A register value, with the operations that wrote and read it. It is tracked from the call of its
 * write until it can no longer be read.
 */
export interface Value {
  readonly key: JsonKey;
  /** The write or cas that wrote the value; null for the initial value. */
  readonly writer: Operation | null;
  /** The value that `writer` expects: 1 for cas(1, 2). Undefined unless `writer` is a cas. */
  readonly replacedKey: JsonKey | undefined;
  /** The cas chain that contains this value. Null until `writer` is known to have taken effect. */
  block: Block | null;
  /** True once the position of `writer` in the linearization is final. */
  isWriterSettled: boolean;
  /** The completed reads of this value that are not linearized yet, sorted by return time. */
  readonly reads: Operation[];
  /** The value that this one replaced through a cas. After cas(1, 2), `previous` of 2 is 1. */
  previous: Value | null;
  next: Value | null;
  /**
   * The deadline for reading this value: a read that is called later is stale, because a cas has
   * overwritten the value. Infinity until such a cas is known.
   */
  closedAt: number;
}

/**
 * A block is a chain of register values: one write, followed by successful cas operations. For
 * example, write(1), cas(1, 2) and cas(2, 3) make the block 1, 2, 3. The operations that write or
 * read these values are contiguous in every linearization.
 */
export interface Block {
  /** The block's oldest remaining value. Earlier ones were dropped once they were linearized. */
  first: Value;
  /** The earliest return among the block's operations; -Infinity for the initial value's block. */
  firstReturnAt: number;
  /** The latest call among the block's operations. */
  lastCallAt: number;
  /**
   * The deadline for calling an operation of this block. By this time, an operation of a later
   * block has returned. Infinity until a later block is known.
   */
  closedAt: number;
}

/** Creates the `Value` for a write or cas that was just called. */
export function makeValue(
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

/** Starts a new block with the value `first`, which the register is known to have held. */
export function makeBlock(first: Value): Block {
  const lastCallAt = first.writer?.callAt ?? Number.NEGATIVE_INFINITY;
  const firstReturnAt = first.writer === null ? lastCallAt : Number.POSITIVE_INFINITY;
  const block = { first, firstReturnAt, lastCallAt, closedAt: Number.POSITIVE_INFINITY };
  first.block = block;
  return block;
}

/** Returns the value's writer and then its reads, without those that are already linearized. */
export function listUnsettledOperations({
  writer,
  isWriterSettled,
  reads,
}: Value): readonly Operation[] {
  return writer === null || isWriterSettled ? reads : [writer, ...reads];
}
