import type { JsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';

/** A value of the register, from the call of its write until nothing can read it any more. */
export interface Value {
  readonly key: JsonKey;
  /** The write or cas that wrote the value; null for the register's first value. */
  readonly writer: Operation | null;
  /** The value that its writer replaced; undefined if the writer is not a cas. */
  readonly replacedKey: JsonKey | undefined;
  /** Null until it is certain that the writer happened: it returned, or its value was read. */
  block: Block | null;
  /** True if the writer is settled: its position in the order is final. More reads may follow. */
  isWriterSettled: boolean;
  /** The completed reads of the value that are not in the order yet, sorted by return. */
  readonly reads: Operation[];
  /** The value that a cas replaced with this one; null at the start of the `Block`. */
  previous: Value | null;
  next: Value | null;
  /**
   * When the value was certainly overwritten: the earliest return of an operation on a later value
   * in its cas chain, or Infinity. An operation called after this time cannot read the value.
   */
  closedAt: number;
}

/**
 * A block is a chain of values: the first comes from a write, and each later one from a cas that
 * replaced its predecessor. The operations of a block are contiguous in every linearization.
 */
export interface Block {
  /** The first value that still has operations whose position in the order is not final. */
  first: Value;
  /** The earliest return among the block's operations; -Infinity for the initial value's block. */
  firstReturnAt: number;
  /** The latest call among the block's operations. */
  lastCallAt: number;
  /**
   * The earliest return in any block that must come after this one, or Infinity. An operation that
   * is called after this time cannot belong to this block.
   */
  closedAt: number;
}

/** Creates the record of a value when its write is called. */
export function makeValue(
  key: JsonKey,
  writer: Operation | null,
  replacedKey: JsonKey | undefined,
): Value {
  // Avoids object spread, which is slow for many objects.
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

/** Returns the value's operations that are not in the order yet: the writer, then the reads. */
export function listUnsettledOperations({
  writer,
  isWriterSettled,
  reads,
}: Value): readonly Operation[] {
  return writer === null || isWriterSettled ? reads : [writer, ...reads];
}
