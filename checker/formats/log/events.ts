import { wordOf } from '../reading/ending.ts';
import { inNanoseconds, momentAt, placesIn } from '../reading/moment.ts';
import {
  FIELD_NAMES,
  type Fields,
  type Found,
  findPlace,
  isObject,
  type Members,
  memberName,
} from '../reading/reading.ts';
import { timeIn, timeMembers } from '../records/log/time-in-text.ts';
import { Shapes } from '../unread/shapes.ts';
import { addOther, addOthers, nameOfOther, pathOfHolder } from './other-members.ts';

/** An event, or an operation with the times of its call and return, as it would be in JSON Lines. */
type Fitted = Record<string, unknown>;

/** How many lists may be around an event, and how many objects around a list. */
const DEEPEST = 5;
/** What only events have, not whole operations. */
const OF_EVENTS = ['type', 'value', 'time'];
const OUTCOMES: readonly unknown[] = ['ok', 'fail', 'info'];
const TYPES: readonly unknown[] = ['invoke', ...OUTCOMES];
/** What is done with nothing but a key. Loggers may repeat the answer in place of the argument. */
const READS: readonly unknown[] = ['read', 'get', 'dequeue', 'drain'];

/** A place that has a list of arguments, also if there is only one. */
const ARGUMENTS = /(?:^|\.)(?:args|arguments|params|parameters)$/i;

/** What the members of an object are that has an event. */
interface Plan {
  /** Fields with their members, as far as no other place was named for them. */
  readonly fields: readonly (readonly [field: string, member: string])[];
  /** Other members, and what to call them. */
  readonly others: readonly (readonly [member: string, name: string])[];
}

/** Makes events of records whose fields have other names or places. */
export class EventFitter {
  /** The fields that were named, and that no record had so far. */
  readonly missing: Set<string>;
  readonly #fields: Fields;
  /** The places that have a meaning, or of which the user says that they have none. */
  readonly #read: ReadonlySet<string>;
  /** The path of the object that has the event, with a dot at the end. */
  #holder: string | null = null;
  readonly #plans: Shapes<Plan> = new Shapes((names) => this.#plan(names));

  constructor(fields: Fields) {
    this.#fields = fields;
    this.#read = new Set([...fields.ignored, ...[...fields.places.values()].flatMap(placesIn)]);
    // There may have been no error.
    const named = [...fields.places].filter(([name, place]) => name !== 'error' && place !== '');
    this.missing = new Set(named.map(([name]) => name));
  }

  /**
   * The events in an object: itself, or those in its lists.
   *
   * @param text what stood before the object, such as its time
   */
  eventsIn(object: object, text: string, depth = 0): Fitted[] {
    const event = this.#eventIn(object as Members, text);
    if (event !== null) return [event];
    if (depth === DEEPEST) return [];
    return listedIn(object).flatMap((one) => this.eventsIn(one, text, depth + 1));
  }

