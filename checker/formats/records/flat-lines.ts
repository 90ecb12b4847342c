import { FLOAT_ZERO } from '../../core/history/event-shape.ts';
import { setProperty } from './records.ts';

/** The punctuation of a format, and its general parser. */
export interface FlatSyntax {
  /** Match the text before the first value, and before a later one. They capture the label. */
  readonly first: RegExp;
  readonly next: RegExp;
  /** The byte between the items of a list. A space may follow it. */
  readonly separator: number;
  /** Parses a record with a single field, such as `{"f":"read"}`. It may throw. */
  readonly parse: (text: string) => unknown;
  /**
   * A shortcut for words that mean the same in every field, as strings in quotes then must. Returns
   * undefined for the others.
   */
  readonly parseWord?: (word: string) => unknown;
  /** Whether a record inside a value means the same as it would alone. */
  readonly canNest?: boolean;
}

/** Bytes of the file, packed four to a number so that they compare faster. */
interface Packed {
  readonly length: number;
  readonly quads: readonly number[];
  /** How many bits of the last number lie beyond the end. They are shifted out. */
  readonly shift: number;
}

/** A field that came after certain others. Its bytes are those between two values: `,"f":`. */
interface Field extends Packed {
  /** The name as it is written: `"f":`. */
  readonly label: string;
  readonly name: string;
  /** The line breaks in its bytes. */
  readonly lines: number;
  readonly next: Field[];
  /** The first fields of the records that it has held. */
  readonly inner: Field[];
  /** The last words of this field, by a 5-bit hash of their first four bytes. */
  readonly recent: (Word | null)[];
}

/** A string, keyword, constant or unusual number, and its value in a field or a field's list. */
interface Word extends Packed {
  readonly name: string;
  readonly hash: number;
  readonly isItem: boolean;
  readonly value: unknown;
}

type Properties = Record<string, unknown>;

/** 1 for the bytes of a word without quotes. */
const IS_BARE = new Uint8Array(256).map((_, byte) => +/[\w:.+/?-]/.test(String.fromCharCode(byte)));
const WORD_ENDS = [...Buffer.from(' ,]}\r\n')];
const MAX_FIELDS = 200;
const MAX_LABEL_BYTES = 64;
const MAX_DEPTH = 8;
/** How many words are kept. A power of two. */
const WORD_SLOTS = 1 << 13;
/** Keeping every word would only make garbage if words are unique, as times are. */
const MISSES_PER_EVICTION = 17;
/** V8 stores a longer slice as a view, which would keep the whole text. */
const MAX_SLICED_LENGTH = 12;

/**
 * Quickly reads the records that fill most JSON and EDN files: each begins and ends a line, and
 * has fields that earlier ones had. It knows only punctuation, lists and plain integers. The
 * general parser says what each name and word means, once, and gets every line that has anything
 * else, such as a mistake.
 *
 * Bytes are written as numbers, because V8 does not inline the constants of a bundled module.
 */
export class FlatLines {
  /** The position in the bytes. After `read` has returned a record, the next line begins here. */
  at = 0;
  /** How many lines that record has after its first. */
  moreLines = 0;
  readonly #firstFields: Field[] = [];
  readonly #words: (Word | null)[] = Array(WORD_SLOTS).fill(null);
  #fields = 0;
  #misses = 0;
  #bytes = Buffer.alloc(0);
  #view = new DataView(this.#bytes.buffer);
  #length = 0;
  /** The bytes as Latin-1, made on demand. Slicing it is cheaper than decoding each word. */
  #text: string | null = null;
  readonly #syntax: FlatSyntax;

  constructor(syntax: FlatSyntax) {
    this.#syntax = syntax;
  }

  /** Sets the lines to read. They must be valid UTF-8. */
  begin(lines: Buffer): void {
    if (this.#bytes.length < lines.length + 2 * MAX_LABEL_BYTES) {
      this.#bytes = Buffer.alloc(2 * (lines.length + MAX_LABEL_BYTES));
      this.#view = new DataView(this.#bytes.buffer);
    }
    this.#length = lines.copy(this.#bytes);
    this.#bytes[this.#length] = 0x0a /* \n */;
    // No record goes on into the bytes that earlier lines have left.
    this.#bytes[this.#length + 1] = 0;
    this.#text = null;
  }

