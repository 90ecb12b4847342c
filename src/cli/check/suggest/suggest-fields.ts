import { ArgumentError } from '../../../../checker/criteria.ts';
import { type FileLine, readLines } from '../../../../checker/formats/bytes/lines.ts';
import {
  appendArgument,
  formatConverter,
  STANDARD_INPUT,
} from '../../../../checker/formats/bytes/standard-input.ts';
import { AMBIGUOUS, describeReadings } from '../../../../checker/formats/choice/messages.ts';
import {
  createConversionError,
  FileFormatError,
  hasKind,
  type PossibleReading,
} from '../../../../checker/formats/file-format-error.ts';
import type { CheckSettings } from '../../../../checker/formats/files/options.ts';
import type { UncheckedHistory } from '../../../../checker/formats/files/result.ts';
import { type FileLayout, findLayout } from '../../../../checker/formats/layout/find-layout.ts';
import { guessJepsenModel } from '../../../../checker/formats/layout/jepsen-model.ts';
import { formatFields } from '../../../../checker/formats/reading/reading.ts';
import { ChoiceError } from '../../../base/errors.ts';
import { addLookups } from '../check-files.ts';

/** The arguments that a suggestion changes. */
interface ChangedArguments {
  readonly fields?: string;
  readonly model?: string;
  readonly file?: readonly string[];
  readonly 'allow-truncated'?: boolean;
  readonly stream?: boolean;
  readonly merge?: boolean;
}

/** The command that the user ran. */
export interface TypedCommand {
  readonly paths: readonly string[];
  readonly settings: CheckSettings;
  /** Returns the user's command line with some arguments changed. */
  readonly formatCommand: (changes: ChangedArguments) => string;
}

