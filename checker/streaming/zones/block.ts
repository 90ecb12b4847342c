import type { JsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';

/**
 * The record of one register value. It exists from the call of the value's write until no operation
 * can read the value any more.
 */
export interface Value {
  readonly key: JsonKey;
  /** The write or cas that wrote the value; null for the register's first value. */
  readonly writer: Operation | null;
  /** If `writer` is a cas, the value that it expects to replace. Otherwise undefined. */
  readonly replacedKey: JsonKey | undefined;
  /** The block that this value belongs to. Null until its write is known to have taken effect. */
  block: Block | null;
  /** True once the position of `writer` in the linearization is final. */
  isWriterSettled: boolean;
  /** The completed reads of this value that are not linearized yet, sorted by return time. */
  readonly reads: Operation[];
  /** The value before this one in its block. If cas(1, 2) wrote this value, `previous` is 1. */
  previous: Value | null;
  next: Value | null;
  /**
   * The time by which a cas had certainly overwritten this value. An operation that is called later
   * cannot read the value. Infinity until such a cas is known.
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
   * The time by which a later block had certainly begun; Infinity if none is known. Operations that
   * use this block's values must be called by then.
   */
  closedAt: number;
}

/** Creates the record of a value when its write is called. */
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

/** Makes a block that begins with a value whose writer certainly happened. */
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
