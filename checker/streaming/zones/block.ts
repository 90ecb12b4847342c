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
  /** The value that the writer replaces: 1 for cas(1, 2). Undefined for a plain write. */
  readonly replacedKey: JsonKey | undefined;
  /**
   * The write and cas chain that this value belongs to. Null until the write surely took effect.
   */
  block: Block | null;
  /** True once the position of `writer` in the linearization is final. */
  isWriterSettled: boolean;
  /** The completed reads of this value that are not linearized yet, sorted by return time. */
  readonly reads: Operation[];
  /** The values before and after this one: after cas(1, 2), the `next` of 1 is 2. */
  previous: Value | null;
  next: Value | null;
  /**
   * The time by which a cas has certainly overwritten this value; Infinity if not known yet. A read
   * that is called later must not return this value.
   */
  closedAt: number;
}

/**
 * A block is a chain of register values: one write, followed by successful cas operations. For
 * example, write(1), cas(1, 2) and cas(2, 3) make the block 1, 2, 3. The operations that write or
 * read these values are contiguous in every linearization.
 */
export interface Block {
  /** The oldest value still kept. In write(1), cas(1, 2), it is 2 once 1 is fully linearized. */
  first: Value;
  /** The earliest return among the block's operations; -Infinity for the initial value's block. */
  firstReturnAt: number;
  lastCallAt: number;
  /**
   * The time by which a later write has certainly overwritten this block's last value; Infinity if
   * not known yet. An operation that is called after this time cannot belong to this block.
   */
  closedAt: number;
}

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

/** Starts a chain of values (`Block`) at `first`. The register must surely have held that value. */
export function makeBlock(first: Value): Block {
  const lastCallAt = first.writer?.callAt ?? Number.NEGATIVE_INFINITY;
  const firstReturnAt = first.writer === null ? lastCallAt : Number.POSITIVE_INFINITY;
  const block = { first, firstReturnAt, lastCallAt, closedAt: Number.POSITIVE_INFINITY };
  first.block = block;
  return block;
}

export function listUnsettledOperations({
  writer,
  isWriterSettled,
  reads,
}: Value): readonly Operation[] {
  return writer === null || isWriterSettled ? reads : [writer, ...reads];
}
