import type { CommandModule, Options } from 'yargs';
import { isList } from '../../checker/core/history/json.ts';
import { STANDARD_INPUT } from '../../checker/formats/bytes/standard-input.ts';
import { hasKind } from '../../checker/formats/file-format-error.ts';
import {
  type CheckSettings,
  findOwnModel,
  isModelPath,
  MODEL_NAMES,
} from '../../checker/formats/files/options.ts';
import {
  type HistorySource,
  toFailure,
  type UncheckedHistory,
} from '../../checker/formats/files/result.ts';
import { parseFields, type Reading } from '../../checker/formats/reading/reading.ts';
import { formatNames } from '../../checker/formats/records/format.ts';
import { parseExactJson } from '../../checker/formats/values/exact-json.ts';
import type { Json } from '../../checker/index.ts';
import {
  CONSISTENCIES,
  DEFAULT_CONSISTENCY,
} from '../../checker/other-criteria/transactions/consistency.ts';
import { type CommandStyle, forFile, forReader } from '../base/command-line.ts';
import { parseDurationMs } from '../base/duration.ts';
import { messageOf, UsageError } from '../base/errors.ts';
import { checkFiles, toUsageError } from './check/check-files.ts';
import { findPageFlag, ONE_HISTORY, refuseConflicts } from './check/flag-conflicts.ts';
import { watchHeap } from './check/heap.ts';
import type { PathResult } from './check/path-result.ts';
import { formatResult, toJson } from './check/show.ts';
import type { TypedCommand } from './check/suggest/suggest-fields.ts';
import { formatTable } from './check/table.ts';
import type { PreparedPage } from './check/write-page.ts';
import { chooseExitCode } from './process/exit-codes.ts';
import { print, printJson, printLine, printStart, tell } from './terminal/print.ts';
import { columnsOf } from './terminal/text.ts';
import { describeOptions, type Flags, introduce, listing, OPEN_OPTION } from './usage/help.ts';
import { oneOf } from './usage/one-of.ts';

type CheckArguments = Flags<typeof OPTIONS> & { readonly file: readonly string[] };

const MIB = 1024 * 1024;
const LEVELS = [...CONSISTENCIES, 'all'] as const;

const OPTIONS = {
  model: {
    type: 'string',
    defaultDescription: 'the model in the run.json next to the file, or cas-register',
    describe: `Data type of the store: ${MODEL_NAMES.join(', ')} (see docs/reference/models.md), or the path to your own model, such as ./my-model.mjs`,
  },
  consistency: {
    type: 'string',
    choices: LEVELS,
    defaultDescription: `${DEFAULT_CONSISTENCY} for transactions, otherwise linearizability`,
    describe: `Consistency model to check, for transactions or single reads and writes: ${CONSISTENCIES.join(', ')}; or all, to see which of these hold`,
  },
  'initial-value': {
    type: 'string',
    defaultDescription: 'set by the model',
    describe:
      'Initial value of every register or key, as JSON or plain text. Pass "any" if each starts with its own unknown value',
  },
  'initial-values': {
    type: 'string',
    defaultDescription: '--initial-value',
    describe: 'Initial values of individual keys, as JSON: {"x":1,"y":2}',
  },
  format: {
    type: 'string',
    choices: formatNames,
    defaultDescription: 'detected',
    describe: `Format of the files: ${formatNames.join(', ')}`,
  },
  fields: {
    type: 'string',
    defaultDescription: 'the usual names',
    describe:
      "Map the file's field names and values to splitbrain's, such as f=op,value=args.new,write=SET,mismatch=412",
  },
  independent: {
    type: 'boolean',
    defaultDescription: 'detected',
    describe:
      'Whether values are [key value] tuples, as with jepsen.independent; --no-independent if they are not',
  },
  merge: {
    type: 'boolean',
    defaultDescription: 'detected',
    describe:
      'Treat several files as one history, such as one file per client; --no-merge checks each file separately',
  },
  'max-lateness': {
    type: 'string',
    defaultDescription: 'no limit',
    describe:
      'Assume that a timed-out operation either takes effect within this time (such as 5s) of its timeout, or never does',
  },
  'time-limit': {
    type: 'string',
    default: '60s',
    describe: 'Time limit per history; a history that needs longer is inconclusive',
  },
  'memory-limit': {
    type: 'number',
    default: 1024,
    describe: 'Memory limit for the search, in MiB; a history that needs more is inconclusive',
  },
  'allow-truncated': {
    type: 'boolean',
    default: false,
    describe: 'Accept a truncated file, or an excerpt in which some calls are missing',
  },
  stream: {
    type: 'boolean',
    default: false,
    describe: 'Check while reading, using little memory, and stop at the first violation',
  },
  report: {
    type: 'string',
    defaultDescription: 'after a violation, a file in results/checks',
    describe:
      'Write an HTML report of the history to this file. An existing file is replaced only if it is HTML',
  },
  open: {
    ...OPEN_OPTION,
    describe: 'Write the report whatever the verdict, and show it in your browser',
  },
  json: {
    type: 'boolean',
    default: false,
    describe: 'Print the result as JSON; for several files, as an array',
  },
} as const;

