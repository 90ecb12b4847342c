/** Lines are messages, so a longer one is a mistake. */
const MAX_LENGTH = 64 * 1024 * 1024;

/** Joins the parts of a stream, and splits them into lines. */
export class LineSplitter {
  readonly #onLine: (line: string) => void;
  /** The parts of the last line, which has no end yet. */
  #parts: Uint8Array[] = [];
  #length = 0;

  constructor(onLine: (line: string) => void) {
    this.#onLine = onLine;
  }

  /** @throws RangeError if a line is far too long. That line is dropped. */
  push(bytes: Uint8Array): void {
    let from = 0;
    for (;;) {
      const end = bytes.indexOf(10, from);
      if (end < 0) break;
      this.#parts.push(bytes.subarray(from, end));
      this.end();
      from = end + 1;
    }
    if (from === bytes.length) return;
    this.#parts.push(bytes.slice(from));
    this.#length += bytes.length - from;
    if (this.#length <= MAX_LENGTH) return;
    this.#parts = [];
    this.#length = 0;
    throw new RangeError('a line of more than 64 MiB, which is the limit');
  }

  /** The stream is over: what has no line end is a line, too. */
  end(): void {
    const parts = this.#parts;
    if (parts.length === 0) return;
    this.#parts = [];
    this.#length = 0;
    const line = Buffer.concat(parts).toString().replace(/\r$/, '');
    if (line !== '') this.#onLine(line);
  }
}
