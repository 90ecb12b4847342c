import type { Json } from '../../core/history/event.ts';
import { sameJson } from '../../core/history/json.ts';
import { areSteps } from '../../core/history/steps.ts';
import { AnswerSummary } from '../../core/models/answer-meanings.ts';
import { isConfirmation } from '../../core/models/objections.ts';
import type { DeclaredOperations } from '../../core/models/operation-table.ts';
import { toText } from '../reading/ending.ts';
import type { Draft, EndingField, UnusedValues } from '../reading/fields.ts';
import { isObject } from '../reading/reading.ts';
import { findAnswerKind, READS, WRITES } from '../reading/vocabulary.ts';
import { NameCache } from '../values/name-cache.ts';
import { AnswerTally, FieldProfile, MAX_REMEMBERED, Tallies } from './column.ts';
import { Crossings } from './crossings.ts';
import { UnwrittenWords } from './unwritten-words.ts';

/** A file with more fields than this probably uses ids as their names. */
export const MAX_COLUMNS = 200;
const NO_FIELDS: UnusedValues = new Map();

/** What a record holds beside its standard event. */
export interface RecordDetails {
  readonly unused: UnusedValues;
  /** The flags whose meaning `--fields` leaves open. */
  readonly flags: readonly EndingField[];
  /** Whether it is a completion without an error, whatever those flags say. */
  readonly isAnswered: boolean;
  /** Whether the record holds both a call and its completion. */
  readonly isWhole: boolean;
}

/** What at least one operation shows about a history. */
class Features {
  keys = false;
  wholeOperations = false;
  transactions = false;
  arguments = false;
  readValues = false;
  /** An operation that returns a value has answered null. */
  nullAnswers = false;
  /** Reads have returned more than one value. */
  variedReads = false;
  /** A completion has no call before it, as in an excerpt or a log with the newest line first. */
  unpaired = false;
  /** A client wrote 0, "" or false. */
  zeroWritten = false;
  /** An operation has an unknown outcome, and needs no flag to say so. */
  timeouts = false;
  /** A cas has found another value, and needs no flag to say so. */
  mismatches = false;
}

/** The operations of one name. Each event looks them up once. */
interface Kind {
  readonly isRead: boolean;
  readonly isWrite: boolean;
  /** Whether it answers with the value that it found, as a read or a `get-and-put` does. */
  readonly returnsValue: boolean;
  tally: AnswerTally | null;
}

/**
 * What all records of a history show about its answers, flags and unused fields. The questions
 * about its reading are asked from this. It keeps counts and a limited number of values.
 */
