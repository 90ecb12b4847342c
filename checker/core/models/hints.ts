import type { Json } from '../history/event.ts';
import type { JsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import type { DeclaredOperations } from './operation-table.ts';
import type { StateOperations } from './state-operations.ts';

/**
 * Optional hints that make a model faster to check, or enable extra features. A custom model needs
 * none of them. A wrong hint can cause a wrong verdict.
 *
 * Every built-in model must have `firstWrong`. The `testing.ts` in the model's folder lists example
 * states. If that list has more than the initial state, the model must also have `states`.
 * @internal
 */
export interface ModelHints<S = Json> {
  /** Set if this only stands for the guarantee with this name. It has no steps. @internal */
  readonly guaranteeName?: string;

  // Reading a history

  /**
   * The operations of a built-in model. Readers, `Recorder` and pages have no lists of their own.
   */
  readonly operations?: DeclaredOperations;

  /** True if the object holds one value, which every change except an append replaces. */
  readonly isRegister?: boolean;

  /**
   * True if `interpret` changes only unsuccessful operations: those that failed, and those that
   * returned `false` or 0. Operations whose spec has `isTranslated` are interpreted in any case.
   */
  readonly interpretsOnlyErrors?: boolean;

  /**
   * Splits a compound operation into sub-operations. For example, the drain of a queue becomes
   * several dequeues. Returns null for an ordinary operation.
   *
   * The sub-operations take effect in list order, between the compound operation's call and return.
   * The checker assigns their ids.
   */
  expand?(operation: Operation): readonly Operation[] | null;

  // Verifying an order

  /**
   * Verifies an order that was found with `step`. It must implement the object a second time,
   * without `step`, so that a bug in `step` cannot go unnoticed.
   *
   * @param order can be iterated more than once, but need not be an array
   * @param value the initial value that was passed to `init`
   * @returns the first operation whose answer is impossible, or null
   */
  firstWrong?(order: Iterable<Operation>, value?: Json): Operation | null;

  /**
   * Creates synthetic operations that set or test the object's state: for a register that holds 5,
   * `write(5)` and a read of 5. The streaming check needs these operations to replay an order that
   * starts in the middle of the history. Only built-in models have this hint.
   */
  readonly states?: StateOperations;

  // Searching faster

  /**
   * True if `step` uses only these fields of an operation: `f`, `input`, `output` and `outcome`. If
   * false, `step` may also use `process` and `key`. It must never use the times or the id.
   */
  readonly onlyValuesCount?: boolean;

  /**
   * Drops info operations that do not matter, such as a write that nobody read. The verdict must
   * stay the same, for the whole history and for each prefix of it. It may also make
   * interchangeable info operations identical, if they keep their ids.
   *
   * @param operations the operations on one object, except failed operations and unanswered reads
   */
  relevant?(operations: readonly Operation[]): readonly Operation[];

  /**
   * Rewrites the operations so that they are easier to search. For example, `kv` turns appends into
   * cas operations. The rewrite may change an operation's values, but must keep its id. It must not
   * change which orders are valid.
   *
   * @param operations the operations on one object, except failed operations and unanswered reads
   * @param initial the state before the first operation
   * @returns null if the operations cannot be simplified
   */
  simplify?(operations: readonly Operation[], initial: S): Simplified | null;

  /**
   * Describes how appends extend a list or string. The search uses it to skip orders in which the
   * state is not a prefix of the next read's result.
   */
  readonly growth?: Growth<S>;

  /**
   * Returns the states to try if the state before a few consecutive operations is unknown, or null
   * if there are too many. If an order is valid from some state, it must be valid from one of
   * these. Only built-in models have this hint.
   */
  startsFor?(operations: readonly Operation[]): readonly S[] | null;

  /**
   * For an object that holds many values, such as a set: reduces an operation to the part that
   * concerns `values`. With the values {1}, a read of `[1, 2]` becomes a read of `[1]`, and
   * `add(2)` becomes null.
   *
   * A linearizable history must stay linearizable when it is reduced in this way. Every operation
   * except `read` must affect only the value in its input.
   */
  restrict?(operation: Operation, values: ReadonlySet<JsonKey>): Operation | null;

  /**
   * Lets the checker treat the object as a register: the result says which value each operation
   * reads and writes. Returns null if an operation, such as an append, does not fit a register.
   */
  holding?(operations: readonly Operation[]): Holding | null;

  /**
   * Creates a look-ahead that lets the search abandon dead ends early; null if it would not help.
   *
   * @param operations the operations to be ordered, in call order
   */
  outlook?(operations: readonly Operation[]): Outlook<S> | null;

  /**
   * Confirms an engine's violation by arithmetic, where the search would have to order too many
   * operations. Returns the first answer that no order explains, or null if it cannot tell.
   *
   * @param culprits in call order
   * @param value the initial value that was passed to `init`
   */
  findImpossibleAnswer?(culprits: readonly Operation[], value?: Json): Operation | null;

  // Choosing the initial value

  /**
   * Validates an initial value. Returns `expected …, got …` if it is invalid, or else null.
   * `withInitialValue` accepts only models that have this hint.
   */
  objectionToInitial?(value: Json): string | null;

  /**
   * Returns the values to try if the initial value is unknown. The list must be complete: if any
   * initial value makes the operations linearizable, then one in the list must too.
   *
   * @returns null if the list would have more than `max` values
   */
  possibleInitialValues?(operations: readonly Operation[], max: number): readonly Json[] | null;

  /** The value that every object starts with, as passed to `withInitialValue`. */
  readonly initialValue?: Json;

  /** The initial value of each key. Set by `withInitialValues`. */
  readonly initialValues?: Readonly<Record<string, Json>>;

  /** True if the initial value is unknown. Set by `withInitialValues(model, 'any')`. */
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
  /** True if the read `seen` returned a value that starts with `state`. */
  leadsTo(state: S, seen: Operation): boolean;
  /**
   * True if `operation` appends the part that comes next in a read's result. For example, if the
   * state is "a" and the read returned "abc", then `append("b")` does.
   *
   * @param seen the read; its result is known to start with `state`
   */
  staysOn(state: S, operation: Operation, seen: Operation): boolean;
  /**
   * Returns the states to try if the state before `operations` is unknown. If an order is valid
   * from some state, it must also be valid from one of the returned states.
   */
  startsFor(operations: readonly Operation[]): readonly S[];
  /**
   * Returns a `keyOf` for a search of these operations, which gives all unread states the same key.
   * A state is unread if it is no prefix of anything that an operation returned or compared with.
   * For example, if the only read returned "ab", then "ba" and "c" are unread. The search keeps
   * only one such state, so it does not try the orders of appends that no read sees.
   *
   * @returns null if nothing is appended
   */
  mergeUnread?(operations: readonly Operation[]): ((state: Json) => JsonKey) | null;
}

/** The key that `Growth.mergeUnread` gives to unread states. No other state has it. */
export const UNREAD_STATE: JsonKey = Number.NaN;

/**
 * Says which value a register operation reads, and which it writes. For example, a successful
 * `cas(1, 2)` reads 1 and writes 2.
 */
export interface Holding {
  /**
   * The value that the register must hold just before the operation: 1 for `cas(1, 2)`. Undefined
   * for a write, and for a cas whose comparison failed.
   */
  asksFor(operation: Operation): Json | undefined;
  /** The value that the operation sets; undefined if it does not change the state. */
  sets(operation: Operation): Json | undefined;
  /**
   * True if a write of `value` matters even if nobody reads it. For example, an append may extend
   * the list that was written. Default: false.
   */
  isNeeded?(value: Json): boolean;
}

/** Operations in a form that is easier to search: see `ModelHints.simplify`. */
export interface Simplified {
  readonly operations: readonly Operation[];
  /**
   * The return time of the latest answer that the rewrite relies on. For example, rewriting
   * `append(2)` relies on the first read that saw 2.
   */
  readonly knownAt: number;
  /** All states that the operations may lead to. */
  readonly states: readonly Json[];
  /**
   * Returns `ids`, plus the id of every operation that was needed to rewrite them. For example,
   * `append(2)` becomes `cas([1], [2])` only because a read returned `[1, 2]`.
   */
  withSources(ids: readonly number[]): readonly number[];
}

/**
 * A look-ahead for the search. It tracks which operations are linearized, and refuses a step that
 * would leave the remaining operations without a valid order. Used only if a search is slow.
 */
export interface Outlook<S = Json> {
  /**
   * The return time of the latest answer that made `allows` return false. For example, if `add(2)`
   * was refused because of a read that returned at time 90, this is at least 90.
   */
  readonly refusedForAt: number;
  /** True if the look-ahead has proven that no valid order exists. Default: false. */
  readonly isHopeless?: boolean;
  /** Call with `change` 1 when operation `index` is linearized, and with -1 to undo that. */
  count(index: number, change: 1 | -1): void;
  /**
   * True if operation `index` may be linearized next. Return false only if that is certainly a dead
   * end. The search calls this before `count`.
   *
   * @param next the state that the operation would produce
   */
  allows(next: S, index: number): boolean;
  /**
   * True if operation `index` is an append whose value no remaining operation can see, once the
   * state is unread (see `Growth.mergeUnread`). Such appends are interchangeable.
   */
  isUnread?(index: number): boolean;
}
