import type { HistoryEvent } from '../../history/event.ts';
import { areSteps } from '../../history/steps.ts';
import { findingIn } from '../../models/failures.ts';
import { detectUnitSince1970 } from '../values/time-units.ts';
import { type Doubt, MIN_CONVINCING_OPERATIONS } from './doubts.ts';
import { toText } from './ending.ts';
import { toSortableTime } from './time-fields.ts';
import { ERRORS, isNoError, LOCKS, parseBoolean, READS, WRITES } from './vocabulary.ts';

/** Statistics about one unused field, over the whole file. */
export class ColumnStats {
  first: unknown;
  varies = false;
  /** Whether every value is a number or a date. */
  areTimes = true;
  last = 0;
  /** Whether the field's value ever decreases from one record to the next. */
  falls = false;
  /** The number of `ok` operations that have this field. */
  answers = 0;
  /** How often each value occurs in `ok` operations. Only the first few distinct values count. */
  readonly words: Map<string, number> = new Map();
  readonly errorWords: Set<string> = new Set();
}

/**
 * An operation, with the values that one unused field has in its call (`atCall`) and in its
 * completion (`atEnd`). A missing value is ''.
 */
interface Row {
  readonly call: HistoryEvent;
  readonly end: HistoryEvent | undefined;
  readonly atCall: string;
  readonly atEnd: string;
  /** Whether the file has the call and the completion in a single object or row. */
  readonly isWhole: boolean;
}

/** Facts about the history that help to guess the role of an unused field. */
export interface HistoryFacts {
  readonly answers: number;
  readonly hasInputs: boolean;
  readonly hasOutputs: boolean;
  readonly isUnnamed: boolean;
  readonly keyPath: string;
  /** Whether the file is one of several. A field that is constant here may vary between files. */
  readonly isPart: boolean;
}

/** A field with more distinct values than this is not a status. */
export const MAX_OUTCOME_WORDS = 8;

/**
 * Lists the roles that an unused field may have, such as the key or the time. The caller checks the
 * history again for each guess. The guesses depend on the field's values, not on its name.
 */
export function suspectField(
  name: string,
  column: ColumnStats,
  rows: readonly Row[],
  history: HistoryFacts,
): Doubt[] {
  const as = (role: string, what: string) => ({
    role,
    fields: `${role}=${name}`,
    claim: `${name} ${what}`,
  });
  const writes = rows.filter(({ call }) => WRITES.includes(call.f));
  const isArgument = writes.length > 0 && writes.every(({ atCall }) => atCall !== '');
  const isOwner = rows.every(({ call, atCall }) => LOCKS.includes(call.f) && atCall !== '');
  const outputs = history.hasOutputs ? [] : suspectAnswers(name, rows, writes);
  const written = new Set(writes.map(({ call }) => toText(call.value ?? null)));
  const holdsValues = outputs.length > 0 && rows.some(({ atEnd }) => written.has(atEnd));
  const outcomes = holdsValues
    ? []
    : suspectOutcome(as('outcome', 'says how an operation ended'), column, rows, history);
  const keys = suspectKey(name, column, rows, history);
  // The field may be the outcome or the key. List the likelier guess first, because the error
  // message names the first guess that changes the verdict.
  const isLikelier = column.errorWords.size > 0 || column.words.has('false') || rows[0]?.call.key;
  return [
    ...(isLikelier ? [...outcomes, ...keys] : [...keys, ...outcomes]),
    ...(column.falls && isLikeTime(rows) ? [as('time', 'is the time')] : []),
    ...(!history.hasInputs && isArgument ? [as('input', 'is the argument')] : []),
    ...outputs,
    ...suspectOldValues(name, rows, writes),
    ...suspectSums(name, rows),
    ...(history.isUnnamed && isOwner ? [as('process', 'names the client')] : []),
  ];
}

/**
 * Returns the guess that an unused field is the key. Returns [] if the field cannot be the key, for
 * example because a call has `id=1` and its completion has `id=2`.
 */
