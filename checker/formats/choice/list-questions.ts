import { findOperations, KNOWN_OPERATIONS } from '../../core/models/declared.ts';
import type { FileFacts } from '../event-stream.ts';
import { Profile } from '../profile/profile.ts';
import type { Question } from '../reading/question.ts';
import type { Reading } from '../reading/reading.ts';
import { askAboutAnswers, askAboutUnwrittenWords } from './answers.ts';
import { askAboutFlag } from './flags.ts';
import type { ReadHistory } from './read-history.ts';
import { askAboutUnusedField } from './unused-fields.ts';

/** Puts together what is known about the files of one history. */
export function describeHistory(
  files: readonly FileFacts[],
  reading: Reading,
  model: string | undefined,
): ReadHistory {
  const table = findOperations(model);
  const profiles = files.map(({ profile }) => profile);
  return {
    profile: Profile.merge(profiles, table ?? KNOWN_OPERATIONS),
    reading,
    model,
    table,
    isUnnamed: files.some(({ isUnnamed }) => isUnnamed),
    isIndependent: files.some(({ independent }) => independent),
  };
}

/**
 * Lists everything that must be interpreted in a history. The order matters: a field may show which
 * operations were answered, and only their flags and answers mean anything.
 */
export function listQuestions(
  files: readonly FileFacts[],
  reading: Reading,
  model: string | undefined,
): Question[] {
  const history = describeHistory(files, reading, model);
  // `--fields` cannot name a path that contains a comma.
  const columns = [...history.profile.columns].filter(([path]) => !path.includes(','));
  const unused = columns.filter(([, { kind }]) => kind === undefined);
  const flags = columns.filter(([, { kind }]) => kind !== undefined);
  const ofFiles = files.flatMap(({ questions }) => questions);
  const placeholders = ofFiles
    .flatMap(({ usual }) => usual.entries)
    .flatMap(({ name, word }) => (name === 'null' ? word : []));
  return [
    ...unused.map(([path, column]) => askAboutUnusedField(path, column, history)),
    ...flags.map(([path, column]) => askAboutFlag(path, column, history)),
    ...askAboutAnswers(history),
    ...ofFiles,
    ...askAboutUnwrittenWords(history, placeholders),
  ].filter(({ usual, alternatives, asides = [] }) => {
    return usual.effect !== undefined || alternatives.length + asides.length > 0;
  });
}
