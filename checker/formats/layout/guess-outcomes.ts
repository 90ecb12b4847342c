import { classifyStatus, toText } from '../reading/ending.ts';
import { entry, getLastName, isObject, type Reading, readTag } from '../reading/reading.ts';
import { isEndless } from '../reading/time-fields.ts';
import {
  classifyField,
  classifyFlag,
  findErrorWord,
  isNoError,
  READS,
} from '../reading/vocabulary.ts';
import type { Entries } from './entries.ts';
import { OUTPUT } from './find-value-fields.ts';
import type { OperationNames } from './guess-operations.ts';
import {
  hasName,
  listColumns,
  listOwnColumns,
  listValues,
  type SampledOperation,
  TYPE_NAME,
} from './sample.ts';

/** A field with more distinct words than this holds error texts, and not outcomes. */
const MAX_OUTCOMES = 8;
const UNFINISHED = /pending|unknown|no.?(?:reply|response|answer)/i;

/** Whether a field says how operations ended. `result` may hold their answers instead. */
export function isEnding(path: string, values: readonly unknown[]): boolean {
  const name = getLastName(path);
  const kind = classifyField(name);
  const areWords =
    values.length <= MAX_OUTCOMES && values.every((value) => typeof value === 'string');
  // Rust's `{"Ok":7}` holds an answer, and Go's `{"Ok":true}` a flag.
  if (path.endsWith('.Ok') && !values.some((value) => typeof value === 'boolean')) return false;
  if (kind !== undefined && !hasName(path, OUTPUT)) return true;
  if (values.length > 0 && values.every((value) => typeof value === 'boolean'))
    return classifyFlag(name) !== undefined;
  const known = values.filter((value) => classifyStatus(value) !== null);
  const isNamed = kind !== undefined || hasName(path, TYPE_NAME) || hasName(path, /code$/i);
  return (
    isNamed &&
    areWords &&
    known.length > 0 &&
    (kind === undefined || 2 * known.length >= values.length)
  );
}

/** Whether an operation has an error or never returned, so that its answer means nothing. */
export function hasTrouble(
  { end }: SampledOperation,
  endings: readonly string[],
  { paths }: Entries,
): boolean {
  const returnAt = end?.get(paths.get('returnAt') ?? '') ?? (paths.has('returnAt') ? 0 : 1);
  const isSum = paths.get('returnAt')?.includes('+');
  if (!isSum && (Number(returnAt) <= 0 || isEndless(returnAt))) return true;
  return [...endings, paths.get('type') ?? ''].some((path) => {
    const value = end?.get(path) ?? '';
    const name = getLastName(path);
    const isError = (classifyField(name) ?? classifyFlag(name)) === 'error';
    if (typeof value === 'boolean') return isError && value;
    return isError ? !isNoError(toText(value)) : (classifyStatus(value) ?? 'ok') !== 'ok';
  });
}

/** Gives a meaning to outcomes and error codes that the reader does not know. */
export function guessOutcomes(
  all: readonly SampledOperation[],
  endings: readonly string[],
  kinds: OperationNames,
  output: string | undefined,
  entries: Entries,
  { outcomes, paths }: Reading,
): void {
  const findOwn = (word: string) =>
    listOwnColumns(all, listColumns(all.map(({ end }) => end)), word);
  const tagged = findTaggedResult(all, output);
  for (const path of new Set([...endings, ...(tagged === undefined ? [] : [tagged])])) {
    const isTagged = path === tagged;
    const readWord = ({ end }: SampledOperation) =>
      isTagged ? readTag(end?.get(path)) : end?.get(path);
    const values = [...new Set(all.map(readWord))].filter((value) => (value ?? '') !== '');
    const kind = classifyField(getLastName(path));
    if (kind === 'error' || values.some((value) => isObject(value) || typeof value === 'boolean'))
      continue;
    const errors = values.map(String).filter((word) => !isNoError(word));
    const unknown = values.filter(
      (value) => classifyStatus(value) === null && !outcomes.has(toText(value)),
    );
    const areErrors =
      errors.length > 0 && errors.every(findErrorWord) && hasName(path, /(?:code|status)$/i);
    if (areErrors && !paths.has('error') && !entries.paths.has('error')) {
      entries.paths.set('error', path);
      continue;
    }
    if ((kind === undefined || isTagged) && !entries.paths.has('outcome'))
      entries.paths.set('outcome', path);
    const having = (value: unknown) => all.filter((operation) => readWord(operation) === value);
    const byCount = unknown.toSorted((a, b) => having(b).length - having(a).length);
    const hasOk = values.some(
      (value) => classifyStatus(value) === 'ok' || outcomes.get(toText(value)) === 'ok',
    );
    for (const value of unknown.length > MAX_OUTCOMES && !isTagged ? [] : byCount) {
      const names = new Set(having(value).map(({ word }) => kinds.get(word)));
      const hasAnswers = having(value).some(
        ({ word, end }) => READS.includes(kinds.get(word)) && end?.get(output ?? ''),
      );
      const isOk =
        hasAnswers ||
        isNoError(toText(value)) ||
        isSuccessWord(toText(value), isTagged && ![...names].some((f) => READS.includes(f))) ||
        (!isTagged && !hasOk && value === byCount[0] && !unknown.includes(0));
      const isOwn =
        names.size === 1 &&
        (findErrorWord(toText(value)) === undefined ||
          hasName(toText(value), /^cas$|conflict|reject/i));
      const answer = names.has('cas') ? 'mismatch' : names.has('read') ? 'not-found' : 'info';
      // If a flag already says no for this operation, the word means something else.
      const own = findOwn(having(value)[0]?.word ?? '');
      const hasFlag = all.some(({ end }) => own.some((path) => end?.get(path) === true));
      const hasEmptyReads = all.some(({ word, end }) => {
        return kinds.get(word) === 'read' && end?.get(path) !== value && !end?.get(output ?? '');
      });
      const isAnswer =
        isOwn &&
        (isTagged
          ? !UNFINISHED.test(toText(value))
          : !hasFlag && !(answer === 'not-found' && hasEmptyReads));
      const meaning = isOk ? 'ok' : isAnswer ? answer : 'info';
      entries.others.push(entry(meaning, toText(value).replaceAll(',', '*')));
      entries.assumed.push(
        `${path} ${toText(value)} is ${meaning === 'info' ? 'a timeout' : meaning}`,
      );
    }
  }
}

/** Finds the enum around the answers: a field that holds `{"ReadOk":7}`, and also `"WriteOk"`. */
function findTaggedResult(all: readonly SampledOperation[], output = ''): string | undefined {
  const ends = all.map(({ end }) => end);
  return listColumns(ends).find((path) => {
    const values = output.startsWith(`${path}.`) ? listValues(ends, path) : [];
    const isTag = (value: unknown) => typeof value === 'string' && /^\w+$/.test(value);
    return values.some(isTag) && values.map(readTag).every(isTag);
  });
}

/**
 * Each operation may have its own word for success, such as `write_ok`.
 *
 * @param isTagOfChange whether any word counts that does not sound like trouble, such as `Deleted`
 */
function isSuccessWord(word: string, isTagOfChange: boolean): boolean {
  const isTrouble =
    findErrorWord(word) !== undefined ||
    UNFINISHED.test(word) ||
    hasName(word, /^(?:not?|mismatch)$/i);
  return !isTrouble && (isTagOfChange || hasName(word, /^ok$/i));
}
