import type { Line } from '../../bytes/lines.ts';
import { listedIn } from '../../log/events.ts';
import { LogRecords } from '../../records/log/log-records.ts';
import { timeIn, timeMembers } from '../../records/log/time-in-text.ts';
import { errorIn, looksLikeError } from '../ending.ts';
import { isObject, type Members, memberName } from '../reading.ts';
import { type Place, Places, walk } from './places.ts';
import { isOperation, meaningOfOperations, meaningOfTypes } from './words.ts';

/** What to pass so that a file can be read. */
export interface Guess {
  /** For `--fields`. */
  readonly fields: string;
  /** The model that the operations need, if it is not the default. */
  readonly model: string | null;
  /** What is missing in `fields`, because nobody can guess it. */
  readonly unclear: readonly string[];
  /** Members next to the operation that are not used. One of them may be a key. */
  readonly unused: readonly string[];
}

/** So many records show the names. */
const MOST_RECORDS = 100_000;
const MOST_LISTS = 5;
const MOST_SHOWN = 5;
const F = /^(?:f|op|operation|action|method|command|cmd|verb|func|function|name)$/i;
const TYPE = /^(?:type|event|status|phase|kind|state|stage|msg|message|outcome)$/i;
const PROCESS = /^(?:process|proc|client|worker|thread|session|actor)/i;
const KEY = /^(?:key|k|object|register|item)$/i;
const INPUT = /^(?:value|val|v|data|arg|args|argument|input|param)$/i;
const OUTPUT = /^(?:output|result|response|ret|returned|answer|out|reply)$/i;
const ERROR = /^(?:error|err|exception)$/i;
/** These may have errors. */
const CODE = /(?:code|status)$/i;
const CALL = /^(?:call|start|begin|invo)/i;
const RETURN = /^(?:return|end|finish|complete|stop)/i;
const DURATION = /^(?:dur$|duration|latency|elapsed|took|rtt|response_?time)/i;
/** What names say about the unit of a number. */
const UNIT = /(?:_|(?<=[a-z]))(?:[nuµm]?s|nanos|micros|millis|sec|seconds)$/i;
const TIME = /time|^ts$|^at$|date/i;
/** What loggers add, and what says nothing about the object. */
const OTHERS =
  /^(?:level|severity|logger|caller|host|hostname|pid|service|status|success|ok|version|id|seq|index|node|trace.*|span.*|duration.*|latency.*|msg|message|name|stream|attempt|retries)$/i;

/** Guesses where the records of a file have the fields of events. Add its lines, or those of several files. */
export class Guesser {
  readonly #records: { readonly object: Members; readonly text: string }[] = [];
  #file = newFile();

  /** Call it before each file. */
  begin(): void {
    this.#file = newFile();
  }

  /** @returns whether more lines can show something */
  add(line: Line): boolean {
    for (const { object, text } of this.#file.add(line)) {
      if (object !== null) this.#addObject(object as Members, text, 0);
    }
    return this.#records.length < MOST_RECORDS;
  }

