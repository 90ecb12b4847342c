import type { HistoryEvent } from '../../history/event.ts';
import { areSteps } from '../../history/steps.ts';
import { findingIn } from '../../models/failures.ts';
import { unitSince1970 } from '../values/time-units.ts';
import type { Doubt } from './doubts.ts';
import { toText } from './ending.ts';
import { asTime } from './time-fields.ts';
import { ERRORS, isNoError, LOCKS, READS, toTruth, WRITES } from './vocabulary.ts';

/** What an unused field has in the whole file. */
export class Column {
  first: unknown;
  varies = false;
  /** Whether it is a number or a date wherever it appears; the last of these; and whether one is below the one before. */
  areTimes = true;
  last = 0;
  falls = false;
  /** In operations that count as `ok`: how many have it, its first few values, and what in them sounds like errors. */
  answers = 0;
  readonly words: Map<string, number> = new Map();
  readonly errorWords: Set<string> = new Set();
}

/** One of the first operations, with the text of the field; that is empty if it has none. */
interface Row {
  readonly call: HistoryEvent;
  readonly end: HistoryEvent | undefined;
  readonly atCall: string;
  readonly atEnd: string;
  /** Whether the call and the completion are one record. */
  readonly isWhole: boolean;
}

/** What the history has without its unused fields. */
export interface HistoryFacts {
  readonly answers: number;
  readonly hasInputs: boolean;
  readonly hasOutputs: boolean;
  readonly isUnnamed: boolean;
  readonly keyPlace: string;
  /** Whether other files may have other values. */
  readonly isPart: boolean;
}

/** More different words are no outcomes. */
export const MAX_WORDS = 8;
/** With fewer operations, it may be chance that a history is valid. */
const CONVINCING = 20;

/** What an unused field may be, by its contents. Its name never counts. */
export function suspect(
  name: string,
  column: Column,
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
  const outcomes = suspectOutcome(
    as('outcome', 'says how an operation ended'),
    column,
    rows,
    history,
  );
  const keys = suspectKey(name, column, rows, history);
  // The likelier one is named first.
  const isLikelier = column.errorWords.size > 0 || column.words.has('false') || rows[0]?.call.key;
  return [
    ...(isLikelier ? [...outcomes, ...keys] : [...keys, ...outcomes]),
    ...(column.falls && isLikeTime(rows) ? [as('time', 'is the time')] : []),
    ...(!history.hasInputs && isArgument ? [as('input', 'is the argument')] : []),
    ...(!history.hasOutputs && isLikeAnswer(rows, writes) ? [as('output', 'is the answer')] : []),
    ...(history.isUnnamed && isOwner ? [as('process', 'names the client')] : []),
  ];
}

/** A key is in each call, stays the same until the completion, and reads find the values that were written under it. */
function suspectKey(
  name: string,
  { varies }: Column,
  rows: readonly Row[],
  { keyPlace, isPart }: HistoryFacts,
): Doubt[] {
  if (!varies && !isPart) return [];
  const doubt = { role: 'key', fields: `key=${name}`, claim: `${name} is the key` };
  const isSteady = ({ atCall, atEnd }: Row) => (atEnd || atCall) === atCall;
  if (!rows.every(isSteady) || rows.some(({ call }) => areSteps(call.value))) return [];
  const { size } = new Set(rows.map(({ atCall }) => atCall));
  const crossings = countCrossings(rows);
  if (rows.some(({ atCall }) => atCall === '')) {
    // Go leaves out a key that is 0.
    const fields = `${doubt.fields},optional=key`;
    return rows[0]?.call.key === undefined ? [{ ...doubt, fields, only: 'violation' }] : [];
  }
  if (rows[0]?.call.key !== undefined) {
    const part: Doubt = {
      ...doubt,
      claim: `${name} is a part of the key`,
      fields: `${doubt.fields}+${keyPlace}`,
      only: 'violation',
    };
    if (crossings > 0 || size === rows.length) return [];
    return [rows.length < CONVINCING ? { ...part, otherwise: undefined } : part];
  }
  // A long history of several keys in turn is hardly valid on one object. Nor has each operation a key of its own.
  const turns = rows.filter(({ atCall }, at) => atCall !== rows[at - 1]?.atCall).length - size;
  const isLong = rows.length >= CONVINCING && turns >= CONVINCING / 2;
  const isUnlikely = !varies || isLong || crossings > 3 || (size === rows.length && size > 2);
  return [isUnlikely ? { ...doubt, only: 'violation' } : doubt];
}

/** How many reads show a value that was written, but only where the field has another text. */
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

/** A time is in each event, and never falls in a client. A client that numbers its events has no clock. */
function isLikeTime(rows: readonly Row[]): boolean {
  const last = new Map<unknown, number>();
  let [takesTime, isCounter] = [false, true];
  for (const { call, end, atCall, atEnd } of rows) {
    const [callAt, before] = [asTime(atCall) ?? -1, last.get(call.process) ?? 0];
    const returnAt = end === undefined ? callAt : (asTime(atEnd) ?? -1);
    if (call.time !== undefined || callAt < before || returnAt < callAt) return false;
    isCounter &&= callAt - before <= 1 && returnAt - callAt <= 1;
    takesTime ||= returnAt > callAt || unitSince1970(atCall) !== null;
    last.set(call.process, returnAt);
  }
  return takesTime && !isCounter;
}

