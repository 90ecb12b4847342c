/** The EDN type of a value that is a string in JSON. */
export type EdnKind =
  | 'a string'
  | 'a keyword'
  | 'a symbol'
  | 'a number'
  | 'a character'
  | 'a regular expression';

/**
 * Several EDN types become strings in JSON. So the string `":x"` and the keyword `:x` would be the
 * same value, and a read of one would look like a read of the other. This class remembers the type
 * of every string in a file, so that a file with both is refused instead of getting a wrong
 * verdict.
 */
export class EdnKinds {
  readonly #kinds = new Map<string, EdnKind>();

  /**
   * @returns the text
   * @throws SyntaxError if the same text had another type before
   */
  record(text: string, kind: EdnKind): string {
    const known = this.#kinds.get(text);
    if (known === undefined) this.#kinds.set(text, kind);
    else if (known !== kind) {
      const shown = JSON.stringify(text);
      const problem = `expected ${shown} to be ${known} as before, got ${kind}`;
      throw new SyntaxError(`${problem}; both become the same JSON value, so rename one of them`);
    }
    return text;
  }
}
