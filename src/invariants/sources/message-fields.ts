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

/**
 * A program's names for some fields. For a flag, `not reject` names a property that is empty for a
 * yes, and `status = OK` one that has this value.
 */
export type FieldNames = Readonly<Partial<Record<Field, string>>>;

/** What a user has said about a program's messages. */
export interface RaftNames extends FieldNames {
  /** The property that distinguishes several Raft groups. */
  readonly group?: string | undefined;
  /** The types of messages that are not part of Raft. */
  readonly ignore?: readonly string[] | undefined;
  /** Whether the user vouches for the reading, and for fixed voters. */
  readonly strict?: boolean;
  /** Names that hold in one type of message, by that type. */
  readonly types?: Readonly<Record<string, FieldNames>>;
}

/** A list is a value too: its length for `entries`, and otherwise its JSON. */
export type FieldValue = string | number | boolean;

/** One message of a program, without its envelope. */
export interface ReadMessage {
  /** Undefined for a field that it lacks. */
  readonly fields: Readonly<Record<Field, unknown>>;
  readonly paths: Readonly<Record<Field, string | undefined>>;
  /** All properties by path, except those that are 0, false or empty, which Go may leave out. */
  readonly values: ReadonlyMap<string, FieldValue>;
  /** The properties that may connect a request with its reply, by path. */
  readonly ids: Readonly<Record<string, string>>;
  /** Its types, and the objects in which it has a term. */
  readonly kind: string;
  /** What to call its kind: only the types that are words, if it has any. */
  readonly title: string;
  /** Describes the batch that it came in; empty if it came alone. */
  readonly envelope: string;
  readonly group: string | undefined;
  /** All terms that it names, at any depth. */
  readonly terms: readonly number[];
  /** Whether it grants a vote or accepts entries. */
  readonly isYes: boolean;
  /** Whether it has words of a client, and of Figure 2 at most a term. */
  readonly isOfClient: boolean;
}

const KIND = /^(type|kind|method|rpc|(msg|message|rpc)type|phase|mode|stage)$/;
const ID = /^inreplyto$|(id|seq|nonce)$/;
/** `LeaderTerm` and `IsSuccess` mean the same as `Term` and `Success`. */
const PREFIXES = ['', 'is', 'leader', 'candidate', 'follower', 'reply', 'response'];
/** Nodes forward the requests of clients, and their answers, in Maelstrom's words. */
const CLIENT_NAME = /^(key|txn)$/;
const CLIENT_VALUE = /^(c\d+|read|write|cas|txn|(read|write|cas|txn)_ok|error)$/;
const NODE_NAME = /^n\d+$/;
/** More than this is data, such as a snapshot. */
const MAX_LEAVES = 100;
const MAX_DEPTH = 6;
const MIN_DATA_LENGTH = 16;
/** A list of nodes, an address, or a time. */
const NO_DATA =
  /^(\[("n\d+",?)+\]|(\w+:\/\/)?[\w.-]+:\d+\/?|\w+:\/\/[\w.-]+\/?|\d{4}-\d\d-\d\d[T ][\d:.+Z-]+)$/;
