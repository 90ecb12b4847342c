import { closeSync, openSync, writeSync } from 'node:fs';
import { UsageError } from '../../base/errors.ts';
import { readLines } from '../../base/read-lines.ts';
import { unwritable } from './folder.ts';

/** A file of JSON lines that is written while a run goes on. */
export class JsonLines {
  readonly #name: string;
  readonly #file: number;

  /** @throws HarnessError if the file cannot be written. `write` throws it too. */
  constructor(file: string) {
    this.#name = file;
    this.#file = this.#try(() => openSync(file, 'w'));
  }

  /**
   * Hands a line to the operating system. If the disk is nearly full, this can take several writes.
   */
  write(value: unknown): void {
    const bytes = Buffer.from(`${JSON.stringify(value)}\n`);
    for (let written = 0; written < bytes.length; ) {
      written += this.#try(() => writeSync(this.#file, bytes, written));
    }
  }

  close(): void {
    closeSync(this.#file);
  }

  #try<T>(action: () => T): T {
    try {
      return action();
    } catch (error) {
      throw unwritable(this.#name, error);
    }
  }
}

/**
 * Reads a file that `JsonLines` wrote, if it exists. Drops an incomplete last line, which a killed
 * process may leave.
 *
 * @throws UsageError if another line is not JSON
 */
export function readJsonLines(file: string): unknown[] {
  return Array.from(readLines(file), (line, i) => {
    try {
      return JSON.parse(line) as unknown;
    } catch {
      throw new UsageError(
        `${file}:${i + 1}: not valid JSON. To continue without this line, remove it.`,
      );
    }
  });
}
