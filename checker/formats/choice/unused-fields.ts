import { findingIn } from '../../core/models/failures.ts';
import { type FieldProfile, MAX_WORDS } from '../profile/column.ts';
import type { Alternative, Question } from '../reading/question.ts';
import { entry } from '../reading/reading.ts';
import { ERRORS, isConditional, isNoError, LOCKS, READS } from '../reading/vocabulary.ts';
import { listFlagRoles } from './flags.ts';
import type { ReadHistory } from './read-history.ts';

/**
 * A history that passes as one object shows that it has no key, unless it is so short that it may
 * pass by chance. Below these numbers the user is asked. They never choose a meaning.
 */
const MIN_CONVINCING = { calls: 20, crossings: 4 };

/**
 * Asks whether a field that the reader does not use has a role that the history lacks, such as the
 * key or the time. A role is offered unless some record contradicts it. The field's name is
 * ignored.
 */
export function askAboutUnusedField(
  path: string,
  column: FieldProfile,
  history: ReadHistory,
): Question {
  const { profile, reading, isUnnamed } = history;
  const { traits } = column;
  const isTime =
    column.records === profile.events &&
    !traits.has('is no time') &&
    (['falls', 'jumps', 'takes time'] as const).every((trait) => traits.has(trait));
  const isArgument =
    !profile.shows.arguments && profile.writes > 0 && column.writes === profile.writes;
  const isOwner =
    isUnnamed &&
    column.calls === profile.calls &&
    [...profile.answered.keys()].every((f) => LOCKS.includes(f));
  const answers = [...offerAsRead(path, column, history), ...offerAsOld(path, column, history)];
  const holdsValues = answers.length > 0 && column.calls < profile.calls;
  const isResult = traits.has('is result');
  const all = [
    ...(isResult && !traits.has('is no flag') ? listFlagRoles(path, column, history) : []),
    ...(holdsValues ? [] : offerAsKey(path, column, history)),
    ...(isResult && (!holdsValues || column.errorWords.size > 0)
      ? offerAsOutcome(path, column, history)
      : []),
    ...(isTime ? [offer('time', path, 'is the time')] : []),
    ...(isArgument ? [offer('input', path, 'is the argument')] : []),
    ...(isOwner ? [offer('process', path, 'names the client')] : []),
    ...answers,
  ];
  return {
    subject: `field ${path}`,
    usual: { claim: `${path} does not matter`, entries: [entry('ignore', path)] },
    // `key=` says that there is no key.
    alternatives: all.filter(({ role = '' }) =>
      role === 'outcome' ? !reading.paths.has(role) : reading.paths.get(role) !== '',
    ),
  };
}

function offer(role: string, path: string, what: string): Alternative {
  return { role, claim: `${path} ${what}`, entries: [entry(role, path)], standing: 'stricter' };
}

/** A key differs between operations, and stays the same from a call to its completion. */
function offerAsKey(path: string, column: FieldProfile, history: ReadHistory): Alternative[] {
  const { profile, reading, table, isIndependent } = history;
  const { traits, calls, callWords } = column;
  const isPossible = traits.has('varies') && !traits.has('changes') && !callWords.has(true);
  if (!isPossible || isIndependent || profile.shows.transactions) return [];
  const key = { ...offer('key', path, 'is the key'), standing: 'weaker' } as const;
  const isSparse = calls < profile.calls;
  if (!profile.shows.keys) {
    // Go's `omitempty` drops a key that is 0 or "".
    if (isSparse) return [{ ...key, entries: [...key.entries, entry('optional', 'key')] }];
    const isId = callWords.size === calls && calls > 2;
    const mayBeChance =
      calls < MIN_CONVINCING.calls && profile.crossings.count(path) < MIN_CONVINCING.crossings;
    return [mayBeChance && !isId ? { ...key, standing: 'rival' } : key];
  }
  const readsArguments = [...profile.answered.keys()].every((f) => !table?.get(f)?.accumulates);
  if (isSparse || callWords.size === calls || (readsArguments && profile.crossings.count(path) > 0))
    return [];
  const entries = [entry('key', `${path}+${reading.paths.get('key') ?? 'key'}`)];
  return [{ ...key, claim: `${path} is a part of the key`, entries }];
}

/**
 * If no read has an answer, it may be in a field that only reads have, or that has written values.
 */
function offerAsRead(path: string, column: FieldProfile, { profile }: ReadHistory): Alternative[] {
  const { traits } = column;
  if (profile.shows.readValues || !traits.has('is result')) return [];
  const isOnlyInReads = column.calls < profile.calls && !traits.has('is outside reads');
  const isShared = !profile.shows.arguments && profile.writes > 0;
  const fits = isOnlyInReads || traits.has('shows written') || isShared;
  return fits ? [offer('output', path, 'is the answer')] : [];
}