export class Profile {
  readonly shows: Features = new Features();
  readonly summary: AnswerSummary;
  readonly answered: Tallies = new Tallies();
  readonly columns: Map<string, FieldProfile> = new Map();
  /** This stays empty for several files, of which each knows only its own writes. */
  readonly crossings: Crossings = new Crossings();
  /** The writes that were refused, and returned a value. */
  readonly refusedWithValue: Set<string> = new Set();
  /** The last answers of reads that are objects. */
  readonly readObjects: object[] = [];
  /** The types of the values that reads have returned, as `findType` names them. */
  readonly readTypes: Set<string> = new Set();
  readonly unwrittenWords: UnwrittenWords = new UnwrittenWords();
  /** Where the file has its arguments and its answers. */
  paths: { readonly input: string; readonly output: string } = { input: 'value', output: 'value' };
  events = 0;
  calls = 0;
  writes = 0;
  #firstRead: Json = null;
  readonly #callFields = new WeakMap<Draft, UnusedValues>();
  readonly #kinds = new NameCache<Kind>((f) => ({
    isRead: READS.includes(f),
    isWrite: WRITES.includes(f),
    returnsValue: READS.includes(f) || findAnswerKind(f) === 'before',
    tally: null,
  }));
  #objects = 0;

  constructor(table: DeclaredOperations) {
    this.summary = new AnswerSummary(table);
  }

  /** The paths of the fields that the reader does not use. */
  get unused(): string[] {
    return [...this.columns].flatMap(([path, { kind }]) => (kind === undefined ? path : []));
  }

  /**
   * @param call the call of a completion
   * @param details undefined if the record is a standard event
   */
  add(event: Draft, call: Draft | undefined, details?: RecordDetails): void {
    this.events += 1;
    const { type, f, value = null } = event as Draft & { f: string };
    const kind = this.#kinds.get(f);
    if (type === 'invoke') {
      if (this.calls++ === 0 && event.key !== undefined) this.shows.keys = true;
      if (kind.isWrite) this.#addWrite(f, value);
      if (details !== undefined) this.#addCallDetails(event, kind.isWrite, details);
      return;
    }
    const isRead = kind.isRead && type === 'ok' && value !== null;
    if (isRead) {
      this.shows.readValues = true;
      this.readTypes.add(findType(value));
      if (isObject(value) && !Array.isArray(value))
        this.readObjects[this.#objects++ % MAX_REMEMBERED] = value;
      this.#firstRead ??= value as Json;
      this.shows.variedReads ||= !sameJson(this.#firstRead, value as Json);
    }
    if (kind.returnsValue && type === 'ok') {
      if (value === null) this.shows.nullAnswers = true;
      else this.unwrittenWords.addAnswer(value, this.summary);
    }
    if (call === undefined) this.shows.unpaired = true;
    else if (type === 'ok') this.summary.addAnswer(f, call.value, event.value);
    if (details?.isAnswered ?? type === 'ok') {
      kind.tally ??= this.answered.set(f, new AnswerTally()).of(f);
      kind.tally.add(1, value ? 1 : 0);
    } else if (type === 'info') this.shows.timeouts = true;
    else if (event.error === 'mismatch') this.shows.mismatches = true;
    if (details !== undefined) this.#addCompletionDetails(event, call, isRead, details);
  }

  #addWrite(f: string, value: unknown): void {
    this.writes += 1;
    if (value === null) return;
    this.summary.addCall(f, value);
    this.unwrittenWords.addWrite(findWritten(f, value));
    this.shows.arguments = true;
    if (!(findWritten(f, value) ?? true)) this.shows.zeroWritten = true;
  }

  #addCallDetails(event: Draft, isWrite: boolean, details: RecordDetails): void {
    const { f, key, value } = event;
    const written = findWritten(f, value);
    const { unused, isWhole } = details;
    if (isWhole) this.shows.wholeOperations = true;
    if (areSteps(value)) this.shows.transactions = true;
    if (isWrite) for (const { unwritten } of this.columns.values()) unwritten.delete(written);
    if (unused.size === 0) return;
    if (!isWhole) this.#callFields.set(event, unused);
    if (isWrite) this.crossings.add('writes', key, written, unused);
    this.#visit(event, unused, (column, word) => {
      column.calls += 1;
      if (isWrite) column.writes += 1;
      if (column.callWords.size < MAX_REMEMBERED) column.callWords.add(word);
    });
  }

  #addCompletionDetails(
    event: Draft,
    call: Draft | undefined,
    isRead: boolean,
    details: RecordDetails,
  ): void {
    const { f, key, error, value } = event as Draft & { f: string };
    const { isAnswered } = details;
    if (error === 'mismatch' && value && !isObject(value) && !isConfirmation(value as string))
      this.refusedWithValue.add(f);
    for (const { name, kind, value: truth } of details.flags) {
      const column = this.#findColumn(name);
      if (column === undefined) continue;
      column.kind = kind;
      column.addValue(truth);
      if (isAnswered) column.addAnswer(truth, f, Boolean(value));
    }
    const { unused, isWhole } = details;
    const atCall = isWhole ? unused : ((call && this.#callFields.get(call)) ?? NO_FIELDS);
    if (isRead && atCall.size > 0) this.crossings.add('reads', key, value, atCall);
    this.#visit(event, unused, (column, word, path) => {
      const isSame = isWhole || toWord(atCall.get(path)) === word;
      if (!isSame) column.traits.add('changes');
      if (!isAnswered) return;
      column.addAnswer(word, f, Boolean(value));
      if (isWhole || !isSame) this.#addResult(column, word, f, call?.value);
    });
  }

  /** Compares a value that may be an operation's answer with what clients have written. */
  #addResult(
    { traits, filledIn, unwritten }: FieldProfile,
    word: unknown,
    f: string,
    input: unknown,
  ) {
    traits.add('is result');
    if (word !== 0) filledIn.add(f);
    if (READS.includes(f)) {
      const isOpen = !this.shows.readValues && !traits.has('shows written');
      if (isOpen && this.summary.isWritten(word)) traits.add('shows written');
    } else if (word !== 0) {
      traits.add(word === input ? 'equals argument' : 'differs from argument');
      if (typeof word !== 'number') traits.add('is no number');
      const isOpen = unwritten.size < MAX_REMEMBERED && !unwritten.has(word);
      if (isOpen && !this.summary.isWritten(word)) unwritten.add(word);
    }
  }

  /** Adds each unused field of an event to its column, and passes both to `visit`. */
  #visit(
    { process, type, f, time }: Draft,
    unused: UnusedValues,
    visit: (column: FieldProfile, word: unknown, path: string) => void,
  ): void {
    unused.forEach((value, path) => {
      const word = toWord(value);
      const column = word === '' ? undefined : this.#findColumn(path);
      if (column === undefined) return;
      column.addValue(word);
      if (!READS.includes(f)) column.traits.add('is outside reads');
      if (time === undefined) column.addTime(word, process, type === 'invoke');
      visit(column, word, path);
    });
  }

  #findColumn(path: string): FieldProfile | undefined {
    const { columns } = this;
    const column = columns.get(path);
    if (column !== undefined || columns.size === MAX_COLUMNS) return column;
    return columns.set(path, new FieldProfile()).get(path);
  }

  /** Adds up the files of one history. One client may never see a flag that the others do. */
  static merge(all: readonly Profile[], table: DeclaredOperations): Profile {
    if (all.length === 1 && all[0] !== undefined) return all[0];
    const sum = new Profile(table);
    for (const profile of all) {
      if (profile.answered.size > 0 && sum.paths.output === 'value') sum.paths = profile.paths;
      sum.events += profile.events;
      sum.calls += profile.calls;
      sum.writes += profile.writes;
      sum.summary.merge(profile.summary);
      sum.answered.merge(profile.answered);
      sum.unwrittenWords.merge(profile.unwrittenWords);
      for (const answer of profile.readObjects) sum.readObjects.push(answer);
      for (const name of Object.keys(profile.shows) as (keyof Features)[])
        sum.shows[name] ||= profile.shows[name];
      for (const type of profile.readTypes) sum.readTypes.add(type);
      for (const f of profile.refusedWithValue) sum.refusedWithValue.add(f);
      for (const [path, column] of profile.columns) sum.#findColumn(path)?.merge(column);
    }
    return sum;
  }
}

/** As `typeof`. But `"7"` counts as a number: the verdict itself says that it differs from `7`. */
export function findType(value: unknown): string {
  return typeof value === 'string' && /^-?[\d.]+$/.test(value) ? 'number' : typeof value;
}

function findWritten(f: unknown, input: unknown): unknown {
  return Array.isArray(input) && f === 'cas' ? input[1] : input;
}

/** Returns a value that `===` can compare. A missing one is "". */
function toWord(value: unknown): unknown {
  return isObject(value) ? toText(value) : (value ?? '');
}
