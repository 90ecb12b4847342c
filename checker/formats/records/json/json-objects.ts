/** The text of a JSON object. */
export interface JsonObject {
  readonly text: string;
  /** The line on which it begins, from 1. */
  readonly line: number;
}

/** Strings and brackets. Other languages than JSON also print strings with single quotes. */
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|'[^'\\]*(?:\\.[^'\\]*)*'|[{}[\]]/g;
/** The member that holds the list, if an object is around it. */
const LIST_NAME = /"(?:events|operations|history)"\s*:\s*$/;
const LONGEST_NAME = 40;
const MAX_SHOWN = 40;

/**
 * Finds the objects of a history in JSON of any layout: one after another or in a list, each on one
 * line or on several. The list may be a member of an object around it. This looks only at brackets
 * and strings, and leaves the rest to `JSON.parse`.
 */
export class JsonObjects {
  /** How many brackets are open. */
  #depth = 0;
  /** How many brackets are open around each object; null after the list in an object. */
  #outside: number | null = 0;
  #listLine = 0;
  /** The object that is not complete yet. */
  #object: JsonObject | null = null;

  /** The line on which the object or list begins that is not complete yet; null if there is none. */
  get openLine(): number | null {
    return this.#depth === 0 ? null : (this.#object?.line ?? this.#listLine);
  }

  /**
   * Adds a line.
   *
   * @returns the objects that end on it
   * @throws SyntaxError if there is something else between objects, or if an object lacks its end
   */
  add(text: string, line: number): JsonObject[] {
    const complete: JsonObject[] = [];
    let from = 0;
    TOKENS.lastIndex = 0;
    while (TOKENS.test(text)) {
      const end = TOKENS.lastIndex;
      const token = text.charAt(end - 1);
      if (token === '"' || token === "'") continue;
      const before = text.slice(from, end - 1);
      if (this.#object === null) {
        this.#readBetween(token, before, line);
        from = this.#object === null ? end : end - 1;
      } else if (token === '{' || token === '[') {
        if (this.#opensList(token, this.#object.text, before)) from = end;
      } else {
        this.#depth -= 1;
        if (this.#depth !== this.#outside) continue;
        const { text: earlier, line: begin } = this.#object;
        complete.push({ text: earlier + before + token, line: begin });
        this.#object = null;
        from = end;
      }
    }
    const rest = text.slice(from);
    if (this.#object === null) this.#expectBlank(rest);
    else this.#object = { text: `${this.#object.text}${rest}\n`, line: this.#object.line };
    return complete;
  }

  /** Reads a bracket between objects. */
  #readBetween(token: string, before: string, line: number): void {
    this.#expectBlank(before);
    const isOpening = token === '{' || token === '[';
    this.#depth += isOpening ? 1 : -1;
    if (this.#outside === null) {
      if (this.#depth === 0) this.#outside = 0;
    } else if (token === '{') {
      this.#object = { text: '', line };
    } else if (token === '[' && this.#depth === 1) {
      [this.#outside, this.#listLine] = [1, line];
    } else if (token === ']' && this.#depth >= 0) {
      this.#outside = this.#depth === 0 ? 0 : null;
    } else throw new SyntaxError(token);
  }

  /** Reads an opening bracket in an object. @returns whether it opens the list of the objects */
  #opensList(token: string, earlier: string, before: string): boolean {
    this.#depth += 1;
    // Deeper brackets belong to a value.
    if (this.#outside === null || this.#depth !== this.#outside + 2) return false;
    const last = (earlier.slice(-LONGEST_NAME) + before.slice(-LONGEST_NAME)).trimEnd();
    if (token === '{' && !last.endsWith(':')) throw new SyntaxError('an object without its end');
    if (token === '{' || !LIST_NAME.test(last)) return false;
    [this.#outside, this.#listLine, this.#object] = [this.#depth, this.openLine ?? 0, null];
    return true;
  }

  /** @throws SyntaxError if there is more than commas and space between objects */
  #expectBlank(text: string): void {
    if (this.#outside === null || /^[\s,]*$/.test(text)) return;
    throw new SyntaxError(text.trim().slice(0, MAX_SHOWN));
  }
}
