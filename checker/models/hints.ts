import type { Json } from '../history/event.ts';
import type { JsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import type { StateOperations } from './state-operations.ts';

/**
 * Optional hints that make a model faster to check, or enable extra features. A custom model needs
 * none of them. A wrong hint can cause a wrong verdict.
 *
 * A built-in model must have `firstWrong` and `states`: the tests of all models require them. It
 * can omit `states` only if its `testing.ts` lists no state other than the initial one.
 */
export interface ModelHints<S = Json> {
  // Reading a history

  /** The values of `f` that the model supports. Used to suggest other models in error messages. */
  readonly operationNames?: readonly string[];

  /** True if `interpret` changes only operations that failed, or returned `false` or 0. */
  readonly interpretsOnlyErrors?: boolean;

  /**
   * Splits a compound operation, such as a drain, into sub-operations; null for an ordinary one.
   * The sub-operations take effect in the returned order, within the compound operation's interval.
   * The checker assigns their ids.
   */
  expand?(operation: Operation): readonly Operation[] | null;

  // Verifying an order

  /**
   * A second implementation of the object, which verifies the orders that were found with `step`.
   *
   * @param order can be iterated more than once, but need not be an array
   * @param value the initial value that was passed to `init`
   * @returns the first operation whose answer is impossible, or null
   */
  firstWrong?(order: Iterable<Operation>, value?: Json): Operation | null;

  /**
   * Lets `firstWrong` verify that an order leads from one given state to another. Ignored for
   * custom models.
   */
  readonly states?: StateOperations;

  // Searching faster

  /**
   * True if `step` depends only on an operation's f, input, output and outcome. Otherwise `step`
   * may also use the process and the key, but never the times or the id.
   */
  readonly onlyValuesCount?: boolean;

  /**
   * Drops `info` operations that cannot affect the verdict of the history or of any prefix of it.
   *
   * @param operations the operations on one object, except failed operations and unanswered reads
   */
  relevant?(operations: readonly Operation[]): readonly Operation[];

  /**
   * Rewrites the operations into a form that is easier to search; null if there is none. Their
   * values may change, but their ids and their valid orders must stay the same.
   *
   * @param operations as for `relevant`
   * @param initial the state before the first operation
   */
  simplify?(operations: readonly Operation[], initial: S): Simplified | null;

  /** Lets the search look ahead to the next read, for states that grow by appending. */
  readonly growth?: Growth<S>;

  /**
   * For an object that holds many values, such as a set: projects an operation onto the given
   * values, or returns null if it involves none of them. Every projection of a linearizable history
   * must be linearizable. Every operation except `read` must affect only the value in its input.
   */
  restrict?(operation: Operation, values: ReadonlySet<JsonKey>): Operation | null;

  /**
   * For a register-like object: describes the value that each operation requires and sets. Null if
   * some operation does not fit this pattern. A cas that failed its comparison neither requires nor
   * sets a value.
   */
  holding?(operations: readonly Operation[]): Holding | null;

  /**
   * Creates a look-ahead that lets the search abandon dead ends early; null if it would not help.
   *
   * @param operations the operations to be ordered, in call order
   */
  outlook?(operations: readonly Operation[]): Outlook<S> | null;

  // Choosing the initial value

  /** Enables `withInitialValue`. Returns `expected …, got …` for an invalid value, or else null. */
  objectionToInitial?(value: Json): string | null;

  /**
   * Enables `withInitialValues(model, 'any')`. Returns representative initial values: if the
   * operations are linearizable from any value, they must be linearizable from one of these.
   *
   * @returns null if more than `max` would be needed
   */
  possibleInitialValues?(operations: readonly Operation[], max: number): readonly Json[] | null;

  /** Set by `withInitialValue`. */
  readonly initialValue?: Json;

  /** Set by `withInitialValues`, by key. */
  readonly initialValues?: Readonly<Record<string, Json>>;

  /** Set by `withInitialValues(model, 'any')`: the object may start with any value. */
  readonly isInitialUnknown?: boolean;
}

/**
 * A hint for states that grow by appending, such as strings and lists. The state must be a prefix
 * of the next read's result, so the search drops orders in which it is not.
 */
export interface Growth<S = Json> {
  /** Whether the operation may replace the state instead of appending to it, like a put. */
  replaces(operation: Operation): boolean;
  /** Returns the new state, for an operation that `replaces` the state. */
  becomes(operation: Operation): S;
  /** True if appends alone can turn the state into the result of the read `seen`. */
  leadsTo(state: S, seen: Operation): boolean;
  /**
   * Whether `leadsTo` still holds after the operation, without computing the next state. Called
   * only if `leadsTo` holds before the operation, and the operation does not replace the state.
   */
  staysOn(state: S, operation: Operation, seen: Operation): boolean;
  /**
   * Returns representative start states. Whatever the state was before these operations, one of the
   * returned states allows the same orders.
   */
  startsFor(operations: readonly Operation[]): readonly S[];
}

/** For an object whose state is a single value: the value that each operation requires and sets. */
export interface Holding {
  /** The value that the state must have for this operation; undefined if it may have any. */
  asksFor(operation: Operation): Json | undefined;
  /** The value that the operation sets; undefined if it does not change the state. */
  sets(operation: Operation): Json | undefined;
  /**
   * True if an operation may depend on this value although `asksFor` never returns it. Default:
   * false.
   */
  isNeeded?(value: Json): boolean;
}

/** Operations in a form that is easier to search: see `ModelHints.simplify`. */
export interface Simplified {
  readonly operations: readonly Operation[];
  /** The return time of the last answer that the rewrite relied on. */
  readonly knownAt: number;
  /** All states that the operations may lead to. */
  readonly states: readonly Json[];
  /** Returns the given ids, plus the ids of the operations that their rewrite relied on. */
  withSources(ids: readonly number[]): readonly number[];
}

/**
 * A look-ahead for the search. It tracks which operations are linearized, and refuses a step that
 * would leave the remaining operations without a valid order. Used only if a search is slow.
 */
export interface Outlook<S = Json> {
  /** The latest return time of any operation whose answer made the look-ahead refuse a step. */
  readonly refusedForAt: number;
  /** True if the look-ahead has proven that no valid order exists. Default: false. */
  readonly isHopeless?: boolean;
  /** Must be called when an operation is linearized (1), and when that is undone (-1). */
  count(index: number, change: 1 | -1): void;
  /**
   * Returns false only if linearizing this operation now, which leads to the state `next`, leaves
   * the remaining operations without a valid order. Called before `count`.
   */
  allows(next: S, index: number): boolean;
}
