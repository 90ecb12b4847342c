import type { Json } from './core/history/event.ts';

/**
 * What a page shows of a model's states. All of it is JSON, and operations are named by their ids.
 */
export interface ModelStates {
  readonly orders: readonly ObjectOrder[];
  /** Of the first counterexample. Null if there is none, or its culprits cannot be tried alone. */
  readonly possibilities: Possibilities | null;
}

/** An order that explains all answers on one object, or all before the first wrong one. */
export interface ObjectOrder {
  readonly operations: readonly number[];
  /** In words: the initial state, and then the state after each operation. Empty if unknown. */
  readonly states: readonly string[];
}

/** Which states the culprits alone allow, without the violating operation. */
export interface Possibilities {
  /** In the order of time. The first one has no `since`. */
  readonly spans: readonly StateSpan[];
  /** Each state in which the violating operation could have taken effect. */
  readonly candidates: readonly Candidate[];
}

/** The states that an object can have until the next span begins. */
export interface StateSpan {
  readonly since?: { readonly operation: number; readonly event: 'call' | 'answer' };
  /** In words. */
  readonly states: readonly string[];
}

/** One way to linearize the violating operation, and why it fails. */
export interface Candidate {
  /** The operations that come before it. */
  readonly order: readonly number[];
  /** The state after them, in words. */
  readonly state: string;
  /**
   * The operation whose answer is then impossible: the violating one, or one that must follow it.
   */
  readonly refused: number;
  /** An answer of the violating operation that the model accepts in this state, if one is known. */
  readonly answer?: Json;
}
