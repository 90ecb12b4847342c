import type { CommandModule } from 'yargs';
import { STANDARD_INPUT } from '../../checker/formats/bytes/standard-input.ts';
import { parseFields } from '../../checker/formats/reading/reading.ts';
import { formatNames } from '../../checker/formats/records/format.ts';
import { CONSISTENCIES, DEFAULT_CONSISTENCY } from '../../checker/transactions/consistency.ts';
import { type CommandStyle, forFile, forReader } from '../base/command-line.ts';
import { parseDurationMs } from '../base/duration.ts';
import { messageOf, UsageError } from '../base/errors.ts';
import { checkFile, type FileResult, failureOf } from './check/check-file.ts';
import { type CheckFilesOptions, checkFiles, filesOf } from './check/check-files.ts';
import { watchHeap } from './check/heap.ts';
import { jsonOf } from './check/json.ts';
import { modelNames, parseInitialValues } from './check/model-for.ts';
import { linesOf } from './check/show.ts';
import { type Added, suggestFields, withSuggestion } from './check/suggest-fields.ts';
import { tableOf } from './check/table.ts';
import { writePage } from './check/write-page.ts';
import { EXIT_CODES, EXIT_USAGE } from './process/exit-codes.ts';
import { print, printJson, printLine, tell } from './terminal/print.ts';
import { columnsOf } from './terminal/text.ts';
import { describeOptions, introduce, listing } from './usage/help.ts';
import { oneOf } from './usage/one-of.ts';

interface CheckArguments {
  readonly file: readonly string[];
  readonly model?: string | undefined;
  readonly consistency?: string | undefined;
  readonly 'initial-value'?: string | undefined;
  readonly 'initial-values'?: string | undefined;
  readonly format?: string | undefined;
  readonly fields?: string | undefined;
  readonly 'time-limit': string;
  readonly 'memory-limit': number;
  readonly independent?: boolean | undefined;
  readonly merge?: boolean | undefined;
  readonly 'allow-truncated': boolean;
  readonly stream: boolean;
  readonly report?: string | undefined;
  readonly json: boolean;
}

const MIB = 1024 * 1024;
const LEVELS = [...CONSISTENCIES, 'all'] as const;

const OPTIONS = {
  model: {
    type: 'string',
    requiresArg: true,
    choices: modelNames(),
    defaultDescription: 'that of the run.json next to the file, or cas-register',
    describe: `Data type of the store: ${modelNames().join(', ')}. docs/check-a-history.md describes them`,
  },
  consistency: {
    type: 'string',
    requiresArg: true,
    choices: LEVELS,
    defaultDescription: DEFAULT_CONSISTENCY,
    describe: `What transactions must be: ${CONSISTENCIES.join(', ')}; or all, to see which of these hold`,
  },
  'initial-value': {
    type: 'string',
    requiresArg: true,
    defaultDescription: 'as the model says',
    describe:
      'What every register or key holds when the test begins: JSON, or text as it is; any, if each holds an unknown value of its own',
  },
  'initial-values': {
    type: 'string',
    requiresArg: true,
    defaultDescription: 'as --initial-value says',
    describe: 'What single keys hold when the test begins, as JSON: {"x":1,"y":2}',
  },
  format: {
    type: 'string',
    requiresArg: true,
    choices: formatNames,
    defaultDescription: 'detected',
    describe: `Format of the files: ${formatNames.join(', ')}`,
  },
  fields: {
    type: 'string',
    requiresArg: true,
    defaultDescription: 'the usual names',
    describe:
      'Where a file has the fields of events, and what its words mean: f=op,value=args.new,write=SET,mismatch=412',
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
      'Whether several files are one history, such as a file for each client; --no-merge if each is one alone',
  },
  'time-limit': {
    type: 'string',
    requiresArg: true,
    default: '60s',
    describe: 'Time for each history, after which it is inconclusive',
  },
  'memory-limit': {
    type: 'number',
    requiresArg: true,
    default: 1024,
    describe: 'Memory for the search in MiB; a history that needs more is inconclusive',
  },
  'allow-truncated': {
    type: 'boolean',
    default: false,
    describe: 'Ignore an incomplete last line, or the missing end of a packed file',
  },
  stream: {
    type: 'boolean',
    default: false,
    describe: 'Check while reading, with little memory, and stop at the first violation',
  },
  report: {
    type: 'string',
    requiresArg: true,
    defaultDescription: 'after a violation, a file in results/checks',
    describe: 'Write a page that shows the history and the result to this file',
  },
  json: {
    type: 'boolean',
    default: false,
    describe: 'Print the result as JSON; for several files, as an array',
  },
} as const;

