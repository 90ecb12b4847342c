import { type Line, readLines } from '../../../checker/formats/bytes/lines.ts';
import {
  formatConverter,
  isRegularFile,
  STANDARD_INPUT,
} from '../../../checker/formats/bytes/standard-input.ts';
import {
  createConversionError,
  extendError,
  FileFormatError,
  hasKind,
} from '../../../checker/formats/file-format-error.ts';
import { expandPath } from '../../../checker/formats/files/find-history.ts';
import { previewFile } from '../../../checker/formats/files/join-logs.ts';
import type { CheckSettings } from '../../../checker/formats/files/options.ts';
import type { Failure } from '../../../checker/formats/files/result.ts';
import { isJepsenFormat } from '../../../checker/formats/records/format.ts';
import { isList } from '../../../checker/history/json.ts';
import { messageOf } from '../../base/errors.ts';
import { checkFiles } from './check-files.ts';
import { type Guess, guessFields } from './guess-fields.ts';

/** The arguments that a suggestion changes. */
interface ChangedArguments {
  readonly fields?: string;
  readonly model?: string;
  readonly file?: readonly string[];
}

/** The command that the user ran. */
export interface Invocation {
  readonly paths: readonly string[];
  readonly settings: CheckSettings;
  /** Returns the user's command line with some arguments changed. */
  readonly formatCommand: (changes: ChangedArguments) => string;
}

