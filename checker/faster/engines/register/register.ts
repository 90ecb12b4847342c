import { INITIAL_VALUE, NONE, OK, type RegisterColumns } from './columns.ts';

import type { NeverWritten } from './conflict.ts';

/** The history of one register, in which every value that was read has one writer. */
export interface Register {
  readonly columns: RegisterColumns;
  readonly writers: Writers;
  readonly required: RequiredOperations;
}

/**
 * Records which operation wrote which "version". A version is a number that identifies one write,
 * even if several writes have the same value. For example, if the value "a" has id 3, the first
 * write("a") has version 3, and a second write("a") gets a fresh number. A write of the initial
 * value always gets a fresh number.
 */
export interface Writers {
  /**
   * For each version (the id of a write), the operation that wrote it. It is NONE for the initial
   * value, and for a value that was read but never written.
   */
  readonly writerByVersion: Int32Array;
  /** For each operation, the version that it wrote, or NONE. A version identifies one write. */
  readonly versionWritten: Int32Array;
  /** For each value, 1 if it has several writes. The initial value counts as already written. */
  readonly isRepeated: Uint8Array;
}

/** The operations that certainly took effect. */
interface RequiredOperations {
  /** For each operation, 1 if every linearization contains it. */
  readonly isRequired: Uint8Array;
  /** For each info write or cas that certainly took effect, an operation that read its value. */
  readonly provenBy: ReadonlyMap<number, number>;
  /** A violation in which an operation read a value that nothing wrote; null if there is none. */
  readonly problem: NeverWritten | null;
}

/** Finds the operation that writes each version of the register. */
export function findWriters({ valueWritten, valueCount }: RegisterColumns): Writers {
  const isRepeated = new Uint8Array(valueCount);
  const versions = valueCount + countRepeats(valueWritten, valueCount);
  const writerByVersion = new Int32Array(versions).fill(NONE);
  const versionWritten = valueWritten.slice();
  let next = valueCount;
  for (let at = 0; at < valueWritten.length; at++) {
    const value = valueWritten[at] as number;
    if (value === NONE) continue;
    if (value !== INITIAL_VALUE && writerByVersion[value] === NONE) {
      writerByVersion[value] = at;
      continue;
    }
    isRepeated[value] = 1;
    writerByVersion[next] = at;
    versionWritten[at] = next;
    next += 1;
  }
  return { isRepeated, writerByVersion, versionWritten };
}

function countRepeats(valueWritten: Int32Array, valueCount: number): number {
  const isKnown = new Uint8Array(valueCount);
  isKnown[INITIAL_VALUE] = 1;
  let repeats = 0;
  for (let at = 0; at < valueWritten.length; at++) {
    const value = valueWritten[at] as number;
    if (value === NONE) continue;
    if (isKnown[value] === 1) repeats += 1;
    isKnown[value] = 1;
  }
  return repeats;
}

/**
 * Finds the required operations, which are those that certainly took effect. Every `ok` operation
 * is required. An info write is required if a required operation read its value. All other
 * info writes can be omitted from a linearization.
 *
 * @returns null if a value that was read has several writers
 */
export function findRequired(
  columns: RegisterColumns,
  writers: Writers,
): RequiredOperations | null {
  const { answers, valueRead, valueCount } = columns;
  const isRequired = new Uint8Array(answers.length);
  const provenBy = new Map<number, number>();
  const isRead = new Uint8Array(valueCount);
  for (let at = 0; at < answers.length; at++) {
    if (answers[at] !== OK) continue;
    isRequired[at] = 1;
    // The write that this operation saw must have taken effect. Follow info cas operations
    // further back: a read of 2 proves an info cas(1, 2), which proves an info write(1).
    for (let reader = at; reader !== NONE; ) {
      const value = valueRead[reader] as number;
      if (value === NONE || isRead[value] === 1) break;
      isRead[value] = 1;
      if (writers.isRepeated[value] === 1) return null;
      if (value === INITIAL_VALUE) break;
      const writer = writers.writerByVersion[value] as number;
      if (writer === NONE) {
        return { isRequired, provenBy, problem: { kind: 'never written', reader } };
      }
      if (answers[writer] === OK) break;
      isRequired[writer] = 1;
      provenBy.set(writer, reader);
      reader = writer;
    }
  }
  return { isRequired, provenBy, problem: null };
}