/** A sentence for people, such as the reason for a refusal. */
const REMARK_NAME = /(text|reason|message|msg|err|error|info|description)$/i;
const REMARK = /^\p{L}[^"[{]{0,100} [^"[{]{0,100}$/u;
/** Keeps the cache small if a program uses its data as the names of properties. */
const MAX_CACHED_PATHS = 1000;

/** Gives `prevLogIndex`, `prev_log_index` and `prevLog.index` one spelling. */
export function simplifyName(name: string): string {
  return name.toLowerCase().replaceAll(/[-_?.]/g, '');
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A path in messages. */
interface Property {
  readonly path: string;
  /** The path of the object that has it. */
  readonly owner: string;
  readonly depth: number;
  /** Simplified: its own name, and that name after the name of its owner. */
  readonly name: string;
  readonly longName: string;
  /** The node whose name is its key or that of an owner. In `path`, that name is `*`. */
  readonly nodeKey: string | undefined;
  readonly isKind: boolean;
  readonly isId: boolean;
  readonly isOfClient: boolean;
  readonly children: Map<string, Property>;
}

/** A value in a message that is no object, or one that is too large or too deep to look into. */
interface Leaf {
  readonly property: Property;
  readonly raw: unknown;
}

/** A field that a name may stand for. The lowest rank wins. */
interface Meaning {
  readonly field: Field;
  readonly rank: number;
  readonly isNot: boolean;
  /** The value that says yes, if the property is a code and no flag. */
  readonly code: string | undefined;
}

/** The meanings of names in one type of message. */
interface Glossary {
  /** By simplified name. */
  readonly meanings: ReadonlyMap<string, readonly Meaning[]>;
  /** The flags that say yes by a value that may be left out, such as `not reject` and `err = 0`. */
  readonly yesByDefault: readonly Field[];
}

const NONE: readonly Meaning[] = [];

/** Finds the fields of Figure 2 in the bodies of messages. */
export class MessageReader {
  readonly #names: RaftNames;
  readonly #groupName: string | undefined;
  readonly #glossary: Glossary;
  readonly #byType: ReadonlyMap<string, Glossary>;
  readonly #root = makeProperty('');
  #cachedPaths = 0;

  constructor(names: RaftNames) {
    this.#names = names;
    this.#groupName = names.group && simplifyName(names.group);
    this.#glossary = makeGlossary(names, {});
    this.#byType = new Map(
      Object.entries(names.types ?? {}).map(([type, own]) => [type, makeGlossary(names, own)]),
    );
  }

  /** The messages in a body: several for a batch, and none for the traffic of clients. */
  read(body: unknown, shared: readonly Leaf[] = [], envelope = ''): readonly ReadMessage[] {
    const leaves = this.#listLeaves(body);
    leaves.push(...shared);
    const types: string[] = [];
    for (const { property, raw } of leaves) if (property.isKind) types.push(String(raw));
    if (this.#names.ignore?.some((type) => types.includes(type))) return [];
    const glossary = types.map((type) => this.#byType.get(type)).find(Boolean) ?? this.#glossary;
    const message = this.#readLeaves(
      omitRepeatedTerms(leaves, glossary),
      glossary,
      types,
      envelope,
    );
    const { term, success, voteGranted, entries } = message.fields;
    if ((term ?? success ?? voteGranted ?? entries) !== undefined) return [message];
    const batches = leaves.filter(({ raw }) => isBatch(raw));
    if (batches.length > 0) {
      const rest = leaves.filter((leaf) => !batches.includes(leaf) && !leaf.property.isKind);
      return batches.flatMap(({ property: { path }, raw: parts }) =>
        (parts as unknown[]).flatMap((part) =>
          this.read(part, rest, `${envelope}${types} ${path}`),
        ),
      );
    }
    return message.terms.length === 0 && leaves.some(hasClientWord) ? [] : [message];
  }

  /** The term of an entry; undefined if it has none. */
  readTerm(entry: unknown): number | undefined {
    if (!isRecord(entry)) return undefined;
    const isTerm = (key: string) =>
      this.#glossary.meanings.get(this.#getChild(this.#root, key).name)?.[0]?.field === 'term';
    return toNumber(entry[Object.keys(entry).find(isTerm) ?? '']);
  }

  /** The names of the properties that are 0, false or empty, which `values` leaves out. */
  listEmptyNames(body: unknown): readonly string[] {
    const empty = this.#listLeaves(body).filter(({ raw }) => !toValue(raw));
    return empty.map(({ property }) => property.path.split('.').at(-1) ?? '');
  }

  /** The nodes that an entry names, each with its property; none if it is a client's command. */
  listNamedNodes(entry: unknown): readonly { readonly path: string; readonly name: string }[] {
    const leaves = this.#listLeaves(entry);
    if (leaves.some(hasClientWord)) return [];
    return leaves.flatMap(({ property: { path, nodeKey }, raw }) =>
      [nodeKey ?? [], listNodeNames(toValue(raw))].flat().map((name) => ({ path, name })),
    );
  }

  #readLeaves(
    leaves: readonly Leaf[],
    glossary: Glossary,
    types: readonly string[],
    envelope: string,
  ): ReadMessage {
    const fields = makeFields<unknown>();
    const paths = makeFields<string>();
    const ranks = makeFields<number>();
    const kinds: string[] = [...types];
    const terms: number[] = [];
    const { meanings, yesByDefault } = glossary;
    for (const field of yesByDefault) fields[field] = true;
    for (const { property, raw } of leaves) {
      const { name, longName, path, owner, depth } = property;
      for (const meaning of meanings.get(longName) ?? meanings.get(name) ?? NONE) {
        const { field, rank } = meaning;
        const value = toFieldValue(meaning, raw);
        if (value === undefined || (value === 0 && isEmpty(owner, leaves))) continue;
        if (field === 'term') terms.push(value as number);
        if (field === 'term' && owner !== '') kinds.push(owner);
        if (100 * depth + rank >= (ranks[field] ?? Number.POSITIVE_INFINITY)) continue;
        ranks[field] = 100 * depth + rank;
        fields[field] = value;
        paths[field] = path;
      }
    }
    const values = new Map<string, FieldValue>();
    const ids: Record<string, string> = {};
    let group = this.#groupName === undefined ? undefined : '0';
    for (const { property, raw } of leaves.toReversed()) {
      const { path, name, longName, isId } = property;
      const value = path === paths.entries ? (fields.entries as unknown[]).length : toValue(raw);
      if (name === this.#groupName || longName === this.#groupName) group = String(value || 0);
      else if (value) values.set(path, value);
      if (isId) ids[path] = String(raw);
      if (typeof value === 'string' && !isId && isNested(value))
        terms.push(...findTerms(value, fields.term));
    }
    const isYes = fields.voteGranted === true || fields.success === true;
    const kind = (kinds.length > 1 ? [...new Set(kinds)].sort() : kinds).join(' ');
    const title =
      kinds.length > 1 ? types.filter((type) => /\D/.test(type)).join(' ') || kind : kind;
    const hasOnlyTerm = FIELDS.every((field) => field === 'term' || fields[field] === undefined);
    const isOfClient = hasOnlyTerm && leaves.some(hasClientWord);
    return { fields, paths, values, ids, kind, title, envelope, group, terms, isYes, isOfClient };
  }

  /** The values in an object and in the objects in it, also in those that are sent as text. */
  #listLeaves(body: unknown): Leaf[] {
    const leaves: Leaf[] = [];
    const visit = (property: Property, raw: unknown) => {
      const value = parseText(raw);
      const keys = isRecord(value) && property.depth < MAX_DEPTH ? Object.keys(value) : null;
      if (keys === null || leaves.length + keys.length > MAX_LEAVES)
        leaves.push({ property, raw: value });
      else for (const key of keys) visit(this.#getChild(property, key), (value as never)[key]);
    };
    visit(this.#root, body);
    return leaves;
  }

  #getChild(owner: Property, key: string): Property {
    const known = owner.children.get(key);
    if (known !== undefined) return known;
    const property = makeProperty(key, owner);
    if (++this.#cachedPaths <= MAX_CACHED_PATHS) owner.children.set(key, property);
    return property;
  }
}

/**
 * An envelope or a header may repeat the term of the message that it comes with, and that second
 * term would look like a second message. The message is the one object with other fields of Figure
 * 2, or else the innermost one with a term.
 */
function omitRepeatedTerms(leaves: readonly Leaf[], { meanings }: Glossary): readonly Leaf[] {
  if (leaves.every(({ property }) => property.owner === '')) return leaves;
  const findField = ({ property: { longName, name }, raw }: Leaf) =>
    (meanings.get(longName) ?? meanings.get(name) ?? NONE).find(
      (meaning) => toFieldValue(meaning, raw) !== undefined,
    )?.field;
  const terms = leaves.filter((leaf) => findField(leaf) === 'term');
  if (terms.length < 2) return leaves;
  const others = leaves.filter((leaf) => findField(leaf) && !terms.includes(leaf));
  const own = terms
    .filter((term) => others.every((other) => isInside(other, term.property.owner)))
    .reduce<Leaf | undefined>(
      (inner, term) => (inner && inner.property.depth >= term.property.depth ? inner : term),
      undefined,
    );
  if (own === undefined) return leaves;
  const isRepeated = (term: Leaf) =>
    !isInside(term, own.property.owner) && toNumber(term.raw) === toNumber(own.raw);
  return leaves.filter((leaf) => !(terms.includes(leaf) && isRepeated(leaf)));
}

/** Whether a value is in the object with this path, at any depth. */
function isInside({ property: { path } }: Leaf, owner: string): boolean {
  return owner === '' || path.startsWith(`${owner}.`);
}

/**
 * All messages have the same properties in the same order, which keeps the code that reads them
 * fast.
 */
function makeFields<T>(): Record<Field, T | undefined> {
  return {
    term: undefined,
    lastLogIndex: undefined,
    lastLogTerm: undefined,
    voteGranted: undefined,
    prevLogIndex: undefined,
    prevLogTerm: undefined,
    entries: undefined,
    leaderCommit: undefined,
    success: undefined,
    matchIndex: undefined,
  };
}

function makeProperty(key: string, owner?: Property): Property {
  const name = simplifyName(key);
  const isNode = NODE_NAME.test(key);
  const step = isNode ? '*' : key;
  return {
    path: owner?.path ? `${owner.path}.${step}` : step,
    nodeKey: isNode ? key : owner?.nodeKey,
    owner: owner?.path ?? '',
    depth: (owner?.depth ?? -1) + 1,
    name,
    longName: `${owner?.name ?? ''}${name}`,
    children: new Map(),
    isKind: KIND.test(name),
    isId: ID.test(name),
    isOfClient: CLIENT_NAME.test(name),
  };
}

/** @param ofType the names that hold in one type of message */
function makeGlossary(shared: FieldNames, ofType: FieldNames): Glossary {
  const own = { ...shared, ...ofType };
  const meanings = new Map<string, readonly Meaning[]>();
  const yesByDefault: Field[] = [];
  const taken = FIELDS.map((field) => own[field] && simplifyName(own[field]));
  for (const field of FIELDS) {
    const [, not, given, code] = /^(not\s+)?(.+?)(?:\s*==?\s*(.+))?$/.exec(own[field] ?? '') ?? [];
    const usual = PREFIXES.flatMap((prefix) => USUAL_NAMES[field].map((name) => prefix + name));
    const names = (given === undefined ? usual : [given]).map(simplifyName);
    for (const [rank, name] of names.entries()) {
      if (given === undefined && taken.includes(name)) continue;
      const meaning = { field, rank, isNot: not !== undefined, code };
      meanings.set(name, [...(meanings.get(name) ?? []), meaning]);
      if (field in ofType && toFieldValue(meaning, 0) === true) yesByDefault.push(field);
    }
  }
  return { meanings, yesByDefault };
}

export function isFlag(field: Field): boolean {
  return field === 'success' || field === 'voteGranted';
}

/** Undefined if a value of this type cannot be the field. */
function toFieldValue({ field, isNot, code }: Meaning, value: unknown): unknown {
  if (field === 'entries') return value === null ? [] : Array.isArray(value) ? value : undefined;
  if (!isFlag(field)) return toNumber(value);
  if (code !== undefined)
    return (code === '0' ? !toValue(value) : String(value) === code) !== isNot;
  if (isNot) return !toValue(value);
  return typeof value === 'boolean' ? value : undefined;
}

/** Protocol Buffers write 64-bit numbers as text. */
function toNumber(value: unknown): number | undefined {
  if (typeof value === 'number') return value;
  return typeof value === 'string' && /^-?\d{1,15}$/.test(value) ? Number(value) : undefined;
}

function toValue(raw: unknown): FieldValue {
  if (typeof raw !== 'object') return toNumber(raw) ?? (raw as FieldValue);
  return raw === null || Object.keys(raw).length === 0 ? '' : JSON.stringify(raw);
}

function parseText(value: unknown): unknown {
  if (typeof value !== 'string' || (value[0] !== '[' && value[0] !== '{')) return value;
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}

/** Whether a list may hold messages of Raft, and not only entries or data. */
export function holdsMessages(text: string): boolean {
  return (
    isNested(text) && /term\\*":/i.test(text) && /prev|last|success|grant|vote|entries/i.test(text)
  );
}

/** The terms of the messages in a list. A list of entries has none above the sender's own. */
function findTerms(text: string, own: unknown = -1): readonly number[] {
  const terms = [...new Set(text.match(/(?<=term\\*":\\*"?)\d+/gi))].map(Number);
  const hasMessages = holdsMessages(text);
  return terms.filter((term) => hasMessages || term > Number(own));
}

/** If all messages have all fields, most have an empty snapshot. Its term is not one of theirs. */
function isEmpty(owner: string, leaves: readonly Leaf[]): boolean {
  return owner !== '' && !leaves.some((leaf) => isInside(leaf, owner) && toValue(leaf.raw));
}

function isBatch(value: unknown): boolean {
  return Array.isArray(value) && value.length > 0 && value.map(parseText).every(isRecord);
}

function hasClientWord({ property, raw }: Leaf): boolean {
  return property.isOfClient || (typeof raw === 'string' && CLIENT_VALUE.test(raw));
}

/** The nodes in a text or a list. An id such as `n2.1` or `n2-17` is not the name of a node. */
export function listNodeNames(value: FieldValue): readonly string[] {
  return typeof value === 'string' ? (value.match(/(?<![\w.:/-])n\d+(?![\w./-]|:\d)/g) ?? []) : [];
}

/** Whether a value is a list or a large object that has objects or lists in it. */
export function isNested(value: FieldValue | undefined): boolean {
  return typeof value === 'string' && /^(\{|\[.*[[{])/.test(value);
}

/** A number in a message. Go can leave out a field whose value is 0. */
export function getNumber({ fields }: ReadMessage, field: Field): number {
  return (fields[field] as number | undefined) ?? 0;
}

export function hasField({ fields }: ReadMessage, field: Field): boolean {
  return fields[field] !== undefined;
}

export function getEntries({ fields: { entries } }: ReadMessage): readonly unknown[] {
  return (entries as readonly unknown[] | undefined) ?? [];
}

/** The last entry that an AppendEntries request covers. */
export function getLastIndex(request: ReadMessage): number {
  return getNumber(request, 'prevLogIndex') + getEntries(request).length;
}

/**
 * The values that have room for entries, by path: lists, and long texts that are not known to be
 * something else.
 */
export function listData({ values, ids, kind }: ReadMessage): readonly [string, string][] {
  const data: [string, string][] = [];
  for (const [path, value] of values) {
    if (typeof value !== 'string') continue;
    const isLong = value.length >= MIN_DATA_LENGTH && !(path in ids) && !kind.includes(value);
    if (!(isLong || /^[[{]/.test(value)) || NO_DATA.test(value)) continue;
    if (!(REMARK_NAME.test(path) && REMARK.test(value))) data.push([path, value]);
  }
  return data;
}

export function isBulky(message: ReadMessage): boolean {
  return listData(message).length > 0;
}

/** Whether a message may hold entries that it does not show, or other messages. */
export function mayHoldMore(message: ReadMessage): boolean {
  // A part without a type may be an entry, whose list was taken for a batch.
  const isUntypedPart = message.envelope !== '' && message.kind === '';
  return message.terms.length > 1 || isUntypedPart || isBulky(message);
}