const SINGLE = [
  'model',
  'consistency',
  'initial-value',
  'initial-values',
  'format',
  'fields',
  'independent',
  'merge',
  'time-limit',
  'memory-limit',
  'report',
];

const CHECK_CODES = [
  ['0', 'valid'],
  ['1', 'violation: a history is not linearizable, or has an anomaly'],
  ['2', 'inconclusive: time or memory ran out, or the history proves nothing'],
  ['3', 'error: the checker failed'],
  ['64', 'wrong arguments, or a malformed file'],
] as const;

export const checkCommand: CommandModule<object, CheckArguments> = {
  command: 'check <file..>',
  describe: 'Check recorded histories for linearizability',
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'check <file..> [options]',
      about:
        'Check whether recorded histories are linearizable, or their transactions serializable. They can come from splitbrain, from Jepsen, or from a test of your own, which writes a line at the beginning and at the end of each operation: {"process":1,"type":"invoke","f":"read","key":"x"}, then {"process":1,"type":"ok","f":"read","key":"x","value":7}',
      example: ['check', 'history.jsonl', '--model', 'register'],
    })
      // With the setting of the other commands, yargs would keep only the last file.
      .parserConfiguration({ 'duplicate-arguments-array': true })
      .positional('file', {
        type: 'string',
        array: true,
        demandOption: true,
        describe:
          'Histories, also packed; folders of runs of splitbrain or Jepsen, or of files from several clients; - for standard input',
      })
      .options(describeOptions(OPTIONS))
      .coerce(SINGLE, last)
      .epilogue(
        listing(
          'Exit codes (with several files, the most serious one: 1, then 3, 64, 2, 0)',
          CHECK_CODES,
        ),
      ),
  handler: async (args) => {
    const options = optionsOf(args);
    const lineWith = (added: Added) => commandLine({ ...args, ...added });
    const [first, ...more] = args.file.flatMap(filesOf);
    if (first === undefined) throw new UsageError('name a history, or - for standard input');
    if (more.length === 0) {
      const one = await checkFile(first, options).catch(async (cause: unknown) => {
        const run = async (changed: CheckFilesOptions) => [await checkFile(first, changed)];
        const error = await withSuggestion(cause, { files: [first], options, run, lineWith });
        // With --json, a refused file is also reported on standard output, as it is with several files.
        if (args.json) printJson(jsonOf(failureOf(first, error)));
        throw error;
      });
      if (args.json) {
        const page = await pageOf(one, args);
        printJson({ ...jsonOf(one), ...(page !== null && { report: page }) });
      } else await printOne(one, args);
      process.exitCode = exitCodeOf([one]);
      return;
    }
    const all = await checkFiles(args.file, options);
    const histories = [...new Set(all.map(({ result }) => result))];
    const [only] = histories;
    const isOne = only !== undefined && histories.length === 1;
    if (args.report !== undefined && !isOne) {
      throw new UsageError('--report shows one history; check each of these alone');
    }
    if (args.json) {
      if (isOne) await pageOf(only, args);
      printJson(all.map(({ file, result }) => jsonOf(result, file)));
    } else if (isOne) await printOne(only, args);
    else for (const line of tableOf(histories, columnsOf(process.stdout))) print(line);
    process.exitCode = exitCodeOf(histories);
    const refused = histories.find(({ verdict }) => verdict === 'refused');
    if (refused === undefined || !('problem' in refused)) return;
    const run = async (changed: CheckFilesOptions) =>
      (await checkFiles(args.file, changed)).map(({ result }) => result);
    const files = args.file.flatMap(filesOf);
    const suggestion = await suggestFields(refused, { files, options, run, lineWith });
    if (suggestion !== null) tell(suggestion);
  },
};