  /** Returns the record whose line begins at `from`, or null if it is for the general parser. */
  read(from: number): Properties | null {
    const bytes = this.#bytes;
    this.at = from;
    this.moreLines = 0;
    const record = this.#readRecord(this.#firstFields, 0);
    if (record === undefined) return null;
    if (bytes[this.at] === 0x2c /* , */) this.at += 1;
    if (bytes[this.at] === 0x0d /* \r */) this.at += 1;
    return bytes[this.at++] === 0x0a /* \n */ ? record : null;
  }

  #readRecord(first: Field[], depth: number): Properties | undefined {
    const record: Properties = {};
    let choices = first;
    do {
      let field: Field | null = null;
      for (let choice = 0; field === null && choice < choices.length; choice++)
        if (this.#matches(choices[choice] as Field, this.at)) field = choices[choice] as Field;
      field ??= this.#learnField(choices, choices === first, record, depth);
      if (field === null) return undefined;
      this.at += field.length;
      this.moreLines += field.lines;
      const value = this.#readValue(field, depth, false);
      if (value === undefined) return undefined;
      setProperty(record, field.name, value);
      choices = field.next;
    } while (this.#skipLineBreak() !== 0x7d /* } */);
    this.at += 1;
    return record;
  }

  /** Skips a line break and the indentation after it, if there is one. Returns the next byte. */
  #skipLineBreak(): number {
    const bytes = this.#bytes;
    let { at } = this;
    const byte = bytes[at] as number;
    if (byte > 0x0d) return byte;
    if (byte === 0x0d /* \r */) at += 1;
    if (bytes[at] !== 0x0a /* \n */) return byte;
    do at += 1;
    while (bytes[at] === 0x20 /* space */ || bytes[at] === 0x09 /* tab */);
    this.moreLines += 1;
    this.at = at;
    return bytes[at] as number;
  }

