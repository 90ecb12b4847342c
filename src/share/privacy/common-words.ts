import { standsAsName } from '../../base/secrets/positions.ts';
import { keepCode } from '../../base/secrets/program-text.ts';
import { escapePattern, isOrdinary } from '../../base/secrets/secret.ts';

/** The passwords of test set-ups that commands, records and prose have too. */
const STOCK_WORD =
  /^(passw(or)?d|secret|token|test(ing)?|admin|root|user|guest|default|example|local(host)?|docker|store|data(base)?|server|client|cluster|node|master|leader|replica(tion)?)$/i;
const JOINED_WORDS = /^[a-z]+([_.-][a-z]+)+$/;

/** A file that the receiver runs. */
export interface SourceText {
  readonly path: string;
  readonly text: string;
}

/**
 * Knows the secrets that are also words of a store, such as the password `test` beside the key
 * `test:`. To replace them everywhere would break the files, and reveal them.
 */
export class CommonWords {
  readonly #sources: readonly SourceText[];
  readonly #answers = new Map<string, boolean>();

  constructor(sources: readonly SourceText[]) {
    this.#sources = sources;
  }

  has(word: string): boolean {
    const isCommon =
      this.#answers.get(word) ??
      (STOCK_WORD.test(word) ||
        ((isOrdinary(word) || JOINED_WORDS.test(word)) &&
          this.#sources.some((source) => usesAsName(source, word))));
    this.#answers.set(word, isCommon);
    return isCommon;
  }
}

function usesAsName({ path, text }: SourceText, word: string): boolean {
  if (!text.includes(word)) return false;
  const code = keepCode(path, text);
  const whole = new RegExp(String.raw`(?<![^\W_])${escapePattern(word)}(?![^\W_])`, 'g');
  return [...text.matchAll(whole)].some(
    ({ index }) => code.startsWith(word, index) || standsAsName(text, index, index + word.length),
  );
}
