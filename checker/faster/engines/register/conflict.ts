/**
 * One of two blocks that must each come before the other. A block is a write, the cas operations
 * that build on it, and the reads of their values. In the stale read "write(1), write(2), read 1",
 * the block of 1 has write(1) as `early` and the read as `late`.
 */
export interface BlockEnds {
  /** Identifies the block by its first write, as an index into `Writers.writerByVersion`. */
  readonly first: number;
  /**
   * An operation of this block that returned before the other block's `late` was called. It shows
   * that this block comes first. NONE for the block of the initial value, which is always first.
   */
  readonly early: number;
  /**
   * The operation that forces this block to come second: it was called after an operation of the
   * other block had returned.
   */
  readonly late: number;
}

/**
 * Two writes, each grouped with the operations that build on it (see `WriteBlocks`), that must each
 * come before the other. For example: write(1), then write(2), then a read of 1.
 */
export interface ConflictingBlocks {
  readonly kind: 'conflicting blocks';
  readonly first: BlockEnds;
  readonly other: BlockEnds;
}

/**
 * Two operations whose values require an order that real time forbids. For example, a read of 1
 * (`second`) returned before write(1) (`first`) was called.
 */
export interface WrongOrder {
  readonly kind: 'wrong order';
  /** The operation that must precede `second`, but was called only after `second` returned. */
  readonly first: number;
  readonly second: number;
}

/** Two cas operations both replaced a value that was written only once. */
export interface ReplacedTwice {
  readonly kind: 'replaced twice';
  readonly first: number;
  readonly other: number;
}

/** Cas operations that each read the previous one's value in a cycle: cas(1, 2), cas(2, 1). */
export interface CasCycle {
  readonly kind: 'cas cycle';
  readonly members: readonly number[];
}

/** An operation that read a value which nothing wrote. */
export interface NeverWritten {
  readonly kind: 'never written';
  readonly reader: number;
}

/**
 * The reason why a register history is not linearizable. Operations are identified by their index
 * in call order. All of them certainly took effect: see `findRequired`.
 */
export type Conflict = ConflictingBlocks | WrongOrder | ReplacedTwice | CasCycle | NeverWritten;