/** A field that only writes fill may hold the values that they replaced, or the sums of adds. */
function offerAsOld(
  path: string,
  column: FieldProfile,
  { profile, table }: ReadHistory,
): Alternative[] {
  const { traits, filledIn, unwritten } = column;
  const names = [...filledIn];
  const canAnswer = names.every((f) => table?.has(f) && profile.summary.listForms(f).length > 0);
  if (!canAnswer || !traits.has('differs from argument')) return [];
  // The first sum is the first amount.
  const isSum = names.every((f) => table?.get(f)?.accumulates);
  const fits = isSum
    ? traits.has('equals argument') && !traits.has('is no number')
    : unwritten.size === 0;
  const claim = `${path} is ${isSum ? 'the sum' : 'the value before the operation'}`;
  const entries = names.map((f) => entry(`${f}.output`, path));
  return fits ? [{ claim, entries, standing: 'stricter' }] : [];
}

/** A status has texts that sound like errors, or a few words of which some may mean failure. */
function offerAsOutcome(
  path: string,
  column: FieldProfile,
  { profile }: ReadHistory,
): Alternative[] {
  const { answered } = profile;
  const words = [...column.words.keys()];
  const areFew = words.length <= MAX_WORDS;
  const areCodes = areFew && words.every((word) => /^(?:\D.*|0|20\d|[45][0-2]\d)$/.test(word));
  const isSparse = column.answers.total < answered.total;
  if (!column.traits.has('varies') && !isSparse && !words.some(findingIn)) return [];
  const errors = [
    ...(areCodes ? words.filter(findingIn) : []),
    ...[...column.errorWords].map((word) => `*${word}*`),
  ];
  if (errors.length > 0) return [declareFailures(path, errors, 'info')];
  const isRowNumber =
    words.length === answered.total && words.every((word, at) => word === `${at}`);
  if (!areFew || isRowNumber) return [];
  return listFailures(words, isSparse).flatMap((bad) => {
    const marked = column.select((word) => bad.includes(word));
    const names = [...marked.keys()];
    // A word that all writes have is a label, and a read that timed out has no answer.
    const isLabel =
      marked.total > 1 && names.every((f) => marked.of(f).count === answered.of(f).count);
    const hasAnswers = names.some((f) => READS.includes(f) && marked.of(f).filled > 0);
    const isRefusal = names.every(isConditional);
    const refusal = declareFailures(path, bad, names.includes('cas') ? 'mismatch' : 'fail');
    if (isRefusal && bad.join() === '409') return [{ ...refusal, standing: 'stricter' as const }];
    // A status has one word for the success of an operation, and not several.
    const others = words.filter((word) => !bad.includes(word) && !isNoError(word));
    const hasSuccess = names.some(
      (f) => others.filter((word) => column.words.get(word)?.has(f)).length <= 1,
    );
    if (isLabel || hasAnswers || !hasSuccess) return [];
    return [declareFailures(path, bad, 'info'), ...(isRefusal ? [refusal] : [])];
  });
}

/**
 * Lists which of a field's values may mean failure: `200, 503` gives `503`, and `red, green` gives
 * each of the two.
 */
function listFailures(words: readonly string[], isSparse: boolean): string[][] {
  const success = words.includes('200') ? /^2\d\d$/ : /^0+$/;
  const bad = words.filter((word) => (/^\d+$/.test(word) ? !success.test(word) : !isNoError(word)));
  if (bad.length < words.length) return bad.length === 0 ? [] : [bad];
  const areMarks = (isSparse && words.length === 1) || words.every((word) => /^\D+$/.test(word));
  return areMarks ? words.map((word) => [word]) : [];
}

/**
 * Offers a field as the status, as in `outcome=code,info=E7,ok=*`.
 *
 * @param meaning that of the values in `bad`. A known error keeps its own: `not-found=404`.
 */
function declareFailures(path: string, bad: readonly string[], meaning: string): Alternative {
  const meanings = bad.map((word) => {
    const finding = findingIn(word);
    return entry(finding === null ? meaning : ERRORS[finding], word.replaceAll(/[,\n]/g, '*'));
  });
  const isError = bad.some((word) => word.includes('*') || findingIn(word));
  const what = meaning === 'info' ? 'an operation timed out' : 'the store refused';
  const how = isError ? 'how an operation ended' : `with ${bad.join(' or ')} that ${what}`;
  return {
    role: 'outcome',
    claim: `${path} says ${how}`,
    entries: [entry('outcome', path), ...meanings, entry('ok', '*')],
    standing: bad.some(findingIn) ? 'stricter' : 'weaker',
  };
}
