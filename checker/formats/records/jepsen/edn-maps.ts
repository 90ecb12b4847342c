/** The text of one operation's map, and the line on which it begins. */
interface EdnMap {
  readonly text: string;
  readonly line: number;
}

/**
 * The tokens that matter inside a map: strings (possibly unclosed), comments, characters, brackets.
 */
const INSIDE = /"[^"\\]*(?:\\.[^"\\]*)*(")?|;.*|\\.|[()[\]{}]/gs;
/** The tokens outside a map. Any text counts as a token here, so that stray text is noticed. */
const BETWEEN = /#?"[^"\\]*(?:\\.[^"\\]*)*(")?|;.*|#_|#?[([{]|[)\]}]|(?:\\.|[^\s,()[\]{}"\\;])+/gs;

/**
 * Splits EDN lines into one map per operation. The maps may follow each other or be in one list.
 * This class only tracks brackets, strings and comments, and does not parse the maps.
 */
export class EdnMapSplitter {
  #list: { readonly line: number; readonly end: string } | null = null;
  #depth = 0;
  #inString = false;
  /** The number of upcoming forms that are commented out. Each `#_` comments out one form. */
  #discards = 0;
  #mapLine = 0;
  #mapText = '';

  /** Describes the map or list that is still unclosed. Null if there is none. */
  get open(): { readonly line: number; readonly problem: string } | null {
    const unclosed = (bracket: string) =>
      `expected ${bracket} to close the bracket that opens here`;
    if (this.#depth > 0) return { line: this.#mapLine, problem: unclosed('}') };
    if (this.#discards > 0) return { line: this.#mapLine, problem: 'expected a form after #_' };
    return this.#list && { line: this.#list.line, problem: unclosed(this.#list.end) };
  }

  /**
   * Adds a line, and returns the maps that end on it.
   *
   * @throws SyntaxError if there is stray text between the maps
   */
  add(added: string, line: number): EdnMap[] {
    const maps: EdnMap[] = [];
    const text = this.#inString ? `"${added}` : added;
    let from = text.length - added.length;
    for (let at = 0; ; ) {
      const tokens = this.#depth > 0 ? INSIDE : BETWEEN;
      tokens.lastIndex = at;
      const match = tokens.exec(text);
      if (match === null) break;
      const [token, closingQuote] = match;
      at = tokens.lastIndex;
      this.#inString = /^#?"/.test(token) && closingQuote === undefined;
      if (this.#inString || token.startsWith(';')) break;
      if (this.#depth === 0) {
        from = match.index;
        this.#readBetween(token, line);
      } else if ('([{'.includes(token)) this.#depth += 1;
      else if (')]}'.includes(token) && --this.#depth === 0) {
        if (this.#discards > 0) this.#discards -= 1;
        else maps.push({ text: this.#mapText + text.slice(from, at), line: this.#mapLine });
        this.#mapText = '';
      }
    }
    if (this.#depth > 0) this.#mapText += `${text.slice(from)}\n`;
    else if (this.#inString && this.#discards === 0) this.#readBetween('"', line);
    return maps;
  }

  #readBetween(token: string, line: number): void {
    // Skip tags such as `#jepsen.history.Op`.
    if (/^#[a-zA-Z]/.test(token)) return;
    if (token === '#_' || token === '{' || (this.#discards > 0 && /^#?[([{]$/.test(token))) {
      this.#mapLine = line;
      if (token === '#_') this.#discards += 1;
      else this.#depth = 1;
    } else if (this.#discards > 0) {
      if (')]}'.includes(token)) throw new SyntaxError(`expected a form after #_, got ${token}`);
      this.#discards -= 1;
    } else if (token === this.#list?.end) this.#list = null;
    else if (this.#list === null && '[('.includes(token)) {
      this.#list = { line, end: token === '[' ? ']' : ')' };
    } else throw new SyntaxError(`expected the map of an operation, got ${token.slice(0, 20)}`);
  }
}
