import { HistoryError } from '../core/history/history-error.ts';
import type { CheckVerdict } from '../result.ts';
import type { Reading } from './reading/reading.ts';

/** The command that checks a file, as it is shown in error messages. */
export const CHECK_COMMAND = 'npx splitbrain check';

/** One of the readings between which the user must choose. @internal */
export interface PossibleReading {
  /** What sets it apart from the others: `id is the key`. */
  readonly claim: string;
  readonly reading: Reading;
  readonly verdict: CheckVerdict;
  /** Whether it explains more answers than all others, and drops none to do so. */
  readonly isLikelier: boolean;
  /** Set if the readings differ in whether these files are one history. */
  readonly grouping?: { readonly files: readonly string[]; readonly merge: boolean };
}

/** Why a file was refused. Code must look at these facts, never at the message. @internal */
type ErrorFacts =
  /** The file breaks the rules of its format. */
  | { readonly kind: 'malformed' }
  /** The file is a text whose events are only examples. */
  | { readonly kind: 'document' }
  /** An event contradicts earlier events, or does not fit the model. */
  | { readonly kind: 'invalid event' }
  /** The answers suggest that the operations mean something else than in the model. */
  | { readonly kind: 'other model' }
  /** A completion has no call, as at the beginning of an excerpt. */
  | { readonly kind: 'no call' }
  /** A value is nested too deeply, or a row is too long. */
  | { readonly kind: 'over limit' }
  /** A compressed file ends too early. Everything before the cut has been read. */
  | { readonly kind: 'cut off' }
  /** The checksum of a compressed file is wrong, so the data read so far may be wrong too. */
  | { readonly kind: 'corrupted' }
  /** The events are not in time order, which a streaming check requires. */
  | { readonly kind: 'unsorted' }
  /** The verdict depends on the reading, such as whether the field `id` is the key. */
  | { readonly kind: 'ambiguous'; readonly readings: readonly PossibleReading[] }
  /** A stream needs another reading, and cannot be read again. */
  | { readonly kind: 'misread'; readonly reading: Reading }
  /** Reading the file would exhaust the heap. */
  | { readonly kind: 'out of memory' }
  /** Another program must convert the file first. `converter` is its shell command. */
  | { readonly kind: 'needs conversion'; readonly advice: string; readonly converter: string };

/** A history file cannot be read. The message says where, what was expected, and what was found. */
export class FileFormatError extends Error {
  override readonly name = 'FileFormatError';
  readonly file: string;
  /** The 1-based line number, or null if the problem concerns the whole file. */
  readonly line: number | null;
  /** The message without the file and line. */
  readonly problem: string;
  readonly facts: ErrorFacts;
  /** The first lines of the file, if any were read. */
  beginning?: string;

  constructor(
    file: string,
    line: number | null,
    problem: string,
    options?: ErrorOptions & { readonly facts?: ErrorFacts },
  ) {
    super(`${file}${line === null ? '' : `:${line}`}: ${problem}`, options);
    this.file = file;
    this.line = line;
    this.problem = problem;
    this.facts = options?.facts ?? { kind: 'malformed' };
  }
}

/** Thrown by a parser if its input is nested too deeply or is too long. */
export class LimitError extends SyntaxError {}

/** Whether `error` is a FileFormatError of this kind. */
export function hasKind(error: unknown, kind: ErrorFacts['kind']): boolean {
  return error instanceof FileFormatError && error.facts.kind === kind;
}

/** Returns a copy of the error with more text at the end of its message. */
export function extendError(error: FileFormatError, text: string): FileFormatError {
  const { file, line, problem, facts } = error;
  return new FileFormatError(file, line, `${problem}${text}`, { cause: error, facts });
}

/**
 * Creates an error whose message ends with a shell pipeline that converts and checks the file.
 *
 * @param checkCommand the last command of the pipeline
 */
export function createConversionError(
  { file, line }: Pick<FileFormatError, 'file' | 'line'>,
  { advice, converter }: { readonly advice: string; readonly converter: string },
  checkCommand: string = `${CHECK_COMMAND} -`,
): FileFormatError {
  const facts = { kind: 'needs conversion', advice, converter } as const;
  return new FileFormatError(file, line, `${advice}: ${converter} | ${checkCommand}`, { facts });
}

/** Adds the file and line to a parser's error. */
export function locateSyntaxError(error: SyntaxError, file: string, line: number): FileFormatError {
  const kind = error instanceof LimitError ? 'over limit' : 'malformed';
  return new FileFormatError(file, line, error.message, { facts: { kind } });
}

/** The file and line where an event begins. */
export interface FileLocation {
  readonly file: string;
  /** The 1-based line number. */
  readonly line: number;
}

/**
 * Runs `work`, and adds the file and line to any HistoryError that it throws.
 *
 * @param locate finds an event by its position in the history, counted from 0
 * @throws FileFormatError instead of a HistoryError
 */
export async function locateErrors<T>(
  locate: (event: number) => FileLocation,
  work: () => T | Promise<T>,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    const { file, line } = locate(error.line - 1);
    if (error.index === null) throw new FileFormatError(file, line, error.problem);
    const problem = `event ${error.index}: ${error.problem}`;
    throw new FileFormatError(file, line, problem, { facts: { kind: 'invalid event' } });
  }
}
