import { HistoryError } from '../history/history-error.ts';

/** A history file cannot be read. The message says where, what was expected, and what was found. */
export class FileFormatError extends Error {
  override readonly name = 'FileFormatError';
  readonly file: string;
  /** From 1; null if the problem concerns the whole file. */
  readonly line: number | null;
  /** The message without the place. */
  readonly problem: string;
  /** How the file begins, if it was read so far. */
  beginning?: string;

  constructor(file: string, line: number | null, problem: string, options?: ErrorOptions) {
    super(`${file}${line === null ? '' : `:${line}`}: ${problem}`, options);
    this.file = file;
    this.line = line;
    this.problem = problem;
  }
}

/** Where an event begins. */
export interface Place {
  readonly file: string;
  /** From 1. */
  readonly line: number;
}

/**
 * Adds the file and the line to errors about the history.
 *
 * @param placeOf the place of an event of the history. Events count from 0.
 * @throws FileFormatError instead of a HistoryError
 */
export async function locateErrors<T>(
  placeOf: (event: number) => Place,
  work: () => T | Promise<T>,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    const { file, line } = placeOf(error.line - 1);
    const event = error.index === null ? '' : `event ${error.index}: `;
    throw new FileFormatError(file, line, `${event}${error.problem}`);
  }
}