  /** @returns null if the records do not seem to be about operations */
  guess(givenModel: string | undefined): Guess | null {
    const f = this.#operation();
    if (f === null) return null;
    const { holder } = f;
    const places = new Places();
    const words = new Set<string>();
    let record: Members = {};
    let hasTime = true;
    for (const { object, text } of this.#records) {
      const word = wordAt(object, f.path);
      if (word === null) continue;
      words.add(word);
      places.add(object, /^(?:read|get|load|fetch|dequeue)$/i.test(word));
      if (places.all.size > 0 && Object.keys(record).length === 0) record = object;
      hasTime &&= timeIn(text) !== undefined;
    }
    const operations = meaningOfOperations(words, givenModel);
    const meaning = `the meaning of ${[...words].slice(0, MOST_SHOWN).sort().join(', ')}, as in read=…`;
    const unclear = operations === null ? [meaning] : [];
    const named: [string, Place | null][] = [];
    const type = places.find(TYPE, holder, (place) => meaningOfTypes(place.words) !== null);
    const [call, end] = [CALL, RETURN].map((names) => {
      return places.find(names, holder, (place) => {
        return (
          /^(?:callAt|returnAt)$/i.test(place.name) || (place.areTimes && place.words.size > 0)
        );
      });
    });
    const duration = places.find(DURATION, holder, ({ areTimes }) => areTimes);
    const ended = places.find(TIME, holder, ({ areTimes, words: its }) => areTimes && its.size > 0);
    const meant = [...(type === null ? [] : (meaningOfTypes(type.words) ?? []))];
    if (type !== null) named.push(['type', type]);
    else if (call && end) named.push(['callAt', call], ['returnAt', end]);
    else if (call && duration) {
      named.push(['callAt', call]);
      const [unit, other] = [call, duration].map(({ name }) => UNIT.exec(name)?.[0]);
      const sum = `returnAt=${call.path}+${duration.path}`;
      if (unit !== undefined && unit === other) meant.push(sum);
      else
        unclear.push(`returnAt=${call.path}+${withUnit(duration)}, or with the place of returnAt`);
    } else if (duration && ended) {
      const fields = `callAt=${ended.path}-${withUnit(duration)},returnAt=${ended.path}`;
      unclear.push(`${fields} if ${ended.path} is when it ended`);
    } else unclear.push('the place of type, or those of callAt and returnAt');
    const process = places.find(PROCESS, holder);
    if (process === null && type !== null) unclear.push('the place of process');
    named.push(['process', process], ['key', places.find(KEY, holder)]);
    const input = places.find(INPUT, holder);
    const output = places.within(places.find(OUTPUT, holder), INPUT);
    const isOne = output === null || (input?.isRead === true && !output.isRead);
    if (isOne && input?.name !== 'input') named.push(['value', input]);
    else named.push(['input', input], ['output', output]);
    const hasValues = [...words].some((word) => !/^(?:un)?lock$|^acquire$|^release$/i.test(word));
    if (input === null && output === null && hasValues) unclear.push('the place of value');
    const code = places.find(CODE, holder, (place) => place !== type && areErrors(place.words));
    named.push(['error', places.find(ERROR, holder) ?? code]);
    const hasUsualTime = [...places.all.values()].some((place) => {
      const isTime = !place.hasLists && timeMembers({ [place.name]: 0 }).length > 0;
      return isTime && holder.startsWith(place.holder);
    });
    if (type !== null && !hasUsualTime && !hasTime) {
      named.push(['time', places.find(TIME, holder, ({ areTimes }) => areTimes)]);
    }
    const used = new Set([f.path, ...named.map(([, place]) => place?.path)]);
    const isUnused = ({ path, name, holder: its, words: its_, areTimes }: Place) =>
      its === holder && !used.has(path) && its_.size > 1 && !areTimes && !OTHERS.test(name);
    return {
      fields: [
        `f=${f.path}`,
        ...named.flatMap(([name, place]) => {
          return place === null || isFound(name, place, holder) ? [] : [`${name}=${place.path}`];
        }),
        ...meant,
        ...(operations?.words ?? []),
      ].join(','),
      // Lists may be values with their versions, which other models have.
      model: input?.hasLists === true ? null : (operations?.model ?? null),
      unclear,
      unused: [...places.all.values()].filter(isUnused).map(({ name }) => name),
    };
  }

  /** Keeps a record about an operation, or those in the lists of an object. */
  #addObject(object: Members, text: string, depth: number): void {
    let isAbout = false;
    walk(object, (_, name, __, value) => {
      if (!F.test(name)) return;
      // Much has a name.
      isAbout ||= typeof value === 'string' && (isOperation(value) || !/^name$/i.test(name));
      isAbout ||= typeof value === 'number';
    });
    const listed = isAbout || depth === MOST_LISTS ? [] : listedIn(object);
    if (listed.length === 0) this.#records.push({ object, text });
    for (const one of listed) if (isObject(one)) this.#addObject(one, text, depth + 1);
  }

  /** The place of the operation's name. */
  #operation(): Place | null {
    const places = new Places();
    for (const { object } of this.#records) places.add(object, false);
    const likely = [...places.all.values()].filter(({ name }) => F.test(name));
    const known = likely.filter(({ words }) => words.size > 0 && [...words].every(isOperation));
    const numbered = likely.find(({ words }) => [...words].every((word) => /^\d$/.test(word)));
    return known.find(({ name }) => /^f$/i.test(name)) ?? known[0] ?? numbered ?? null;
  }
}

/** Whether some of these texts are errors, and the others say that there was none. */
function areErrors(words: ReadonlySet<string>): boolean {
  const errors = [...words].filter((word) => errorIn(word) !== undefined);
  return errors.length > 0 && errors.every(looksLikeError);
}

function newFile(): LogRecords {
  return new LogRecords(({ columns }) => columns.some((column) => F.test(column)));
}

/** The place of a duration with its unit, or what to fill in. */
function withUnit({ name, path }: Place): string {
  const [, unit] = /(?:_|(?<=[a-z])(?=[NUM]))([num]?s|[NUM]s)$/.exec(name) ?? [];
  return `${path}:${unit?.toLowerCase() ?? '(ns, us, ms or s)'}`;
}

function wordAt(record: Members, path: string): string | null {
  let word: string | null = null;
  walk(record, (at, _, __, value) => {
    if (at === path && value !== null) word = String(value);
  });
  return word;
}

/** Whether the place need not be named. */
function isFound(name: string, place: Place, holder: string): boolean {
  const usual = name === 'error' ? /^err(?:or)?$/i : null;
  const isUsual = usual?.test(place.name) ?? memberName({ [place.name]: 0 }, name) !== null;
  return place.holder === holder && isUsual;
}
