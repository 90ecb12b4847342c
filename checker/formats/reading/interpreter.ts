import type { HistoryEvent } from '../../history/event.ts';
import { shapeProblem, TOO_DEEP } from '../../history/event-shape.ts';
import { eventsOf, outcomeAfter, type TimedOperation } from '../../history/timed-operation.ts';
import { findingIn } from '../../models/failures.ts';
import { LimitError } from '../file-format-error.ts';
import { type FormatName, isOfJepsen } from '../records/format.ts';
import { listedIn } from '../records/log/log-records.ts';
import type { FileRecord } from '../records/records.ts';
import { isTimeText } from '../values/time-units.ts';
import { Clients } from './clients.ts';
import type { Doubt } from './doubts.ts';
import { classifyStatus, type Ending, readEnding, tellEnding, toText } from './ending.ts';
import type { EventList } from './event-list.ts';
import { type Draft, FieldFinder, type Found, type Others, type Statement } from './fields.ts';
import { countWord, type ReadingNotes } from './notes.ts';
import { isObject, NO_READING, type Reading } from './reading.ts';
import { unitInName } from './time-fields.ts';
import { Leftovers } from './unused-fields.ts';
import { Values } from './values.ts';
import { classifyWord } from './vocabulary.ts';

/** How many lists may be around an event in a log. */
const MAX_LISTS = 5;
const TYPES: readonly unknown[] = ['invoke', 'ok', 'fail', 'info'];
/** What programs write as the time of a return that never came, such as the zero of Go's clock and the largest integer. */
const NEVER = /^(?:|-1|0001-01-01T00:00:00(?:\.0+)?Z?|92233720368547(?:75807|76000))$/;

/** Applies a reading to the records of a file, whatever its format is. Remembers what it had to guess or leave out. */
export class Interpreter {
  /** How many records of a log are no events. */
  skipped = 0;
  /** Whether there are operations and none of them names its client; null if there are no operations. */
  isUnnamed: boolean | null = null;
  readonly finder: FieldFinder;
  readonly #list: EventList;
  readonly #reading: Reading;
  readonly #format: FormatName;
  readonly #clients: Clients;
  readonly #values: Values;
  readonly #leftovers: Leftovers = new Leftovers();
  /** In the form of `--fields`. */
  readonly #guesses = new Set<string>();
  readonly #timeouts = new Map<string, number>();
  #isOneRecorder = false;
  #lastLine = 0;

  /** @param model the name of the one that will check the history */
  constructor(list: EventList, reading: Reading, format: FormatName, model?: string) {
    this.#list = list;
    this.#reading = reading;
    this.#format = format;
    this.finder = new FieldFinder(reading, isOfJepsen(format));
    this.#values = new Values(reading, format === 'log', this.#guesses);
    this.#clients = new Clients(model !== 'knossos-mutex');
  }