/** An answer comes with the completion of a read, and either only there or with a value that was written. */
function isLikeAnswer(rows: readonly Row[], writes: readonly Row[]): boolean {
  const written = new Set(writes.map(({ call, atCall }) => toText(call.value ?? atCall)));
  const others = rows.filter(({ call }) => !READS.includes(call.f));
  const isOnlyInReads = others.length > 0 && others.every(({ atEnd }) => atEnd === '');
  return rows.some(({ call, atCall, atEnd, isWhole }) => {
    const isNew = atEnd !== '' && (isWhole || atCall === '');
    return (
      READS.includes(call.f) &&
      isNew &&
      (isOnlyInReads || written.has(atEnd) || (!isWhole && others.length === 0))
    );
  });
}

/** An outcome is not known at the call, and is a flag, a code, one of a few words, or text that sounds like an error. */
function suspectOutcome(
  doubt: Doubt,
  column: Column,
  rows: readonly Row[],
  history: HistoryFacts,
): Doubt[] {
  const { words, errorWords, answers } = column;
  const ended = rows.filter(({ end, atEnd }) => end?.type === 'ok' && atEnd !== '');
  const isOfCall =
    ended.length > 0 && ended.every((row) => !row.isWhole && row.atCall === row.atEnd);
  const all = [...words.keys()];
  const areFew = all.length <= MAX_WORDS;
  const areCodes = areFew && all.every((word) => /^(?:\D.*|0|20\d|[45][0-2]\d)$/.test(word));
  const isSparse = answers < history.answers || (history.isPart && areCodes);
  const isConstant = !column.varies && !isSparse && !all.some(findingIn);
  if (answers === 0 || isOfCall || isConstant) return [];
  const sounding = [
    ...(areCodes ? all.filter(findingIn) : []),
    ...[...errorWords].map((word) => `*${word}*`),
  ];
  if (sounding.length > 0) return [withFailures(doubt, sounding, 'info')];
  const isRowNumber = column.areTimes && !column.falls && all.length === answers && words.has('0');
  if (!areFew || (isRowNumber && answers > 1)) return [];
  return listFailures(all, isSparse).flatMap((bad) => {
    const hit = ended.filter(({ atEnd }) => bad.includes(atEnd));
    const isFlag = bad.length === 1 && (toTruth(bad[0]) === false || bad[0] === '409');
    if (
      isFlag &&
      hit.length > 0 &&
      hit.every(({ call }) => call.f === 'cas' || LOCKS.includes(call.f))
    ) {
      return [withFailures(doubt, bad, hit[0]?.call.f === 'cas' ? 'mismatch' : 'fail')];
    }
    // If many operations were in doubt, nearly any history would be valid. Nor does an outcome follow from the name.
    const share = bad.reduce((sum, word) => sum + (words.get(word) ?? 0), 0) / history.answers;
    const isRare = share <= (history.answers < CONVINCING ? 0.5 : 0.2) || history.answers < 2;
    const names = new Set(hit.map(({ call }) => call.f));
    const others = rows.some(
      (row) => names.has(row.call.f) && row.end?.type === 'ok' && !hit.includes(row),
    );
    return isRare && (others || hit.length < 2) ? [withFailures(doubt, bad, 'info')] : [];
  });
}

/** Which of a few words may be the failures. */
function listFailures(all: readonly string[], isSparse: boolean): string[][] {
  const areBits = all.every((word) => toTruth(word) !== undefined);
  const success = all.includes('200') ? /^2\d\d$/ : /^0+$/;
  const bad = all.filter((word) => (/^\d+$/.test(word) ? !success.test(word) : !isNoError(word)));
  if (!areBits && bad.length < all.length) return bad.length === 0 ? [] : [bad];
  // Nothing tells which word means success. Other numbers than codes are sizes or counts.
  if (!areBits && isSparse && all.length === 1) return [[...all]];
  const falseFirst = all.toSorted((a, b) => Number(!!toTruth(a)) - Number(!!toTruth(b)));
  return areBits || all.every((word) => /^\D+$/.test(word)) ? falseFirst.map((one) => [one]) : [];
}

/** The reading in which these words are errors, and all others mean success. */
function withFailures(doubt: Doubt, bad: readonly string[], usual: string): Doubt {
  const meanings = bad.map((word) => {
    const finding = findingIn(word);
    return `${finding === null ? usual : ERRORS[finding]}=${word.replaceAll(/[,\n]/g, '*')}`;
  });
  const fields = [doubt.fields, ...meanings, 'ok=*'].join(',');
  // Operations in doubt explain more, so they cannot make a valid history a violation.
  const areTimeouts = bad.every((word) => usual === 'info' && findingIn(word) === null);
  return { ...doubt, fields, ...(areTimeouts && { only: 'violation' }) };
}