/** Matches a line with a time. Without times, two different events may have identical lines. */
const HAS_TIME = /\d{4}-\d\d-\d\d[T ]\d\d:|\b(?:time|timestamp|ts|callAt)["']?\s*[:=]\s*["']?\d/i;

/**
 * Finds the best command for refused files: one that names their fields and their model. A command
 * is suggested only after it has been tried.
 *
 * @param beginning the first lines of the input, for a pipe that cannot be read again
 * @returns the lines to print, if there is anything to suggest
 */
export async function suggestFields(
  failure: UncheckedHistory,
  invocation: TypedCommand,
  beginning?: string,
): Promise<string[]> {
  const { paths, settings, formatCommand } = invocation;
  const withModel = await suggestJepsenModel(failure, invocation);
  if (withModel !== null) return [withModel];
  const facts = failure.error instanceof FileFormatError ? failure.error.facts : null;
  if (facts?.kind === 'no call') {
    const fix = settings.allowTruncated ? 'leave out --stream' : 'pass --allow-truncated';
    const command = formatCommand({ 'allow-truncated': true, stream: false });
    return [`if this is an excerpt of a history, ${fix}: ${command}`];
  }
  if (facts?.kind === 'ambiguous')
    return [AMBIGUOUS, ...listCommands(facts.readings, undefined, invocation)];
  if (facts?.kind === 'misread')
    return [`run: ${formatCommand({ fields: formatFields(facts.reading.entries) })}`];
  if (facts?.kind === 'document') return [];
  if (facts?.kind === 'other model' || failure.error instanceof ArgumentError) return [];
  const layout = await findLayout(paths, addLookups(settings), beginning);
  if (layout !== null && isHeldBack(layout)) return [askAboutDropped(layout)];
  const advice = layout && describeLayout(layout, failure, invocation);
  const readings = layout?.trial.kind === 'ambiguous' ? layout.trial.readings : [];
  return advice === null ? [] : [advice, ...listCommands(readings, layout?.model, invocation)];
}

/** A command that drops a part of the operations could pass a wrong history, or fail a right one. */
function isHeldBack({ dropped, unclear, trial }: FileLayout): boolean {
  return dropped.length > 0 && unclear.length === 0 && trial.kind !== 'refused';
}

function askAboutDropped({ reading, model, assumed, dropped }: FileLayout): string {
  const kept = reading.entries.filter((entry) => !dropped.includes(entry));
  const flags = appendArgument('--fields', formatFields(kept) || 'f=f');
  const modelFlag = model === undefined ? '' : ` --model ${model}`;
  const parts = dropped.map(({ name, word }) => word || `the answers of ${name.split('.')[0]}`);
  return [
    `the verdict may depend on ${parts.join(' and ')}, which the model cannot check.`,
    `The rest can be read with ${flags}${modelFlag}${describeAssumed(assumed)}.`,
    `If you know that the verdict does not depend on that, add ${formatFields(dropped)} to --fields.`,
    'If a field is a flag that marks timeouts, add outcome=FIELD,info=true,ok=* instead.',
    'Otherwise see docs/reference/history-format.md#further-fields-of-an-operation',
  ].join(' ');
}

function describeAssumed(assumed: readonly string[]): string {
  return assumed.length === 0 ? '' : `, assuming that ${assumed.join(', and that ')}`;
}

function describeLayout(
  layout: FileLayout,
  failure: UncheckedHistory,
  invocation: TypedCommand,
): string | null {
  const { reading, model, assumed, unclear, dropped, isNews, trial } = layout;
  const fields = formatFields(reading.entries);
  const flag = appendArgument('--fields', fields);
  const assuming = describeAssumed(assumed);
  if (trial.kind === 'ambiguous') return `with the fields below${assuming}, ${AMBIGUOUS}`;
  if (trial.kind === 'refused')
    return isNews && trial.problem !== failure.problem
      ? `with ${flag} the problem is: ${trial.problem}`
      : null;
  if (trial.kind === 'readable') {
    const isNeeded = isNews || model === undefined || !hasKind(failure.error, 'invalid event');
    const command = invocation.formatCommand({
      ...(isNeeded && { fields }),
      ...(model && { model }),
    });
    return `to read its events${assuming}, run: ${command}`;
  }
  if (unclear.length > 0) {
    const ignored = dropped.map((entry) => `${formatFields([entry])} if no answer depends on it`);
    const lacking = [...unclear, ...ignored].join(', and with ');
    return isNews ? `to read its events, complete ${flag} with ${lacking}` : null;
  }
  if (!isNews && (model !== undefined || hasKind(failure.error, 'invalid event'))) return null;
  const modelFlag = model === undefined ? '' : ` --model ${model}`;
  return `its fields seem to have different names or paths; add to this command: ${flag}${modelFlag}`;
}

function listCommands(
  readings: readonly PossibleReading[],
  model: string | undefined,
  { formatCommand }: TypedCommand,
): string[] {
  return describeReadings(readings, ({ reading: { entries }, grouping }) => {
    const changes = {
      ...(entries.length > 0 && { fields: formatFields(entries) }),
      ...(model && { model }),
      ...(grouping && { file: grouping.files, merge: grouping.merge }),
    };
    return `run: ${formatCommand(changes)}`;
  }).map((line) => `  ${line}`);
}

async function suggestJepsenModel(
  { error }: UncheckedHistory,
  { settings, formatCommand }: TypedCommand,
) {
  const guess = await guessJepsenModel(error, addLookups(settings));
  if (guess === null) return null;
  const { model, others } = guess;
  return `for Jepsen's rules, run: ${formatCommand({ model })}${others ? ` (other tests need ${others})` : ''}`;
}

/** Returns the error of a single refused file, extended with a command that may read the file. */
export async function addSuggestion(
  failure: UncheckedHistory,
  invocation: TypedCommand,
): Promise<unknown> {
  const { error } = failure;
  if (!(error instanceof FileFormatError) || hasKind(error, 'out of memory')) return error;
  const { facts } = error;
  const conversion = facts.kind === 'needs conversion' ? facts : await suggestDeduplication(error);
  if (conversion !== null) {
    return createConversionError(error, conversion, invocation.formatCommand({ file: ['-'] }));
  }
  const [advice, ...choices] = await suggestFields(failure, invocation, error.beginning);
  if (advice === undefined) return error;
  const problem = facts.kind === 'ambiguous' ? `${error.file}:` : `${error.message};`;
  // This error ends with the suggestion, and not with a pointer to the help.
  return new ChoiceError([`${problem} ${advice}`, ...choices]);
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

async function findLine(
  file: string,
  matches: (line: FileLine) => boolean,
): Promise<FileLine | null> {
  for await (const line of readLines(file)) if (matches(line)) return line;
  return null;
}
