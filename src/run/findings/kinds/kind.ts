import {
  aside,
  asProof,
  type Phrase,
  phrase,
  type Words,
} from '../../../../checker/core/models/phrase.ts';
import type { Statement } from '../../../../checker/verdict/counterexample/statement.ts';
import type { ProvenFailure } from '../failure.ts';
import type { Finding } from '../finding.ts';

/** All that splitbrain says about one kind of finding. */
export interface FindingKind<F> {
  /** Nights store keys, so a key must never change, even if the words do. See `dropDetails`. */
  readonly key: string | ((finding: F) => string);
  word(finding: F): Words;
  /** For the manual: the fixed words of the finding's sentence, with … for what varies. */
  readonly says?: string;
  /** For the manual, if the sentence has no fixed words: what the sentence names. */
  readonly names?: string;
  /** What to do next, in whole sentences. */
  readonly advice: string;
  /** The docs page with more details, relative to `docs/reference/`. */
  readonly guide?: string;
}

/** A way to find a violation. The catalogue has the title and the advice of each failure. */
export interface ViolationKind<F> extends Pick<FindingKind<F>, 'key' | 'word'> {
  toFailure(finding: F, statement: Statement): ProvenFailure;
}

/** An entry for each kind of these findings. */
export type FindingKinds<F extends Finding> = {
  readonly [Kind in F['kind']]: FindingKind<F & { readonly kind: Kind }>;
};

/** Joins a claim to its proof, which a page shows below the claim. */
export function join(claim: Words, joint: string, proof: Words): Phrase {
  return phrase`${claim}${asProof(joint, proof)}`;
}

/** Prefixes a sentence with the name of its kind, which a page shows as a badge. */
export function label(name: string, words: Words): Phrase {
  return phrase`${aside(`${name}: `)}${words}`;
}
