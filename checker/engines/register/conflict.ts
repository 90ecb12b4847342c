/**
 * One side of a conflict between two blocks. A block is a write, the cas operations that build on
 * it, and the reads of their values.
 */
export interface BlockEnds {
  /** The block's id, which is the version number of its first write (see `Writers`). */
  readonly first: number;
  /**
   * Evidence that this block comes first: an operation that returned before one in the other block
   * was called. It is NONE for the block of the initial value, which is always first.
   */
  readonly early: number;
  /**
   * Evidence that this block comes second: an operation that was called after one in the other
   * block returned.
   */
  readonly late: number;
}

/** Two blocks (see `Blocks`) that must each come before the other. */
export interface ConflictingBlocks {
  readonly kind: 'conflicting blocks';
  readonly one: BlockEnds;
  readonly other: BlockEnds;
}

/** Two operations of one block (see `Blocks`) whose order contradicts real time. */
export interface WrongOrder {
  readonly kind: 'wrong order';
  /** The operation that must precede `second`, but was called only after `second` returned. */
  readonly first: number;
  readonly second: number;
}

/** Two cas operations both replaced a value that was written only once. */
export interface ReplacedTwice {
  readonly kind: 'replaced twice';
  readonly one: number;
  readonly other: number;
}

/** A cycle of cas operations, each of which read the value that the previous one wrote. */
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
