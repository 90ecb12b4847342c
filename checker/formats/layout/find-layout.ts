import { DEFAULT_TIME_LIMIT_MS } from '../../check.ts';
import { isRegularFile } from '../bytes/standard-input.ts';
import { FileFormatError, type PossibleReading } from '../file-format-error.ts';
import { checkFile } from '../files/check-file.ts';
import { checkEachFile } from '../files/check-files.ts';
import { expandPath } from '../files/find-history.ts';
import type { CheckSettings } from '../files/options.ts';
import { toFailure, type UncheckedHistory } from '../files/result.ts';
import {
  DEFAULT_READING,
  entry,
  extendReading,
  formatFields,
  namesField,
  type Reading,
  splitExpression,
} from '../reading/reading.ts';
import { type FieldsGuess, guessFields } from './guess-fields.ts';
import { type RecordSample, readSample } from './sample.ts';

/** A layout is tried to see whether the files can be read, so its readings get little time. */
const TRIAL_TIME_LIMIT_MS = 5_000;
const MAX_GUESSES = 6;
/** With any `--fields`, records that are no events are skipped. */
const SKIPPING = extendReading(DEFAULT_READING, [entry('f', 'f')]);

/** A guess at the fields of a refused file, and the result of trying it. */
export interface FileLayout extends FieldsGuess {
  /** Whether it names a field or a word that the user did not. */
  readonly isNews: boolean;
  readonly isEdn: boolean;
  readonly trial:
    | { readonly kind: 'untried' | 'readable' }
    | { readonly kind: 'ambiguous'; readonly readings: readonly PossibleReading[] }
    | { readonly kind: 'refused'; readonly problem: string };
}

/**
 * Guesses the layout of files that were refused, and passes it to the usual choice of a reading.
 * The result is only offered to the user, and never becomes a verdict.
 *
 * @param beginning the first lines of the input, for a pipe that cannot be read again
 * @returns null if the records do not describe operations
 */
export async function findLayout(
  paths: readonly string[],
  settings: CheckSettings,
  beginning?: string,
): Promise<FileLayout | null> {
  const files = paths.flatMap(expandPath);
  const canReadAgain = files.every(isRegularFile);
  const layouts = await listLayouts(canReadAgain ? files : beginning, settings);
  const [best = null] = layouts;
  if (best === null || best.unclear.length > 0 || !canReadAgain) return best;
  const limitMs = Math.min(TRIAL_TIME_LIMIT_MS, settings.timeLimitMs ?? DEFAULT_TIME_LIMIT_MS);
  const deadlineMs = performance.now() + limitMs;
  const problems: string[] = [];
  for (const layout of layouts) {
    const { reading, model } = layout;
    const timeLimitMs = Math.max(0, Math.ceil(deadlineMs - performance.now()));
    const failure = await findFailure(paths, {
      ...settings,
      reading,
      timeLimitMs,
      ...(model && { model }),
    });
    if (failure === null) return { ...layout, trial: { kind: 'readable' } };
    const { error, problem } = failure;
    if (error instanceof FileFormatError && error.facts.kind === 'ambiguous')
      return addReadings(layout, error.facts);
    problems.push(problem);
  }
  return best.isEdn ? null : { ...best, trial: { kind: 'refused', problem: problems[0] ?? '' } };
}

/** A field is not dropped if the readings ask the user what it means. */
function addReadings(
  layout: FileLayout,
  trial: Extract<FileLayout['trial'], { kind: 'ambiguous' }>,
): FileLayout {
  const isAsked = (path: string) =>
    path !== '' && trial.readings.some(({ reading }) => namesField(reading, path));
  return { ...layout, trial, dropped: layout.dropped.filter(({ word }) => !isAsked(word)) };
}

/**
 * Lists layouts that keep the user's `--fields`, and then those that correct the paths which do not
 * exist.
 */
async function listLayouts(
  source: readonly string[] | string | undefined,
  { reading: given = DEFAULT_READING, model, initialValue, initialValues = {} }: CheckSettings,
): Promise<FileLayout[]> {
  const options = {
    model,
    initialValues: [initialValue ?? null, ...Object.values(initialValues)].filter(
      (value) => value !== null,
    ),
  };
  try {
    const sample = await readSample(source ?? []);
    return [...new Set([given, dropMissingPaths(given, sample)])]
      .flatMap((reading) => guessFields(sample, reading, options).slice(0, MAX_GUESSES))
      .filter((guess) => !sample.isEdn || onlyRenames(guess))
      .map((guess) => ({
        ...guess,
        reading: guess.reading === DEFAULT_READING ? SKIPPING : guess.reading,
        isNews: formatFields(guess.reading.entries) !== formatFields(given.entries),
        isEdn: sample.isEdn,
        trial: { kind: 'untried' },
      }));
  } catch (error) {
    // The files are binary or malformed, which the original error already says.
    if (error instanceof FileFormatError || error instanceof SyntaxError) return [];
    throw error;
  }
}

/** In Jepsen's files, only the names of operations vary. */
function onlyRenames({ reading: { entries, operations }, unclear, assumed }: FieldsGuess): boolean {
  return (
    operations.size > 0 &&
    operations.size === entries.length &&
    unclear.length + assumed.length === 0
  );
}

function dropMissingPaths(given: Reading, { rows }: RecordSample): Reading {
  const exists = (path: string) => path === '' || rows.some((row) => row.has(path));
  const kept = given.entries.filter(
    ({ name, word }) => !given.paths.has(name) || splitExpression(word).some(exists),
  );
  return kept.length === given.entries.length ? given : extendReading(DEFAULT_READING, kept);
}

async function findFailure(
  paths: readonly string[],
  settings: CheckSettings,
): Promise<UncheckedHistory | null> {
  try {
    const files = await checkEachFile(paths, settings, checkFile);
    for (const { result } of files) if ('problem' in result) return result;
    return null;
  } catch (error) {
    return toFailure('', error);
  }
}