/** The result comes first, because the page may be impossible to write. */
async function printOne(one: FileResult, args: CheckArguments): Promise<void> {
  for (const line of linesOf(one)) print(line);
  const page = await pageOf(one, args);
  if (page !== null) printLine(`  report: ${forReader.path(page)}`);
}

/** Where the page of the history is, if there is one. A program that reads JSON has to ask for it. */
async function pageOf(one: FileResult, args: CheckArguments): Promise<string | null> {
  if (args.json && args.report === undefined) return null;
  const { report, ...others } = args;
  return await writePage(one, report, commandLine(others, forFile));
}

/** The command line with these arguments, to copy. */
function commandLine(args: CheckArguments, style: CommandStyle = forReader): string {
  const words = args.file.map((file) => (file === STANDARD_INPUT ? '-' : file));
  for (const [name, option] of Object.entries(OPTIONS)) {
    const value = args[name as keyof typeof OPTIONS];
    if (value === undefined || ('default' in option && option.default === value)) continue;
    if (typeof value === 'boolean') words.push(value ? `--${name}` : `--no-${name}`);
    else words.push(`--${name}`, String(value));
  }
  return style.command('check', ...words);
}

/** If an option is repeated, the last value counts, as with the other commands. */
function last<T>(given: T | readonly T[]): T | undefined {
  return Array.isArray(given) ? given.at(-1) : (given as T);
}

/**
 * The exit code for the worst result. A file that could not be checked does not hide a violation, and a file
 * that took too long does not hide either.
 */
function exitCodeOf(all: readonly FileResult[]): number {
  const order = ['violation', 'error', 'refused', 'inconclusive'] as const;
  const worst = order.find((verdict) => all.some((one) => one.verdict === verdict)) ?? 'valid';
  return worst === 'refused' ? EXIT_USAGE : EXIT_CODES[worst];
}

function optionsOf(args: CheckArguments): CheckFilesOptions {
  const { model, consistency, format, fields, independent, merge } = args;
  return {
    ...(model === undefined ? {} : { model: oneOf('--model', model, modelNames()) }),
    ...(consistency === undefined
      ? {}
      : { consistency: oneOf('--consistency', consistency, LEVELS) }),
    ...parseInitialValues(args['initial-value'], args['initial-values']),
    ...(format === undefined ? {} : { format: oneOf('--format', format, formatNames) }),
    ...(fields === undefined ? {} : { fields: checkedFields(fields) }),
    ...(independent === undefined ? {} : { independent }),
    ...(merge === undefined ? {} : { merge }),
    timeLimitMs: parseDurationMs(args['time-limit'], '--time-limit'),
    memoryLimitBytes: memoryLimitOf(args['memory-limit']),
    allowTruncated: args['allow-truncated'],
    stream: args.stream,
    beforeParse: watchHeap(),
  };
}

/** @throws UsageError if this does not name fields */
function checkedFields(fields: string): string {
  try {
    parseFields(fields);
    return fields;
  } catch (error) {
    throw new UsageError(`--fields: ${messageOf(error)}`);
  }
}

function memoryLimitOf(mebibytes: number): number {
  if (Number.isFinite(mebibytes) && mebibytes >= 1) return mebibytes * MIB;
  const got = Number.isNaN(mebibytes) ? '' : `, not ${mebibytes}`;
  throw new UsageError(`--memory-limit is a number of MiB from 1${got}`);
}
