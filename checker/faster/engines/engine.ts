import type { Json } from '../../core/history/event.ts';
import type { JsonKey } from '../../core/history/json.ts';
import type { ClockKind, Operation } from '../../core/history/operation.ts';
import type { Rows } from '../../core/history/table/rows.ts';
import type { Model } from '../../core/models/model.ts';
import type { Phrase } from '../../core/models/phrase.ts';
import type { ObjectHistory } from '../../core/models/wording.ts';

/** The input of an engine: the history of one object. @internal */
export interface Subject {
  readonly key: string | null;
  /** The operations in call order, without failed operations and unanswered reads. */
  readonly operations: readonly Operation[];
  /** `operations` stored as a table of columns. Some engines read this form faster. */
  readonly rows?: Rows;
  readonly clock: ClockKind;
}

/**
 * An engine's verdict with its evidence. The checker verifies the evidence. For `valid` it replays
 * the order. For `violation`, it confirms that the culprits are not linearizable.
 * @internal
 */
export type Decision = ValidDecision | ViolationDecision;

/** An engine's claim that the history is linearizable. */
interface ValidDecision {
  readonly verdict: 'valid';
  /** The ids of the operations, in an order that explains every answer. */
  readonly order: readonly number[];
}

/** An engine's claim that the history is not linearizable. */
export interface ViolationDecision {
  readonly verdict: 'violation';
  /** The ids of a few operations that have no linearization, even without the other operations. */
  readonly culprits: readonly number[];
  /**
   * For a set or list: a few elements that suffice to show the violation, if such are known. The
   * checker ignores all other elements when it verifies the culprits (see `Model.restrict`).
   */
  readonly values?: readonly JsonKey[];
  /** Returns an operation with only the elements in `values`. Default: `Model.restrict`. */
  readonly restrict?: Model['restrict'];
  /**
   * How to explain the violation:
   *
   * - a function that passes the engine's findings to the model's explainer
   * - a finished sentence, for custom engines
   * - null, to use the model's `explain`
   */
  readonly explanation: Explain | string | null;
}

/** Puts an engine's findings into words. It is called only if the explanation is needed. */
export type Explain = (history: ObjectHistory) => Phrase;

/** A violation, and the name of the engine that found it. */
export interface EngineViolation {
  readonly engine: string;
  readonly decision: ViolationDecision;
}

/**
 * A fast algorithm for certain models, in nearly linear time. It must have no side effects.
 * @internal
 */
export interface Engine {
  /** The name that results show for this engine. */
  readonly name: string;
  /** The names of the models that it can decide. */
  readonly models: readonly string[];
  /**
   * Returns the verdict for one object, or null to pass the object on to the next engine or the
   * search.
   *
   * @param initialValue the initial value of a register or counter. Default: null
   * @param hasTime for an engine that searches: true until the time limit. Default: no limit
   */
  decide(subject: Subject, initialValue?: Json, hasTime?: () => boolean): Decision | null;
}

/**
 * A violation of a set or list with at most this many operations is verified as it is. With more,
 * each read is first reduced to the elements that show the violation, which is faster.
 */
const MAX_UNRESTRICTED_CULPRITS = 10;

/**
 * Strips the violating operations (`culprits`) of all set or list elements that do not matter. If
 * only element 1 matters, a read of [1, 2] becomes a read of [1], and add(2) is dropped.
 */
export function restrictCulprits(
  culprits: readonly Operation[],
  decision: ViolationDecision,
  model: Model,
): readonly Operation[] {
  const restrict = decision.restrict ?? model.restrict;
  if (decision.values === undefined || restrict === undefined) return culprits;
  const values = new Set(decision.values);
  return culprits.flatMap((operation) => restrict(operation, values) ?? []);
}

/**
 * Creates the decision for a violation in a set or list.
 *
 * @param culprits the conflicting operations, plus the adds or appends of all values that they saw
 * @param values the elements that suffice to show the violation
 * @param restrict see `ViolationDecision`
 */
export function createValueViolation(
  culprits: readonly Operation[],
  values: readonly JsonKey[],
  explanation: Explain,
  restrict?: Model['restrict'],
): Decision {
  const violation = {
    verdict: 'violation',
    culprits: culprits.map(({ id }) => id),
    explanation,
  } as const;
  return culprits.length <= MAX_UNRESTRICTED_CULPRITS
    ? violation
    : { ...violation, values, ...(restrict && { restrict }) };
}
