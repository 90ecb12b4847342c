import { ArgumentError } from '../../../../checker/criteria.ts';
import { type Line, readLines } from '../../../../checker/formats/bytes/lines.ts';
import {
  appendArgument,
  formatConverter,
  isRegularFile,
  STANDARD_INPUT,
} from '../../../../checker/formats/bytes/standard-input.ts';
import {
  createConversionError,
  FileFormatError,
  hasKind,
} from '../../../../checker/formats/file-format-error.ts';
import { expandPath } from '../../../../checker/formats/files/find-history.ts';
import { previewFile } from '../../../../checker/formats/files/join-logs.ts';
import type { CheckSettings } from '../../../../checker/formats/files/options.ts';
import type { Failure } from '../../../../checker/formats/files/result.ts';
import { type Guess, guessFields } from '../../../../checker/formats/layout/guess-fields.ts';
import { readSample } from '../../../../checker/formats/layout/sample.ts';
import { isJepsenFormat } from '../../../../checker/formats/records/format.ts';
import { isList } from '../../../../checker/history/json.ts';
import { messageOf, UsageError } from '../../../base/errors.ts';
import { checkFiles } from '../check-files.ts';

/** The arguments that a suggestion changes. */
interface ChangedArguments {
  readonly fields?: string;
  readonly model?: string;
  readonly file?: readonly string[];
  readonly 'allow-truncated'?: boolean;
  readonly stream?: boolean;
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
/** How many doubts about one guess are settled by taking the likelier reading. */
const MAX_ASSUMPTIONS = 6;
const MAX_GUESSES = 6;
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
 * Finds the best command for refused files: one that names their fields and their model. A command
 * is suggested only after it has been tried.
 *
 * @param beginning the first lines of the input, for a pipe that cannot be read again
 * @returns null if there is nothing to suggest
 */
export async function suggestFields(
  failure: Failure,
  invocation: Invocation,
  beginning?: string,
): Promise<string | null> {
  const { paths, settings, formatCommand } = invocation;
  const withModel = await suggestJepsenModel(failure, invocation);
  if (withModel !== null) return withModel;
  const files = paths.flatMap(expandPath);
  const canReadAgain = files.every(isRegularFile);
  const facts = failure.error instanceof FileFormatError ? failure.error.facts : null;
  if (facts?.kind === 'no call') {
    const fix = settings.allowTruncated ? 'leave out --stream' : 'pass --allow-truncated';
    const command = formatCommand({ 'allow-truncated': true, stream: false });
    return `if this is an excerpt of a history, ${fix}: ${command}`;
  }
  if (facts?.kind === 'ambiguous') {
    const guess = { fields: facts.likelier, model: undefined, assumed: [], unclear: [] };
    const tried = canReadAgain ? await tryGuess(guess, invocation) : guess;
    const command = formatCommand({ fields: tried.fields });
    return `${describeAssumptions(tried, 'for the likelier reading')}, run: ${command}`;
  }
  if (settings.format === 'edn' || failure.error instanceof ArgumentError) return null;
  const guesses = await listGuesses(canReadAgain ? files : beginning, settings);
  const [best] = guesses;
  if (best === undefined) return null;
  const flag = appendArgument('--fields', best.fields);
  const isNews = best.fields !== (settings.fields ?? 'f=f');
  if (best.unclear.length > 0) {
    const missing = best.unclear.join(', and with ');
    return isNews ? `to read its events, complete ${flag} with ${missing}` : null;
  }
  if (!canReadAgain) {
    const modelFlag = best.model === undefined ? '' : ` --model ${best.model}`;
    if (!isNews && best.model !== undefined) return null;
    return `its fields seem to have other names or places; add to this command: ${flag}${modelFlag}`;
  }
  let firstProblem: string | undefined;
  for (const guess of guesses) {
    const tried = await tryGuess(guess, invocation);
    firstProblem ??= tried.problem;
    if (tried.problem !== undefined) continue;
    const { fields, model } = tried;
    const isNeeded = fields !== 'f=f' || model === undefined || facts?.kind !== 'invalid event';
    const command = formatCommand({ ...(isNeeded && { fields }), ...(model && { model }) });
    return `${describeAssumptions(tried, 'to read its events')}, run: ${command}`;
  }
  return isNews && firstProblem !== failure.problem
    ? `with ${flag} the problem is: ${firstProblem}`
    : null;
}

function describeAssumptions({ assumed }: Guess, purpose: string): string {
  return assumed.length === 0
    ? purpose
    : `${purpose}, assuming that ${assumed.join(', and that ')}`;
}

/** Checks the files with a guess. Where the verdict depends on a doubt, it takes the likelier side. */
async function tryGuess(
  first: Guess,
  { paths, settings }: Invocation,
): Promise<Guess & { readonly problem?: string }> {
  for (let guess = first, round = 0; ; round++) {
    const { fields, model, assumed } = guess;
    const failure = await findFailure(paths, { ...settings, fields, ...(model && { model }) });
    if (failure === null) return guess;
    const facts = failure.error instanceof FileFormatError ? failure.error.facts : null;
    if (facts?.kind !== 'ambiguous' || round === MAX_ASSUMPTIONS)
      return { ...guess, problem: failure.problem };
    guess = { ...guess, fields: facts.likelier, assumed: [...assumed, ...facts.assumed] };
  }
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
  // As a UsageError, the message ends with the suggestion, and not with a pointer to the help.
  return suggestion === null ? error : new UsageError(`${error.message}; ${suggestion}`);
}

/** Detects that the refused event repeats an earlier line, as in a log that was delivered twice. */
async function suggestDeduplication({ file, line, problem, facts }: FileFormatError) {
  if (!['invalid event', 'no call'].includes(facts.kind) || file === STANDARD_INPUT) return null;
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

/** Lists guesses that keep the user's `--fields`, and then those without, in case it is wrong. */
async function listGuesses(
  source: readonly string[] | string | undefined,
  { fields, model }: CheckSettings,
): Promise<Guess[]> {
  try {
    const sample = await readSample(source ?? []);
    const guess = (given?: string) => guessFields(sample, given, model).slice(0, MAX_GUESSES);
    return [...guess(fields), ...(fields === undefined ? [] : guess())];
  } catch (error) {
    // The files are binary or malformed, which the original error already says.
    if (error instanceof FileFormatError || error instanceof SyntaxError) return [];
    throw error;
  }
}

/** Checks the files with these settings. Returns why they are refused, or null if they are not. */
async function findFailure(paths: readonly string[], settings: CheckSettings) {
  try {
    const files = await checkFiles(paths, { ...settings, timeLimitMs: TRIAL_TIME_LIMIT_MS });
    for (const { result } of files) if ('problem' in result) return result;
    return null;
  } catch (error) {
    return { problem: messageOf(error), error };
  }
}
