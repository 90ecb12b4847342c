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
   * The store's function that threw or panicked. It is part of a bug's name, but is ignored when
   * symptoms are compared.
   */
  readonly thrownIn?: string;
  /**
   * The symptom that an exit would get from the last lines of the log alone. Stored bugs and
   * `knownBugs` may still use that symptom.
   */
  readonly formerly?: Symptom;
  /**
   * The symptom without masking secrets in the store's output. Stored bugs and `knownBugs` may
   * still use that symptom. Only a hash of the detail is kept, because it may hold the secret.
   */
  readonly unmasked?: Pick<Symptom, 'kind' | 'thrownIn'> & { readonly hash: string | undefined };
}

/**
 * The symptom by which nights identify one finding: the kind of anomaly, the rule, or the type of
 * an exception with its innermost function. Bug names derive from it, so its words must not change.
 * @internal
 */
export interface FoundSymptom extends Symptom {
  /** Groups related symptoms, because one bug can cause many wrong answers or break many rules. */
  readonly group?: 'answer' | 'rule';
  /**
   * Set if the data were still wrong at the end. A bug with only temporary wrong answers does not
   * cover such a symptom.
   */
  readonly isLasting?: true;
  /** What older versions called this wrong answer. Stored bugs and `knownBugs` may still use it. */
  readonly formerKind?: Symptom['kind'];
  /** Set for an exit that has not ended its run, because the night had seen it already. */
  readonly isKnown?: true;
  /** The key of the finding. */
  readonly what: string;
  /** The `Coverage` feature that a run needs in order to show this symptom. */
  readonly check?: string;
  /** The finding's sentence. Missing for the first finding of a run. */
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

/** A kind that need not be in the catalogue, because it comes from a store or an older version. */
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
 * The name on a symptom's badge. A lost write keeps its detail, because a write that clients had
 * seen may never have been acknowledged.
 */
export function nameBadge(symptom: Symptom): string {
  if (symptom.kind === 'lost write') return formatSymptom(symptom);
  const kind = findKindOfKey(symptom.kind);
  return kind === undefined ? symptom.kind : getName(kind);
}

/** The short hash of a symptom's detail that appears in the name of its bug. */
export function hashDetail({ detail }: Symptom): string | undefined {
  if (detail === undefined) return undefined;
  return createHash('sha256').update(JSON.stringify(detail)).digest('hex').slice(0, 4);
}

/**
 * Builds a symptom from the store's output, in which secrets are masked, and adds `unmasked`.
 *
 * @param name builds the symptom. It must pass the store's output through `read`
 */
export function nameByWords(name: (read: (text: string) => string) => Symptom): Symptom {
  const [masked, printed] = [name((text) => text), name(unmaskSecrets)];
  const { kind, thrownIn } = printed;
  const shown = `${kind} ${thrownIn ?? ''}`;
  if (isSameSymptom(masked, printed) || maskOwnText(shown) !== shown) return masked;
  const unmasked = { kind, ...(thrownIn !== undefined && { thrownIn }), hash: hashDetail(printed) };
  return { ...masked, unmasked };
}