function suspectKey(
  name: string,
  { varies }: ColumnStats,
  rows: readonly Row[],
  { keyPath, isPart }: HistoryFacts,
): Doubt[] {
  if (!varies && !isPart) return [];
  const doubt = { role: 'key', fields: `key=${name}`, claim: `${name} is the key` };
  const isSteady = ({ atCall, atEnd }: Row) => (atEnd || atCall) === atCall;
  if (!rows.every(isSteady) || rows.some(({ call }) => areSteps(call.value))) return [];
  const { size } = new Set(rows.map(({ atCall }) => atCall));
  const crossings = countCrossings(rows);
  if (rows.some(({ atCall }) => atCall === '')) {
    // A key can be missing from some calls, because Go's `omitempty` drops 0 and "".
    const fields = `${doubt.fields},optional=key`;
    return rows[0]?.call.key === undefined ? [{ ...doubt, fields, only: 'violation' }] : [];
  }
  if (rows[0]?.call.key !== undefined) {
    const part: Doubt = {
      ...doubt,
      claim: `${name} is a part of the key`,
      fields: `${doubt.fields}+${keyPath}`,
      only: 'violation',
    };
    if (crossings > 0 || size === rows.length) return [];
    return [rows.length < MIN_CONVINCING_OPERATIONS ? { ...part, otherwise: undefined } : part];
  }
  // Some fields are unlikely to be the key, such as a request id that never repeats. Try those only
  // if the first check found a violation.
  const turns = rows.filter(({ atCall }, at) => atCall !== rows[at - 1]?.atCall).length - size;
  const isLong = rows.length >= MIN_CONVINCING_OPERATIONS && turns >= MIN_CONVINCING_OPERATIONS / 2;
  const isFarFetched = !varies || isLong || crossings > 3 || (size === rows.length && size > 2);
  const pairs = new Set(rows.map(({ call, atCall }) => `${call.process} ${atCall}`));
  const isClient = pairs.size === size && size < rows.length;
  const isUnique = size === rows.length && size > 2;
  const likely = { ...doubt, isUnlikely: crossings > 0 || isUnique || isClient };
  return [isFarFetched ? { ...likely, only: 'violation' } : likely];
}

/**
 * Counts the reads that suggest that an unused field, say `id`, is not the key. For example, 7 is
 * written only with `id=1`, but a read with `id=2` returns 7.
 */
function countCrossings(rows: readonly Row[]): number {
  const writers = new Map<string, Set<string>>();
  for (const { call, atCall } of rows.filter(({ call }) => WRITES.includes(call.f))) {
    const { f, key = '', value = null } = call;
    const written = toText([key, f === 'cas' && Array.isArray(value) ? value.at(-1) : value]);
    writers.set(written, (writers.get(written) ?? new Set<string>()).add(atCall));
  }
  const reads = rows.filter(({ call, end }) => READS.includes(call.f) && end?.type === 'ok');
  return reads.filter(({ call: { key = '' }, end, atCall }) => {
    return writers.get(toText([key, end?.value ?? null]))?.has(atCall) === false;
  }).length;
}

/**
 * Whether an unused field looks like a timestamp: every event has it, and it never decreases within
 * a process. A sequence number, which grows in steps of 1, does not qualify.
 */
function isLikeTime(rows: readonly Row[]): boolean {
  const last = new Map<unknown, number>();
  let takesTime = false;
  let isCounter = true;
  for (const { call, end, atCall, atEnd } of rows) {
    const callAt = toSortableTime(atCall) ?? -1;
    const before = last.get(call.process) ?? 0;
    const returnAt = end === undefined ? callAt : (toSortableTime(atEnd) ?? -1);
    if (call.time !== undefined || callAt < before || returnAt < callAt) return false;
    isCounter &&= callAt - before <= 1 && returnAt - callAt <= 1;
    takesTime ||= returnAt > callAt || detectUnitSince1970(atCall) !== null;
    last.set(call.process, returnAt);
  }
  return takesTime && !isCounter;
}

/**
 * Returns the guess that an unused field holds the results of reads. For example, a client wrote 7, and
 * the completion of a read has `got=7`.
 */