  /** @returns null if it is something else */
  #eventIn(record: Members, text: string): Fitted | null {
    const { places, words } = this.#fields;
    const place = places.get('f') ?? memberName(record, 'f') ?? 'f';
    const f = findPlace(record, place);
    if (f === null || f.value === null) return this.#refuseNameless(record);
    this.#holder ??= pathOfHolder(f.holder, place);
    const event: Fitted = {};
    const { fields, others } = this.#plans.of(f.holder);
    for (const [member, name] of others) {
      const value = f.holder[member];
      if (typeof value !== 'object' && typeof value !== 'string') event[name] = value;
      else addOther(event, value, name, this.#holder + member, this.#read, this.#holder);
    }
    if (f.holder !== record) addOthers(event, record, '', this.#read, this.#holder);
    for (const [field, member] of fields) event[field] = f.holder[member];
    for (const [field, named] of places) {
      const found = this.#findNamed(field, record, named);
      if (found !== undefined) event[field] = found;
    }
    for (const name of this.#fields.optional) if (event[name] === undefined) event[name] = null;
    if (this.missing.size > 0) {
      for (const name of this.missing) if (event[name] !== undefined) this.missing.delete(name);
    }
    // PostgreSQL writes truth values like this.
    if (event.f === 'contains' || event.f === 'cas') {
      if (event.output === 't' || event.output === 'f') event.output = event.output === 't';
    }
    const isOperation = (event.callAt ?? null) !== null;
    if (!isOperation && (event.type ?? null) === null) return null;
    const meant = (word: unknown) => words.get(String(word)) ?? word;
    event.f = meant(event.f);
    if (event.outcome !== undefined) event.outcome = meant(event.outcome);
    const type = meant(event.type);
    event.type = typeof type === 'string' ? type.toLowerCase() : type;
    if (!Number.isInteger(event.index)) delete event.index;
    if (isOperation) return asOperation(event);
    if (places.get('time') === '') for (const name of timeMembers(event)) delete event[name];
    else if (timeMembers(event).length === 0) event.time = timeAround(f, text);
    return event;
  }

  #plan(names: readonly string[]): Plan {
    const members = Object.fromEntries(names.map((name) => [name, null]));
    const holder = this.#holder ?? '';
    const fields = FIELD_NAMES.flatMap((field): [string, string][] => {
      if (this.#fields.places.has(field)) return [];
      const member = memberOf(members, field);
      // What was named has its meaning, whatever its own name says.
      return member === null || this.#read.has(holder + member) ? [] : [[field, member]];
    });
    const taken = new Set(fields.map(([, member]) => member));
    const others = names.filter((name) => !taken.has(name) && !this.#read.has(holder + name));
    return {
      fields,
      others: others.map((name) => [name, nameOfOther(holder + name, true, name)]),
    };
  }

  /** @throws SyntaxError if only the operation's name is missing: to skip an event would change the history */
  #refuseNameless(record: Members): null {
    const type = this.#find('type', record);
    const isType = TYPES.includes(this.#fields.words.get(String(type)) ?? type);
    if (!isType || (this.#find('process', record) ?? null) === null) return null;
    const place = this.#fields.places.get('f') ?? 'f';
    throw new SyntaxError(`expected ${place} to name the operation of this ${type}, got nothing`);
  }

  #find(field: string, record: Members): unknown {
    const place = this.#fields.places.get(field);
    if (place !== undefined) return this.#findNamed(field, record, place);
    const member = memberOf(record, field);
    return member === null ? undefined : record[member];
  }

  #findNamed(field: string, record: Members, place: string): unknown {
    if (field === 'callAt' || field === 'returnAt') {
      const moment = momentAt(record, place);
      if (moment !== undefined) return inNanoseconds(moment, place);
    }
    const value = findPlace(record, place)?.value;
    if (field === 'callAt' || field === 'returnAt' || field === 'time') {
      return inNanoseconds(value, place);
    }
    return ARGUMENTS.test(place) && Array.isArray(value) ? argumentIn(value) : value;
  }
}

/** The first error may come late, so nobody would see that it has another name. */
function memberOf(holder: Members, field: string): string | null {
  return memberName(holder, field) ?? (field === 'error' ? memberName(holder, 'err') : null);
}

/** `7` for the arguments of `write(7)`, a list for those of `cas(7, 9)`. */
function argumentIn(list: readonly unknown[]): unknown {
  return list.length > 1 ? list : (list[0] ?? null);
}

/** The objects in the lists of an object, or of its members. */
export function listedIn(object: object, depth = 0): object[] {
  const members = Object.values(object).filter(isObject);
  if (Array.isArray(object) || depth === DEEPEST) return members;
  return members.flatMap((member) => listedIn(member, depth + 1));
}

function asOperation(event: Fitted): Fitted {
  const { type, value } = event;
  if (OUTCOMES.includes(type)) event.outcome ??= type;
  else if (wordOf(type, true) !== null) event.status ??= type;
  else if (type !== undefined) event['.type'] = type;
  if (value !== undefined) {
    if (event.input === undefined && !READS.includes(event.f)) event.input = value;
    if (event.output === undefined) event.output = value;
  }
  for (const name of OF_EVENTS) delete event[name];
  return event;
}

/** The time of an event that has none itself: that of the record around it, or of the line. */
function timeAround({ around }: Found, text: string): unknown {
  for (const record of around) {
    const [name] = timeMembers(record);
    if (name !== undefined) return record[name];
  }
  return timeIn(text);
}
