/** The text of one operation's map. */
export interface EdnMap {
  readonly text: string;
  /** The line on which it begins, from 1. */
  readonly line: number;
}

/** A tag before a map, such as `#jepsen.history.Op`. */
const TAG = /#[a-zA-Z][\w.*+!?$%&=<>/-]*/y;
/** A form without brackets that is no string. */
const ATOM = /(?:\\.|[^\s,()[\]{}"\\;])+/y;

/**
 * Splits lines of EDN into the maps of operations, which may stand one after another or in one
 * list. It looks only at brackets, strings and comments, and does not parse the maps.
 */
export class EdnMapSplitter {
  /** What is not complete yet: the line on which it begins, and what is missing. */
  open: { readonly line: number; readonly problem: string } | null = null;
  #listLine = 0;
  #listEnd = '';
  #depth = 0;
  #inString = false;
  /** How many of the next forms `#_` leaves out. */
  #discards = 0;
  #mapLine = 0;
  #mapText = '';

  /**
   * Adds a line.
   *
   * @returns the maps that end on it
   * @throws SyntaxError if there is something other than maps and one list around them
   */
  add(text: string, line: number): EdnMap[] {
    const maps: EdnMap[] = [];
    let from = 0;
    for (let at = 0; at < text.length; at++) {
      const letter = text[at] ?? '';
      if (this.#inString) {
        if (letter === '\\') at += 1;
        else if (letter === '"') {
          this.#inString = false;
          // It was left out.
          if (this.#depth === 0) this.#discards -= 1;
        }
      } else if (letter === ';') {
        this.#mapText += this.#depth > 0 ? `${text.slice(from, at)}\n` : '';
        from = text.length;
        break;
      } else if (this.#depth === 0) {
        const end = this.#readBetween(text, at, line);
        if (end === null) from = at;
        else at = end;
      } else if (letter === '\\') {
        at += 1;
      } else if (this.#endsMap(letter)) {
        if (this.#discards > 0) this.#discards -= 1;
        else maps.push({ text: this.#mapText + text.slice(from, at + 1), line: this.#mapLine });
        this.#mapText = '';
      }
    }
    if (this.#depth > 0) this.#mapText += `${text.slice(from)}\n`;
    this.#updateOpen();
    return maps;
  }

  /** Reads one character of a map. @returns whether the map ends with it */
  #endsMap(letter: string): boolean {
    if (letter === '"') this.#inString = true;
    else if (letter === '{' || letter === '[' || letter === '(') this.#depth += 1;
    else if (letter === '}' || letter === ']' || letter === ')') this.#depth -= 1;
    return this.#depth === 0;
  }

  /** Reads a token between maps. @returns where the token ends; null if a map begins here */
  #readBetween(text: string, at: number, line: number): number | null {
    const letter = text[at] ?? '';
    if (/[\s,]/.test(letter)) return at;
    if (text.startsWith('#_', at)) {
      this.#discards += 1;
      this.#mapLine = line;
      return at + 1;
    }
    const tag = lengthOf(TAG, text, at);
    if (tag > 0) return at + tag - 1;
    const isOpening = letter === '[' || letter === '(';
    if (letter === '{' || (isOpening && this.#discards > 0)) {
      this.#depth = 1;
      this.#mapLine = line;
      return null;
    }
    if (this.#discards > 0) return this.#discard(text, at);
    if (letter === this.#listEnd) {
      this.#listEnd = '';
      return at;
    }
    if (this.#listEnd === '' && isOpening) {
      this.#listEnd = letter === '[' ? ']' : ')';
      this.#listLine = line;
      return at;
    }
    throw new SyntaxError(`expected the map of an operation, got ${text.slice(at, at + 20)}`);
  }

  /** Leaves out a form without brackets. @returns where it ends, or where its string begins */
  #discard(text: string, at: number): number {
    // The beginning of a set or a regular expression.
    if (/^#[{("]/.test(text.slice(at, at + 2))) return at;
    if (text[at] === '"') {
      this.#inString = true;
      return at;
    }
    const length = lengthOf(ATOM, text, at);
    if (length === 0) throw new SyntaxError(`expected a form after #_, got ${text[at]}`);
    this.#discards -= 1;
    return at + length - 1;
  }

  #updateOpen(): void {
    const unclosed = (bracket: string) =>
      `expected ${bracket} to close the bracket that opens here`;
    if (this.#depth > 0) this.open = { line: this.#mapLine, problem: unclosed('}') };
    else if (this.#discards > 0) {
      this.open = { line: this.#mapLine, problem: 'expected a form after #_' };
    } else if (this.#listEnd !== '') {
      this.open = { line: this.#listLine, problem: unclosed(this.#listEnd) };
    } else this.open = null;
  }
}

function lengthOf(token: RegExp, text: string, at: number): number {
  token.lastIndex = at;
  return token.exec(text)?.[0].length ?? 0;
}
