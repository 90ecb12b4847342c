import { objectIn } from '../records/log/json-in-text.ts';
import { toTime } from '../values/time-units.ts';
import type { Members, Reading } from './reading.ts';
import { FIELD_NAMES, findPlace, isObject, lastName, splitPlace } from './reading.ts';
import { type AssumedUnit, findDate, timeFinder } from './time-fields.ts';
import {
  classifyField,
  classifyFlag,
  type EndingKind,
  READS,
  TIME_NAME,
  toTruth,
} from './vocabulary.ts';

/** The fields of an event or an operation, by our names. */
export type Draft = Record<string, unknown>;

/** What each member is, in all records whose members have the same names. */
export interface Plan {
  readonly names: readonly string[];
  /** Fields that have their usual names, with their members. */
  readonly fields: readonly (readonly [field: string, name: string])[];
  /** Members whose names say that they are about the end of an operation; `isFlag`: only if they are true or false. */
  readonly endings: readonly { name: string; kind: EndingKind; isFlag: boolean }[];
  /** Members that are no fields, and flags, which may be none. */
  readonly others: readonly string[];
  /** Whether the record can be its own draft, because no member has the name of a field that it is not. */
  readonly isDraft: boolean;
  /** Whether the record has nothing but the fields of our own events. */
  readonly isEvent: boolean;
}

/** The members of a record that are not used, by their paths. */
export type Others = Map<string, unknown>;

/** A field that says how an operation ended. */
export interface Statement {
  readonly name: string;
  readonly kind: EndingKind;
  readonly value: unknown;
  /** How `--fields` would say it, if it does not. */
  readonly guess?: string;
}

/** A record whose fields were found. */
export interface Found {
  readonly draft: Draft;
  readonly statements: Statement[];
  readonly others: Others;
}

/** The place of the time, if it is in the text before each record. */
export const IN_TEXT = 'the date of each line';
/** What else our own events have. These are whole numbers. */
const DETAILS = ['index', 'node', 'logIndex', 'term'];
const OF_JEPSEN = ['index', 'process', 'type', 'f', 'key', 'value', 'error'];
const OF_EVENTS = [...OF_JEPSEN, ...DETAILS, 'time', 'recorder'];
const ALL_NAMES = [...FIELD_NAMES, ...DETAILS];
/** A place that has a list of arguments, also if there is only one. */
const ARGUMENTS = /(?:^|\.)(?:args|arguments|params|parameters)$/i;
/** Objects that are nested deeper count as one value. */
const MAX_PATH_LENGTH = 5;
/** More kinds of records are rare in one file. */
const MAX_PLANS = 8;

/** Finds the fields in the records of a file: where a reading says, or else by their usual names. */
export class FieldFinder {
  /** The fields that were named, and that no record had so far. */
  readonly missing: Set<string>;
  /** The place of the time if it was guessed; null if it was not; undefined before the first event. */
  guessedTime: string | null | undefined;
  assumedUnit: AssumedUnit | null = null;
  readonly #reading: Reading;
  readonly #usual: readonly string[];
  readonly #finders: (readonly [field: string, find: (record: Members) => unknown])[];
  /** The places that have a meaning, or of which the user says that they have none. */
  readonly #named: readonly string[];
  /** The path of the object that has the operation's name, with a dot at the end; empty for the record itself. */
  #holder = '';
  readonly #plans: Plan[] = [];

  /** @param isJepsen whether only Jepsen's own names count */
  constructor(reading: Reading, isJepsen: boolean) {
    this.#reading = reading;
    this.#usual = isJepsen ? OF_JEPSEN : ALL_NAMES;
    // With `recorder=process`, each client is a recorder, wherever its name is.
    const places = [...reading.places].filter((pair) => !/,$|^recorder,process$/.test(`${pair}`));
    this.#named = [...reading.ignored, ...places.flatMap(([, place]) => splitPlace(place))];
    this.#finders = places.map(([field, place]) => [field, this.#finder(field, place)]);
    // There may have been no error.
    this.missing = new Set(places.map(([field]) => field).filter((field) => field !== 'error'));
    if (isJepsen || reading.places.has('time')) this.guessedTime = null;
  }

