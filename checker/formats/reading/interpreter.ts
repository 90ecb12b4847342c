import type { HistoryEvent } from '../../core/history/event.ts';
import { findShapeProblem, TOO_DEEP } from '../../core/history/event-shape.ts';
import { EXTRA_FIELDS } from '../../core/history/paired.ts';
import { isTransaction } from '../../core/history/steps.ts';
import { inferOutcome, type TimedOperation, toEvents } from '../../core/history/timed-operation.ts';
import { findOperations, KNOWN_OPERATIONS } from '../../core/models/declared.ts';
import { findingIn } from '../../core/models/failures.ts';
import { MIT_KV } from '../../core/models/mit-kv/facts.ts';
import { DEFAULT_MODEL } from '../../criteria.ts';
import { LimitError } from '../file-format-error.ts';
import { Profile, type RecordDetails } from '../profile/profile.ts';
import { type FormatName, isJepsenFormat } from '../records/format.ts';
import { findListedObjects } from '../records/log/log-records.ts';
import type { FileRecord } from '../records/records.ts';
import { isTimeText } from '../values/time-units.ts';
import { ClientRenamer } from './clients.ts';
import {
  classifyStatus,
  isDeniedByFlag,
  isFlag,
  listOpenFlags,
  type OperationEnding,
  readDeclaredEnding,
  readEnding,
  toText,
} from './ending.ts';
import type { FileEvents } from './event-list.ts';
import {
  type Draft,
  type EndingField,
  FieldFinder,
  type ParsedRecord,
  type UnusedValues,
} from './fields.ts';
import { JepsenClock } from './jepsen-clock.ts';
import { countError, describeLoneInfos, describeUnchecked, type ReadingNotes } from './notes.ts';
import { OpenCalls } from './open-calls.ts';
import { mentionAside, type Question } from './question.ts';
import { DEFAULT_READING, entry, type Reading } from './reading.ts';
import { askAboutUnit, isEndless, parseUnitSuffix } from './time-fields.ts';
import { ValueReader } from './values.ts';
import { classifyWord } from './vocabulary.ts';

/** How deep in nested lists to look for events in a log record. */
const MAX_LIST_DEPTH = 5;
const TYPES: readonly unknown[] = ['invoke', 'ok', 'fail', 'info'];
/** Values that mean "never returned": empty, -1, and Go's zero time. */
const NO_RETURN_TIME = /^(?:|-1|0001-01-01T00:00:00(?:\.0+)?Z?)$/;
/** Some programs log a timeout so, and others a request that had no effect. */
const FAILED = /^fail(?:ed|ure)?$/i;
const BY_JEPSEN_TIME = mentionAside({
  claim: 'time gives the order of events',
  entries: [entry('time', 'time')],
});

/**
 * Turns records into standard events. A record is one parsed JSON object, EDN map, log entry or
 * table row. It holds either one event, or a whole operation with `callAt` and `returnAt`. This
 * class also remembers what it guessed or ignored.
 */
export class Interpreter {
  /** The number of log entries that were skipped because they are not events. */
  skipped = 0;
  /**
   * Whether the file's operations have no process names. Only an entry that holds a whole operation
   * (call and completion) may omit the name. Null until the first entry of that kind is read.
   */
  isUnnamed: boolean | null = null;
  readonly finder: FieldFinder;
  readonly values: ValueReader;
  readonly profile: Profile;
  /** Whether an `info` without a call is kept, because its call may be elsewhere. */
  keepsLoneInfos = false;
  /** The first line of each operation that was skipped as an `info` without a call. */
  readonly loneInfos: Map<string, number> = new Map();
  /** Whether the model declares its operations. Otherwise any name may be one. */
  readonly #knowsOperations: boolean;
  /** Whether the model takes `ErrMaybe` for an answer, whose time of return counts. */
  readonly #checksMaybe: boolean;
  readonly #calls = new OpenCalls();
  /** The fields with well-known names whose errors have decided an outcome. */
  readonly #decisive = new Set<string>();
  readonly #list: FileEvents;
  readonly #reading: Reading;
  readonly #format: FormatName;
  readonly #clients: ClientRenamer;
  /** The guesses made so far, as `--fields` entries. */
  readonly #guesses = new Set<string>();
  readonly #timeouts = new Map<string, number>();
  readonly #jepsenClock: JepsenClock | null;
  #isOneRecorder = false;
  #lastLine = 0;

