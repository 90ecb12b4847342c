import {
  BACKSLASH,
  CLOSING,
  classify,
  findClosingQuote,
  OPENING,
  QUOTE,
  SEMICOLON,
} from './edn-characters.ts';

/** The text of one operation's map, and the line on which it begins. */
interface EdnMap {
  readonly text: string;
  readonly line: number;
}

/** Text inside a map that has no string, comment, character or bracket. */
const PLAIN = /[^";\\()[\]{}]*/y;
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

  /** Whether the next map is an operation, and not part of something that began earlier. */
  get isBetweenMaps(): boolean {
    return this.#depth === 0 && this.#discards === 0 && !this.#inString;
  }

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
    this.#inString = false;
    for (let at = 0; at < text.length; ) {
      if (this.#depth > 0) {
        at = this.#skipInside(text, at);
        if (this.#depth > 0) break;
        if (this.#discards > 0) this.#discards -= 1;
        else maps.push({ text: this.#mapText + text.slice(from, at), line: this.#mapLine });
        this.#mapText = '';
        continue;
      }
      BETWEEN.lastIndex = at;
      const match = BETWEEN.exec(text);
      if (match === null) break;
      const token = match[0];
      this.#inString = token !== '{' && /^#?"/.test(token) && match[1] === undefined;
      if (this.#inString || token[0] === ';') break;
      from = match.index;
      at = from + token.length;
      this.#readBetween(token, line);
    }
    if (this.#depth > 0) this.#mapText += `${text.slice(from)}\n`;
    else if (this.#inString && this.#discards === 0) this.#readBetween('"', line);
    return maps;
  }

  /** Returns the position after the end of the map, or the end of the line if the map goes on. */
  #skipInside(text: string, from: number): number {
    for (let at = from; at < text.length; at++) {
      PLAIN.lastIndex = at;
      PLAIN.test(text);
      at = PLAIN.lastIndex;
      if (at === text.length) break;
      const found = classify(text.charCodeAt(at));
      if (found === OPENING) this.#depth += 1;
      else if (found === CLOSING && --this.#depth === 0) return at + 1;
      else if (found === BACKSLASH) at += 1;
      else if (found === SEMICOLON) break;
      else if (found === QUOTE) {
        at = findClosingQuote(text, at + 1);
        this.#inString = at < 0;
        if (this.#inString) break;
      }
    }
    return text.length;
  }

  #readBetween(token: string, line: number): void {
    // Skip tags such as `#jepsen.history.Op`.
    if (token[0] === '#' && /^#[a-zA-Z]/.test(token)) return;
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
