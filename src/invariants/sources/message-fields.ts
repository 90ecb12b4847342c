/** The fields of Figure 2, each with its usual names, the most likely first. */
const USUAL_NAMES = {
  term: ['term', 'currentTerm'],
  lastLogIndex: ['lastLogIndex', 'lastLogIdx', 'lastIndex'],
  lastLogTerm: ['lastLogTerm', 'lastTerm'],
  voteGranted: ['voteGranted', 'granted'],
  prevLogIndex: ['prevLogIndex', 'prevLogIdx', 'prevIndex', 'previousLogIndex', 'prevLogEntry'],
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

/** Gives `prevLogIndex`, `prev_log_index` and `PrevLogIndex` one spelling. */
export function simplifyName(name: string): string {
  return name.toLowerCase().replaceAll(/[-_?]/g, '');
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** What the name of a property says about its value. */
interface Property {
  readonly name: string;
  readonly isKind: boolean;
  readonly isId: boolean;
  readonly isSnapshot: boolean;
  /** The fields that it may be. Among the properties of a message, the lowest rank wins. */
  readonly fields: readonly { readonly field: Field; readonly rank: number }[];
}

/** Finds the fields of Figure 2 in the bodies of messages. */
export class MessageReader {
  readonly #names: readonly (readonly [Field, readonly string[]])[];
  readonly #properties = new Map<string, Property>();

  constructor(own: FieldNames) {
    this.#names = FIELDS.map((field) => {
      const names = own[field] === undefined ? USUAL_NAMES[field] : [own[field]];
      return [field, names.map(simplifyName)];
    });
  }

  read(body: object): ReadMessage {
    const fields: Partial<Record<Field, unknown>> = {};
    const ranks: Partial<Record<Field, number>> = {};
    const ids: Record<string, string> = {};
    const [kinds, flags]: [string[], string[]] = [[], []];
    let hasSnapshot = false;
    this.#forEachProperty(body, (property, value) => {
      for (const { field, rank } of property.fields) {
        if (rank > (ranks[field] ?? rank)) continue;
        ranks[field] = rank;
        fields[field] = value;
      }
      hasSnapshot ||= property.isSnapshot && Boolean(value);
      if (value === true) flags.push(property.name);
      else if (isRecord(value)) kinds.push(property.name);
      else if (typeof value !== 'string' && typeof value !== 'number') return;
      else if (property.isKind) kinds.push(String(value));
      else if (property.isId) ids[property.name] = String(value);
    });
    const kind = kinds.sort().join(' ');
    const label = flags.length === 0 ? kind : `${kind} ${flags.sort().join(' ')}`;
    const isYes = fields.voteGranted === true || fields.success === true;
    return { fields, kind, label, ids, isYes, hasSnapshot };
  }

  /** The term of an entry; undefined if it has none. */
  readTerm(entry: unknown): number | undefined {
    const { term } = isRecord(entry) ? this.read(entry).fields : {};
    return typeof term === 'number' ? term : undefined;
  }

  /** Visits the properties of an object and of the objects in it. Outer ones hide inner ones. */
  #forEachProperty(body: object, visit: (property: Property, value: unknown) => void): void {
    const seen = new Set<string>();
    let objects = [body as Readonly<Record<string, unknown>>];
    for (let depth = 0; depth <= MAX_DEPTH && objects.length > 0; depth++) {
      const inner: typeof objects = [];
      for (const object of objects) {
        for (const key of Object.keys(object)) {
          const property = this.#properties.get(key) ?? this.#learnProperty(key);
          const value = object[key];
          if (!seen.has(property.name)) visit(property, value);
          seen.add(property.name);
          if (isRecord(value)) inner.push(value);
        }
      }
      objects = inner;
    }
  }

  #learnProperty(key: string): Property {
    const name = simplifyName(key);
    const fields = this.#names.flatMap(([field, names]) => {
      const [exact, short] = [names.indexOf(name), names.indexOf(name.replace(PREFIX, ''))];
      if (exact >= 0) return [{ field, rank: exact }];
      return short >= 0 ? [{ field, rank: names.length + short }] : [];
    });
    const roles = { isKind: KIND.test(name), isId: ID.test(name), isSnapshot: /snap/.test(name) };
    const property = { name, fields, ...roles };
    if (this.#properties.size < MAX_CACHED_NAMES) this.#properties.set(key, property);
    return property;
  }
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
