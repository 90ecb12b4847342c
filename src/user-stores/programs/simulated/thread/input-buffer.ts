import { surelyFits } from './shared-memory.ts';

/** Standard input that has arrived, in parts of any size. */
export class InputBuffer {
  #parts: Buffer[] = [];
  #length = 0;

  get length(): number {
    return this.#length;
  }

  add(bytes: Buffer): void {
    if (bytes.length === 0) return;
    this.#parts.push(bytes);
    this.#length += bytes.length;
  }

  /** Removes and returns as much as there is, up to `maxLength`. */
  take(maxLength: number): Buffer {
    if (this.#parts.length === 1 && this.#length <= maxLength) {
      this.#length = 0;
      return this.#parts.pop() as Buffer;
    }
    const bytes = Buffer.allocUnsafe(Math.min(this.#length, maxLength));
    this.read(bytes);
    return bytes;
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

/** Standard input that the simulator has not given to the program's thread yet. */
export class PendingInput {
  /** What did not fit into the last instruction. It comes before `#text`. */
  readonly #rest = new InputBuffer();
  #text = '';

  get isEmpty(): boolean {
    return this.#text === '' && this.#rest.length === 0;
  }

  add(text: string): void {
    this.#text += text;
  }

  /** Fills `target` as far as possible, in UTF-8, and returns how much that was. */
  moveTo(target: Buffer): number {
    if (this.isEmpty) return 0;
    const text = this.#text;
    this.#text = '';
    if (this.#rest.length === 0 && surelyFits(text, target.length)) return target.write(text);
    this.#rest.add(Buffer.from(text));
    return this.#rest.read(target);
  }
}
