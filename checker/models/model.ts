import type { Json } from '../history/event.ts';
import type { JsonKey } from '../history/json.ts';
import type { ClockKind, Meaning, Operation } from '../history/operation.ts';
import type { StateOperations } from './state-operations.ts';

/** What `step` returns if the operation is impossible in this state with this answer. */
export const REFUSED: unique symbol = Symbol('refused');

/** An object without a linearization, as `explain` gets it. */
export interface Violation {
  /** Every operation on the object, including failed ones, in the order of their calls. */
  readonly operations: readonly Operation[];
  readonly clock: ClockKind;
  /** The first operation, by time of return, that no order explains. */
  readonly violatingOperation: Operation;
  /** The value that the object starts with, if its model has one and it is not `null`. */
  readonly initialValue?: Json;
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
   * States that stand for all others: whatever the state was before these operations, one of these states allows
   * the same orders of them.
   */
  startsFor(operations: readonly Operation[]): readonly S[];
}

/** For an object whose state is a single value: the value that each operation requires and sets. */
export interface Holding {
  /** The value that the state must have for this operation; undefined if it may have any. */
  asksFor(operation: Operation): Json | undefined;
  /** The value that the operation sets; undefined if it does not change the state. */
  sets(operation: Operation): Json | undefined;
  /** Whether some operation may need the value although it does not ask for this very one. Default: none. */
  isNeeded?(value: Json): boolean;
}

/** Operations in a form that is easier to search: see `Model.simplify`. */
export interface Simplified {
  readonly operations: readonly Operation[];
  /** When the last of the answers was given that this form depends on. */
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
  /** The latest return among the answers because of which a step was refused. */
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

/**
 * A sequential object: how it would behave with one client at a time. It must be deterministic, and
 * `step` must neither change the state that it is given nor keep state elsewhere. Custom models are
 * checked for this while they are used, as far as possible.
 */
export interface Model<S = Json> {
  readonly name: string;
  /** One line for people. */
  readonly describe: string;
  /** True if operations on different keys never influence one another: each key is one object. */
  readonly perKey: boolean;
  /**
   * True if `step` depends only on an operation's f, input, output and outcome. Otherwise it may
   * also use the process and the key, but never the times or the id. Default: false.
   */
  readonly onlyValuesCount?: boolean;

  /** The state of a new object. @param value see `withInitialValue`; other models ignore it */
  init(value?: Json): S;

  /**
   * Optional, for a model whose objects can start with another value: why not with this one, as `expected …,
   * got …`, or null.
   */
  objectionToInitial?(value: Json): string | null;

  /** The value that was given to `withInitialValue`. */
  readonly initialValue?: Json;

  /**
   * Optional, and only for built-in models: initial values that stand for all others. If the operations have an order
   * from any value, they have one from one of these.
   *
   * @returns null if more than `max` would be needed
   */
  possibleInitialValues?(operations: readonly Operation[], max: number): readonly Json[] | null;

  /** Set by `withInitialValues`: an order may begin with any value, and `init` is only one of them. */
  readonly isInitialUnknown?: boolean;

  /** The values that were given to `withInitialValues`, by key. */
  readonly initialValues?: Readonly<Record<string, Json>>;

  /**
   * The state after the operation, or REFUSED if the operation is impossible in this state with the
   * answer that it got. An `info` operation has no answer; refuse it only if it would have no
   * effect.
   */
  step(state: S, operation: Operation): S | typeof REFUSED;

  /** A key for `Map`: equal states have equal keys, and different states have different keys. */
  keyOf(state: S): JsonKey;

  /** Whether the operation can never change the state, whatever the state is. */
  isPure(operation: Operation): boolean;

  /**
   * Optional: what an operation means if the source of the history does not follow the conventions
   * of `HistoryEvent`, or what a failed operation says about the object: a dequeue with the error
   * `empty` found the queue empty. Called once per operation, before anything else. Returns the
   * operation itself if nothing changes.
   */
  interpret?(operation: Operation): Meaning;

  /**
   * Whether `interpret` changes only failed operations, and those with the answer `false` or 0.
   * Default: false.
   */
  readonly interpretsOnlyErrors?: boolean;

  /**
   * Optional: the sub-operations that a recorded operation stands for; null if it is a single one.
   * They take effect one by one, in this order, between its call and its return. The checker gives
   * them ids.
   */
  expand?(operation: Operation): readonly Operation[] | null;

  /** Why the operation is malformed, as `expected …, got …`; null if it is fine. */
  objection(operation: Operation): string | null;

  /**
   * Optional: leaves out `info` operations that cannot influence any verdict. This must hold for
   * the whole history and for every beginning of it.
   *
   * @param operations the operations on one object, without `fail` and without pure `info`
   */
  relevant?(operations: readonly Operation[]): readonly Operation[];

  /**
   * Optional, and only for built-in models: operations with the same ids that have the same orders, and that are
   * easier to search; null if there are none. They may have more or other values than the recorded ones.
   *
   * @param operations as for `relevant`
   * @param initial the state before them
   */
  simplify?(operations: readonly Operation[], initial: S): Simplified | null;

  /**
   * Optional: a second implementation of the object, which does not use `step`. It verifies the
   * linearizations that were found with `step`. Returns the first operation of the order whose
   * answer is impossible, or null. The order can be iterated more than once, but need not be an
   * array.
   *
   * @param value what `init` got
   */
  firstWrong?(order: Iterable<Operation>, value?: Json): Operation | null;

  /** Optional, and only for built-in models: lets `firstWrong` verify an order between two states. */
  readonly states?: StateOperations;

  /** Optional: lets the search look ahead to the next read, for states that grow by appending. */
  readonly growth?: Growth<S>;

  /**
   * Optional, for an object that holds many values: what remains of the operation if only some of
   * the values are looked at; null if nothing does. Whichever values are chosen, what remains of a
   * linearizable history must be linearizable. Operations but for `read` are about the value that they
   * are given, and do not influence those on other values.
   */
  restrict?(operation: Operation, values: ReadonlySet<JsonKey>): Operation | null;

  /**
   * Optional: the value that each operation requires and sets; null if some operation does not fit
   * this pattern. A cas that failed its comparison does neither.
   */
  holding?(operations: readonly Operation[]): Holding | null;

  /**
   * Optional: what the remaining operations demand of the state; null if that would not help.
   *
   * @param operations the operations on one object that may count, in the order of their calls;
   *   none of them is linearized yet
   */
  outlook?(operations: readonly Operation[]): Outlook<S> | null;

  /**
   * Optional: why the violating operation is impossible, in one sentence; null if only the search can tell.
   */
  explain?(violation: Violation): string | null;
}
