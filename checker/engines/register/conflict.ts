/**
 * Two operations of one block (see `Blocks`). `early` forces the block to come before another
 * block, and `late` forces it to come after that block.
 */
export interface BlockEnds {
  /** The version that the block's first write created. It identifies the block. */
  readonly first: number;
  /** Returned before the other block's `late` was called. NONE stands for the initial value. */
  readonly early: number;
  /** Was called after the other block's `early` returned. */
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
  /** The block requires this operation to come first, but it was called after `second` returned. */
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