const SINGLE_VALUED = Object.entries<Options>(OPTIONS)
  .filter(([, option]) => option.default !== false)
  .map(([name]) => name);

const EXIT_CODE_HELP = [
  ['0', 'valid'],
  ['1', 'violation: a history is not linearizable, or has an anomaly'],
  ['2', 'inconclusive: time or memory ran out, or the history proves nothing'],
  ['3', 'error: the checker failed'],
  ['64', 'wrong arguments, or a malformed file'],
] as const;

export const checkCommand: CommandModule<object, CheckArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'check <file..> [options]',
      about:
        'Check whether recorded histories are linearizable, or whether their transactions are serializable. A history can come from splitbrain, Jepsen or your own test. Your test must write one line when an operation starts and another when it ends: {"process":1,"type":"invoke","f":"read","key":"x"}, then {"process":1,"type":"ok","f":"read","key":"x","value":7}',
      example: ['check', 'history.jsonl', '--model', 'register'],
    })
      // The other commands turn this off, which would keep only the last of several files.
      .parserConfiguration({ 'duplicate-arguments-array': true })
      .positional('file', {
        type: 'string',
        array: true,
        demandOption: true,
        describe:
          'History files (may be compressed), Jepsen test folders, folders with files from several clients, splitbrain run folders (checks everything the run recorded), or - for standard input',
      })
      .options(describeOptions(OPTIONS))
      .coerce(SINGLE_VALUED, takeLast)
      .epilogue(
        listing(
          'Exit codes (with several files, the most serious one: 1, then 3, 64, 2, 0)',
          EXIT_CODE_HELP,
        ),
      ),
  handler: async (args) => {
    const invocation: TypedCommand = {
      paths: args.file,
      settings: parseSettings(args),
      formatCommand: (changes) => formatCommand({ ...args, ...changes }),
    };
    await refuseConflicts(args.file, invocation.settings, args).catch((error) => {
      if (args.json) printRefusal(args.file, error);
      throw toUsageError(error);
    });
    const files = await checkFiles(args.file, invocation.settings);
    const histories = [...new Set(files.map(({ result }) => result))];
    const [first] = histories;
    if (first === undefined) throw new UsageError('name a history, or - for standard input');
    if (histories.length === 1 && 'problem' in first) {
      const isChoice = !args.json && hasKind(first.error, 'ambiguous');
      if (files.length === 1 || isChoice) throw await explainFailure(first, invocation, args);
    }
    const pageFlag = findPageFlag(args);
    if (pageFlag !== null && histories.length > 1)
      throw new UsageError(`${pageFlag} ${ONE_HISTORY}`);
    if (args.json) {
      const prepared = histories.length === 1 ? await preparePageIfNeeded(first, args) : null;
      const page = await writePreparedPage(first, prepared, args);
      if (files.length > 1) printJson(files.map(({ file, result }) => toJson(result, file)));
      else printJson({ ...toJson(first), ...(page !== null && { report: page }) });
    } else if (histories.length === 1) await printResult(first, args);
    else for (const line of formatTable(histories, columnsOf(process.stdout))) print(line);
    process.exitCode = chooseExitCode(histories.map(({ verdict }) => verdict));
    const refused = histories.find(({ verdict }) => verdict === 'refused');
    if (refused === undefined || !('problem' in refused)) return;
    const { suggestFields } = await import('./check/suggest/suggest-fields.ts');
    for (const line of await suggestFields(refused, invocation)) tell(line);
  },
};

/** Prints the JSON that each path would get if it was refused by itself. */
function printRefusal(paths: readonly string[], error: unknown): void {
  const refusals = paths.map((path) => toJson({ ...toFailure(path, error), verdict: 'refused' }));
  printJson(refusals.length > 1 ? refusals : refusals[0]);
}

/** Returns the error to throw if the only file could not be checked. `--json` also prints it. */
async function explainFailure(
  failure: HistorySource & UncheckedHistory,
  invocation: TypedCommand,
  { json }: CheckArguments,
): Promise<unknown> {
  const { addSuggestion } = await import('./check/suggest/suggest-fields.ts');
  const error = await addSuggestion(failure, invocation);
  if (json) printJson(toJson({ ...failure, problem: messageOf(error) }));
  return toUsageError(error);
}

async function printResult(result: PathResult, args: CheckArguments): Promise<void> {
  // Print the verdict first, because the diagnosis takes time, and the page may fail.
  const [verdict = '', ...plain] = formatResult(result);
  const finish = printStart(verdict);
  const prepared = await preparePageIfNeeded(result, args).catch((error) => {
    finish('');
    for (const line of plain) print(line);
    throw error;
  });
  const [whole = '', ...lines] = formatResult(result, prepared?.diagnosis);
  finish(whole.slice(verdict.length));
  for (const line of lines) print(line);
  const page = await writePreparedPage(result, prepared, args);
  if (page !== null) printLine(`  report: ${forReader.path(page)}`);
}