function suspectAnswers(name: string, rows: readonly Row[], writes: readonly Row[]): Doubt[] {
  const written = new Set(writes.map(({ call, atCall }) => toText(call.value ?? atCall)));
  const others = rows.filter(({ call }) => !READS.includes(call.f));
  const isOnlyInReads = others.length > 0 && others.every(({ atEnd }) => atEnd === '');
  const isAnswer = rows.some(({ call, atCall, atEnd, isWhole }) => {
    const isNew = atEnd !== '' && (isWhole || atCall === '');
    return (
      READS.includes(call.f) &&
      isNew &&
      (isOnlyInReads || written.has(atEnd) || (!isWhole && others.length === 0))
    );
  });
  const reads = rows.filter(({ call, end }) => READS.includes(call.f) && end?.type === 'ok');
  // Go has these for no value.
  const zero = ['0', ''].find(
    (one) => !written.has(one) && reads.some(({ atEnd }) => atEnd === one),
  );
  const doubt = {
    role: 'output',
    claim: `${name} is the answer`,
    fields: `output=${name}`,
    isAnswer,
  };
  if (!isAnswer || zero === undefined) return isAnswer ? [doubt] : [];
  const word = zero || '""';
  const claim = `${doubt.claim}, with ${word} for no value`;
  return [doubt, { ...doubt, claim, fields: `${doubt.fields},null=${word}`, only: 'violation' }];
}

/** Returns the guess that only adds have a field, for a sum that begins at about 0. */
function suspectSums(name: string, rows: readonly Row[]): Doubt[] {
  const having = rows.filter(({ atEnd }) => atEnd !== '' && atEnd !== '0');
  const sums = new Set([0, ...having.map(({ atEnd }) => Number(atEnd))]);
  const isSum = ({ call, atEnd }: Row) => sums.has(Number(atEnd) - Number(call.value));
  const isFirst = ({ call, atEnd }: Row) => Number(atEnd) === call.value;
  const isOwn = having.every((row) => row.call.f === 'add' && (row.isWhole || row.atCall === ''));
  const fits =
    having.some(isFirst) &&
    !having.every(isFirst) &&
    2 * having.filter(isSum).length > having.length;
  return isOwn && fits
    ? [{ role: name, claim: `${name} is the sum`, fields: `add.output=${name}` }]
    : [];
}

/** Returns the guess that only puts or deletes have a field, for the value that they replaced. */
function suspectOldValues(name: string, rows: readonly Row[], writes: readonly Row[]): Doubt[] {
  const written = new Set(writes.map(({ call }) => toText(call.value ?? null)));
  const having = rows.filter(({ atEnd }) => atEnd !== '' && atEnd !== '0');
  const isOld = ({ call, atCall, atEnd, isWhole }: Row) => {
    const replaces = ['put', 'write', 'delete'].includes(call.f) && (isWhole || atCall === '');
    return replaces && written.has(atEnd);
  };
  const isEcho = ({ call, atEnd }: Row) => toText(call.value ?? null) === atEnd;
  if (having.length === 0 || !having.every(isOld) || having.every(isEcho)) return [];
  const fields = [...new Set(having.map(({ call }) => `${call.f}.output=${name}`))].join(',');
  return [{ role: name, claim: `${name} is the value before the operation`, fields }];
}

/**
 * Guesses how an unused field may be an operation's status, such as "`code=E7` means a timeout".
 * Returns [] unless the field holds booleans, codes, a few distinct words, or error texts.
 */
