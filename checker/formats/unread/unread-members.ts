import { isCall } from '../jsonl/foreign-event.ts';
import { kindOf, looksLikeError } from '../reading/ending.ts';
import { isHarmless, lastName } from './harmless.ts';
import { Shapes } from './shapes.ts';

type Members = Readonly<Record<string, unknown>>;

/** The members of events that this package writes itself. */
const OF_EVENTS = [
  ...['index', 'time', 'process', 'type', 'f', 'key', 'value', 'error', 'recorder'],
  ...['node', 'logIndex', 'term'],
];
const FIELDS = new Set([...OF_EVENTS, 'input', 'output', 'callAt', 'returnAt']);
const LONGEST_VALUE = 40;
/** What programs call the value that a cas expects, and the one that it writes. */
const FROM = /^(?:expect|from|old|prev|compar|cmp|current|before)/i;
const TO = /^(?:new|to|next|desired|update|replace|swap|set|after)/i;

/** What the names of an object's members show. */
interface Names {
  /** Those that are neither fields nor harmless. */
  readonly unread: readonly string[];
  /** Whether there are only fields of events, and harmless members. */
  readonly areOfEvents: boolean;
}

/** A value, and the line on which it was seen. */
interface Seen {
  readonly value: unknown;
  readonly line: number;
}

/**
 * Refuses records with members that nobody has read, and that may change what an operation did, such as
 * `committed: "no"` or `answer: 7`. A member is harmless if its name shows it (`host`, `took`), or if it has
 * the same value in all records, which cannot tell two operations apart.
 */
export class UnreadMembers {
  readonly #names: Shapes<Names> = new Shapes(namesAmong);
  /** What the first record had in such members; null before it. */
  #first: ReadonlyMap<string, Seen> | null = null;

  /** Whether an object is an event that nothing needs to be read of but the fields. Many can be asked for in short time. */
  isPlain(event: object): boolean {
    const { unread, areOfEvents } = this.#names.of(event);
    const first = this.#first;
    // Nearly every event ends here.
    if (unread.length === 0 && first?.size === 0) return areOfEvents;
    if (!areOfEvents || unread.length !== (first?.size ?? 0)) return false;
    return unread.every((name) => meaningOf(event, name) === first?.get(name)?.value);
  }

  /**
   * @param record an event or an operation that began or happened
   * @param line where it is
   * @returns what is wrong with it, or null
   */
  problemWith(record: object, line: number): string | null {
    const { unread } = this.#names.of(record);
    if (unread.length === 0 && this.#first?.size === 0) return null;
    const { type, process, callAt } = record as Members;
    if (process === 'nemesis') return null;
    const values = unread.flatMap((name): [string, Seen][] => {
      const value = meaningOf(record, name);
      return value === null ? [] : [[name, { value, line }]];
    });
    const own = new Map(values);
    const pair = casIn(record as Members, own);
    if (pair !== null) return pair;
    if (this.#first === null) {
      this.#first = own;
      return null;
    }
    const first = this.#first;
    const wrong = [...new Map([...first, ...own])].filter(([name]) => {
      return first.get(name)?.value !== own.get(name)?.value;
    });
    if (wrong.length === 0) return null;
    return refusalOf(wrong, callAt === undefined ? [isCall(type), !isCall(type)] : [true, true]);
  }
}

function namesAmong(names: readonly string[]): Names {
  const unread = names.filter((name) => !FIELDS.has(name) && !isHarmless(name));
  const areOfEvents = names.every((name) => OF_EVENTS.includes(name) || !FIELDS.has(name));
  return { unread, areOfEvents };
}

/** The value of a member that may matter; null if it says nothing, or if it says how the operation ended. */
function meaningOf(record: object, name: string): unknown {
  const value = (record as Members)[name] ?? null;
  if (value === null || value === '' || kindOf(name, value) !== undefined) return null;
  return typeof value === 'object' ? textOf(value) : value;
}

/** What an object or a list has besides harmless members, as text; null if there is nothing. */
function textOf(value: object): string | null {
  const isOther = (name: string, one: unknown) =>
    name !== '' && isHarmless(name) ? undefined : one;
  const text = JSON.stringify(value, Array.isArray(value) ? undefined : isOther);
  return /^[{}[\],:]*$/.test(text.replaceAll(/"[^"]*":(?=[{[])/g, '')) ? null : text;
}

/** What is wrong with a cas that has its two values in members of their own; null if it has not. */
function casIn(record: Members, own: ReadonlyMap<string, Seen>): string | null {
  const { f, type, callAt, value, input = value } = record;
  const hasArguments = isCall(type) || callAt !== undefined;
  if (!hasArguments || !/^(?:cas|compare)/i.test(String(f)) || Array.isArray(input)) return null;
  const names = [...own.keys()];
  const from = names.find((name) => FROM.test(lastName(name)));
  if (from === undefined) return null;
  const to = names.find((name) => name !== from && TO.test(lastName(name)));
  const pair = [own.get(from)?.value, to === undefined ? input : own.get(to)?.value];
  const got = [from, ...(to === undefined ? [] : [to])].map((name) => name.replace(/^\./, ''));
  const place = callAt === undefined ? 'value' : 'input';
  return `expected the ${place} of a cas to be [from, to], got ${got.join(' and ')} in fields of their own; write ${JSON.stringify(pair)} as ${place}`;
}

/** @param parts whether the record has what was asked for, and the answer */
function refusalOf(
  wrong: readonly (readonly [name: string, seen: Seen])[],
  [hasCall, hasAnswer]: readonly [boolean, boolean],
): string {
  // A dot stands before names that fields have too.
  const names = wrong.map(([name]) => name.replace(/^\./, ''));
  const [first = ''] = names;
  const [[, { value, line }] = ['', { value: null, line: 0 }]] = wrong;
  const shown = String(value);
  const short = shown.length > LONGEST_VALUE ? `${shown.slice(0, LONGEST_VALUE)}…` : shown;
  const outcome = `outcome=${first} if it says whether the operation worked`;
  const ofCall = `input=${first} if it is the argument${hasAnswer ? '' : `, key=${first} if it names the object`}`;
  const ofAnswer =
    typeof value === 'boolean' ? outcome : `output=${first} if it is the answer, ${outcome}`;
  const isArgument = hasCall && (!hasAnswer || typeof value !== 'boolean');
  const meaning = [isArgument && ofCall, hasAnswer && ofAnswer].filter(Boolean).join(', ');
  const error = looksLikeError(value) ? `error=${first} if it says what went wrong, ` : '';
  const ignored = names.map((name) => `ignore=${name}`).join(',');
  return `expected to know what ${first} means: it is ${short} in line ${line}, but not everywhere; add to --fields ${error}${meaning}, or ${ignored} if it does not matter`;
}