  /** @throws SyntaxError if the record is no event or operation, and only a log may have others */
  add({ object, line, text, stray }: FileRecord): void {
    if (object !== null && this.addObject(object, line, text)) {
      this.#lastLine = line;
      if (stray === undefined) return;
      throw new SyntaxError(`expected quotes around values with spaces or commas, got ${stray}`);
    }
    // Loggers may add objects to the line of an event.
    if (line !== this.#lastLine) this.skipped += 1;
  }

  /** @returns whether it is an event or an operation, or has some in its lists */
  addObject(object: object, line: number, text?: string, depth = 0): boolean {
    const record = object as Draft;
    if (this.#list.count === 0)
      this.#isOneRecorder = (record.index ?? record.recorder) !== undefined;
    if (this.#isPlain(record)) {
      // Nearly every record ends here.
      this.#leftovers.count(record as unknown as HistoryEvent);
      this.#addEvent(record, line);
      return true;
    }
    const found = this.finder.find(record, text, this.#format === 'jsonl');
    if (this.#format === 'log' && !this.#isEvent(found.draft)) {
      const listed = depth === MAX_LISTS ? [] : listedIn(record);
      return listed.filter((one) => this.addObject(one, line, text, depth + 1)).length > 0;
    }
    this.#interpret(found, line);
    return true;
  }

  /** What was guessed or left out; known at the end. */
  notes(remarks: Iterable<string>): ReadingNotes {
    const { guessedTime, assumedUnit } = this.finder;
    const [{ places, unit }, { times }, { renamed }] = [this.#reading, this.#list, this.#clients];
    const all = guessedTime ? [...places, ['time', guessedTime] as const] : [...places];
    const fields = all.map(([field, place]) => {
      const stated = times.origin === null ? (unitInName(place) ?? unit) : undefined;
      const shown = stated ?? (times.unit === 'elapsed' ? 's' : (times.unit ?? 'iso'));
      const isTime =
        (field === 'time' || field === 'callAt') && /[^)]$/.test(place) && shown !== 'iso';
      return `${field}=${place}${isTime ? ` (${shown})` : ''}`;
    });
    const more = [
      assumedUnit && `${assumedUnit.time} and ${assumedUnit.duration} are taken to have one unit`,
      renamed && `a client that goes on after a timeout gets another name, such as ${renamed}`,
    ];
    return {
      fields: guessedTime || this.#guesses.size > 0 ? [...fields, ...this.#guesses] : [],
      unused: this.#leftovers.names.filter((name) => name !== 'time' || !isOfJepsen(this.#format)),
      remarks: [...remarks, ...more.filter((remark) => remark !== null)],
      timeouts: Object.fromEntries(this.#timeouts),
    };
  }

  /** Other readings that the contents of the file suggest; known at the end. */
  doubts(isPart: boolean): Doubt[] {
    const { guessedTime = null, assumedUnit } = this.finder;
    const { time, doubted } = assumedUnit ?? {};
    const inSeconds = { role: 'time', fields: 'unit=s', claim: `${time} is in seconds` };
    return [
      ...this.#leftovers.doubts(this.#reading, !!this.isUnnamed, isOfJepsen(this.#format), isPart),
      ...this.#values.doubts,
      ...this.#list.doubts(guessedTime, this.#isOneRecorder),
      ...(doubted === undefined ? [] : [{ ...inSeconds, otherwise: `unit=${doubted}` }]),
    ];
  }

  /** Whether a record is an event as this package writes it. Fills in a missing `index`. */
  #isPlain(record: Draft): boolean {
    if (this.#format === 'log' || this.#reading !== NO_READING || this.#leftovers.isActive)
      return false;
    const { type, error, value, node } = record;
    if (error !== undefined && type === 'ok') return false;
    if (
      (node !== undefined && !(this.#isOneRecorder && typeof node === 'number')) ||
      (isObject(value) && !Array.isArray(value))
    )
      return false;
    if (!this.finder.planFor(record).isEvent) return false;
    record.index ??= this.#list.count;
    return shapeProblem(record) === null;
  }

  /** @throws SyntaxError if only one field is missing: to skip an event would change the history */
  #isEvent(draft: Draft): boolean {
    const { f = null, type = null, callAt = null, returnAt = null, process = null } = draft;
    const place = (field: string) => this.#reading.places.get(field) ?? field;
    if (f !== null && (type ?? callAt) !== null) return true;
    const isType = TYPES.includes(this.#reading.outcomes.get(toText(type)) ?? type);
    if (f === null && ((isType && process !== null) || (callAt !== null && returnAt !== null))) {
      const problem = `expected ${place('f')} to name the operation of this ${isType ? type : 'row'}`;
      throw new SyntaxError(`${problem}, got nothing`);
    }
    const isOperation = returnAt !== null || (process !== null && 'callAt' in draft);
    if (typeof f !== 'string' || !(isOperation || (process !== null && 'type' in draft)))
      return false;
    const lacking = place(isOperation ? 'callAt' : 'type');
    throw new SyntaxError(`expected ${lacking} in this ${toText(f)}, got nothing`);
  }

  #interpret({ draft, others, statements }: Found, line: number): void {
    const { callAt, type } = draft;
    const isOperation = callAt !== undefined && (callAt !== null || !type);
    const told = isOperation ? null : this.#reading.outcomes.get(toText(type ?? ''));
    const word = told === undefined ? classifyWord(type) : told;
    if (isOperation && draft.time !== undefined) others.set('time', draft.time);
    // Only our own files, which number their events, mean by `node` what we do.
    if (draft.node !== undefined && !this.#isOneRecorder) others.set('node', draft.node);
    this.#values.read(draft, others, isOperation, word === 'invoke');
    for (const { guess } of word === 'invoke' ? [] : statements)
      if (guess) this.#guesses.add(guess);
    for (const kind of ['error', 'outcome'] as const) {
      const [name, value] = [this.#reading.places.get(kind) ?? kind, draft[kind] ?? null];
      if (value !== null) statements.unshift({ name, kind, value });
    }
    const events = isOperation
      ? this.#readOperation(draft, statements, others)
      : [this.#readEvent(draft, word, statements, others)];
    for (const event of events) {
      this.#checkShape(event);
      this.#leftovers.add(event as unknown as HistoryEvent, others, isOperation);
      this.#addEvent(event, line);
    }
  }

  /** @param word what its type says. An unknown type stays, and is refused with the event's shape. */
  #readEvent(draft: Draft, word: string | null, statements: Statement[], others: Others): Draft {
    const { type, f } = draft as { type: string; f: string };
    if (word === null) return draft;
    const isKnown = this.#reading.outcomes.has(toText(type)) || TYPES.includes(type.toLowerCase());
    if (!isKnown && word !== 'unclear')
      this.#guesses.add(`${word.replace('return', 'ok')}=${type}`);
    draft.type = word;
    if (word === 'invoke') return draft;
    if (!TYPES.includes(word) && word !== 'return') {
      statements.push({ name: 'type', kind: 'status', value: type });
    }
    const read = word === 'fail' || word === 'info' ? tellEnding : readEnding;
    const ending = read(f, statements, this.#reading);
    if (ending === null) {
      if (word === 'fail') draft.error ??= this.#findError(statements, others);
      return draft;
    }
    const outcome = this.#decide(f, ending);
    draft.type = outcome === 'mismatch' ? 'fail' : outcome;
    draft.error = outcome === 'mismatch' ? outcome : ending.error;
    return draft;
  }

  /** What another field of a `fail` says about the object, such as `reason: "NotFound"`. */
  #findError(statements: readonly Statement[], others: Others): unknown {
    const stated = statements.find(({ value }) => findingIn(toText(value)) !== null);
    if (stated !== undefined || isOfJepsen(this.#format)) return stated?.value;
    const [name, error] =
      [...others].find(([, one]) => typeof one === 'string' && findingIn(one)) ?? [];
    if (name === undefined) return undefined;
    this.#guesses.add(`error=${name}`);
    others.delete(name);
    return error;
  }

  #readOperation(draft: Draft, statements: Statement[], others: Others): Draft[] {
    const { type = null, f, key, input, output, callAt } = draft as Draft & { f: string };
    const word = typeof type === 'string' ? type.toLowerCase() : type;
    if (TYPES.includes(word)) statements.unshift({ name: 'type', kind: 'outcome', value: word });
    else if (classifyStatus(type) !== null || this.#reading.outcomes.has(toText(type))) {
      statements.unshift({ name: 'type', kind: 'status', value: type });
    } else if (type !== null) others.set('type', type);
    const ending = readEnding(f, statements, this.#reading);
    // A zero is a time that was never set, unless the call was at zero too.
    const isNever = draft.returnAt === 0 ? callAt !== 0 : NEVER.test(toText(draft.returnAt ?? ''));
    if (isNever && (ending.outcome === 'ok' || ending.outcome === 'mismatch')) {
      throw new SyntaxError(`expected returnAt to be set, because it is ${ending.outcome}`);
    }
    const outcome = isNever ? ending.outcome : this.#decide(f, ending);
    if (isNever && outcome === undefined) countWord(this.#timeouts, ending.error ?? 'no returnAt');
    // An answer counts only if it is known when it came.
    const found = outcome === 'fail' ? this.#findError(statements, others) : undefined;
    const error = isNever && outcome === 'fail' ? undefined : (ending.error ?? found);
    const [process, returnAt] = [draft.process ?? undefined, isNever ? undefined : draft.returnAt];
    this.isUnnamed = process === undefined && this.isUnnamed !== false;
    const operation = { f, key, input, output, callAt, returnAt, process, outcome, error };
    const events = eventsOf(operation as TimedOperation, this.#list.count) as unknown as Draft[];
    if (this.#reading.places.get('time') === '') for (const event of events) event.time = undefined;
    return events;
  }

  /** Without an outcome, the error decides. One that is not known counts as a timeout. */
  #decide(f: string, { outcome, error }: Ending) {
    if (outcome !== undefined) return outcome;
    const decided = outcomeAfter(f, error);
    if (error !== undefined && (decided === 'info' || findingIn(error) === null))
      countWord(this.#timeouts, error);
    return decided;
  }

  /** Makes text of keys and errors, and leaves out those that are null. A time may stay text. */
  #checkShape(event: Draft): void {
    event.index ??= this.#list.count;
    for (const name of ['key', 'error', 'time']) {
      if (event[name] === null) event[name] = undefined;
      else if (name !== 'time' && event[name] !== undefined) event[name] = toText(event[name]);
    }
    const { time } = event;
    const isText = typeof time === 'string';
    const problem = shapeProblem(isText ? { ...event, time: undefined } : event);
    if (problem === TOO_DEEP) throw new LimitError(problem);
    if (problem !== null) throw new SyntaxError(problem);
    if (!isText || isTimeText(time)) return;
    const expected = /^\d\.\d+E\+\d+$/.test(time)
      ? 'to have all its digits; a spreadsheet has rounded it, so use the original file'
      : 'to be a number or a date like 2026-12-21T12:09:00.123Z';
    throw new SyntaxError(`expected time ${expected}, got ${JSON.stringify(time)}`);
  }

  #addEvent(draft: Draft, line: number): void {
    const event = draft as unknown as HistoryEvent;
    this.#clients.rename(event);
    const isGuessed = typeof this.finder.guessedTime === 'string';
    // Only the first event can lead to a guess.
    if (!this.#list.add(event, line, isGuessed) || !isGuessed) this.finder.guessedTime = null;
  }
}
