import type { CheckVerdict } from '../../result.ts';
import { appendArgument } from '../bytes/standard-input.ts';
import type { FileFacts } from '../event-stream.ts';
import { extendError, FileFormatError, type PossibleReading } from '../file-format-error.ts';
import { mergeNotes } from '../reading/notes.ts';
import type { Question } from '../reading/question.ts';
import { extendReading, formatFields, type Reading } from '../reading/reading.ts';

/** Comes before the readings between which the user must choose. */
export const AMBIGUOUS = 'the verdict depends on how the file is read:';

function formatFlag({ entries }: Reading): string {
  return appendArgument('--fields', formatFields(entries));
}

/**
 * Words the readings between which the user must choose.
 *
 * @param formatAdvice says how to choose one: by a flag, or by a whole command
 */
export function describeReadings(
  readings: readonly PossibleReading[],
  formatAdvice: (possible: PossibleReading) => string,
): string[] {
  return readings.map((possible) => {
    const { verdict, claim, isLikelier } = possible;
    const rank = isLikelier ? ' (likelier: it explains more answers)' : '';
    return `${verdict} if ${claim}${rank}; ${formatAdvice(possible)}`;
  });
}

export function refuseReadings(
  file: string,
  readings: readonly PossibleReading[],
): FileFormatError {
  const choices = describeReadings(readings, ({ reading, grouping }) => {
    if (grouping === undefined) return `pass ${formatFlag(reading)}`;
    return grouping.merge ? 'pass --merge' : 'pass --no-merge';
  });
  const problem = `${AMBIGUOUS} ${choices.join('; or ')}`;
  return new FileFormatError(file, null, problem, { facts: { kind: 'ambiguous', readings } });
}

export function refusePipe(file: string, reading: Reading): FileFormatError {
  const problem = 'its flags or answers need another reading, but a pipe cannot be read again';
  const fix = `pass ${formatFlag(reading)}, or leave out --stream`;
  return new FileFormatError(file, null, `${problem}; ${fix}`, {
    facts: { kind: 'misread', reading },
  });
}

/** Words the verdict of a reading that was not chosen. It is `inconclusive` if it is not known. */
export function describeOtherVerdict(
  claim: string,
  reading: Reading,
  verdict: CheckVerdict,
): string {
  const how = verdict === 'inconclusive' ? 'may differ' : `is ${verdict}`;
  return `if ${claim}, the verdict ${how}: pass ${formatFlag(reading)}`;
}

/**
 * Names the other readings of a file that was not checked, except those that only ignore a field.
 */
export function describeUntried(questions: readonly Question[], reading: Reading): string[] {
  return questions
    .flatMap(({ alternatives, asides = [] }) => [
      ...alternatives,
      ...asides.filter((aside) => !aside.isWeaker),
    ])
    .filter(({ entries }) => entries.some(({ name }) => name !== 'ignore'))
    .map(({ claim, entries }) =>
      describeOtherVerdict(claim, extendReading(reading, entries), 'inconclusive'),
    );
}

/** Adds the unused fields to an error: a value that is missing may be in one of them. */
export function addHints(
  error: unknown,
  files: readonly FileFacts[],
  questions: readonly Question[],
): unknown {
  const { unused } = mergeNotes(files.map(({ notes }) => notes));
  if (!(error instanceof FileFormatError) || unused.length === 0) return error;
  const hints = questions
    .flatMap(({ alternatives }) => alternatives)
    .filter(
      ({ role, entries }) =>
        role === 'input' || role === 'output' || entries[0]?.name.endsWith('.answer'),
    )
    .map(({ claim, entries }) => `; if ${claim}, add ${formatFields(entries)} to --fields`);
  return extendError(error, ` (not used: ${unused.join(', ')})${hints.slice(0, 2).join('')}`);
}
