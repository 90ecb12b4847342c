/**
 * How a bug shows, without what differs from seed to seed. Nights take two violations for different
 * bugs unless both fields are equal, and derive the name of a bug from them.
 * @internal
 */
export interface Symptom {
  /** At most four words, such as `stale read`, `election safety`, `TypeError` or `outage`. */
  readonly kind: string;
  /** What distinguishes bugs of this kind, as a phrase that follows it: `in onVote, handle`. */
  readonly detail?: string;
}

export function isSameSymptom(a: Symptom, b: Symptom): boolean {
  return a.kind === b.kind && a.detail === b.detail;
}

/** Such as `TypeError in onVote, handle`. */
export function formatSymptom({ kind, detail }: Symptom): string {
  return detail === undefined ? kind : `${kind} ${detail}`;
}

/** A write that clients had seen may never have been acknowledged, so that detail is on the badge. */
export function nameBadge(symptom: Symptom): string {
  return symptom.kind === 'lost write' ? formatSymptom(symptom) : symptom.kind;
}