/** Matches a line with a time. Without times, two different events may have identical lines. */
const HAS_TIME = /\d{4}-\d\d-\d\d[T ]\d\d:|\b(?:time|timestamp|ts|callAt)["']?\s*[:=]\s*["']?\d/i;
/**
 * A suggestion is tried only to see whether the files can be read, so the search gets little time.
 */
const TRIAL_TIME_LIMIT_MS = 1_000;
/** Operations that give a test away, its usual model, and others. `sum` is a read of a number. */
const JEPSEN_MODELS: readonly (readonly [operations: string[], model: string, others?: string])[] =
  [
    [['send'], 'kafka'],
    [['poll'], 'kafka'],
    [['transfer'], 'bank', 'bank-negative-balances'],
    [['enqueue'], 'total-queue', 'unordered-queue or fifo-queue'],
    [['add', 'sum'], 'counter', 'g-counter or pn-counter'],
    [['add'], 'set-full', 'g-set or set'],
    [['acquire'], 'knossos-mutex', 'lock, reentrant-lock or fenced-lock'],
    [['broadcast'], 'broadcast'],
    [['generate'], 'unique-ids'],
    [['echo'], 'echo'],
  ];

/**
 * Suggests a `--fields` flag for refused files whose events have unusual field names or paths. A
 * complete command is suggested only after it has been tried.
 *
 * @param beginning the first lines of the input, for a pipe that cannot be read again
 * @returns null if there is nothing to suggest
 */
export async function suggestFields(
  failure: Failure,
  invocation: Invocation,
  beginning?: string,
): Promise<string | null> {
  const { paths, settings } = invocation;
  const withModel = await suggestJepsenModel(failure, invocation);
  if (withModel !== null) return withModel;
  if (settings.fields !== undefined || settings.format === 'edn') return null;
  // The message about an ambiguous file already names the flags to pass.
  if (hasKind(failure.error, 'ambiguous')) return null;
  const files = paths.flatMap(expandPath);
  const canReadAgain = files.every(isRegularFile);
  const guess = await tryToGuess(canReadAgain ? files : beginning, settings.model);
  if (guess === null) return null;
  const { fields, model, unclear } = guess;
  const hasUsualFields = fields === 'f=f';
  // If only the model is wrong, the message already lists the models that fit.
  if (hasUsualFields && model !== null) return null;
  const flag = `--fields ${fields}`;
  if (unclear.length > 0) {
    return `to read its events, complete ${flag} with ${unclear.join(', and with ')}`;
  }
  if (!canReadAgain) {
    const modelFlag = model === null ? '' : ` --model ${model}`;
    return `its fields seem to have other names or places; add to this command: ${flag}${modelFlag}`;
  }
  const changes = model === null ? { fields } : { fields, model };
  const problem = await findProblem(paths, { ...settings, ...changes });
  if (problem === null) return `to read its events, run: ${invocation.formatCommand(changes)}`;
  const isNews = !hasUsualFields && problem !== failure.problem;
  return isNews ? `with ${flag} the problem is: ${problem}` : null;
}

/** Suggests the model that Jepsen uses for the operations of a file, if the user named none. */
async function suggestJepsenModel({ error }: Failure, { settings, formatCommand }: Invocation) {
  if (!(error instanceof FileFormatError && hasKind(error, 'invalid event'))) return null;
  if ((settings.model ?? settings.consistency) !== undefined || !isRegularFile(error.file))
    return null;
  const { events, format } = await previewFile(error.file, settings);
  if (format === null || !isJepsenFormat(format)) return null;
  const names = events.flatMap(({ process, f, value }) => {
    if (process === 'nemesis') return [];
    if (f === 'read' && typeof value === 'number') return ['sum'];
    return f === 'txn' && isList(value) && isList(value[0]) ? [String(value[0][0]).slice(1)] : [f];
  });
  const [, model, others] =
    JEPSEN_MODELS.find(([all]) => all.every((f) => names.includes(f))) ?? [];
  // The model may have come from the folder of the test.
  if (model === undefined || error.problem.includes(`(model ${model})`)) return null;
  return `for Jepsen's rules, run: ${formatCommand({ model })}${others ? ` (other tests need ${others})` : ''}`;
}

/** Returns the error of a single refused file, extended with a command that may read the file. */
export async function addSuggestion(failure: Failure, invocation: Invocation): Promise<unknown> {
  const { error } = failure;
  if (!(error instanceof FileFormatError) || hasKind(error, 'out of memory')) return error;
  const { facts } = error;
  const conversion = facts.kind === 'needs conversion' ? facts : await suggestDeduplication(error);
  if (conversion !== null) {
    return createConversionError(error, conversion, invocation.formatCommand({ file: ['-'] }));
  }
  const suggestion = await suggestFields(failure, invocation, error.beginning);
  return suggestion === null ? error : extendError(error, `; ${suggestion}`);
}

/** Detects that the refused event repeats an earlier line, as in a log that was delivered twice. */
async function suggestDeduplication({ file, line, problem, facts }: FileFormatError) {
  if (facts.kind !== 'invalid event' || file === STANDARD_INPUT) return null;
  const refused = await findLine(file, ({ number }) => number === line);
  if (refused === null || !HAS_TIME.test(refused.text)) return null;
  const first = await findLine(file, ({ text }) => text === refused.text);
  if (first === null || first.number === line) return null;
  return {
    advice: `${problem}; the line is the same as line ${first.number}; to leave out repeated lines, run`,
    converter: formatConverter("awk '!seen[$0]++'", file),
  };
}

async function findLine(file: string, matches: (line: Line) => boolean): Promise<Line | null> {
  for await (const line of readLines(file)) if (matches(line)) return line;
  return null;
}

async function tryToGuess(
  source: readonly string[] | string | undefined,
  model: string | undefined,
): Promise<Guess | null> {
  try {
    return source === undefined ? null : await guessFields(source, model);
  } catch (error) {
    // The files are binary or malformed, which the original error already says.
    if (error instanceof FileFormatError || error instanceof SyntaxError) return null;
    throw error;
  }
}

/** Checks the files with these settings. Returns why they are refused, or null if they are not. */
async function findProblem(paths: readonly string[], settings: CheckSettings) {
  try {
    const files = await checkFiles(paths, { ...settings, timeLimitMs: TRIAL_TIME_LIMIT_MS });
    for (const { result } of files) if ('problem' in result) return result.problem;
    return null;
  } catch (error) {
    return messageOf(error);
  }
}
