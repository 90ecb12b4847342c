import { shorten } from '../format.ts';
import { capitalize } from '../sections/headline.ts';

const MAX_WORDS = 20;
/** Twenty words may still be too long for a headline if they are values or names. */
const MAX_LENGTH = 150;
const MAX_VALUE_LENGTH = 26;
const MIN_WORDS = 3;

/** A value, which may be cut off with an ellipsis. No clause ends inside it. */
const VALUE = String.raw`"(?:[^"\\…]|\\.)*(?:"|…)|\[[^\][]*\]|\{[^{}]*\}`;
/** The picture shows these times. */
const TIMES = String.raw` \((?:called at [^()]*|[\d.]+ s into the run|while the cluster started)\)`;
const MOMENT = String.raw` at (?:[\d.]+ s\b|event \d+)`;
const HARD_END = '[:;.] ';
const SOFT_END =
  ', (?=(?:and(?! (?:are|is|was|were) )|but|although|so|unless|which|while|before|after) )| (?=when |while )';

/** What a headline may leave out if it is too long, because the picture has it too. */
const DETAILS = [
  '$^',
  MOMENT,
  String.raw`${MOMENT}| by process \d+| (?:of|in) term \d+(?=, (?:but|although))`,
  String.raw`${MOMENT}| by process \d+| (?:of|in) term \d+| of key \d+| \([^()]*\)`,
];

/** How a clause continues as a sentence of its own. */
const STARTS: readonly (readonly [RegExp, string])[] = [
  [/^and /, ''],
  [/^although /, 'but '],
  [/^unless /, 'that is wrong unless '],
  [/^which /, 'that '],
  [/^when /, 'then, '],
  [/^(while|before|after) /, 'that was $1 '],
];

/** A long text as a headline, and the rest of it. */
export interface SplitText {
  /** At most 20 words, without a period. Null if the text does not begin with so short a clause. */
  readonly headline: string | null;
  /** Whole sentences, or empty. */
  readonly rest: string;
}

/** Makes a sentence of a phrase. */
export function endSentence(phrase: string): string {
  const text = capitalize(
    phrase
      .trim()
      .replace(/^(that|then|but),? /, (word) => word.charAt(0).toUpperCase() + word.slice(1)),
  );
  return text === '' || /[.?!:]$/.test(text) ? text : `${text}.`;
}

/** The positions at which `separator` matches outside of values. */
function findAll(text: string, separator: string): readonly RegExpExecArray[] {
  const all = text.matchAll(new RegExp(`${VALUE}|(${separator})`, 'g'));
  return [...all].filter((match) => match[1] !== undefined);
}

export function splitSentences(text: string): readonly string[] {
  const ends = findAll(text, '(?<=[.?]) (?=[^a-z]|[a-z]+[\\d-])').map(({ index }) => index);
  return [-1, ...ends].map((start, at) => text.slice(start + 1, ends[at]));
}

/** The wording of a finding with short values, and without the times of its operations. */
export function condense(wording: string): string {
  return wording
    .replaceAll(new RegExp(`(${VALUE})|${TIMES}`, 'g'), (_, value = '') => value)
    .replaceAll(new RegExp(VALUE, 'g'), (value) => shorten(value, MAX_VALUE_LENGTH))
    .replace(/\.$/, '');
}

/**
 * Splits the wording of a finding at the end of a clause. A verdict stores only that wording, also in
 * the runs of older versions, and this way the page cannot say something else than the terminal.
 *
 * @param isQuote whether it quotes an error, whose colons end no thought
 */
export function splitHeadline(wording: string, isQuote = false): SplitText {
  const text = condense(wording);
  if (isQuote) {
    // The last sentence may only introduce the lines that follow.
    const [, quote = text, introduction = ''] = /^(.*)\. ([^.]*:)$/.exec(text) ?? [];
    const { headline, rest } = splitClauses(quote, 'findLast');
    return { headline, rest: `${rest} ${introduction}`.trim() };
  }
  const splits = DETAILS.map((detail) =>
    splitClauses(text.replaceAll(new RegExp(`(${VALUE})|${detail}`, 'g'), '$1')),
  );
  // Without its "but", a headline says nothing that is wrong.
  return (
    splits.find(({ headline, rest }) => headline !== null && !rest.startsWith('But ')) ??
    splitClauses(text)
  );
}

function splitClauses(text: string, choose: 'find' | 'findLast' = 'find'): SplitText {
  const fits = ({ index }: { readonly index: number }) => {
    const words = text.slice(0, index).split(/\s+/).length;
    return (
      index <= MAX_LENGTH && words <= MAX_WORDS && (words >= MIN_WORDS || index === text.length)
    );
  };
  const whole = { index: text.length, 0: '' };
  const hard = [...findAll(text, HARD_END), whole][choose](fits);
  const end = hard ?? findAll(text, SOFT_END).findLast(fits);
  if (end === undefined) return { headline: null, rest: endSentence(text) };
  const rest = text.slice(end.index + end[0].length);
  const [start = /^/, replacement = ''] = STARTS.find(([one]) => one.test(rest)) ?? [];
  return {
    headline: capitalize(text.slice(0, end.index)),
    rest: endSentence(rest.replace(start, replacement)),
  };
}
