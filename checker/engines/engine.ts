import type { Json } from '../history/event.ts';
import type { JsonKey } from '../history/json.ts';
import type { ClockKind, Operation } from '../history/operation.ts';
import type { Rows } from '../history/table/rows.ts';
import type { Model } from '../models/model.ts';
import type { ObjectHistory } from '../models/wording.ts';

/** The history of one object. */
export interface Subject {
  readonly key: string | null;
  /** In the order of their calls, without failed operations and unanswered reads. */
  readonly operations: readonly Operation[];
  /** The same operations as rows, which is faster for engines that need no list. */
  readonly rows?: Rows;
  readonly clock: ClockKind;
}

/**
 * The decision of an engine. Both kinds are verified: an order is replayed, and the culprits are
 * refuted once more by the search.
 */
export type Decision = ValidDecision | ViolationDecision;

interface ValidDecision {
  readonly verdict: 'valid';
  /** The ids of the operations, in an order that explains every answer. */
  readonly order: readonly number[];
}

export interface ViolationDecision {
  readonly verdict: 'violation';
  /** The ids of a few operations that have no linearization by themselves. */
  readonly culprits: readonly number[];
  /** The values that suffice to refute the culprits, if known: see the model's `restrict`. */
  readonly values?: readonly JsonKey[];
  /** Reduces a culprit to these values. Default: the model's `restrict`. */
  readonly restrict?: Model['restrict'];
  /**
   * Null leaves the explanation to the model's `explain`. An engine that knows more hands its
   * findings to the model's explainer. A user's own engine may give a finished sentence.
   */
  readonly explanation: Explain | string | null;
}

/** Words what an engine found. Called only if somebody reads the explanation. */
export type Explain = (history: ObjectHistory) => string;

/** A violation, and the name of the engine that found it. */
export interface EngineViolation {
  readonly engine: string;
  readonly decision: ViolationDecision;
}

/** Decides histories of certain models in nearly linear time. It must be pure. */
export interface Engine {
  /** As it appears in results. */
  readonly name: string;
  /** The names of the models that it can decide. */
  readonly models: readonly string[];
  /**
   * Returns null if it cannot decide this history: then the next engine tries, and finally the
   * search.
   *
   * @param initialValue what the object starts with, for registers. Default: null
   */
  decide(subject: Subject, initialValue?: Json): Decision | null;
}

/** This many culprits are refuted fast enough with all their values, so they are not restricted. */
const MAX_UNRESTRICTED = 10;

/** Reduces the culprits of an engine to the values that the violation is about. */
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
 * A violation of an object that holds many values.
 *
 * @param culprits with the operations on all values that they are about
 * @param values that show the violation, whatever else the object holds
 * @param restrict see `Decision`
 */
export function violationOfValues(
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
  return culprits.length <= MAX_UNRESTRICTED
    ? violation
    : { ...violation, values, ...(restrict && { restrict }) };
}
