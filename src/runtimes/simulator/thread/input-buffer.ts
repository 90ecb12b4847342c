/** Standard input that has arrived, in parts of any size. */
export class InputBuffer {
  #parts: Uint8Array[] = [];
  #length = 0;

  get length(): number {
    return this.#length;
  }

  add(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    this.#parts.push(bytes);
    this.#length += bytes.length;
  }

  /** Fills `target` as far as possible, and returns how much that was. */
  read(target: Uint8Array): number {
    let done = 0;
    let used = 0;
    for (const part of this.#parts) {
      if (done === target.length) break;
      const taken = part.subarray(0, target.length - done);
      target.set(taken, done);
      done += taken.length;
      if (taken.length < part.length) {
        this.#parts[used] = part.subarray(taken.length);
        break;
      }
      used += 1;
    }
    this.#parts.splice(0, used);
    this.#length -= done;
    return done;
  }
}