  #learnField(choices: Field[], isFirst: boolean, record: Properties, depth: number): Field | null {
    // The names inside values may be ids, which must not use up all fields.
    if (this.#fields >= (depth === 0 ? MAX_FIELDS : MAX_FIELDS / 4)) return null;
    const pattern = isFirst ? this.#syntax.first : this.#syntax.next;
    const ahead = this.#bytes.toString('latin1', this.at, this.at + MAX_LABEL_BYTES);
    const [text = '', label = ''] = pattern.exec(ahead) ?? [];
    const [name] = Object.keys((label && attempt(this.#syntax.parse, `{${label}0}`)) || {});
    if (name === undefined || name in record) return null;
    // Now V8 expects any value here, and need not recompile the readers when times pass 2^31.
    setProperty(record, name, null);
    const { length, quads, shift } = this.#pack(this.at, text.length);
    const lines = text.split('\n').length - 1;
    const recent = Array(32).fill(null);
    const field = { length, quads, shift, label, name, lines, next: [], inner: [], recent };
    choices.push(field);
    this.#fields += 1;
    return field;
  }

  /** Returns undefined if the value is for the general parser. */
  #readValue(field: Field, depth: number, isItem: boolean): unknown {
    const bytes = this.#bytes;
    const from = this.at;
    let byte = bytes[from] as number;
    if (byte === 0x5b /* [ */) return this.#readList(field, depth + 1);
    if (byte === 0x7b /* { */ && this.#syntax.canNest === true)
      return depth < MAX_DEPTH ? this.#readRecord(field.inner, depth + 1) : undefined;
    const hasZeroFirst = byte === 0x30;
    let at = from;
    let integer = FLOAT_ZERO;
    for (; byte >= 0x30 /* 0 */ && byte <= 0x39 /* 9 */; byte = bytes[++at] as number)
      integer = integer * 10 + (byte - 0x30);
    if (at === from || (hasZeroFirst && at > from + 1) || integer >= 2 ** 53 || IS_BARE[byte] === 1)
      return this.#readWord(field, isItem);
    this.at = at;
    return integer < 2 ** 30 ? integer | 0 : integer;
  }

  #readList(field: Field, depth: number): unknown[] | undefined {
    const bytes = this.#bytes;
    const items: unknown[] = [];
    if (depth > MAX_DEPTH) return undefined;
    for (this.at += 1; this.#skipLineBreak() !== 0x5d /* ] */; ) {
      if (items.length > 0) {
        if (bytes[this.at] !== this.#syntax.separator) return undefined;
        this.at += bytes[this.at + 1] === 0x20 /* space */ ? 2 : 1;
        this.#skipLineBreak();
      }
      const item = this.#readValue(field, depth, true);
      if (item === undefined) return undefined;
      items.push(item);
    }
    this.at += 1;
    // An array that has grown has spare room, which the history would keep.
    return items.length === 2 ? [items[0], items[1]] : items.slice();
  }

  #readWord(field: Field, isItem: boolean): unknown {
    const from = this.at;
    const slot = Math.imul(this.#view.getInt32(from, true), 0x9e3779b1) >>> 27;
    const word = field.recent[slot] as Word | null;
    if (word === null || word.isItem !== isItem || !this.#matches(word, from))
      return this.#scanWord(field, isItem, slot);
    if (IS_BARE[this.#bytes[from + word.length] as number] === 1)
      return this.#scanWord(field, isItem, slot);
    this.at = from + word.length;
    return word.value;
  }

  #scanWord(field: Field, isItem: boolean, recentSlot: number): unknown {
    const bytes = this.#bytes;
    const from = this.at;
    let at = from;
    let hash = field.label.length;
    if (bytes[at] === 0x22 /* " */) {
      for (let byte = bytes[++at] as number; byte !== 0x22 /* " */; byte = bytes[++at] as number) {
        if (byte === 0x5c /* \ */) byte = bytes[++at] as number;
        if (byte === 0x0a /* \n */) return undefined;
        hash = (Math.imul(hash, 31) + byte) | 0;
      }
      at += 1;
    } else {
      for (let byte = bytes[at] as number; IS_BARE[byte] === 1; byte = bytes[++at] as number)
        hash = (Math.imul(hash, 31) + byte) | 0;
    }
    this.at = at;
    const word = this.#words[hash & (WORD_SLOTS - 1)] as Word | null;
    const isSame =
      word?.hash === hash &&
      word.length === at - from &&
      word.name === field.name &&
      word.isItem === isItem &&
      this.#matches(word, from);
    if (!isSame) return this.#learnWord(field, isItem, from, hash);
    field.recent[recentSlot] = word;
    return word.value;
  }

  #learnWord({ label, name }: Field, isItem: boolean, from: number, hash: number): unknown {
    // The parser remembers the words of a file, so it must not see a part of one.
    if (from === this.at || !WORD_ENDS.includes(this.#bytes[this.at] as number)) return undefined;
    const slot = hash & (WORD_SLOTS - 1);
    const isKept = this.#words[slot] === null || ++this.#misses % MISSES_PER_EVICTION === 0;
    const { parse, parseWord } = this.#syntax;
    if (!isKept && parseWord !== undefined) {
      const plain = this.#readPlainString(from, this.at);
      if (plain !== null) return plain;
    }
    const text = this.#bytes.toString('utf8', from, this.at);
    let value = parseWord && attempt(parseWord, text);
    if (value === undefined) {
      const record = attempt(parse, `{${label}${isItem ? `[${text}]` : text}}`) as
        | Properties
        | undefined;
      value = isItem ? (record?.[name] as unknown[] | undefined)?.[0] : record?.[name];
    }
    if (!isKept) return value;
    const { length, quads, shift } = this.#pack(from, this.at - from);
    this.#words[slot] = { length, quads, shift, name, hash, isItem, value };
    return value;
  }

  /** Returns the content of a string in quotes, or null unless it is ASCII and has no escapes. */
  #readPlainString(from: number, to: number): string | null {
    const bytes = this.#bytes;
    if (bytes[from] !== 0x22 /* " */) return null;
    for (let at = from + 1; at < to - 1; at++) {
      const byte = bytes[at] as number;
      if (byte < 0x20 || byte > 0x7e || byte === 0x5c /* \ */) return null;
    }
    if (to - from - 2 > MAX_SLICED_LENGTH) return bytes.toString('latin1', from + 1, to - 1);
    this.#text ??= bytes.toString('latin1', 0, this.#length);
    return this.#text.slice(from + 1, to - 1);
  }

  #matches({ quads, shift }: Packed, from: number): boolean {
    const view = this.#view;
    const last = quads.length - 1;
    for (let at = 0; at < last; at++)
      if (quads[at] !== view.getInt32(from + 4 * at, true)) return false;
    return quads[last] === view.getInt32(from + 4 * last, true) << shift;
  }

  #pack(from: number, length: number): Packed {
    const quads: number[] = [];
    const shift = 8 * (-length & 3);
    for (let at = 0; at < length; at += 4)
      quads.push(this.#view.getInt32(from + at, true) << (at + 4 > length ? shift : 0));
    return { length, quads, shift };
  }
}

function attempt(parse: (text: string) => unknown, text: string): unknown {
  try {
    return parse(text);
  } catch {
    return undefined;
  }
}