/**
 * A result gets a page if `--report` or `--open` asks for it. A violation, or an answer at which
 * the search was stuck, also gets one, except with `--json`.
 */
async function preparePageIfNeeded(
  result: PathResult,
  args: CheckArguments,
): Promise<PreparedPage | null> {
  const { report, open, ...others } = args;
  const isRequested = findPageFlag(args) !== null;
  if (!isRequested && (args.json || result.verdict === 'valid')) return null;
  const { preparePage } = await import('./check/write-page.ts');
  const command = formatCommand({ ...others, open: false }, forFile);
  return await preparePage(result, isRequested, command, await findOwnModel(args.model ?? ''));
}

/** @returns the path of the page, or null if none was written */
async function writePreparedPage(
  result: PathResult,
  prepared: PreparedPage | null,
  { report, open }: CheckArguments,
): Promise<string | null> {
  if (prepared === null) return null;
  const { choosePagePath, writePage } = await import('./check/write-page.ts');
  const page = await writePage(
    result,
    prepared,
    report ?? (open ? choosePagePath(result) : undefined),
  );
  if (open && page !== null) {
    const { openPage } = await import('./process/open-page.ts');
    await openPage(page);
  }
  return page;
}

/** Formats the arguments as a command line that the user can copy. */
function formatCommand(args: CheckArguments, style: CommandStyle = forReader): string {
  const words = args.file.map((file) => (file === STANDARD_INPUT ? '-' : file));
  for (const [name, option] of Object.entries(OPTIONS)) {
    const value = args[name as keyof typeof OPTIONS];
    if (value === undefined || ('default' in option && option.default === value)) continue;
    if (typeof value === 'boolean') words.push(value ? `--${name}` : `--no-${name}`);
    else words.push(`--${name}`, String(value));
  }
  return style.command('check', ...words);
}

/** If an option is repeated, the last value wins, as with the other commands. */
function takeLast<T>(given: T | readonly T[]): T | undefined {
  return Array.isArray(given) ? given.at(-1) : (given as T);
}

function parseSettings(args: CheckArguments): CheckSettings {
  const { model, consistency, format, fields, independent, merge, 'max-lateness': lateness } = args;
  return {
    ...(model !== undefined && {
      model: isModelPath(model) ? model : oneOf('--model', model, MODEL_NAMES),
    }),
    ...(consistency !== undefined && { consistency: oneOf('--consistency', consistency, LEVELS) }),
    ...parseInitialValues(args['initial-value'], args['initial-values']),
    ...(format !== undefined && { format: oneOf('--format', format, formatNames) }),
    ...(fields !== undefined && { reading: parseReading(fields) }),
    ...(independent !== undefined && { independent }),
    ...(merge !== undefined && { merge }),
    ...(lateness !== undefined && { maxLatenessMs: parseDurationMs(lateness, '--max-lateness') }),
    timeLimitMs: parseDurationMs(args['time-limit'], '--time-limit'),
    memoryLimitBytes: parseMemoryLimit(args['memory-limit']),
    allowTruncated: args['allow-truncated'],
    stream: args.stream,
    beforeParse: watchHeap,
  };
}

/**
 * Parses `--initial-value` and `--initial-values`.
 *
 * @throws UsageError if `--initial-values` is not a JSON object
 */
export function parseInitialValues(
  all: string | undefined,
  byKey: string | undefined,
): CheckSettings {
  const values = byKey === undefined ? undefined : parseJsonOrText(byKey);
  if (values !== undefined && (typeof values !== 'object' || values === null || isList(values))) {
    throw new UsageError(
      `--initial-values takes a JSON object such as '{"x":1,"y":2}', not ${byKey}. For unknown values, or one value for all keys, use --initial-value`,
    );
  }
  return {
    ...(all === 'any' && { isInitialUnknown: true }),
    ...(all !== 'any' && all !== undefined && { initialValue: parseJsonOrText(all) }),
    ...(values !== undefined && { initialValues: values }),
  };
}

function parseJsonOrText(text: string): Json {
  try {
    return parseExactJson(text) as Json;
  } catch {
    return text;
  }
}

function parseReading(fields: string): Reading {
  try {
    return parseFields(fields);
  } catch (error) {
    throw new UsageError(`--fields: ${messageOf(error)}`);
  }
}

function parseMemoryLimit(mebibytes: number): number {
  if (Number.isFinite(mebibytes) && mebibytes >= 1) return mebibytes * MIB;
  const got = Number.isNaN(mebibytes) ? '' : `, not ${mebibytes}`;
  throw new UsageError(`--memory-limit must be at least 1 (MiB)${got}`);
}
