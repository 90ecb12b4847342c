import type { Doubt } from '../../base/blame.ts';

/**
 * How a bug shows, without what differs from seed to seed.
 * @internal
 */
export interface Symptom {
  /** At most four words, such as `stale read`, `election safety`, `TypeError` or `outage`. */
  readonly kind: string;
  /** What distinguishes bugs of this kind, as a phrase that follows it: `in onVote, handle`. */
  readonly detail?: string;
  /**
   * The store's function that has thrown or panicked. It is part of a name, but tells no symptoms
   * apart.
   */
  readonly thrownIn?: string;
  /**
   * What the last lines of the log alone would have made of an exit. Stored bugs and `knownBugs`
   * may know it by that.
   */
  readonly formerly?: Symptom;
}

/**
 * The symptom by which nights know one finding: the kind of anomaly, the rule, or the type of an
 * exception with its innermost function. They derive names from it, so its words never change.
 * @internal
 */
export interface FoundSymptom extends Symptom {
  /** One mistake shows as many wrong answers, or as many broken rules. */
  readonly group?: 'answer' | 'rule';
  /**
   * Set if the data were still wrong at the end. A bug of passing wrong answers does not cover
   * that.
   */
  readonly isLasting?: true;
  /** Set for an exit that has not ended its run, because the night had seen it already. */
  readonly isKnown?: true;
  /** The key of the finding. */
  readonly what: string;
  /** The feature of `Coverage` without which no run can show it. */
  readonly check?: string;
  /** Its sentence, unless it is the first finding of its run. */
  readonly reason?: string;
}

/** A finding for which the store may not be to blame. @internal */
export interface DoubtedSymptom extends Symptom {
  readonly doubt: Doubt;
  readonly reason: string;
}

export function isSameSymptom(a: Symptom, b: Symptom): boolean {
  return a.kind === b.kind && a.detail === b.detail;
}

/** Such as `TypeError in onVote, handle`. */
export function formatSymptom({ kind, detail }: Symptom): string {
  return detail === undefined ? kind : `${kind} ${detail}`;
}

/**
 * A write that clients had seen may never have been acknowledged, so that detail is on the badge.
 */
export function nameBadge(symptom: Symptom): string {
  return symptom.kind === 'lost write' ? formatSymptom(symptom) : symptom.kind;
}