  /** @param model the name of the model that will check the history */
  constructor(list: FileEvents, reading: Reading, format: FormatName, model?: string) {
    this.#list = list;
    this.#reading = reading;
    this.#format = format;
    this.finder = new FieldFinder(reading, isJepsenFormat(format));
    const table = findOperations(model ?? DEFAULT_MODEL);
    this.#knowsOperations = table !== undefined;
    this.#checksMaybe = model === MIT_KV;
    this.profile = new Profile(table ?? KNOWN_OPERATIONS);
    this.#jepsenClock = format === 'edn' && !reading.paths.has('time') ? new JepsenClock() : null;
    this.values = new ValueReader(reading, format === 'log', this.#guesses, model);
    this.#clients = new ClientRenamer(model !== 'knossos-mutex');
  }

  /**
   * Converts a record to events, and adds them to the event list.
   *
   * @throws SyntaxError if the record is neither an event nor an operation. The `log` format skips
   *   such records instead.
   */
  add({ object, line, text, stray }: FileRecord): void {
    if (object !== null && this.addObject(object, line, text)) {
      this.#lastLine = line;
      if (stray === undefined) return;
      throw new SyntaxError(`expected quotes around values with spaces or commas, got ${stray}`);
    }
    // Count the record as skipped, unless its line also holds an event.
    if (line !== this.#lastLine) this.skipped += 1;
  }

  /** Adds the events in a parsed object to the event list. Returns whether it had any. */
  addObject(object: object, line: number, text?: string, depth = 0): boolean {
    const record = object as Draft;
    if (this.#list.count === 0)
      this.#isOneRecorder = (record.index ?? record.recorder) !== undefined;
    this.#jepsenClock?.adjust(record);
    if (this.#isPlain(record, text)) {
      // Fast path, taken by nearly every record.
      this.#addEvent(record, line);
      return true;
    }
    const found = this.finder.find(record, text, this.#format === 'jsonl');
    this.#fillZeros(found.draft);
    // A test may give itself the number -1, beside its clients from 0. Such a number is a name.
    const { process } = found.draft;
    if (Number.isInteger(process) && Number(process) < 0) found.draft.process = String(process);
    const word = this.#classifyType(found.draft);
    const isCompletion = word !== null && word !== 'invoke' && word !== 'operation';
    const call = isCompletion ? this.#calls.find(found.draft.process) : undefined;
    this.#fillFromCall(found.draft, call);
    if (this.#format === 'log' && !this.#isEvent(found.draft, call)) {
      const listed = depth === MAX_LIST_DEPTH ? [] : findListedObjects(record);
      return listed.filter((item) => this.addObject(item, line, text, depth + 1)).length > 0;
    }
    this.#interpret(found, word, call, line);
    return true;
  }

  /** What a record's type means: `invoke` for `start`, and `operation` if it holds a whole one. */
  #classifyType({ callAt, type }: Draft): string | null {
    if (callAt !== undefined && (callAt !== null || !type)) return 'operation';
    return this.#reading.outcomes.get(toText(type ?? '')) ?? classifyWord(type);
  }

  /**
   * Go leaves out a client, a time or a type that is 0. A record with none of these is no event.
   */
  #fillZeros(draft: Draft): void {
    if ((draft.f ?? draft.type ?? draft.callAt ?? draft.returnAt ?? null) === null) return;
    for (const field of this.#reading.optional) {
      const isZero =
        field === 'callAt' ? draft.returnAt : ['process', 'type', 'time'].includes(field);
      if (isZero) draft[field] ??= 0;
    }
  }

  /**
   * Some recorders write the key only in the call. Go also leaves out a key or a code that is 0.
   */
  #fillFromCall(draft: Draft, call: Draft | undefined): void {
    const { optional } = this.#reading;
    if (call !== undefined && this.#calls.hasKeys) draft.key ??= call.key;
    if (optional.includes('key')) draft.key ??= 'null';
    if (optional.includes('f') && call === undefined && (draft.callAt ?? draft.type) !== undefined)
      draft.f ??= 0;
  }

  /** Lists what was guessed or ignored. Call this after the last record. */
  notes(remarks: Iterable<string>): ReadingNotes {
    const { guessedTime, assumedUnit } = this.finder;
    const { paths, unit } = this.#reading;
    const { times } = this.#list;
    const { renamed } = this.#clients;
    const all = guessedTime ? [...paths, ['time', guessedTime] as const] : [...paths];
    const fields = all.map(([field, path]) => {
      const stated = times.origin === null ? (parseUnitSuffix(path) ?? unit) : undefined;
      const shown = stated ?? (times.unit === 'elapsed' ? 's' : (times.unit ?? 'iso'));
      const isTime =
        (field === 'time' || field === 'callAt') && /[^)]$/.test(path) && shown !== 'iso';
      return `${field}=${path}${isTime ? ` (${shown})` : ''}`;
    });
    const more = [
      assumedUnit &&
        `${assumedUnit.time} and ${assumedUnit.duration} are assumed to use the same unit`,
      ...describeUnchecked([...this.values.unchecked]),
      describeLoneInfos([...this.loneInfos.keys()]),
      renamed && `a client that continues after a timeout gets a new name, such as ${renamed}`,
    ];
    return {
      fields: guessedTime || this.#guesses.size > 0 ? [...fields, ...this.#guesses] : [],
      unused: this.profile.unused.filter((name) => name !== 'time' || this.#format !== 'edn'),
      remarks: [...remarks, ...more.filter((remark) => remark !== null)],
      timeouts: Object.fromEntries(this.#timeouts),
    };
  }

  /** Lists the questions about times and words that came up. Call this after the last record. */
  listQuestions(): Question[] {
    const { guessedTime = null, assumedUnit } = this.finder;
    const decisive = [...this.#decisive].filter((path) => !path.includes(','));
    return [
      ...(this.#jepsenClock?.hasFallen ? [BY_JEPSEN_TIME] : []),
      ...this.values.questions,
      ...this.#askAboutFailures(),
      ...decisive.map((path) =>
        mentionAside({ claim: `${path} means something else`, entries: [entry('ignore', path)] }),
      ),
      ...this.#list.askAboutOrder(guessedTime, this.#isOneRecorder || this.#jepsenClock !== null),
      ...(assumedUnit === null ? [] : askAboutUnit(assumedUnit)),
    ];
  }

  /** `fail` is taken for a timeout, but may mean what it says. */
  #askAboutFailures(): Question[] {
    const words = [...this.#timeouts.keys()].filter((word) => FAILED.test(word));
    return words.map((word) => ({
      subject: `outcome ${word}`,
      usual: { claim: `${word} may be a timeout`, entries: [entry('info', word)] },
      alternatives: [
        { claim: `${word} had no effect`, entries: [entry('fail', word)], standing: 'stricter' },
      ],
    }));
  }

  /** Whether the record is already a standard event. Fills in a missing `index`. */
  #isPlain(record: Draft, text: string | undefined): boolean {
    if (text !== undefined || this.#reading !== DEFAULT_READING) return false;
    if (record.error === null) record.error = undefined;
    const { type, f, error, value, node, time } = record;
    // A cas may echo its new value.
    if (f === 'cas' && value && value !== true && !Array.isArray(value)) return false;
    if (error !== undefined && type === 'ok') return false;
    if (this.#calls.hasKeys && record.key === undefined && type !== 'invoke') return false;
    if (
      (node !== undefined && !(this.#isOneRecorder && typeof node === 'number')) ||
      !this.values.isPlain(value)
    )
      return false;
    const { isEvent, details } = this.finder.findLayout(record);
    if (!isEvent || typeof time === 'string') return false;
    // In a table, `index` may mean anything, and an error another outcome.
    const isOpen = this.#format === 'log' && (details.length > 0 || error !== undefined);
    if (isOpen) return false;
    const { index } = record;
    record.index = index ?? this.#list.count;
    if (findShapeProblem(record) === null) return true;
    record.index = index;
    return false;
  }

  /**
   * Whether a log entry is an event or an operation, as opposed to other log output.
   *
   * @throws SyntaxError if the entry looks like an event but lacks a field, as `process=1 type=ok`
   *   lacks `f`. Skipping that entry could change the verdict.
   */
  #isEvent(draft: Draft, call: Draft | undefined): boolean {
    const f = draft.f ?? call?.f ?? null;
    const { type = null, callAt = null, returnAt = null, process = null } = draft;
    const getPath = (field: string) => this.#reading.paths.get(field) ?? field;
    if (f !== null && (type ?? callAt) !== null) return true;
    const isType = TYPES.includes(this.#reading.outcomes.get(toText(type)) ?? type);
    if (f === null && ((isType && process !== null) || (callAt !== null && returnAt !== null))) {
      const problem = `expected ${getPath('f')} to name the operation of this ${isType ? type : 'row'}`;
      throw new SyntaxError(`${problem}, got nothing`);
    }
    const isOperation = returnAt !== null || (process !== null && 'callAt' in draft);
    if (typeof f !== 'string' || !(isOperation || (process !== null && 'type' in draft)))
      return false;
    const lacking = getPath(isOperation ? 'callAt' : 'type');
    throw new SyntaxError(`expected ${lacking} in this ${toText(f)}, got nothing`);
  }

  /** @param call the open call of the client, if the record is a completion */
  #interpret(
    parsed: ParsedRecord,
    word: string | null,
    call: Draft | undefined,
    line: number,
  ): void {
    const { draft, others, endingFields } = parsed;
    const isOperation = word === 'operation';
    if (isOperation && draft.time !== undefined) others.set('time', draft.time);
    // In another program's file, `node` could mean anything, so list it among the unused fields.
    // splitbrain's own files are recognized by their `index` or `recorder` field.
    if (draft.node !== undefined && !this.#isOneRecorder) others.set('node', draft.node);
    const extras = takeExtras(others);
    this.values.read(parsed, isOperation ? word : word === 'invoke' ? 'call' : 'completion', call);
    if (word !== 'invoke')
      for (const { guess } of endingFields) if (guess) this.#guesses.add(guess);
    this.#addEndingField(endingFields, 'error', draft.error);
    this.#addEndingField(endingFields, 'outcome', draft.outcome);
    const events = isOperation
      ? this.#readOperation(draft, endingFields, others)
      : [this.#readEvent(draft, word, endingFields, others)];
    const hasReturned = isOperation ? !hasNoReturn(draft) : word === 'ok' || word === 'return';
    const flags = listOpenFlags(endingFields, this.#reading);
    for (const event of events) {
      if (extras !== undefined) event.extras = extras;
      this.#checkShape(event);
      const hasFailed = event.type !== 'ok' && event.type !== 'invoke';
      const isDenied =
        hasFailed && hasReturned && isDeniedByFlag(event.f as string, endingFields, this.#reading);
      for (const field of hasFailed && !isDenied ? endingFields : [])
        if (field.guess && !isFlag(field) && field.value !== false) this.#decisive.add(field.name);
      const isAnswered = isDenied || event.type === 'ok';
      this.#addEvent(event, line, { unused: others, flags, isAnswered, isWhole: isOperation });
    }
  }

  #addEndingField(fields: EndingField[], kind: 'error' | 'outcome', value: unknown = null): void {
    if (value !== null)
      fields.unshift({ name: this.#reading.paths.get(kind) ?? kind, kind, value });
  }

  /**
   * Turns a record that holds one call or one completion into an event with a standard `type`.
   *
   * @param word what the record's type means, such as `invoke` for `start`; null if unknown
   */
  #readEvent(
    draft: Draft,
    word: string | null,
    endingFields: EndingField[],
    others: UnusedValues,
  ): Draft {
    const { type, f } = draft as { type: string; f: string };
    if (word === null) return draft;
    const isKnown =
      TYPES.includes(type) ||
      this.#reading.outcomes.has(toText(type)) ||
      TYPES.includes(type.toLowerCase());
    if (!isKnown && word !== 'unclear')
      this.#guesses.add(`${word.replace('return', 'ok')}=${type}`);
    draft.type = word;
    if (word === 'invoke') return draft;
    if (!TYPES.includes(word) && word !== 'return') {
      endingFields.push({ name: 'type', kind: 'status', value: type });
    }
    const read = word === 'fail' || word === 'info' ? readDeclaredEnding : readEnding;
    const ending = read(f, endingFields, this.#reading);
    if (ending === null) {
      if (word === 'fail') draft.error ??= this.#findError(endingFields, others);
      return draft;
    }
    const outcome = this.#decide(f, ending);
    draft.type = outcome === 'mismatch' ? 'fail' : outcome;
    draft.error = outcome === 'mismatch' ? outcome : ending.error;
    return draft;
  }

  /** Searches the fields of a failed operation for a known error, as in `reason: "NotFound"`. */
  #findError(endingFields: readonly EndingField[], others: UnusedValues): unknown {
    const stated = endingFields.find(({ value }) => findingIn(toText(value)) !== null);
    if (stated !== undefined || isJepsenFormat(this.#format)) return stated?.value;
    const [name, error] =
      [...others].find(([, value]) => typeof value === 'string' && findingIn(value)) ?? [];
    if (name === undefined) return undefined;
    this.#guesses.add(`error=${name}`);
    others.delete(name);
    return error;
  }

  #readOperation(draft: Draft, endingFields: EndingField[], others: UnusedValues): Draft[] {
    const { type = null, f, key, input, output, callAt } = draft as Draft & { f: string };
    const word = typeof type === 'string' ? type.toLowerCase() : type;
    if (TYPES.includes(word)) endingFields.unshift({ name: 'type', kind: 'outcome', value: word });
    else if (classifyStatus(type) !== null || this.#reading.outcomes.has(toText(type))) {
      endingFields.unshift({ name: 'type', kind: 'status', value: type });
    } else if (type !== null) others.set('type', type);
    const isNever = hasNoReturn(draft);
    // Without an answer, a false is only the zero of its field.
    const known = isNever
      ? endingFields.filter((field) => !isFlag(field) || field.value)
      : endingFields;
    const ending = readEnding(f, known, this.#reading);
    if (isNever && (ending.outcome === 'ok' || ending.outcome === 'mismatch')) {
      throw new SyntaxError(`expected returnAt to be set, because it is ${ending.outcome}`);
    }
    const outcome = isNever ? ending.outcome : this.#decide(f, ending);
    if (isNever && outcome === undefined) countError(this.#timeouts, ending.error ?? 'no returnAt');
    const found = outcome === 'fail' ? this.#findError(endingFields, others) : undefined;
    // A failed operation without a return time never got an answer. Drop its error text, or the
    // model would take a text like "not found" for an answer.
    const error = isNever && outcome === 'fail' ? undefined : (ending.error ?? found);
    const process = draft.process ?? undefined;
    const returnAt = isNever ? undefined : draft.returnAt;
    this.isUnnamed = process === undefined && this.isUnnamed !== false;
    const operation = { f, key, input, output, callAt, returnAt, process, outcome, error };
    const events = toEvents(operation as TimedOperation, this.#list.count) as unknown as Draft[];
    if (this.#reading.paths.get('time') === '') for (const event of events) event.time = undefined;
    return events;
  }

  /** Returns the outcome, inferring it from the error if needed. An unknown error is a timeout. */
  #decide(f: string, { outcome, error }: OperationEnding) {
    if (this.#checksMaybe && findingIn(error ?? '') === 'maybe') return 'fail';
    if (outcome !== undefined) return outcome;
    const decided = inferOutcome(f, error);
    if (error !== undefined && (decided === 'info' || findingIn(error) === null))
      countError(this.#timeouts, error);
    // In a field that `--fields` names as the outcome, this word would be certain.
    if (error === 'fail') this.#guesses.add('info=fail');
    return decided;
  }

  /** Normalizes and validates an event. For example, the key 7 becomes the string `'7'`. */
  #checkShape(event: Draft): void {
    event.index ??= this.#list.count;
    if (event.key !== undefined) event.key = event.key === null ? undefined : toText(event.key);
    if (event.error !== undefined)
      event.error = event.error === null ? undefined : toText(event.error);
    if (event.time === null) event.time = undefined;
    const { time } = event;
    const isText = typeof time === 'string';
    const problem = findShapeProblem(isText ? { ...event, time: undefined } : event);
    if (problem === TOO_DEEP) throw new LimitError(problem);
    if (problem !== null) throw new SyntaxError(problem);
    if (!isText || isTimeText(time)) return;
    const expected = /^\d\.\d+E\+\d+$/.test(time)
      ? 'to have all its digits; a spreadsheet has rounded it, so use the original file'
      : 'to be a number or a date like 2026-12-21T12:09:00.123Z';
    throw new SyntaxError(`expected time ${expected}, got ${JSON.stringify(time)}`);
  }

  /** Jepsen's clients log notes as `info` events that complete nothing. */
  #isNote(f: string, call: Draft | undefined): boolean {
    const isOperation = !this.#knowsOperations || KNOWN_OPERATIONS.has(f) || isTransaction(f);
    return !isOperation || (call === undefined && !this.keepsLoneInfos);
  }

  #addEvent(draft: Draft, line: number, details?: RecordDetails): void {
    const event = draft as unknown as HistoryEvent;
    const { process, type, f } = event;
    if (process !== 'nemesis') {
      const call = this.#calls.find(process);
      if (type === 'info' && call?.f !== f && this.#isNote(f, call)) {
        if (!this.loneInfos.has(f)) this.loneInfos.set(f, line);
        return;
      }
      this.#calls.follow(draft);
      this.profile.add(draft, call, details);
    }
    this.#clients.rename(event);
    const isGuessed = typeof this.finder.guessedTime === 'string';
    // `add` returns false if one of the first events lacks the guessed time field. Drop the guess.
    if (!this.#list.add(event, line, isGuessed) || !isGuessed) this.finder.guessedTime = null;
  }
}

/** A return time of 0 means "never returned", unless the call was at time 0 too. */
function hasNoReturn({ callAt, returnAt }: Draft): boolean {
  if (returnAt === 0) return callAt !== 0;
  return isEndless(returnAt) || NO_RETURN_TIME.test(toText(returnAt ?? ''));
}

/** Removes the `EXTRA_FIELDS` from the unused fields, and returns them if there are any. */
function takeExtras(others: UnusedValues): Draft | undefined {
  let extras: Draft | undefined;
  for (const name of EXTRA_FIELDS) {
    if (others.has(name)) extras = { ...extras, [name]: others.get(name) };
    others.delete(name);
  }
  return extras;
}