  /**
   * @param text what stood before the record
   * @param canChange whether the record may become the draft, and so keep its other members
   */
  find(record: Members, text: string | undefined, canChange: boolean): Found {
    const place = this.#reading.places.get('f') ?? '';
    const name = place.includes('.') ? findPlace(record, place)?.name : undefined;
    if (name !== undefined && this.#holder !== place.slice(0, -name.length)) {
      this.#holder = place.slice(0, -name.length);
      this.#plans.length = 0;
    }
    let [members, plan] = [record, this.planFor(record)];
    if (plan.others.some((other) => this.#open(other, record[other]) !== null)) {
      members = this.#flatten(record, '', 0, Object.create(null));
      plan = this.planFor(members);
    }
    const draft: Draft = canChange && plan.isDraft ? (record as Draft) : {};
    if (draft !== members)
      for (const [field, member] of plan.fields) draft[field] = members[member];
    for (const [field, find] of this.#finders) {
      const value = find(record);
      if (value === undefined) continue;
      draft[field] = value;
      if (value !== null || findPlace(record, this.#reading.places.get(field) ?? ''))
        this.missing.delete(field);
    }
    for (const field of this.#reading.optional) {
      draft[field] ??= field === 'key' ? 'null' : null;
      this.missing.delete(field);
    }
    if (this.#reading.places.get('recorder') === 'process') draft.recorder = draft.process;
    const others: Others = new Map(plan.others.map((other) => [other, members[other]]));
    if (draft.type && draft.f && (draft.time ?? draft.callAt ?? null) === null) {
      if (this.guessedTime === undefined) this.guessedTime = this.#guessTime(others, text);
      if (this.guessedTime === IN_TEXT) draft.time = findDate(text ?? '');
      else if (this.guessedTime !== null) draft.time = members[this.guessedTime];
      others.delete(this.guessedTime ?? '');
    }
    // Ours are whole numbers in JSON Lines, or Jepsen's index. Anything else only has the same name.
    for (const detail of canChange ? ['node'] : DETAILS) {
      const isOurs = Number.isInteger(draft[detail]) && (canChange || this.#usual === OF_JEPSEN);
      if (draft[detail] === undefined || isOurs) continue;
      others.set(detail, draft[detail]);
      if (!canChange && (detail === 'index' || !Number.isInteger(draft[detail])))
        delete draft[detail];
    }
    const statements: Statement[] = [];
    for (const { name, kind, isFlag } of draft.process === 'nemesis' ? [] : plan.endings) {
      const given = members[name] ?? '';
      // In the completion of a read, a number is more likely its answer.
      const mayBeAnswer = typeof given === 'number' && READS.includes(draft.f) && !draft.returnAt;
      const isTruth = (kind === 'flag' || kind === 'answer') && !mayBeAnswer;
      const value = isTruth ? (toTruth(given) ?? given) : given;
      if (value === '' || (isFlag && typeof value !== 'boolean')) continue;
      statements.push({
        name,
        kind,
        value,
        guess: `${kind === 'error' ? kind : 'outcome'}=${name}`,
      });
      others.delete(name);
    }
    return { draft, statements, others };
  }

  /** Comparing the names with those of earlier records is much faster than looking up each name. */
  planFor(members: Members): Plan {
    for (const plan of this.#plans) if (hasNames(members, plan.names)) return plan;
    const plan = this.#plan(Object.keys(members));
    if (this.#plans.unshift(plan) > MAX_PLANS) this.#plans.pop();
    return plan;
  }

  #plan(names: readonly string[]): Plan {
    const free = names.filter((name) => !this.#named.includes(name));
    const fields = this.#usual.flatMap((field): [string, string][] => {
      const spellings = DETAILS.includes(field) ? [field] : spellField(field);
      const name = spellings.map((one) => this.#holder + one).find((one) => free.includes(one));
      return name === undefined || this.#reading.places.has(field) ? [] : [[field, name]];
    });
    const rest = free.filter((name) => !fields.some(([, member]) => member === name));
    const endings = rest.flatMap((name) => {
      const own = classifyField(lastName(name));
      const kind = this.#usual === OF_JEPSEN ? undefined : (own ?? classifyFlag(lastName(name)));
      return kind === undefined ? [] : [{ name, kind, isFlag: own === undefined }];
    });
    const others = rest.filter((name) => !endings.some((one) => one.name === name && !one.isFlag));
    const own = fields.filter(([field, name]) => field === name).length;
    const isDraft =
      own === fields.length && own === names.filter((one) => ALL_NAMES.includes(one)).length;
    const isEvent = isDraft && names.every((name) => OF_EVENTS.includes(name));
    return { names, fields, endings, others, isDraft, isEvent };
  }

  /** The object in a member, if its members count by themselves. Text is opened only if a named place is in it. */
  #open(path: string, value: unknown): Members | null {
    if (typeof value !== 'string') return isObject(value) && !Array.isArray(value) ? value : null;
    const isAround = this.#named.some((place) => place.startsWith(`${path}.`));
    return isAround ? (objectIn(value) as Members | null) : null;
  }

  #flatten(object: Members, prefix: string, depth: number, flat: Draft): Members {
    for (const [name, value] of Object.entries(object)) {
      const path = prefix + name;
      const isField = prefix === this.#holder && this.#usual.includes(name.toLowerCase());
      const isAround = this.#holder.startsWith(`${path}.`);
      const isWhole =
        !isAround && (isField || this.#named.includes(path) || classifyField(name) !== undefined);
      const inner = isWhole || depth === MAX_PATH_LENGTH ? null : this.#open(path, value);
      if (inner === null) flat[path] = value;
      else this.#flatten(inner, `${path}.`, depth + 1, flat);
    }
    return flat;
  }

  #finder(field: string, place: string): (record: Members) => unknown {
    if (field === 'time' || field === 'callAt' || field === 'returnAt') {
      return timeFinder(place, this.#reading.unit, (assumed) => {
        if (this.assumedUnit?.doubted === undefined) this.assumedUnit = assumed;
      });
    }
    const parts = field === 'key' && place.includes('+') ? place.split('+') : null;
    const isArguments = ARGUMENTS.test(place);
    return (record) => {
      const value = findPlace(record, place)?.value;
      if (value === undefined && parts !== null) {
        const values = parts.map((part) => findPlace(record, part)?.value ?? null);
        return values.includes(null) ? undefined : values;
      }
      // `7` for the arguments of `write(7)`, a list for those of `cas(7, 9)`.
      return isArguments && Array.isArray(value) && value.length < 2 ? (value[0] ?? null) : value;
    };
  }

  /** The time of an event that has none under our name: one beside it, that of a record around it, or of its line. */
  #guessTime(others: Others, text: string | undefined): string | null {
    const times = [...others.keys()].filter((path) => {
      const name = lastName(path);
      const isAround = this.#holder.startsWith(path.slice(0, -name.length));
      return isAround && TIME_NAME.test(name) && toTime(others.get(path)) !== null;
    });
    const nearest = times.sort((a, b) => b.split('.').length - a.split('.').length)[0];
    return nearest ?? (findDate(text ?? '') === undefined ? null : IN_TEXT);
  }
}

/** Go writes `Process`, spreadsheets `PROCESS`. */
export function spellField(field: string): string[] {
  const capital = field.charAt(0).toUpperCase() + field.slice(1);
  return [field, capital, field.toUpperCase(), field.toLowerCase()];
}

function hasNames(object: object, names: readonly string[]): boolean {
  let at = 0;
  for (const name in object) {
    if (name !== names[at]) return false;
    at += 1;
  }
  return at === names.length;
}