function suspectOutcome(
  doubt: Doubt,
  column: ColumnStats,
  rows: readonly Row[],
  history: HistoryFacts,
): Doubt[] {
  const { words, errorWords, answers } = column;
  const ended = rows.filter(({ end, atEnd }) => end?.type === 'ok' && atEnd !== '');
  const isOfCall =
    ended.length > 0 && ended.every((row) => !row.isWhole && row.atCall === row.atEnd);
  const all = [...words.keys()];
  const areFew = all.length <= MAX_OUTCOME_WORDS;
  const areCodes = areFew && all.every((word) => /^(?:\D.*|0|20\d|[45][0-2]\d)$/.test(word));
  const isSparse = answers < history.answers || (history.isPart && areCodes);
  const isConstant = !column.varies && !isSparse && !all.some(findingIn);
  if (answers === 0 || isOfCall || isConstant) return [];
  const errorLike = [
    ...(areCodes ? all.filter(findingIn) : []),
    ...[...errorWords].map((word) => `*${word}*`),
  ];
  if (errorLike.length > 0) return [declareFailures(doubt, errorLike, 'info')];
  const isRowNumber = column.areTimes && !column.falls && all.length === answers && words.has('0');
  if (!areFew || (isRowNumber && answers > 1)) return [];
  return listFailures(all, isSparse).flatMap((bad) => {
    const hit = ended.filter(({ atEnd }) => bad.includes(atEnd));
    const isConflict = hit.every(({ call }) => call.f === 'cas' || LOCKS.includes(call.f));
    const refusal = declareFailures(doubt, bad, hit[0]?.call.f === 'cas' ? 'mismatch' : 'fail');
    if (bad.join() === '409' && hit.length > 0 && isConflict) return [refusal];
    // `answers/flags.ts` tries the readings in which a false says that an operation did not work.
    if (bad.length === 1 && parseBoolean(bad[0]) === false) return [];
    // Guess that the values in `bad` mean "timeout" only if they are rare. With many timeouts,
    // almost any history is valid. Also, a value that every write has is a label and not a status.
    const share = bad.reduce((sum, word) => sum + (words.get(word) ?? 0), 0) / history.answers;
    const isRare =
      share <= (history.answers < MIN_CONVINCING_OPERATIONS ? 0.5 : 0.2) || history.answers < 2;
    const names = new Set(hit.map(({ call }) => call.f));
    const others = rows.some(
      (row) => names.has(row.call.f) && row.end?.type === 'ok' && !hit.includes(row),
    );
    // Timeouts hit every kind of operation, leave a read without an answer, and have one marker.
    const empty = rows.filter(({ call, end }) => READS.includes(call.f) && !end?.value);
    // If it marks just the reads that found nothing, it says that.
    const meansEmpty = empty.length === hit.length && empty.every((row) => hit.includes(row));
    const isUnlikely =
      meansEmpty ||
      hit.every(({ call }) => call.f === 'cas') ||
      (bad.join() === '1' && !isSparse && history.answers < MIN_CONVINCING_OPERATIONS) ||
      (names.size === 1 && hit.length > 3 && !READS.includes(hit[0]?.call.f)) ||
      hit.some(({ call, end }) => READS.includes(call.f) && end?.value) ||
      rows.some(({ end }) => end?.type === 'info');
    const isPossible = isRare && (others || hit.length < 2);
    const timeout = { ...declareFailures(doubt, bad, 'info'), isUnlikely };
    const claim = `${doubt.claim}, and ${bad.join(' or ')} is the store's no`;
    const mayBeNo = isConflict && hit.length > 0 && others;
    return [
      ...(mayBeNo ? [{ ...refusal, claim, only: 'violation' } as const] : []),
      ...(isPossible ? [timeout] : []),
    ];
  });
}

/**
 * Guesses which of a field's values mean failure. Each returned list is a separate guess:
 * `['200', '503']` gives `[['503']]`, and `['red', 'green']` gives `[['red'], ['green']]`.
 */
function listFailures(all: readonly string[], isSparse: boolean): string[][] {
  const areBits = all.every((word) => parseBoolean(word) !== undefined);
  const success = all.includes('200') ? /^2\d\d$/ : /^0+$/;
  const bad = all.filter((word) => (/^\d+$/.test(word) ? !success.test(word) : !isNoError(word)));
  if (!areBits && bad.length < all.length) return bad.length === 0 ? [] : [bad];
  // A field that appears in only some operations, always with the same value, may mark an error.
  if (!areBits && isSparse && all.length === 1) return [[...all]];
  const falseFirst = all.toSorted((a, b) => Number(!!parseBoolean(a)) - Number(!!parseBoolean(b)));
  return areBits || all.every((word) => /^\D+$/.test(word)) ? falseFirst.map((one) => [one]) : [];
}

/**
 * Extends the guess that a field is the status: the values in `bad` mean failure, and all other
 * values mean `ok`. For example, `outcome=code` becomes `outcome=code,info=E7,ok=*`.
 *
 * @param usual what the values in `bad` mean, such as `info`. A known error keeps its own meaning:
 *   404 gives `not-found=404`.
 */
function declareFailures(doubt: Doubt, bad: readonly string[], usual: string): Doubt {
  const meanings = bad.map((word) => {
    const finding = findingIn(word);
    return `${finding === null ? usual : ERRORS[finding]}=${word.replaceAll(/[,\n]/g, '*')}`;
  });
  const fields = [doubt.fields, ...meanings, 'ok=*'].join(',');
  // Turning answers into timeouts cannot make a valid history invalid. So a guess that only adds
  // timeouts is tried only if the first check found a violation.
  const areInfos = bad.every((word) => usual === 'info' && findingIn(word) === null);
  return { ...doubt, fields, ...(areInfos && { only: 'violation' }) };
}
