import type { Value } from './command.ts';
import type { Session } from './sessions.ts';

/**
 * A snapshot of the store consists of lines of JSON: a header, then every key with its value, then
 * every session (§7, §8). Without the sessions, a repeated command would be applied again.
 */
export type SnapshotLine =
  | {
      readonly format: 3;
      readonly stateHash: string;
      /** The replicated time, in ms since 1970. */
      readonly timeMs: number;
    }
  | { readonly key: string; readonly value: Value }
  | ({ readonly session: number } & Session);

/** A snapshot is invalid, incomplete or damaged. */
export class SnapshotError extends Error {
  override readonly name = 'SnapshotError';
}

/** The state of a store at one moment, which is read in slices while the store continues. */
export class Capture {
  readonly #lines: Iterator<SnapshotLine>;
  readonly #release: () => void;
  #isOpen = true;

  /** @param release tells the store that the captured state is no longer needed */
  constructor(lines: Iterator<SnapshotLine>, release: () => void) {
    this.#lines = lines;
    this.#release = release;
  }

  /** The next lines, at most `count`. Null after the last line; the capture is then released. */
  next(count: number): string[] | null {
    if (!this.#isOpen) return null;
    const lines: string[] = [];
    while (lines.length < count) {
      const { done, value } = this.#lines.next();
      if (done) break;
      lines.push(JSON.stringify(value));
    }
    if (lines.length > 0) return lines;
    this.release();
    return null;
  }

  /** Releases the capture, even if it was not read to the end. May be called twice. */
  release(): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#release();
  }
}

/**
 * Parses one line of a snapshot.
 *
 * @param number the line number, from 1, for errors
 * @throws SnapshotError if this is not a line of a snapshot
 */
export function parseSnapshotLine(text: string, number: number): SnapshotLine {
  let line: unknown;
  try {
    line = JSON.parse(text);
  } catch {
    throw new SnapshotError(`line ${number} of the snapshot is not JSON`);
  }
  if (typeof line === 'object' && line !== null) {
    const isHeader = 'format' in line && line.format === 3;
    const isContent = 'key' in line || 'session' in line;
    if (number === 1 ? isHeader : isContent) return line as SnapshotLine;
  }
  throw new SnapshotError(`line ${number} of the snapshot does not have format 3`);
}
