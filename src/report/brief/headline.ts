import type { Statement } from '../../../checker/verdict/counterexample/statement.ts';
import { capitalize, endSentence } from '../format.ts';

const MAX_WORDS = 20;
/** Twenty words may still be too long for a headline if they are values or names. */
const MAX_LENGTH = 150;

/** A statement as the first screen shows it. */
export interface Headline {
  /** At most 20 words, without a period. */
  readonly headline: string;
  /** What the headline and the picture leave out, in whole sentences. */
  readonly rest: string;
}

/** @param fallback the headline if there is no claim, or if it is too long */
export function toHeadline(statement: Statement, fallback: string): Headline {
  const { claim = '', proof = '', caveat, doubt = '' } = statement;
  const fits = claim !== '' && claim.length <= MAX_LENGTH && claim.split(/\s+/).length <= MAX_WORDS;
  const rest = [fits ? '' : claim, proof, caveat ? `That is a violation ${caveat}` : '', doubt];
  return {
    headline: fits ? capitalize(claim).replace(/\.$/, '') : fallback,
    rest: rest.filter(Boolean).map(endSentence).join(' '),
  };
}
