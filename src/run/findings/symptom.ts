import { createHash } from 'node:crypto';
import type { Doubt } from '../../base/blame.ts';
import { maskOwnText, unmaskSecrets } from '../../base/secrets/known-secrets.ts';
import {
  type FailureKey,
  findKind,
  findKindOfKey,
  getKey,
  getName,
  type OwnName,
} from './catalogue.ts';

/**
 * How a bug shows, without what differs from seed to seed.
 * @internal
 */
export interface Symptom {
  /** At most four words, such as `stale read`, `election safety`, `TypeError` or `outage`. */
  readonly kind: FailureKey | OwnName;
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
  /**
   * What it would be if no secret were masked in the words of the store. Stored bugs and
   * `knownBugs` may know it by that. It has only a hash of its detail, which may hold the secret.
   */
  readonly unmasked?: Pick<Symptom, 'kind' | 'thrownIn'> & { readonly hash: string | undefined };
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
  /** What older versions called this wrong answer. Stored bugs and `knownBugs` may know it by that. */
  readonly formerKind?: Symptom['kind'];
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

/** The symptom of a failure that has nothing but its name. */
export function toSymptom(name: string | undefined): Symptom {
  const kind = findKind(name);
  if (kind === undefined) throw new Error(`internal error: the catalogue lacks '${name}'`);
  return { kind: getKey(kind) };
}

/** A kind that the catalogue need not have: a store has printed it, or an older version stored it. */
export function toOwnKind(name: string): Symptom['kind'] {
  return name as OwnName;
}

/** The symptoms that older versions have given the same failure. */
export function listFormerSymptoms({
  formerly,
  formerKind,
}: Pick<FoundSymptom, 'formerly' | 'formerKind'>): readonly Symptom[] {
  return [...(formerly ? [formerly] : []), ...(formerKind ? [{ kind: formerKind }] : [])];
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
  if (symptom.kind === 'lost write') return formatSymptom(symptom);
  const kind = findKindOfKey(symptom.kind);
  return kind === undefined ? symptom.kind : getName(kind);
}

/** The few digits of a symptom's detail that the name of its bug has. */
export function hashDetail({ detail }: Symptom): string | undefined {
  if (detail === undefined) return undefined;
  return createHash('sha256').update(JSON.stringify(detail)).digest('hex').slice(0, 4);
}

/**
 * Names a symptom by the words of a store, in which secrets are masked, and adds `unmasked`.
 *
 * @param name must pass those words through `read`
 */
export function nameByWords(name: (read: (text: string) => string) => Symptom): Symptom {
  const [masked, printed] = [name((text) => text), name(unmaskSecrets)];
  const { kind, thrownIn } = printed;
  const shown = `${kind} ${thrownIn ?? ''}`;
  if (isSameSymptom(masked, printed) || maskOwnText(shown) !== shown) return masked;
  const unmasked = { kind, ...(thrownIn !== undefined && { thrownIn }), hash: hashDetail(printed) };
  return { ...masked, unmasked };
}
