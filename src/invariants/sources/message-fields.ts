/** The fields of Figure 2, each with its usual names, the most likely first. */
const USUAL_NAMES = {
  term: ['term', 'currentTerm'],
  lastLogIndex: ['lastLogIndex', 'lastLogIdx', 'lastIndex'],
  lastLogTerm: ['lastLogTerm', 'lastTerm'],
  voteGranted: ['voteGranted', 'granted'],
  prevLogIndex: ['prevLogIndex', 'prevLogIdx', 'prevIndex', 'previousLogIndex'],
  prevLogTerm: ['prevLogTerm', 'prevTerm', 'previousLogTerm'],
  entries: ['entries', 'logEntries', 'logs', 'log'],
  leaderCommit: ['leaderCommit', 'leaderCommitIndex', 'commitIndex', 'commit'],
  success: ['success', 'ok'],
  matchIndex: ['matchIndex', 'match'],
} as const;

export type Field = keyof typeof USUAL_NAMES;
export const FIELDS = Object.keys(USUAL_NAMES) as readonly Field[];

/** The names that a program has for some fields, if they are not the usual ones. */
export type FieldNames = Readonly<Partial<Record<Field, string>>>;

/** What matters of the body of a message between two nodes. */
export interface ReadMessage {
  readonly fields: Readonly<Partial<Record<Field, unknown>>>;
  /** Its type, with whatever else says which method it belongs to. */
  readonly kind: string;
  /** Its kind, and the names of all flags that are true. A flag may turn a vote into a pre-vote. */
  readonly label: string;
  /** The values of properties that may connect a request with its reply, by simplified name. */
  readonly ids: Readonly<Record<string, string>>;
  /** Whether it grants a vote or accepts entries. */
  readonly isYes: boolean;
  /** Some programs send snapshots inside of AppendEntries. */
  readonly hasSnapshot: boolean;
}

const KIND = /^(type|kind|method|rpc|(msg|message|rpc)type|phase|mode|stage)$/;
const ID = /^inreplyto$|(id|seq|nonce)$/;
/** `LeaderTerm` and `IsSuccess` mean the same as `Term` and `Success`. */
const PREFIX = /^(is|leader|candidate|follower)(?=.)/;
/** Fields may be inside a property such as `args`. */
const MAX_DEPTH = 2;
/** Keeps the cache small if a program uses its data as the names of properties. */
const MAX_CACHED_NAMES = 1000;

const simplified = new Map<string, string>();

/** Gives `prevLogIndex`, `prev_log_index` and `PrevLogIndex` one spelling. */
export function simplifyName(name: string): string {
  const known = simplified.get(name);
  if (known !== undefined) return known;
  const simple = name.toLowerCase().replaceAll(/[-_?]/g, '');
  if (simplified.size < MAX_CACHED_NAMES) simplified.set(name, simple);
  return simple;
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Finds the fields of Figure 2 in the bodies of messages. */
export class MessageReader {
  readonly #names: readonly (readonly [Field, readonly string[]])[];

  constructor(own: FieldNames) {
    this.#names = FIELDS.map((field) => {
      const names = own[field] === undefined ? USUAL_NAMES[field] : [own[field]];
      return [field, names.map(simplifyName)];
    });
  }

  read(body: object): ReadMessage {
    const values = flatten(body);
    const fields: Partial<Record<Field, unknown>> = {};
    const short = new Map([...values].map(([name, value]) => [name.replace(PREFIX, ''), value]));
    for (const [field, names] of this.#names) {
      const from = names.some((one) => values.has(one)) ? values : short;
      const name = names.find((one) => from.has(one));
      if (name !== undefined) fields[field] = from.get(name);
    }
    const ids: Record<string, string> = {};
    const [kinds, flags]: [string[], string[]] = [[], []];
    for (const [name, value] of values) {
      if (value === true) flags.push(name);
      else if (isRecord(value)) kinds.push(name);
      else if (typeof value !== 'string' && typeof value !== 'number') continue;
      else if (KIND.test(name)) kinds.push(String(value));
      else if (ID.test(name)) ids[name] = String(value);
    }
    const hasSnapshot = [...values].some(([name, value]) => value && name.includes('snap'));
    const kind = kinds.sort().join(' ');
    const isYes = fields.voteGranted === true || fields.success === true;
    return { fields, kind, label: [kind, ...flags.sort()].join(' '), ids, isYes, hasSnapshot };
  }

  /** The term of an entry; undefined if it has none. */
  readTerm(entry: unknown): number | undefined {
    const { term } = isRecord(entry) ? this.read(entry).fields : {};
    return typeof term === 'number' ? term : undefined;
  }
}

/** The properties of an object and of the objects in it. Outer ones hide inner ones. */
function flatten(body: object): ReadonlyMap<string, unknown> {
  const values = new Map<string, unknown>();
  let objects = [body];
  for (let depth = 0; depth <= MAX_DEPTH && objects.length > 0; depth++) {
    const inner: object[] = [];
    for (const [key, value] of objects.flatMap(Object.entries)) {
      const name = simplifyName(key);
      if (!values.has(name)) values.set(name, value);
      if (isRecord(value)) inner.push(value);
    }
    objects = inner;
  }
  return values;
}

/** A number in a message. Go can leave out a field whose value is 0. */
export function getNumber({ fields }: ReadMessage, field: Field): number {
  const value = fields[field];
  return typeof value === 'number' ? value : 0;
}

export function hasNumber({ fields }: ReadMessage, field: Field): boolean {
  return typeof fields[field] === 'number';
}

export function getEntries({ fields: { entries } }: ReadMessage): readonly unknown[] {
  return Array.isArray(entries) ? entries : [];
}

/** The last entry that an AppendEntries request covers. */
export function getLastIndex(request: ReadMessage): number {
  return getNumber(request, 'prevLogIndex') + getEntries(request).length;
}

export function isPreVote({ label }: ReadMessage): boolean {
  return /pre.?(vote|elect)/i.test(label);
}
