import type { Json } from '../history/event.ts';
import type { JsonKey } from '../history/json.ts';
import type { ClockKind, Meaning, Operation } from '../history/operation.ts';
import type { ModelHints } from './hints.ts';

/** What `step` returns if the operation cannot give its recorded answer in the given state. */
export const REFUSED: unique symbol = Symbol.for('splitbrain.refused');

/** The argument of `Model.explain`: an object's history that is not linearizable. */
export interface Violation {
  /** Every operation on the object, including failed ones, in the order of their calls. */
  readonly operations: readonly Operation[];
  readonly clock: ClockKind;
  /** The operation with the earliest answer that no order can explain. */
  readonly violatingOperation: Operation;
  /** The object's initial value. Omitted if it is null, or the model takes no initial value. */
  readonly initialValue?: Json;
  /** The ids of the operations that may serve as the proof. Default: all. @internal */
  readonly culprits?: ReadonlySet<number>;
}

/**
 * A number of the object's state that no operation lowers, and that answers show: a revision, an
 * offset, the end of a log. Two answers in the wrong order are a violation, whatever the info
 * operations did.
 */
export interface Monotonic<S = Json> {
  /** What explanations call the number, such as `revision`. */
  readonly name: string;
  /** Returns the number of a state. */
  inState(state: S): number;
  /**
   * Returns the number that the state has right after this answered operation, or undefined if its
   * answer does not show it.
   */
  inAnswer(operation: Operation): number | undefined;
  /**
   * For stores whose answers say which change had which number, as in "key a has the value 7 since
   * revision 12". Maps the id of an info operation to the number that it must have raised the
   * state to. A wrong entry can cause a wrong verdict.
   */
  inLaterAnswers?(operations: readonly Operation[]): ReadonlyMap<number, number>;
}

/**
 * The sequential specification of an object: how it behaves with one client at a time.
 *
 * You write `name`, `init` and `step`; `defineModel` has defaults for the rest. `isPure` makes
 * checks faster, `objection` rejects malformed operations, `interpret` gives errors a meaning, and
 * `explain` improves the message for a violation. Everything else is optional tuning, which
 * `ModelHints` describes.
 *
 * `step` must be deterministic; `defineModel` also takes steps with several results. `step` must
 * not change the state that it is given, or keep state elsewhere. The checker detects some of these
 * mistakes and throws a `ModelError`.
 */
export interface Model<S = Json> extends ModelHints<S> {
  readonly name: string;

  /**
   * Returns the state of a new object. A custom model can ignore the parameter.
   *
   * @param value the initial value that was passed to `withInitialValue`, if any
   */
  init(value?: Json): S;

  /**
   * Returns the state after the operation, or REFUSED if its recorded answer is impossible in this
   * state. For an `info` operation, return the state as if it took effect, or REFUSED if
   * it cannot take effect here.
   */
  step(state: S, operation: Operation): S | typeof REFUSED;

  /** A one-line description, shown in the list of models. */
  readonly describe: string;

  /** True if operations on different keys never influence one another: each key is one object. */
  readonly perKey: boolean;

  /**
   * Returns a `Map` key for the state. Equal states must get the same key, and different states
   * must get different keys.
   */
  keyOf(state: S): JsonKey;

  /** True if the operation never changes any state, like a read. */
  isPure(operation: Operation): boolean;

  /** Validates an operation. Returns `expected …, got …` if it is malformed, or else null. */
  objection(operation: Operation): string | null;

  /**
   * Translates an operation before it is checked. For example, a dequeue that failed with the error
   * `empty` becomes a dequeue that returned null. Return the operation itself to leave it as it is.
   */
  interpret?(operation: Operation): Meaning;

  /** A number that never goes back, such as a revision. It makes timeouts much cheaper to check. */
  readonly monotonic?: Monotonic<S>;

  /** Words an operation and its answer for the page, such as `append "a" at offset 7`. */
  describeOperation?(operation: Operation): string;

  /** Words a state for the page. If a model has this, the page shows the state after each step. */
  describeState?(state: S): string;

  /**
   * Says why the violating operation is impossible, in a sentence without the final period. Return
   * null to get the default message.
   */
  explain?(violation: Violation): string | null;
}
