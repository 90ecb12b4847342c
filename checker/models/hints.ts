import type { Json } from '../history/event.ts';
import type { JsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import type { StateOperations } from './state-operations.ts';

/**
 * What built-in models tell the checker beyond their definition. All of it is optional, and a new
 * model can start without any. A wrong hint can cause a wrong verdict, so the tests compare every
 * built-in model with brute force.
 */
export interface ModelHints<S = Json> {
  // Reading a history

  /** The values of `f` that the model takes. For any other, an error names models that take it. */
  readonly operationNames?: readonly string[];

  /** Whether `interpret` changes only failed operations, and those answered with `false` or 0. */
  readonly interpretsOnlyErrors?: boolean;

  /**
   * The sub-operations that a recorded operation stands for; null if it is a single one. They take
   * effect one by one, in this order, between its call and its return. The checker gives them ids.
   */
  expand?(operation: Operation): readonly Operation[] | null;

  // Verifying an order

  /**
   * A second implementation of the object, which verifies the orders that were found with `step`.
   *
   * @param order can be iterated more than once, but need not be an array
   * @param value what `init` got
   * @returns the first operation whose answer is impossible, or null
   */
  firstWrong?(order: Iterable<Operation>, value?: Json): Operation | null;

  /** Lets `firstWrong` verify an order between two states. Ignored for custom models. */
  readonly states?: StateOperations;

  // Searching faster

  /**
   * True if `step` depends only on an operation's f, input, output and outcome. Otherwise it may
   * also use the process and the key, but never the times or the id.
   */
  readonly onlyValuesCount?: boolean;

  /**
   * Leaves out `info` operations that cannot influence the verdict of the history or of any prefix.
   *
   * @param operations the operations on one object, without `fail` and without pure `info`
   */
  relevant?(operations: readonly Operation[]): readonly Operation[];

  /**
   * Rewrites the operations so that they have the same ids and orders, but are easier to search.
   * They may have other values than the recorded ones. Null if there is no such form.
   *
   * @param operations as for `relevant`
   * @param initial the state before them
   */
  simplify?(operations: readonly Operation[], initial: S): Simplified | null;

  /** Lets the search look ahead to the next read, for states that grow by appending. */
  readonly growth?: Growth<S>;

  /**
   * For an object that holds many values: what remains of the operation if only these values are
   * looked at; null if nothing does. For any choice of values, what remains of a linearizable
   * history must be linearizable. Every operation except `read` must be about the value in its
   * input only.
   */
  restrict?(operation: Operation, values: ReadonlySet<JsonKey>): Operation | null;

  /**
   * The value that each operation requires and sets; null if some operation does not fit this
   * pattern. A cas that failed its comparison does neither.
   */
  holding?(operations: readonly Operation[]): Holding | null;

  /**
   * What the remaining operations demand of the state; null if that would not help.
   *
   * @param operations those that the search orders, in the order of their calls
   */
  outlook?(operations: readonly Operation[]): Outlook<S> | null;

  // Starting with another value

  /** Enables `withInitialValue`: why this value is invalid, as `expected …, got …`, or null. */
  objectionToInitial?(value: Json): string | null;

  /**
   * Enables `withInitialValues(model, 'any')`: initial values that stand for all others. If the
   * operations have an order from any value, they have one from one of these.
   *
   * @returns null if more than `max` would be needed
   */
  possibleInitialValues?(operations: readonly Operation[], max: number): readonly Json[] | null;

  /** Set by `withInitialValue`. */
  readonly initialValue?: Json;

  /** Set by `withInitialValues`, by key. */
  readonly initialValues?: Readonly<Record<string, Json>>;

  /**
   * Set by `withInitialValues`: an order may begin with any value, not only with that of `init`.
   */
  readonly isInitialUnknown?: boolean;
}

/**
 * For states that grow by appending, such as texts and lists: a state must be a prefix of what the
 * next read saw. The search drops orders in which it is not.
 */
export interface Growth<S = Json> {
  /** Whether the operation may replace the state instead of appending to it, like a put. */
  replaces(operation: Operation): boolean;
  /** The state after an operation that replaces it. */
  becomes(operation: Operation): S;
  /** Whether appending alone can turn the state into the one that the answered `seen` read. */
  leadsTo(state: S, seen: Operation): boolean;
  /**
   * Whether `leadsTo` still holds after the operation, without computing the next state. Called
   * only if it holds before the operation, and the operation does not replace the state.
   */
  staysOn(state: S, operation: Operation, seen: Operation): boolean;
  /**
   * States that stand for all others: whatever the state was before these operations, one of the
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
  /** Whether some operation may need the value without asking for it. Default: false. */
  isNeeded?(value: Json): boolean;
}

/** Operations in a form that is easier to search: see `ModelHints.simplify`. */
export interface Simplified {
  readonly operations: readonly Operation[];
  /** The return of the last answer that this form depends on. */
  readonly knownAt: number;
  /** All states that the operations may lead to. */
  readonly states: readonly Json[];
  /** The ids of these operations, and of the recorded ones that their form depends on. */
  withSources(ids: readonly number[]): readonly number[];
}

/**
 * Follows a search while it linearizes operations one by one, and refuses a step after which the
 * remaining operations have no order. Used only if an object turns out to be hard.
 */
export interface Outlook<S = Json> {
  /** The latest return among the answers that caused a step to be refused. */
  readonly refusedForAt: number;
  /** Whether no order exists at all, as far as is known. Default: false. */
  readonly isHopeless?: boolean;
  /** Must be called when an operation is linearized (1), and when that is undone (-1). */
  count(index: number, change: 1 | -1): void;
  /**
   * Whether the operation may be linearized now, with the state `next` after it. False only if no
   * order of the remaining operations can follow. Called before `count`.
   */
  allows(next: S, index: number): boolean;
}
