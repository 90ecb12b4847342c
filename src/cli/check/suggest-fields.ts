import { type Line, readLines } from '../../../checker/formats/bytes/lines.ts';
import {
  isRegularFile,
  pipedThrough,
  STANDARD_INPUT,
} from '../../../checker/formats/bytes/standard-input.ts';
import { FileFormatError } from '../../../checker/formats/file-format-error.ts';
import { DEPENDS } from '../../../checker/formats/reading/doubts.ts';
import { messageOf } from '../../base/errors.ts';
import type { FileResult } from './check-file.ts';
import type { CheckFilesOptions } from './check-files.ts';
import { type Guess, guessFields } from './guess-fields.ts';
import { HeapError } from './heap.ts';

/** What a suggestion changes in the command line. */
export interface Added {
  readonly fields?: string;
  readonly model?: string;
  readonly file?: readonly string[];
}

/** What the suggestion needs to know of the command. */
export interface Command {
  readonly files: readonly string[];
  readonly options: CheckFilesOptions;
  /** Runs the command again with other options. Errors are thrown, or are results. */
  readonly run: (options: CheckFilesOptions) => Promise<readonly FileResult[]>;
  /** The user's command line with more options. */
  readonly lineWith: (added: Added) => string;
}

/** Why files were refused. */
interface Refused {
  readonly problem: string;
  /** How the file begins, if it cannot be read again. */
  readonly beginning?: string | undefined;
}

/** How the command ends that converts a file. It lacks the user's options. */
const PIPED = 'npx splitbrain check -';
/** Without times, different events may have equal texts. */
const HAS_TIME = /\d{4}-\d\d-\d\d[T ]\d\d:|\b(?:time|timestamp|ts|callAt)["']?\s*[:=]\s*["']?\d/i;
/** In milliseconds: whether the files can be read is known before any search. */
const SHORT = 1_000;

/**
 * Says how to read files whose events have other names or places, or other records between them. The command that
 * it names was tried.
 *
 * @returns null if there is no such way
 */
export async function suggestFields(refused: Refused, command: Command): Promise<string | null> {
  const { files, options } = command;
  if (options.fields !== undefined || (options.format ?? 'log') === 'edn') return null;
  if (refused.problem.includes(DEPENDS)) return null;
  const canRepeat = files.every(isRegularFile);
  const guess = await guessOf(refused, canRepeat ? files : null, options.model);
  if (guess === null) return null;
  const { fields, model, unclear } = guess;
  // Only the model is wrong, and the problem names those that fit.
  if (fields === 'f=f' && model !== null) return null;
  const added: Added = model === null ? { fields } : { fields, model };
  const say = `--fields ${fields}`;
  if (unclear.length > 0) {
    return `to read its events, complete ${say} with ${unclear.join(', and with ')}`;
  }
  if (!canRepeat) {
    const withModel = model === null ? '' : ` --model ${model}`;
    return `its fields seem to have other names or places; add to this command: ${say}${withModel}`;
  }
  const problem = await problemWith(added, command);
  if (problem === null) return `to read its events, run: ${command.lineWith(added)}`;
  const isUsual = fields === 'f=f';
  return isUsual || problem === refused.problem ? null : `with ${say} the problem is: ${problem}`;
}

/** Adds the suggestion to the error of a file that was refused. */
export async function withSuggestion(error: unknown, command: Command): Promise<unknown> {
  if (!(error instanceof FileFormatError) || error instanceof HeapError) return error;
  const { file, line, message, beginning } = error;
  const repeated = await repeatedLineIn(error);
  const problem = repeated === null ? error.problem : `${error.problem}; ${repeated}`;
  if (problem.endsWith(PIPED)) {
    const withOptions = `${problem.slice(0, -PIPED.length)}${command.lineWith({ file: ['-'] })}`;
    return new FileFormatError(file, line, withOptions, { cause: error });
  }
  const suggestion = await suggestFields({ problem: message, beginning }, command);
  if (suggestion === null) return error;
  return new FileFormatError(file, line, `${problem}; ${suggestion}`, { cause: error });
}

/** Says how to read a log in which lines are repeated, if this is why events do not fit together. */
async function repeatedLineIn({ file, line, problem }: FileFormatError): Promise<string | null> {
  const isAboutOrder = line !== null && problem.startsWith('event ') && file !== STANDARD_INPUT;
  const first = isAboutOrder ? await firstEqualLine(file, line) : null;
  if (first === null) return null;
  const command = pipedThrough("awk '!seen[$0]++'", file);
  return `the line is the same as line ${first}; to leave out repeated lines, run: ${command}`;
}

/**
 * Finds the first line with the text of another one, as in logs that were delivered twice.
 *
 * @param number the other line, from 1
 * @returns null if there is none before it
 */
async function firstEqualLine(file: string, number: number): Promise<number | null> {
  const line = await findLine(file, (one) => one.number === number);
  if (line === null || !HAS_TIME.test(line.text)) return null;
  const first = await findLine(file, ({ text }) => text === line.text);
  return first === null || first.number === number ? null : first.number;
}

async function findLine(file: string, isIt: (line: Line) => boolean): Promise<Line | null> {
  for await (const line of readLines(file)) if (isIt(line)) return line;
  return null;
}

async function guessOf(
  { beginning }: Refused,
  files: readonly string[] | null,
  model: string | undefined,
): Promise<Guess | null> {
  try {
    if (files !== null) return await guessFields(files, model);
    return beginning === undefined ? null : await guessFields(beginning, model);
  } catch (cause) {
    // The files are not even text, or malformed. The first error says so.
    if (cause instanceof FileFormatError || cause instanceof SyntaxError) return null;
    throw cause;
  }
}

/** Why the files are refused with other options; null if they are not. */
async function problemWith(added: Added, { options, run }: Command): Promise<string | null> {
  try {
    const results = await run({ ...options, ...added, timeLimitMs: SHORT });
    const refused = results.find((one) => 'problem' in one);
    return refused !== undefined && 'problem' in refused ? refused.problem : null;
  } catch (error) {
    return messageOf(error);
  }
}
