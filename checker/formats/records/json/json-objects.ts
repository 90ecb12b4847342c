/** The text of a JSON object. */
interface JsonObject {
  readonly text: string;
  /** The line on which the object begins, counted from 1. */
  readonly line: number;
}

/** Matches strings and brackets. Single quotes are for objects printed by Python or JavaScript. */
const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|'[^'\\]*(?:\\.[^'\\]*)*'|[{}[\]]/g;
/** Matches the name of the property that holds the events, such as `"events":`. */
const LIST_NAME = /"(?:events|operations|history)"\s*:\s*$/;
const MAX_NAME_LENGTH = 40;
const MAX_SHOWN_LENGTH = 40;

/**
 * Splits JSON text into the objects of a history. The objects may follow each other, be in a list,
 * or be in a list inside a wrapper object: `{"events":[…]}`. An object may span several lines. This
 * class only tracks brackets and strings, and leaves parsing to `JSON.parse`.
 */
export class JsonObjects {
  /** How many brackets are open. */
  #depth = 0;
  /**
   * The number of brackets around each event: 0 in JSON Lines, 1 in `[…]`, 2 in `{"events":[…]}`.
   * Null between the `]` and the last `}` of `{"events":[…],"seed":7}`.
   */
  #outside: number | null = 0;
  #listLine = 0;
  /** The object being read, if it is not complete yet. */
  #object: JsonObject | null = null;

  /** The first line of the unfinished object or list; null if there is none. */
  get openLine(): number | null {
    return this.#depth === 0 ? null : (this.#object?.line ?? this.#listLine);
  }

  /** Whether the next object is an event, and not part of something that began earlier. */
  get isBetweenObjects(): boolean {
    return this.#object === null && this.#depth === this.#outside;
  }

  /**
   * Adds a line.
   *
   * @returns the objects that end on this line
   * @throws SyntaxError if there is stray text between objects, or if an object is not closed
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

  #readBetween(token: string, before: string, line: number): void {
    this.#expectBlank(before);
    const isOpening = token === '{' || token === '[';
    this.#depth += isOpening ? 1 : -1;
    if (this.#outside === null) {
      if (this.#depth === 0) this.#outside = 0;
    } else if (token === '{') {
      this.#object = { text: '', line };
    } else if (token === '[' && this.#depth === 1) {
      this.#outside = 1;
      this.#listLine = line;
    } else if (token === ']' && this.#depth >= 0) {
      this.#outside = this.#depth === 0 ? 0 : null;
    } else throw new SyntaxError(token);
  }

  /**
   * Handles an opening bracket inside an object. Returns true if the bracket starts a list of
   * events, as in `{"events":[`.
   */
  #opensList(token: string, earlier: string, before: string): boolean {
    this.#depth += 1;
    // The list of events must be a top-level property of the object, so ignore deeper brackets.
    if (this.#outside === null || this.#depth !== this.#outside + 2) return false;
    const last = (earlier.slice(-MAX_NAME_LENGTH) + before.slice(-MAX_NAME_LENGTH)).trimEnd();
    if (token === '{' && !last.endsWith(':')) throw new SyntaxError('an object without its end');
    if (token === '{' || !LIST_NAME.test(last)) return false;
    this.#outside = this.#depth;
    this.#listLine = this.openLine ?? 0;
    this.#object = null;
    return true;
  }

  #expectBlank(text: string): void {
    if (this.#outside === null || /^[\s,]*$/.test(text)) return;
    throw new SyntaxError(text.trim().slice(0, MAX_SHOWN_LENGTH));
  }
}
