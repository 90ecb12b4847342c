import { type KvRules, KvStore, type Restoration } from '../../kv/index.ts';
import type { Configuration } from '../../raft/index.ts';

/**
 * The text of a snapshot is lines of JSON: this label, then the lines of the store, including
 * sessions (src/store/kv/snapshot.ts). It is split into parts, both in messages and in the file.
 */
export interface SnapshotLabel {
  readonly format: 1;
  /** The snapshot holds the state after this entry. */
  readonly index: number;
  readonly term: number;
  /** The configuration at that index (§7). */
  readonly configuration: Configuration;
}

/**
 * Maximum length of a part. Small compared to a network frame, and written in far less than a
 * millisecond.
 */
export const PART_LENGTH: number = 64 * 1024;

/** The text of a snapshot is invalid or contradicts itself. */
class SnapshotTextError extends Error {
  override readonly name = 'SnapshotTextError';
}

export function formatLabel(label: SnapshotLabel): string {
  return JSON.stringify(label);
}

/**
 * Parses the first line of a snapshot, which says what it includes.
 *
 * @throws SnapshotTextError if the line is not a label, or has another index or term
 */
export function parseLabel(line: string, index: number, term?: number): SnapshotLabel {
  const label = parse(line);
  if (label === null) throw new SnapshotTextError('the snapshot does not start with a label');
  const isOfTerm = term === undefined || label.term === term;
  if (label.index === index && isOfTerm) return label;
  const actual = `entry ${label.index} of term ${label.term}`;
  throw new SnapshotTextError(`the snapshot of entry ${index} has a label for ${actual}`);
}

function parse(line: string): SnapshotLabel | null {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch {
    return null;
  }
  const isLabel =
    typeof value === 'object' &&
    value !== null &&
    'format' in value &&
    value.format === 1 &&
    'index' in value &&
    typeof value.index === 'number' &&
    'term' in value &&
    typeof value.term === 'number' &&
    'configuration' in value &&
    isConfiguration(value.configuration);
  return isLabel ? (value as SnapshotLabel) : null;
}

function isConfiguration(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const lists = ['voters', 'outgoing', 'learners'] as const satisfies (keyof Configuration)[];
  const fields = value as Readonly<Record<string, unknown>>;
  return lists.every((name) => Array.isArray(fields[name]));
}

/** Splits text into parts of equal length. Never splits a surrogate pair. */
export class PartSplitter {
  readonly #length: number;
  #rest = '';

  /** @param length of each part but the last; at least 2 */
  constructor(length: number) {
    this.#length = length;
  }

  /** Adds text. @returns the parts that are complete now */
  add(piece: string): string[] {
    this.#rest += piece;
    const parts: string[] = [];
    while (this.#rest.length > this.#length) {
      const isPair = isHighSurrogate(this.#rest.charCodeAt(this.#length - 1));
      const end = isPair ? this.#length - 1 : this.#length;
      parts.push(this.#rest.slice(0, end));
      this.#rest = this.#rest.slice(end);
    }
    return parts;
  }

  /** The last part. */
  end(): string {
    return this.#rest;
  }
}

function isHighSurrogate(code: number): boolean {
  return code >= 0xd800 && code <= 0xdbff;
}

/** Restores the lines of a text that arrives in parts. */
export class LineReader {
  #rest = '';

  /** Adds a part. @returns the lines that it completes */
  add(part: string): string[] {
    // Searching a long line again with each part would take quadratic time.
    if (!part.includes('\n')) {
      this.#rest += part;
      return [];
    }
    const lines = (this.#rest + part).split('\n');
    this.#rest = lines.pop() ?? '';
    return lines;
  }

  /** Text after the last line break; empty if the text is complete. */
  get rest(): string {
    return this.#rest;
  }
}

/** Parses the parts of a snapshot as they arrive, and rebuilds its store. */
export class SnapshotParser {
  readonly #index: number;
  readonly #lines = new LineReader();
  readonly #store: Restoration;
  #label: SnapshotLabel | null = null;

  /** @param index the expected index in the label */
  constructor(index: number, rules?: KvRules) {
    this.#index = index;
    this.#store = KvStore.restoration(rules);
  }

  /** @throws SnapshotTextError or SnapshotError if the part is invalid */
  add(part: string): void {
    for (const line of this.#lines.add(part)) {
      if (this.#label === null) this.#label = parseLabel(line, this.#index);
      else this.#store.add(line);
    }
  }

  /**
   * @throws SnapshotTextError or SnapshotError if the snapshot is incomplete or does not match its
   *   label
   */
  finish(): { readonly label: SnapshotLabel; readonly store: KvStore } {
    const label = this.#label;
    if (label === null || this.#lines.rest !== '') {
      throw new SnapshotTextError(`the snapshot of entry ${this.#index} is incomplete`);
    }
    return { label, store: this.#store.finish() };
  }
}
