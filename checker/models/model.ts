import type { Json } from '../history/event.ts';
import type { JsonKey } from '../history/json.ts';
import type { ClockKind, Meaning, Operation } from '../history/operation.ts';
import type { ModelHints } from './hints.ts';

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
 * How an object behaves with one client at a time.
 *
 * An author writes `name`, `init` and `step`; `defineModel` has defaults for the rest. `isPure`
 * makes checks faster, `objection` refuses malformed histories, `interpret` gives errors a meaning,
 * and `explain` improves the message. Everything else is for tuning: see {@link ModelHints}.
 *
 * A model must be deterministic, and `step` must neither change the state that it is given nor keep
 * state elsewhere. Custom models are checked for this while they are used, as far as possible.
 */
export interface Model<S = Json> extends ModelHints<S> {
  readonly name: string;

  /** The state of a new object. @param value see `withInitialValue`; other models ignore it */
  init(value?: Json): S;

  /**
   * The state after the operation, or REFUSED if the operation is impossible in this state with the
   * answer that it got. An `info` operation has no answer; refuse it only if it would have no
   * effect.
   */
  step(state: S, operation: Operation): S | typeof REFUSED;

  /** One line for the list of models. */
  readonly describe: string;

  /** True if operations on different keys never influence one another: each key is one object. */
  readonly perKey: boolean;

  /** A key for `Map`: equal states have equal keys, and different states have different keys. */
  keyOf(state: S): JsonKey;

  /** Whether the operation can never change the state, whatever the state is. */
  isPure(operation: Operation): boolean;

  /** Why the operation is malformed, as `expected …, got …`; null if it is fine. */
  objection(operation: Operation): string | null;

  /**
   * What an operation means to this model. For example, a dequeue that failed with the error
   * `empty` found the queue empty. Called before anything else. Returns the operation itself if
   * nothing changes.
   */
  interpret?(operation: Operation): Meaning;

  /**
   * Why the violating operation is impossible, as a sentence without its period; null if unknown.
   */
  explain?(violation: Violation): string | null;
}
